import Results

/// A result's picture over time, from which single moments can be taken.
struct SceneHistory {
    private let beginning: SceneReader
    /// In chronological order.
    private let changes: [SceneChange]

    init(_ scene: Scene) {
        beginning = SceneReader(scene)
        changes = scene.changes
    }

    var before: ClusterScene { beginning.scene }

    /// The scene after all changes up to `time`, in ms after the fault.
    func scene(at time: Double) -> ClusterScene {
        var reader = beginning
        for change in changes.prefix(while: { $0.time <= time }) { _ = reader.apply(change) }
        return reader.scene
    }

    /// The scene at the fault, and after each change before `end`.
    func scenes(until end: Double) -> [(time: Double, scene: ClusterScene)] {
        var reader = beginning
        return [(0, before)]
            + changes.prefix { $0.time < end }.map { change in
                _ = reader.apply(change)
                return (max(0, change.time), reader.scene)
            }
    }

    /// The middle of the worst period: the one that loses the most writes, or else has servers down for longest. Nil
    /// if all servers always run and all slots always accept writes.
    ///
    /// - Parameter end: the end of the observation, which is returned if the period lasts until then.
    func worst(until end: Double) -> Double? {
        heaviest(until: end, \.unserved) { scene, part in scene.slots[part].count }
            ?? heaviest(until: end, \.away) { _, _ in 1 }
    }

    /// A moment in the period with the highest weight in which the same parts are missing throughout.
    private func heaviest(
        until end: Double, _ missing: (ClusterScene) -> [Int], _ weight: (ClusterScene, Int) -> Int
    ) -> Double? {
        var reader = beginning
        var gone = missing(reader.scene)
        var since = 0.0
        var worst: (cost: Double, moment: Double)?
        func weigh(until moment: Double) {
            let all = gone.reduce(0) { $0 + weight(reader.scene, $1) }
            let cost = Double(all) * (moment - since)
            if cost > worst?.cost ?? 0 { worst = (cost, moment < end ? (since + moment) / 2 : end) }
        }
        for change in changes {
            _ = reader.apply(change)
            let now = missing(reader.scene)
            guard now != gone else { continue }
            weigh(until: change.time)
            gone = now
            since = change.time
        }
        weigh(until: end)
        return worst?.moment
    }
}

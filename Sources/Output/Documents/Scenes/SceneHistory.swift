/// The states of the cluster during one run, reconstructed from a result's initial scene and its list of changes.
package struct SceneHistory {
    private let beginning: SceneReader
    /// In chronological order.
    private let changes: [SceneChange]

    package init(_ scene: Scene) {
        beginning = SceneReader(scene)
        changes = scene.changes
    }

    package var before: ClusterScene { beginning.scene }

    /// The scene after all changes up to `time`, in ms after the fault.
    package func scene(at time: Double) -> ClusterScene {
        var reader = beginning
        for change in changes.prefix(while: { $0.time <= time }) { _ = reader.apply(change) }
        return reader.scene
    }

    /// The scene at the fault, and after each change before `end`.
    package func scenes(until end: Double) -> [(time: Double, scene: ClusterScene)] {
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
    package func worst(until end: Double) -> Double? {
        heaviest(until: end, \.unserved) { scene, part in scene.slots[part].count }
            ?? heaviest(until: end, \.away) { _, _ in 1 }
    }

    /// Splits the time into periods in which the same slot ranges or servers are `missing`, and returns the middle of
    /// the costliest. A period's cost is its length times the sum of the weights of the missing parts.
    private func heaviest(
        until end: Double, _ missing: (ClusterScene) -> [Int], _ weight: (ClusterScene, Int) -> Int
    ) -> Double? {
        var reader = beginning
        var gone = missing(reader.scene)
        var periodStart = 0.0
        var worst: (cost: Double, moment: Double)?
        func closePeriod(until moment: Double) {
            let totalWeight = gone.reduce(0) { $0 + weight(reader.scene, $1) }
            let cost = Double(totalWeight) * (moment - periodStart)
            if cost > (worst?.cost ?? 0) { worst = (cost, moment < end ? (periodStart + moment) / 2 : end) }
        }
        for change in changes {
            _ = reader.apply(change)
            let now = missing(reader.scene)
            guard now != gone else { continue }
            closePeriod(until: change.time)
            gone = now
            periodStart = change.time
        }
        closePeriod(until: end)
        return worst?.moment
    }
}

import Results

/// A result's picture over time, from which single moments can be taken.
struct SceneCourse {
    private let beginning: SceneReader
    /// In the order of time.
    private let changes: [SceneChange]

    init(_ scene: Scene) {
        beginning = SceneReader(scene)
        changes = scene.changes
    }

    var before: ClusterScene { beginning.scene }

    /// When all that happens by then has happened, in ms after the fault.
    func scene(at time: Double) -> ClusterScene {
        var reader = beginning
        for change in changes.prefix(while: { $0.time <= time }) { _ = reader.apply(change) }
        return reader.scene
    }

    /// The end of the stretch that is worst: that costs most writes, or else has servers away for longest. Nil if all
    /// servers run all the time, and all slots take writes.
    ///
    /// - Parameter end: how long the picture is watched.
    func worst(until end: Double) -> Double? {
        heaviest(until: end, \.unserved) { scene, part in scene.slots[part].count }
            ?? heaviest(until: end, \.away) { _, _ in 1 }
    }

    /// The end of the stretch in which the same parts are missing all along, and weigh most.
    private func heaviest(
        until end: Double, _ missing: (ClusterScene) -> [Int], _ weight: (ClusterScene, Int) -> Int
    ) -> Double? {
        var reader = beginning
        var (gone, since) = (missing(reader.scene), 0.0)
        var worst: (cost: Double, moment: Double)?
        func weigh(until moment: Double) {
            let all = gone.reduce(0) { $0 + weight(reader.scene, $1) }
            let cost = Double(all) * (moment - since)
            if cost > worst?.cost ?? 0 { worst = (cost, moment) }
        }
        for change in changes {
            _ = reader.apply(change)
            let now = missing(reader.scene)
            guard now != gone else { continue }
            let time = change.time
            // Before what ends it.
            weigh(until: time.nextDown)
            (gone, since) = (now, time)
        }
        weigh(until: end)
        return worst?.moment
    }
}

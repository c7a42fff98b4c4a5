import Answers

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

    /// The end of the worst period: the one that loses the most writes, or else has servers down for longest. Nil if
    /// all servers always run and all slots always accept writes.
    ///
    /// - Parameter end: the end of the observation.
    func worst(until end: Double) -> Double? {
        heaviest(until: end, \.unserved) { scene, part in scene.slots[part].count }
            ?? heaviest(until: end, \.away) { _, _ in 1 }
    }

    /// The end of the period with the highest weight in which the same parts are missing throughout.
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
            // Weigh the period up to just before the change that ends it.
            weigh(until: time.nextDown)
            (gone, since) = (now, time)
        }
        weigh(until: end)
        return worst?.moment
    }
}

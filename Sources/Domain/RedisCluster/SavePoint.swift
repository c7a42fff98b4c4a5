/// `save`: a snapshot is due once that many changes and that many seconds have accumulated since the last one.
package struct SavePoint: Sendable, Equatable {
    package var seconds: Double
    package var changes: Double

    package init(seconds: Double, changes: Double) {
        self.seconds = seconds
        self.changes = changes
    }

    /// The defaults of config.c.
    package static let usual = [
        SavePoint(seconds: 3600, changes: 1), SavePoint(seconds: 300, changes: 100),
        SavePoint(seconds: 60, changes: 10_000),
    ]

    /// - Parameter words: seconds and changes in turn, as CONFIG GET prints them.
    package static func list(_ words: [Substring]) -> [SavePoint] {
        let numbers = words.compactMap { Double($0) }
        return stride(from: 0, to: numbers.count - 1, by: 2).map {
            SavePoint(seconds: numbers[$0], changes: numbers[$0 + 1])
        }
    }

    /// Seconds between two snapshots under this rule; nil without writes.
    package func period(writes: Double) -> Double? { writes > 0 ? max(seconds, changes / writes) : nil }
}

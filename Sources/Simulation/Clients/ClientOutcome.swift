/// The downtime that one client has seen in one run. Times are ns, and infinite if its writes still fail at the end.
package struct ClientOutcome: Sendable {
    /// The time from the fault to the first success after the last command that failed or was late; 0 if none was.
    package let back: Double
    /// For a busy client, the longest time without a successful write to some shard. For a quiet one, the longest time
    /// that a command took.
    package let longestWait: Double
    /// The commands that ended with an error.
    package let errors: Int

    /// A busy client of a cluster that still refuses writes at the end. Its errors are not counted.
    package static let stuck: ClientOutcome = ClientOutcome([], isStuck: true)

    init(_ records: [WriteRecord], isStuck: Bool) {
        back = isStuck ? .infinity : Double(records.map(\.healthySince).max() ?? 0)
        longestWait = isStuck ? .infinity : Double(records.map(\.longestWait).max() ?? 0)
        errors = records.reduce(0) { $0 + $1.errors }
    }
}

/// The results of the writes to one slot range. Times are ns after the fault, and earlier writes don't count.
struct WriteRecord {
    /// A command that takes longer is late.
    static let lateness: Int64 = 100_000_000

    private(set) var errors: Int = 0
    private(set) var longestWait: Int64 = 0
    private(set) var healthySince: Int64 = 0
    /// The start of the first failed command since the last success.
    private var failingSince: Int64?

    var isFailing: Bool { failingSince != nil }

    mutating func addSuccess(from start: Int64, to end: Int64, _ pace: ClientPace) {
        guard end > 0 else { return }
        if isFailing || end - start > Self.lateness { healthySince = end }
        let waitingSince = pace == .busy ? failingSince ?? start : start
        longestWait = max(longestWait, end - waitingSince)
        failingSince = nil
    }

    mutating func addError(from start: Int64, to end: Int64) {
        guard end > 0 else { return }
        errors += 1
        longestWait = max(longestWait, end - start)
        failingSince = failingSince ?? start
    }
}

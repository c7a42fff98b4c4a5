import Capacity
package import SystemModel

extension Demand {
    /// Neither a history nor the measured servers show the most memory that they have needed.
    package var lacksMemoryPeaks: Bool { history == nil && observed.lacksPeaks }

    /// The parts of the workload that were not measured, and how to provide them; nil if there are none.
    package var missingMeasurements: String? {
        let gaps = openGaps
        guard !gaps.isEmpty else { return nil }
        let measuring = "pass INFO all of each master twice, a few seconds apart, or use --from"
        let advice =
            switch gaps {
            case [.shards]: "pass INFO all of every master, or measure again when all of them answer"
            case [.peaks]: "run rehearse import again, or pass INFO all of each server"
            case [.replies]:
                "\(measuring) while it has a core to itself; or set demand.server.requestTime from a load test"
            default: measuring
            }
        let clauses = gaps.map { gap in history == nil ? gap.clause : gap.clauseWithHistory }
        return clauses.joined(separator: ", and ") + " (\(advice))"
    }
}

extension Demand.Gap {
    fileprivate var clauseWithHistory: String {
        switch self {
        case .keys: "neither the history nor the other input shows the data"
        case .valueSizes: "the history counts the keys, but no input shows their memory"
        case .requests: "neither the history nor the other input shows the requests per second"
        case .replies: "a main thread uses a whole core, which may be real load or the polling for I/O threads"
        case .shards, .peaks: clause
        }
    }

    fileprivate var clause: String {
        switch self {
        case .keys: "the replies don't show the keys and how many of them expire"
        case .valueSizes: "the replies count the keys, but don't show their memory"
        case .requests: "the replies don't show the requests per second"
        case .replies: "a server is very busy, and the CPU time that its main thread needs is unknown"
        case .shards: "some masters have no reply"
        case .peaks: "the memory limit is lowered, and the measurement lacks used_memory_peak"
        }
    }
}

import Capacity
package import SystemModel

extension Demand {
    /// The parts of the workload that were not measured, and how to provide them; nil if there are none.
    package var missingMeasurements: String? {
        let gaps = openGaps
        guard !gaps.isEmpty else { return nil }
        let measuring = "pass INFO all of each master twice, a few seconds apart, or use --from"
        let advice =
            switch gaps {
            case [.shards]: "measure again when all of them answer"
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
        case .shards: clause
        }
    }

    fileprivate var clause: String {
        switch self {
        case .keys: "the replies don't show the keys and how many of them expire"
        case .valueSizes: "the replies count the keys, but don't show their memory"
        case .requests: "the replies don't show the requests per second"
        case .replies: "a server is very busy, and the CPU time that its main thread needs is unknown"
        case .shards: "some masters did not answer"
        }
    }
}

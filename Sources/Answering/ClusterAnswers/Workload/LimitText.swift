import Capacity
import Documents
import SystemModel

extension LimitUse {
    /// "the volume of redis-0 needs 2.00Gi of 1.00Gi"
    package var shortage: String { shortage(of: subject.text) }

    package func shortage(of subject: String) -> String {
        if name == .storageStalls { return "the \(subject) takes more than 2 s" }
        if unit == .bytes, use.isInfinite { return "the \(subject) fills up, because its use grows without limit" }
        if name == .latency, ratio <= 1 { return "the \(subject) is missed, because too many requests time out" }
        return "the \(subject) needs \(unit.inResults.text(use)) of \(unit.inResults.text(capacity))"
    }

    /// "the volume of redis-0 is full". A server's state in parentheses, such as a resync, is left out, because another
    /// state may have the peak by the time that the limit is reached.
    package var reached: String {
        if let loss { return "losing \(loss.worker) would exhaust the \(loss.resource)" }
        return "the \(subject.lasting) is \(unit == .bytes ? "full" : "reached")"
    }
}

extension Overload {
    var verdict: String { "the workload \(mayFit ? "may" : "does") not fit: \(clause)" }

    private var assumption: String {
        CapacityModel.limitsOfForks.contains(limit.name) ? "if writes go to random keys" : "at the estimated costs"
    }

    package var clause: String {
        if mayFit { return "\(assumption), \(limit.shortage)" }
        let condition: String = needsNoData ? "after enough writes, " : "once maxmemory is full, "
        let prefix: String = isAssumed ? condition : ""
        return "\(prefix)\(limit.shortage), and then \(limit.consequence)"
    }
}

extension [LimitForecast] {
    /// The few limits that growth reaches first. A cache is meant to reach its `maxmemory`, so that is left out.
    var nearest: [LimitForecast] { Array(byDate.filter { $0.limit.kind != .eviction && $0.factor.isFinite }.prefix(5)) }
}

extension LimitUse.Unit {
    package var inResults: CapacityLimit.Unit {
        switch self {
        case .bytes: .bytes
        case .bytesPerSecond: .bytesPerSecond
        case .share: .share
        case .seconds: .seconds
        case .count: .count
        }
    }
}

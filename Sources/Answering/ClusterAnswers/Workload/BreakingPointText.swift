package import Assessment
import Capacity
import ClusterModel
import Documents
import Statistics
package import Studies
import Survival
package import SystemModel
import Wording

// A breaking point is the largest workload with which the cluster still survives an event, such as a worker's loss.

extension BreakingPoint.Cause {
    /// The limits whose ID as a cause differs from their name.
    private static let limitIDs: [LimitUse.Name: String] = [
        .maxMemory: "maxmemory", .memoryLimit: "memoryLimit", .workerMemory: "workerMemory",
        .workerMemoryAfterLoss: "workerMemory", .thread: "thread", .resyncBuffer: "outputBuffer",
    ]

    fileprivate var id: String {
        switch self {
        case .run(let run, _): run.resyncFailure?.rawValue ?? (run.harm ?? .tooSlow).rawValue
        case .limit(let limit): Self.limitIDs[limit.name] ?? limit.name.rawValue
        }
    }

    /// The description as a clause.
    var phrase: String {
        switch self {
        case .run(let run, let model):
            (run.harm == nil ? "the downtime is over the limit, with " : "") + EventDiagnosis(of: run, in: model).brief
        case .limit(let limit): "\(limit.reached): \(limit.consequence)"
        }
    }
}

extension BreakingPoint {
    /// The largest dataset with which the event is survived, as a clause. It is used if the real size is unknown.
    var sizeClause: String {
        guard factor > 0 else { return "holds only without data and writes; with them, \(cause.phrase)" }
        return "holds up to about \(Phrase.bytes(usedMemory)) per shard; with more, \(cause.phrase)"
    }
}

extension EventLimit {
    package init(_ point: BreakingPoint, in model: SystemModel, events: [OverviewEvent]) {
        let isSizeKnown = model.workload?.isSizeKnown == true
        // Rounding down never overstates the workload that is survived.
        let factor: Double = (point.factor * 1000).rounded(.down) / 1000
        var diagnosis: Diagnosis?
        if case .run(let run, let loaded) = point.cause {
            diagnosis = Diagnosis(EventDiagnosis(of: run, in: loaded), loaded)
        }
        let isOverLimit: Bool = events.contains { $0.kind == point.kind && $0.result.downtime.p99.value > $0.limit }
        self.init(
            id: point.kind.rawValue,
            factor: isSizeKnown ? factor.finite(decimals: 3) : nil,
            usedMemory: point.usedMemory.rounded(), months: point.months?.finite(decimals: 1),
            date: point.months.flatMap { months in model.workload?.demand.asOf.map { "\($0.adding(months: months))" } },
            cause: point.cause.id, consequence: point.cause.phrase, overDowntimeLimit: isOverLimit, diagnosis: diagnosis
        )
    }
}

import Assessment
import Capacity
import ClusterModel
import Survival
import SystemModel
import Wording

extension BreakingPoint.Cause {
    fileprivate var id: String {
        switch self {
        case .resync(let failure): failure.rawValue
        case .harm(let harm): harm.rawValue
        case .overflow(let overflow): overflow.rawValue
        }
    }

    /// The description as a clause.
    var words: String {
        switch self {
        case .resync(let failure): failure.words
        case .harm(.tooSlow): "the downtime is over the limit"
        case .harm(let harm): harm.words
        case .overflow(.maxmemory): "maxmemory is reached, even without a failure"
        case .overflow(.memoryLimit): "the memory limit is reached, even without a failure"
        case .overflow(.workerMemory): "the workers' memory is full, even without a failure"
        case .overflow(.thread): "the main thread is overloaded, even without a failure"
        }
    }
}

extension ResyncFailure {
    var words: String { Outcome.Obstacle(self).rawValue }
}

extension BreakingPoint {
    /// The result for a dataset of unknown size, as a clause.
    var sizeClause: String {
        guard factor > 0 else { return "holds only without data and writes; with them, \(cause.words)" }
        return "holds up to about \(Phrase.bytes(usedMemory)) per shard; with more, \(cause.words)"
    }
}

extension EventLimit {
    init(_ point: BreakingPoint, in model: SystemModel) {
        self.init(
            id: point.kind.rawValue,
            factor: model.workload?.isSizeKnown == true ? point.factor.finite(decimals: 3) : nil,
            usedMemory: point.usedMemory.rounded(), months: point.months?.finite(decimals: 1),
            date: point.months.flatMap { months in model.workload?.demand.asOf.map { "\($0.adding(months: months))" } },
            cause: point.cause.id, consequence: point.cause.words)
    }
}

import Assessment
import Capacity
import RedisCluster
import Statistics
import Survival
import SystemModel

extension FaultResult {
    /// A harm of this result as a clause, with its cause or its extent.
    func clause(for harm: Harm, in model: SystemModel) -> String {
        switch harm {
        case .resyncFails: resyncFailure?.phrase ?? harm.phrase
        case .doesNotFit: Overload(model)?.verdict ?? harm.phrase
        case .keysLost: lostKeysClause(in: model)
        default: harm.phrase
        }
    }

    /// Describes the keys that the worst run loses.
    func lostKeysClause(in model: SystemModel) -> String {
        guard aftermath.withoutKeys.value > 0 else { return Harm.keysLost.phrase }
        if emptiedShards == 0 { return "recently written keys are lost" }
        let shards = (0..<model.shape.masters).count { model.initialState.part(ofMaster: $0) != nil }
        return emptiedShards >= shards ? "all keys are lost" : "keys are lost (\(emptiedShards) of \(shards) shards)"
    }
}

extension SystemModel {
    /// True if the servers may evict any key and persist none. The owner of such a cluster may accept lost keys.
    var looksLikeCache: Bool {
        workload?.directives.maxMemoryPolicy.hasPrefix("allkeys") == true && !conf.appendOnly && !conf.savePoints
    }
}

import InputFields
import SystemModel

extension ServerSet {
    /// The hook sends CLUSTER FAILOVER to its own server instead of a replica.
    var misdirectedHook: [Finding] {
        let isMisdirected = stop.hook.contains { action in
            if case .failoverOfItself = action { true } else { false }
        }
        guard isMisdirected else { return [] }
        return [
            Finding(
                .misdirectedHook, .problem, object,
                "its preStop hook sends CLUSTER FAILOVER to the pod's own server: a master refuses it, and a replica "
                    + "becomes master just before it is stopped",
                advice: "send it to a replica of the pod's master: redis-cli -h REPLICA cluster failover")
        ]
    }
}

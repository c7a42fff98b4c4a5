import SystemModel

/// Checks that a lab can carry out a scenario.
enum Feasibility {
    /// Throws for the first step that can't be injected into processes on one machine, or on two hosts emulated on it.
    static func check(_ scenario: Scenario, hosts: Int) throws(LabError) {
        for step in scenario.timeline { try check(step.action, hosts: hosts) }
    }

    private static func check(_ action: Action, hosts: Int) throws(LabError) {
        switch action {
        case .kill, .terminate, .freeze, .loseVolume, .outOfMemory(_, .now, _, _): return
        case .cutNode, .partition:
            guard hosts == 2 else {
                throw LabError("a cut between hosts", "all processes are on one host", instead: "add --hosts 2")
            }
        case .create:
            throw LabError(
                "cluster creation can't be a step", "a lab's cluster is created before its trial",
                instead: "use a scenario that begins with a fault")
        default:
            // Of the remaining actions, only cluster commands such as CLUSTER FAILOVER can be injected.
            guard action.kind == .order else { throw refusal(action.facts.noun) }
        }
    }

    private static func refusal(_ what: String) -> LabError {
        LabError(
            what, "a lab supports only processes, signals and one network link",
            instead: "simulate it with `rehearse run`, or use a scenario with kill, terminate, freeze, loseVolume, "
                + "cut, or commands such as failover and replicate")
    }
}

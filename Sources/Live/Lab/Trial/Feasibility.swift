import SystemModel

/// Checks that a lab can carry out a scenario.
enum Feasibility {
    /// The shortest phase of a flapping link, in ns. A trial's steps may come up to 100 ms late.
    private static let shortestFlap: Int64 = 200_000_000

    /// Throws for the first step that can't be injected into processes on this machine.
    ///
    /// - Parameters:
    ///   - hosts: the number of hosts that the lab emulates.
    ///   - modelHosts: the number of hosts in the model.
    static func check(_ scenario: Scenario, hosts: Int, modelHosts: Int) throws(LabError) {
        for step in scenario.timeline { try check(step.action) }
        guard hosts == 1, scenario.timeline.contains(where: \.action.needsPacketFilter) else { return }
        throw LabError(
            "a network fault", "all processes are on one host",
            instead: modelHosts > 1 ? "add --hosts \(modelHosts), as root" : LabError.needsSeveralHosts)
    }

    private static func check(_ action: Action) throws(LabError) {
        if let flapping = action.packetDrop?.flapping, min(flapping.down, flapping.up) < shortestFlap {
            throw LabError(
                "a link that flaps this fast", "a lab can't time its steps that precisely",
                instead: "make down and up at least \(shortestFlap / 1_000_000)ms")
        }
        switch action {
        case .kill, .terminate, .freeze, .loseVolume, .outOfMemory(_, .now, _, _): return
        case .create:
            throw LabError(
                "cluster creation can't be a step", "a lab's cluster is created before its trial",
                instead: "use a scenario that begins with a fault")
        default:
            // Of the remaining actions, only dropped packets and commands such as CLUSTER FAILOVER can be injected.
            guard action.needsPacketFilter || action.kind == .order else { throw refusal(action.facts.noun) }
        }
    }

    private static func refusal(_ what: String) -> LabError {
        LabError(
            what, "a lab supports only processes, signals and dropped packets",
            instead: "simulate it with `rehearse run`, or use a scenario with kill, terminate, freeze, loseVolume, "
                + "cut, a link without delay, or commands such as failover and replicate")
    }
}

extension Action {
    /// Whether a lab injects it by dropping packets.
    var needsPacketFilter: Bool {
        switch self {
        case .cutNode, .dropPackets, .partition, .link(_, _, nil, _): true
        default: false
        }
    }
}

import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// Executes the steps of a scenario that delay or drop packets. Groups are indices of processes, and times are ns.
extension ClusterSimulation {
    /// The number of the random stream that decides which packets are lost. No process has it.
    static let lossEntity = 1 << 20

    /// Drops packets between the targets' hosts and all others.
    func dropPackets(_ action: Action, of targets: [Int], step: Int) {
        guard let drop = action.packetDrop else { return }
        for p in targets { faults.setVictim(p, wasMaster: nodes[p].isMaster) }
        let others = (0..<count).filter { !targets.contains($0) }
        var fault = networkFault(targets, others, delay: nil, action.duration)
        fault.isHostWide = true
        fault.drop = drop
        fault.stallsClients = mask([])
        let end = fault.end(after: now) ?? now
        if drop.stopsAllConnections { isolateWorkers(of: action, targets, until: end) }
        if drop.isGrey { scheduleClientStalls(of: targets, by: fault, timeout: drop.clientTimeout) }
        add(fault)
        guard drop.stopsAllConnections else { return }
        cutStorage(targets, until: end)
        if let flapping = drop.flapping { scheduleFlap(step, flapping, until: fault.until) }
    }

    /// Separates the workers from Kubernetes and NFS again. The servers' own connections follow from the fault.
    func flap(_ step: Int) {
        guard let scenario, let flapping = scenario.timeline[step].action.packetDrop?.flapping else { return }
        let action = scenario.timeline[step].action
        let faultEnd = action.duration.map { faultTime + scenario.timeline[step].at + $0 } ?? ClusterSimulation.never
        let end = min(now + flapping.down, faultEnd)
        isolateWorkers(of: action, faults.targets[step], until: end)
        cutStorage(faults.targets[step], until: end)
        scheduleFlap(step, flapping, until: faultEnd)
    }

    private func scheduleFlap(_ step: Int, _ flapping: PacketDrop.Flapping, until end: Int64) {
        let next = now + flapping.down + flapping.up
        if next < end { events.schedule(.flap(Int32(step)), at: next) }
    }

    private func isolateWorkers(of action: Action, _ targets: [Int], until end: Int64) {
        guard let pods, let target = action.targets.first else { return }
        pods.isolate(self, nodes: workers(of: target, targets), end < ClusterSimulation.never ? end - now : nil)
    }

    /// Call it before the fault is added.
    private func scheduleClientStalls(of targets: [Int], by fault: Reachability.Fault, timeout: Int64) {
        let index = Int32(network.reachability.faults.count)
        for p in targets {
            let stalls = ClientStalls(
                fault: fault, timeout: timeout, roundTrip: network.roundTrip(p, p, at: now),
                syns: network.synRetransmission, hasLargeRequests: hasLargeWrites(p))
            for stall in stalls.draw(until: horizon, &faults.rng) {
                events.schedule(.clientsStall(Int16(p), fault: index, true), at: stall.lowerBound)
                guard stall.upperBound < ClusterSimulation.never else { continue }
                events.schedule(.clientsStall(Int16(p), fault: index, false), at: stall.upperBound)
            }
        }
    }

    func partition(_ groups: [[Int]], _ duration: Int64?) {
        for (index, group) in groups.enumerated() {
            for other in groups[(index + 1)...] { addNetworkFault(group, other, delay: nil, duration) }
        }
    }

    /// - Parameter delay: the extra latency between the two groups; nil drops their packets.
    func addNetworkFault(_ a: [Int], _ b: [Int], delay: Int64?, _ duration: Int64?) {
        add(networkFault(a, b, delay: delay, duration))
    }

    private func networkFault(_ a: [Int], _ b: [Int], delay: Int64?, _ duration: Int64?) -> Reachability.Fault {
        let end = duration.map { now + $0 } ?? ClusterSimulation.never
        return Reachability.Fault(from: now, until: end, left: mask(a), right: mask(b), delay: delay)
    }

    private func add(_ fault: consuming Reachability.Fault) {
        // This must precede `network.add`: behind a cut, a replica has only the offset that was last stored.
        for p in 0..<count { updateReplicaOffsets(of: p, at: now) }
        let (dropsPackets, end) = (fault.delay == nil, fault.until)
        if dropsPackets, !fault.isLossy, areOnOneLink {
            // The time at which the hosts' ARP entries for each other expire.
            fault.forgottenAt = now + model.environment.network.staleNeighbour.sample(&faults.rng)
        }
        network.add(fault)
        if dropsPackets {
            for r in 0..<count { beginLossyStream(to: r) }
            stallBusyStreams(at: now)
            // The fault expires by itself, but availability has to be re-evaluated at that time.
            if end < ClusterSimulation.never { events.schedule(.cutEnds, at: end) }
            servingChanged(at: now)
        }
        note(
            noProcess,
            dropsPackets ? "packets are dropped between two groups" : "packets are delayed between two groups")
    }

    /// Whether servers without Kubernetes run on several hosts of one subnet. Traffic between pods is routed instead.
    private var areOnOneLink: Bool {
        if case .processes(let deployment) = model.deployment { deployment.hosts.count > 1 } else { false }
    }
}

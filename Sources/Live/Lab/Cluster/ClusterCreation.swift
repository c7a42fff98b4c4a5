import Glibc
import RedisCluster
import SystemModel

/// Creates a cluster the way `redis-cli --cluster create` does (clusterManagerCommandCreate of 7.0).
extension LabCluster {
    /// Masters get equal slot ranges, servers get epochs 1, 2, 3..., and all meet the first server. Then replicas are
    /// attached to their masters.
    package func create() async throws {
        for master in 0..<shape.masters {
            // Redis 6.2 has no ADDSLOTSRANGE.
            let slots = slotRange(ofMaster: master).map { String($0) }
            _ = try await ask(master, ["CLUSTER", "ADDSLOTS"] + slots)
        }
        for index in servers.indices {
            _ = try await ask(index, ["CLUSTER", "SET-CONFIG-EPOCH", String(index + 1)])
        }
        for index in servers.indices.dropFirst() {
            _ = try await ask(index, ["CLUSTER", "MEET", servers[0].address, String(port)])
        }
        try await awaitCondition("the servers did not discover each other", .seconds(60)) {
            try await self.handshakeProblem()
        }
        for replica in shape.masters..<shape.nodes {
            guard let master = shape.master(of: replica), let name = servers[master].name else { continue }
            try await replicate(replica, name)
        }
        try await awaitHealth(within: .seconds(120))
    }

    /// The slot ranges of clusterManagerNodesByHost: 0-5460, 5461-10922 and 10923-16383 for three masters.
    private func slotRange(ofMaster master: Int) -> ClosedRange<Int> {
        let slotsPerMaster = Double(SlotLayout.slotCount) / Double(shape.masters)
        func lastSlot(of index: Int) -> Int {
            if index == shape.masters - 1 { return SlotLayout.slotCount - 1 }
            return Int((slotsPerMaster * Double(index + 1) - 1).rounded())
        }
        let firstSlot = master == 0 ? 0 : lastSlot(of: master - 1) + 1
        return firstSlot...lastSlot(of: master)
    }

    /// Retries if the replica does not know its master yet.
    private func replicate(_ replica: Int, _ master: NodeName) async throws {
        try await awaitCondition("\(servers[replica].address) did not become a replica", .seconds(30)) {
            do {
                _ = try await self.ask(replica, ["CLUSTER", "REPLICATE", master.text])
                return nil
            } catch {
                return "\(error)"
            }
        }
    }

    private func handshakeProblem() async throws -> String? {
        // A lone server never learns its own address.
        if servers.count == 1 { return nil }
        for index in servers.indices {
            let view = try await view(of: index)
            let known = view.nodes.count { !$0.flags.has(.handshake) && !$0.address.ip.isEmpty }
            let owners = view.nodes.count { !$0.slots.isEmpty }
            guard view.nodes.count == shape.nodes, known == shape.nodes, owners == shape.masters else {
                return "\(servers[index].address) knows \(known) of \(shape.nodes) nodes, \(owners) with slots"
            }
        }
        return nil
    }

    /// Polls every 100 ms until `obstacle` returns nil; on timeout, throws the last obstacle.
    func awaitCondition(
        _ what: String, _ time: Duration, obstacle: () async throws -> String?
    ) async throws {
        var retries = RetryLimit(time)
        while true {
            let why: String?
            do { why = try await obstacle() } catch { why = "\(error)" }
            guard let why else { return }
            try Task.checkCancellation()
            if retries.isOver() {
                throw LabError(what, why, instead: "try again with fewer --jobs, if this host is busy")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
    }
}

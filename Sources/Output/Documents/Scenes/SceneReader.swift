/// Reads a result's picture of the cluster at the start of its story, and then applies one change at a time.
struct SceneReader {
    private(set) var scene = ClusterScene()
    /// Indices into the scene's arrays, by name.
    private var machines: [String: Int] = [:]
    private var servers: [String: Int] = [:]
    private var slots: [String: Int] = [:]

    init(_ start: Scene) {
        for machine in start.machines {
            machines[machine.name] = scene.machines.count
            let zone = machine.zone.map { "\(machine.kind ?? "zone") \($0)" }
            scene.machines.append(ClusterScene.Machine(name: machine.name, zone: zone))
        }
        for (index, server) in start.servers.enumerated() { servers[server.name] = index }
        scene.servers = start.servers.map(server)
        for part in start.slots {
            slots[part.slots] = scene.slots.count
            scene.slots.append(
                ClusterScene.Slots(range: part.slots, shard: part.shard, master: part.master, reply: part.clients))
        }
    }

    private func server(_ server: Scene.Server) -> ClusterScene.Server {
        func observers(_ names: [String]) -> Set<Int> { Set(names.compactMap { servers[$0] }) }
        return ClusterScene.Server(
            name: server.name, shard: server.shard, isMaster: server.role == .master,
            machine: server.machine.flatMap { machines[$0] }, state: server.state,
            isStateOk: server.clusterState == .ok,
            suspectedBy: observers(server.suspectedBy), failedFor: observers(server.failedFor))
    }

    func server(named name: String) -> ScenePart? { servers[name].map(ScenePart.server) }

    /// Applies a change, and returns the parts that may look different.
    mutating func apply(_ change: SceneChange) -> Set<ScenePart> {
        switch change.event {
        case .state(let name, let state):
            guard !update(name, { $0.state = state }).isEmpty else { return [] }
            // Only the PFAIL and FAIL flags of running servers are shown, so every server may look different now.
            return Set(scene.servers.indices.map(ScenePart.server))
        case .opinion(let name, let opinion, let observer):
            guard let observer = servers[observer] else { return [] }
            let changed = update(name) { server in
                server.suspectedBy.remove(observer)
                server.failedFor.remove(observer)
                if opinion == .suspected { server.suspectedBy.insert(observer) }
                if opinion == .failed { server.failedFor.insert(observer) }
            }
            return changed.union([.server(observer)])
        case .role(let name, let role, let shard):
            return update(name) { server in
                server.isMaster = role == .master
                server.shard = shard
            }
        case .clusterState(let name, let state):
            return update(name) { $0.isStateOk = state == .ok }
        case .move(let name, let machine):
            let index = machine.flatMap { machines[$0] }
            return update(name) { $0.machine = index }
        case .machine(let name, let state):
            guard let name, let machine = machines[name] else { return [] }
            scene.machines[machine].outage = SceneReader.outage(state)
            return [.machine(machine)]
        case .slots(let range, let master, let reply):
            guard let part = slots[range] else { return [] }
            let masters = [scene.slots[part].master, master].compactMap { $0.flatMap(server(named:)) }
            scene.slots[part].master = master
            scene.slots[part].reply = reply
            return Set([.slots(part), .summary] + masters)
        }
    }

    /// Changes the server of that name and returns its part; empty if there is no such server.
    private mutating func update(_ name: String, _ change: (inout ClusterScene.Server) -> Void) -> Set<ScenePart> {
        guard let index = servers[name] else { return [] }
        change(&scene.servers[index])
        return [.server(index)]
    }

    private static func outage(_ state: SceneChange.MachineState) -> String? {
        switch state {
        case .up: nil
        case .off: "powered off"
        case .cutOff: "cut off"
        }
    }
}

/// A result's picture of the cluster as its story begins, and then from change to change.
struct SceneReader {
    private(set) var scene = ClusterScene()
    private var machines: [String: Int] = [:]
    private var servers: [String: Int] = [:]
    private var slots: [String: Int] = [:]

    /// Nil for older results, which have no picture.
    init?(_ root: ResultValue) {
        guard !root.list("servers").isEmpty else { return nil }
        for machine in root.list("machines") {
            let name = machine["name"]?.text ?? "?"
            machines[name] = scene.machines.count
            scene.machines.append(
                ClusterScene.Machine(
                    name: name, zone: machine["zone"]?.text.map { "\(machine["kind"]?.text ?? "zone") \($0)" }))
        }
        for (index, server) in root.list("servers").enumerated() { servers[server["name"]?.text ?? "?"] = index }
        scene.servers = root.list("servers").map(server)
        for part in root.list("slots") {
            let range = part["slots"]?.text ?? "?"
            slots[range] = scene.slots.count
            scene.slots.append(
                ClusterScene.Slots(
                    range: range, shard: part["shard"]?.integer ?? 1, master: part["master"]?.text,
                    reply: part["clients"]?.text ?? "?"))
        }
    }

    private func server(_ value: ResultValue) -> ClusterScene.Server {
        func observers(_ name: String) -> Set<Int> { Set((value[name]?.texts ?? []).compactMap { servers[$0] }) }
        return ClusterScene.Server(
            name: value["name"]?.text ?? "?", shard: value["shard"]?.integer ?? 1,
            isMaster: value["role"]?.text == "master", machine: value["machine"]?.text.flatMap { machines[$0] },
            state: ClusterScene.Server.State(rawValue: value["state"]?.text ?? "") ?? .running,
            saysOk: value["clusterState"]?.text != "fail", suspectedBy: observers("suspectedBy"),
            failedFor: observers("failedFor"))
    }

    func server(named name: String) -> ScenePart? { servers[name].map(ScenePart.server) }

    /// Applies a change, and returns the parts that may look different.
    mutating func apply(_ change: ResultValue) -> Set<ScenePart> {
        if let name = change["server"]?.text {
            return servers[name].map { apply(change, to: $0) } ?? []
        }
        if let part = change["slots"]?.text.flatMap({ slots[$0] }) {
            let masters = [scene.slots[part].master, change["master"]?.text]
            scene.slots[part].master = masters[1]
            scene.slots[part].reply = change["clients"]?.text ?? "?"
            return Set([.slots(part), .summary] + masters.compactMap { $0.flatMap(server(named:)) })
        }
        if let machine = change["machine"]?.text.flatMap({ machines[$0] }) {
            scene.machines[machine].outage = SceneReader.outage(change["state"]?.text)
            return [.machine(machine)]
        }
        return []
    }

    private static func outage(_ state: String?) -> String? {
        switch state {
        case "up", nil: nil
        case "off": "without power"
        case let state?: state
        }
    }

    private mutating func apply(_ change: ResultValue, to server: Int) -> Set<ScenePart> {
        if let state = change["state"]?.text {
            scene.servers[server].state = ClusterScene.Server.State(rawValue: state) ?? .running
            // Its view of the other servers starts or stops counting.
            return Set(scene.servers.indices.map(ScenePart.server))
        }
        if let opinion = change["seen"]?.text, let observer = change["by"]?.text.flatMap({ servers[$0] }) {
            scene.servers[server].suspectedBy.remove(observer)
            scene.servers[server].failedFor.remove(observer)
            if opinion == "suspected" { scene.servers[server].suspectedBy.insert(observer) }
            if opinion == "failed" { scene.servers[server].failedFor.insert(observer) }
            return [.server(server), .server(observer)]
        }
        if let role = change["role"]?.text {
            scene.servers[server].isMaster = role == "master"
            scene.servers[server].shard = change["shard"]?.integer ?? scene.servers[server].shard
        } else if let state = change["clusterState"]?.text {
            scene.servers[server].saysOk = state != "fail"
        } else {
            scene.servers[server].machine = change["machine"]?.text.flatMap { machines[$0] }
        }
        return [.server(server)]
    }
}

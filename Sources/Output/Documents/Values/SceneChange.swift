/// One change in a scene. In JSON, the keys that are present identify the event.
package struct SceneChange: Sendable {
    /// One server's view of another: healthy, PFAIL or FAIL.
    package enum Opinion: String, CaseIterable, Codable, Sendable { case well, suspected, failed }

    package enum MachineState: String, CaseIterable, Codable, Sendable {
        case up, off
        case cutOff = "cut off"
    }

    package enum Event: Sendable {
        case state(server: String, Scene.ServerState)
        case opinion(server: String, Opinion, observer: String)
        case role(server: String, ServerRole, shard: Int)
        case clusterState(server: String, Scene.ClusterState)
        /// The worker is nil while the pod is Pending.
        case move(server: String, machine: String?)
        case machine(String?, MachineState)
        /// The master is nil while no server accepts writes.
        case slots(String, master: String?, reply: String)
    }

    /// The time after the fault, in ms.
    package var time: Double
    package var event: Event

    package init(time: Double, event: Event) {
        self.time = time
        self.event = event
    }
}

extension SceneChange: Codable {
    private enum Key: CodingKey {
        case time
        /// The server that changes.
        case server
        /// The new state.
        case state
        case seen
        /// The server whose view changes.
        case by
        case role
        /// The shard's number, from 1.
        case shard
        /// The `cluster_state` that the server reports.
        case clusterState
        /// The worker; nil for a pod that is Pending.
        case machine
        /// The range of slots.
        case slots
        /// The server that accepts writes to these slots; nil if none does.
        case master
        /// The reply to a write: `OK`, `CLUSTERDOWN`, `LOADING`, `NOREPLICAS`, `MOVED`, `connection refused`, `no route
        /// to host`, or `no answer` for a second or more.
        case clients
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Key.self)
        func field<Value: Decodable>(_ key: Key) throws -> Value { try fields.decode(Value.self, forKey: key) }
        time = try field(.time)
        if fields.contains(.slots) {
            event = try .slots(field(.slots), master: field(.master), reply: field(.clients))
        } else if !fields.contains(.server) {
            event = try .machine(field(.machine), field(.state))
        } else if fields.contains(.state) {
            event = try .state(server: field(.server), field(.state))
        } else if fields.contains(.seen) {
            event = try .opinion(server: field(.server), field(.seen), observer: field(.by))
        } else if fields.contains(.role) {
            event = try .role(server: field(.server), field(.role), shard: field(.shard))
        } else if fields.contains(.clusterState) {
            event = try .clusterState(server: field(.server), field(.clusterState))
        } else {
            event = try .move(server: field(.server), machine: field(.machine))
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        try container.encode(time, forKey: .time)
        for (key, value) in fields { try container.encode(value, forKey: key) }
    }

    private var fields: KeyValuePairs<Key, any Encodable> {
        switch event {
        case .state(let server, let state): [.server: server, .state: state]
        case .opinion(let server, let opinion, let observer): [.server: server, .seen: opinion, .by: observer]
        case .role(let server, let role, let shard): [.server: server, .role: role, .shard: shard]
        case .clusterState(let server, let state): [.server: server, .clusterState: state]
        case .move(let server, let machine): [.server: server, .machine: Nullable(machine)]
        case .machine(let machine, let state): [.machine: Nullable(machine), .state: state]
        case .slots(let slots, let master, let reply): [.slots: slots, .master: Nullable(master), .clients: reply]
        }
    }
}

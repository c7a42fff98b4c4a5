/// The role of a server.
package enum ServerRole: String, Codable, Sendable { case master, replica }

/// A cluster before a fault, and its changes over time: the data of a picture.
package struct Scene: FieldGroup {
    package static let requiredKey = "servers"
    package enum ServerState: String, Codable, Sendable { case running, loading, frozen, down }

    package enum ClusterState: String, Codable, Sendable { case ok, fail }

    package struct Machine: Codable, Sendable {
        package var name: String
        package var zone: String?
        /// The kind of fault domain that `zone` names, such as "zone" or "rack".
        package var kind: String?

        package init(name: String, zone: String?, kind: String?) {
            self.name = name
            self.zone = zone
            self.kind = kind
        }
    }

    package struct Server: Codable, Sendable {
        package var name: String
        package var shard: Int
        package var role: ServerRole
        /// Nil for a pod that is Pending.
        package var machine: String?
        package var state: ServerState
        package var clusterState: ClusterState
        /// The servers that flag this one as PFAIL.
        package var suspectedBy: [String]
        /// The servers that flag this one as FAIL.
        package var failedFor: [String]

        package init(
            name: String, shard: Int, role: ServerRole, machine: String?, state: ServerState,
            clusterState: ClusterState, suspectedBy: [String], failedFor: [String]
        ) {
            self.name = name
            self.shard = shard
            self.role = role
            self.machine = machine
            self.state = state
            self.clusterState = clusterState
            self.suspectedBy = suspectedBy
            self.failedFor = failedFor
        }
    }

    package struct SlotRange: Codable, Sendable {
        package var slots: String
        package var shard: Int
        /// Nil if no server accepts writes to these slots.
        package var master: String?
        /// The reply to a write.
        package var clients: String

        package init(slots: String, shard: Int, master: String?, clients: String) {
            self.slots = slots
            self.shard = shard
            self.master = master
            self.clients = clients
        }
    }

    package var machines: [Machine]
    package var servers: [Server]
    package var slots: [SlotRange]
    /// In order of time.
    package var changes: [SceneChange]

    package init(machines: [Machine], servers: [Server], slots: [SlotRange], changes: [SceneChange]) {
        self.machines = machines
        self.servers = servers
        self.slots = slots
        self.changes = changes
    }
}

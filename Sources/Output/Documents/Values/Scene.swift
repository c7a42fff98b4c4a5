/// The role of a server.
package enum ServerRole: String, CaseIterable, Codable, Sendable { case master, replica }

/// A cluster before a fault, and its changes over time: the data of a picture.
package struct Scene: FieldGroup {
    package static let requiredKey = "servers"
    package enum ServerState: String, CaseIterable, Codable, Sendable { case running, loading, saving, frozen, down }

    package enum ClusterState: String, CaseIterable, Codable, Sendable { case ok, fail }

    package struct Machine: Codable, Sendable {
        /// The worker's name.
        package var name: String
        /// The worker's zone or rack, if it is known.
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
        /// The server's name.
        package var name: String
        /// The shard's number, from 1.
        package var shard: Int
        package var role: ServerRole
        /// The server's worker; nil for a pod that is Pending.
        package var machine: String?
        /// The state of the server's process.
        package var state: ServerState
        /// The `cluster_state` that the server reports.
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
        /// The range of slots.
        package var slots: String
        /// The shard's number, from 1.
        package var shard: Int
        /// The server that accepts writes to these slots; nil if none does.
        package var master: String?
        /// The reply to a write: `OK`, `CLUSTERDOWN`, `LOADING`, `NOREPLICAS`, `MOVED`, `connection refused`, `no route
        /// to host`, or `no answer` for a second or more.
        package var clients: String

        package init(slots: String, shard: Int, master: String? = nil, clients: String) {
            self.slots = slots
            self.shard = shard
            self.master = master
            self.clients = clients
        }
    }

    /// The workers that ever hold a server.
    package var machines: [Machine]
    /// The state of each server before the fault.
    package var servers: [Server]
    /// The ranges of slots that move together.
    package var slots: [SlotRange]
    /// The changes, in order of time.
    package var changes: [SceneChange]

    package init(machines: [Machine], servers: [Server], slots: [SlotRange], changes: [SceneChange]) {
        self.machines = machines
        self.servers = servers
        self.slots = slots
        self.changes = changes
    }
}

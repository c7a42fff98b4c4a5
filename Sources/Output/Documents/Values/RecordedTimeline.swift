/// The fields of `Scene.SlotRange`, in the order in which this format has them.
package struct RecordedSlots: Codable, Sendable {
    /// The shard's number, from 1.
    package var shard: Int
    /// The range of slots.
    package var slots: String
    /// The server that accepts writes to these slots; nil if none does.
    package var master: String?
    /// The reply to a write: `OK`, `CLUSTERDOWN`, `LOADING`, `NOREPLICAS`, `MOVED`, `connection refused`, `no route
    /// to host`, or `no answer` for a second or more.
    package var clients: String

    package init(shard: Int, slots: String, master: String? = nil, clients: String) {
        self.shard = shard
        self.slots = slots
        self.master = master
        self.clients = clients
    }

}

/// A recording as a timeline, with the field names of `rehearse.timeline/v1`.
package struct RecordedTimeline: Codable, Sendable {
    /// The time that the timeline covers, in ms.
    package var horizon: Double
    /// True if the cluster has recovered at the end.
    package var recovered: Bool
    /// The total time in which at least one slot refuses writes, in ms.
    package var anySlotUnserved: Double
    /// The number of replicas that were promoted.
    package var promotions: Int
    package var before: [InitialNodeLine]
    /// The workers that ever hold a server.
    package var machines: [Scene.Machine]
    /// The state of each server before the fault.
    package var servers: [Scene.Server]
    /// The ranges of slots that move together.
    package var slots: [RecordedSlots]
    /// The events, in order of time.
    package var story: [StoryEvent]
    /// The changes, in order of time.
    package var changes: [SceneChange]

    package init(
        horizon: Double, recovered: Bool, anySlotUnserved: Double, promotions: Int, before: [InitialNodeLine],
        machines: [Scene.Machine], servers: [Scene.Server], slots: [RecordedSlots], story: [StoryEvent],
        changes: [SceneChange]
    ) {
        self.horizon = horizon
        self.recovered = recovered
        self.anySlotUnserved = anySlotUnserved
        self.promotions = promotions
        self.before = before
        self.machines = machines
        self.servers = servers
        self.slots = slots
        self.story = story
        self.changes = changes
    }

    package var scene: Scene {
        let slots = slots.map {
            Scene.SlotRange(slots: $0.slots, shard: $0.shard, master: $0.master, clients: $0.clients)
        }
        return Scene(machines: machines, servers: servers, slots: slots, changes: changes)
    }
}

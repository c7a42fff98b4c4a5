import DiscreteEvent
import RedisCluster
package import SystemModel

/// A snapshot or an AOF rewrite that has kept a server from answering.
package struct SaveIncident: Sendable, Equatable {
    /// The raw values appear in JSON.
    package enum Effect: String, Sendable {
        /// The pages that it copied got the server OOM-killed.
        case copyOnWrite
        /// The child's writes delayed an fsync of the AOF, which blocked the server.
        case busyDisk
        case forkPause
        /// A master wrote its snapshot on the main thread before its exit.
        case finalSnapshot
    }

    package let effect: Effect
    package let server: Int
    package let kind: ChildKind
    /// The time from the fork to the OOM kill, or else for which the server is blocked; ns.
    package let time: Int64
    /// The server whose child it was. Only a busy disk affects others.
    package let writer: Int
    /// SIGKILL came before the end of the final snapshot.
    package fileprivate(set) var isCutShort: Bool = false

    init(_ effect: Effect, of server: Int, _ kind: ChildKind, time: Int64, writer: Int? = nil) {
        self.effect = effect
        self.server = server
        self.kind = kind
        self.time = time
        self.writer = writer ?? server
    }
}

extension ClusterSimulation {
    /// Keeps the first incident of each effect. Only those of masters explain downtime, so they replace a replica's.
    func record(_ incident: SaveIncident) {
        guard faults.haveBegun else { return }
        guard let index = outcome.saveIncidents.firstIndex(where: { $0.effect == incident.effect }) else {
            return outcome.saveIncidents.append(incident)
        }
        let masters: [Int] = availability.shardHistory.masters
        let known: Int = outcome.saveIncidents[index].server
        if masters.contains(incident.server), !masters.contains(known), !delays.involves(known) {
            outcome.saveIncidents[index] = incident
        }
    }

    /// Call it when a write to the AOF blocks the server for this long.
    func noteBusyDisk(_ p: Int, blocking duration: Int64) {
        guard duration > Self.longWait, let writer = storage.childCrowdingDisk(of: p), !storage.isAway(p, at: now),
            let kind = storage.childWrites[writer]?.kind
        else { return }
        record(SaveIncident(.busyDisk, of: p, kind, time: duration, writer: writer))
        note(p, "its fsync waits behind the \(kind.noun) of \(model.name(ofProcess: writer))")
    }

    /// The main thread writes the snapshot, so the server answers neither clients nor the cluster bus until its exit.
    func beginFinalSnapshot(_ p: Int, at time: Int64) {
        pauseWritesForGood(p)
        if holdsShard(p) {
            let duration = Int64(load(of: p).saveSeconds * 1e9)
            if isMasterWithSlots(p) { record(SaveIncident(.finalSnapshot, of: p, .snapshot, time: duration)) }
            note(
                p, at: time, "saves a final snapshot, and answers nobody for about \(max(1, duration / .seconds(1))) s")
            watch.note(.saving, p, time - faultTime)
        }
        servingChanged(at: time)
    }

    /// Call it when a server is killed.
    func interruptFinalSnapshot(_ p: Int) {
        guard processes[p].isSavingBeforeExit, nodes[p].conf.savePoints, load(of: p).saveSeconds > 0 else { return }
        note(p, "has not completed its final snapshot, so the older one remains")
        for index in outcome.saveIncidents.indices
        where outcome.saveIncidents[index].effect == .finalSnapshot && outcome.saveIncidents[index].server == p {
            outcome.saveIncidents[index].isCutShort = true
        }
    }
}

extension DelayLedger {
    fileprivate func involves(_ server: Int) -> Bool {
        current?.delay.server == server || totals.contains { $0.server == server }
    }
}

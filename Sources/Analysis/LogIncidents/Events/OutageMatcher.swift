import LogLines

/// Joins the views of the same outage: by the server's identity if the logs show it, and otherwise by their times.
enum OutageMatcher {
    /// Only this many earlier outages are searched.
    private static let window: Int = 100
    /// The longest time from a fault to FAIL that is considered, in ms.
    private static let longestDetection: Int = 125_000

    static func outages(in logs: ClusterLogs) -> [Outage] {
        var outages: [Outage] = []
        var recent: [Int] = []
        for var view in Sightings(logs: logs).all {
            recent = recent.suffix(window).filter {
                view.time - (outages[$0].comeback?.time ?? view.time) < LogWindow.outageRetention
            }
            let open: [Int] = recent.filter { outages[$0].victim.mayBe(view.victim) && isOpen(outages[$0], for: view) }
            let likely: [Int] = open.filter { fits(view, outages[$0]) }
            let sameRole: [Int] = likely.filter { outages[$0].role == view.role }
            if let index = open.last(where: { isLinked(view, outages[$0]) }) {
                outages[index].add(view)
            } else if let index = sameRole.first ?? likely.first {
                // If several fit, the times are still right, but the names might not be.
                let rivals: [Int] = sameRole.isEmpty ? likely : sameRole
                if rivals.count > 1 { for rival in rivals { outages[rival].isAmbiguous = true } }
                if outages[index].isAmbiguous { view.victim = Identity() }
                outages[index].add(view)
            } else {
                let previous: Int? = recent.last { outages[$0].victim.isSame(as: view.victim) }
                view.previousComeback = previous.flatMap { outages[$0].comeback?.time }
                recent.append(outages.count)
                outages.append(view)
            }
        }
        return outages.filter { isReal($0) && !isResharding($0, in: logs) }
    }

    /// Redis logs the same demotion after a failover, and after a master has given its last slot to another master.
    private static func isResharding(_ outage: Outage, in logs: ClusterLogs) -> Bool {
        guard outage[.demotion]?.time == outage.time else { return false }
        let earlier = logs.entries.during(outage.time - LogTime.day, outage.time + LogWindow.sameEvent)
        let last: LogEntry? = earlier.last(
            .slotsImported, .slotsMoved, .vote, .electionWon, .takenOver, .failed, .failReceived)
        return last?.kind.movesSlots == true
    }

    /// A lost link alone says nothing about the master.
    private static func isReal(_ outage: Outage) -> Bool {
        outage.has(.shutdown, .crash, .restart, .refused, .failed, .moved, .election, .command, .demotion)
    }

    private static func isOpen(_ outage: Outage, for view: Outage) -> Bool {
        if view.has(.failed), outage.has(.failed) { return false }
        if let one = view[.refused], one.server == outage[.refused]?.server { return false }
        if view.has(.restart), outage.has(.restart) { return false }
        if view.has(.election, .command, .linkLost), let promotion = outage[.promotion] {
            let isSibling: Bool = view.has(.linkLost) && view.victim.isSame(as: outage.victim) && outage.has(.failed)
            if view.time > promotion.time + LogWindow.reaction, !isSibling { return false }
        }
        // A manual failover ends with the promotion, even if the old master's log is missing.
        if outage[.command]?.time == outage.time, let promotion = outage[.promotion], !outage.has(.failed) {
            // FORCE and TAKEOVER may rescue the shard of a master that has not been missed yet.
            if outage.isForced, outage.comeback == nil, outage.victim.server != nil,
                view.victim.isSame(as: outage.victim)
            {
                return true
            }
            if view.has(.restart, .moved, .failed, .shutdown)
                || view.time > promotion.time + LogWindow.afterManualFailover
            {
                return false
            }
        }
        guard let comeback = outage.comeback else { return true }
        if view.has(.shutdown, .crash, .linkLost) { return view.time < comeback.time }
        // A server with a new ID does not answer for its old one.
        if outage.has(.newID), !outage.has(.promotion) { return true }
        return view.time <= max(comeback.time + LogWindow.joining, outage.earliest(.serves, .demotion)?.time ?? .min)
    }

    private static func isLinked(_ view: Outage, _ outage: Outage) -> Bool {
        if view.victim.isSame(as: outage.victim) || !view.replicas.isDisjoint(with: outage.replicas) { return true }
        guard let one = view.successor, let other = outage.successor else { return false }
        return one.isSame(as: other)
    }

    private static func fits(_ view: Outage, _ outage: Outage) -> Bool {
        func isNear(_ entry: LogEntry?, within limit: Int) -> Bool {
            entry.map { abs(view.time - $0.time) <= limit } ?? false
        }
        if differ(view.role, outage.role) { return false }
        if let server = view.victim.server, outage.replicas.contains(server) || outage[.failed]?.server == server {
            return false
        }
        if let server = outage.victim.server, view.replicas.contains(server) || view[.failed]?.server == server {
            return false
        }
        if view.has(.shutdown, .crash) {
            return isNear(outage[.linkLost], within: LogWindow.reaction) && !outage.has(.shutdown, .crash)
        }
        if view.has(.linkLost, .refused) {
            if outage.has(.exit) { return isNear(outage[.exit], within: LogWindow.sameEvent) }
            return isNear(outage.earliest(.shutdown, .crash), within: LogWindow.longestShutdown)
                || (outage.has(.failed) && !outage.has(.promotion) && outage.replicas.isEmpty)
        }
        if view.has(.failed) {
            // A replica stops dialling a master that was replaced, so this FAIL is about another shard.
            if let recovery = view[.recovers], let refused = outage[.lastRefused],
                refused.time > recovery.time + LogWindow.replicationCron
            {
                return false
            }
            if outage.has(.election), isNear(outage[.election], within: LogWindow.reaction) { return true }
            // An election follows its FAIL, so an earlier one had another reason.
            if outage[.election]?.time == outage.time { return false }
            return isReal(outage) && !outage.has(.promotion) && view.time - outage.time <= longestDetection
        }
        if view.has(.restart, .moved, .demotion) {
            if let comeback = outage.comeback {
                return isNear(comeback, within: LogWindow.joining) || view.has(.restart)
            }
            return view.has(.demotion) && outage.has(.promotion, .recovers)
        }
        if outage.has(.promotion) { return false }
        if isNear(outage[.command], within: LogWindow.manualFailoverTimeout)
            || isNear(outage[.shutdown], within: LogWindow.sameEvent)
        {
            return true
        }
        if view[.command]?.kind == .manualAccepted || view[.command]?.kind == .manualRequested { return false }
        if view.isForced, outage.role != .master { return false }
        if let recovery = outage[.recovers] { return view.time <= recovery.time + LogWindow.reaction }
        return isNear(outage[.failed], within: outage.role == .master ? longestDetection : LogWindow.failureEffect)
    }
}

import RedisCluster
package import Survival
import SystemModel
import Wording

/// Downtime that the files show before any fault. It comes first in every result, because a headline about faults would
/// hide it or blame a worker for it.
package struct CurrentDowntime {
    /// In lower case, for a headline.
    package let clause: String

    /// Nil if there is none.
    package init?(_ state: ClusterState) {
        let condition = state.isDownAlready ? "" : "if the roles and settings are as assumed, "
        let silent = state.silentMasters.map { state.servers[$0].id }
        switch state.presentHarm {
        case _ where state.model.evidence.hasStaleAddresses:
            clause = "all writes are refused now: the servers still try to reach each other at their old pod IPs"
        case .noQuorum, .shardLost:
            let halfAreSilent = 2 * silent.count >= state.model.shape.masters
            clause = condition + Self.unreplacedMasters(state, mayBeCutOff: halfAreSilent)
        case .writesRefused: clause = condition + Self.refusal(state)
        case _ where !silent.isEmpty: clause = "some slots refuse writes now: \(Self.masters(silent)) not answering"
        default: return nil
        }
    }

    package var sentence: String { "\(clause.capitalizedFirst)." }

    /// - Parameter mayBeCutOff: true if the server that supplied CLUSTER NODES may itself be partitioned, so that it
    ///   only believes that the others are failing.
    private static func unreplacedMasters(_ state: ClusterState, mayBeCutOff: Bool) -> String {
        // A loss of no further server leaves the masters that are down already.
        let down = state.situations.likeliest.losing { _ in false }.mastersLost.map { state.servers[$0].id }
        let stopsAllWrites = state.model.conf.requireFullCoverage || state.presentHarm == .noQuorum
        let effect = stopsAllWrites ? "all writes are refused" : "some slots refuse writes"
        let caveat = mayBeCutOff ? " (according to one server: check another one too)" : ""
        return "\(effect) now: \(masters(down)) down, and no replica takes over\(caveat)"
    }

    private static func refusal(_ state: ClusterState) -> String {
        let refusing = state.situations.likeliest.masters.map { state.servers[$0] }.filter {
            $0.writeRefusal.value != nil
        }
        let subject = masters(refusing.map(\.id))
        switch refusing.first?.writeRefusal.value {
        case .uncoveredSlots:
            let slots = Phrase.count(state.model.initialState.unownedSlots, "slot")
            return "all writes are refused now: \(slots) without a master"
        case .outOfMemory: return "some slots refuse writes now: \(subject) over maxmemory (OOM)"
        case .cannotSave: return "some slots refuse writes now: \(subject) unable to save (MISCONF)"
        case nil:
            return "some slots refuse writes now: a master has fewer replicas than min-replicas-to-write, or is "
                + "importing a slot from a failed master"
        }
    }

    private static func masters(_ names: [String]) -> String {
        if names.count == 1 { return "master \(names[0]) is" }
        return names.count > 3 ? "\(names.count) masters are" : "masters \(Phrase.list(names)) are"
    }
}

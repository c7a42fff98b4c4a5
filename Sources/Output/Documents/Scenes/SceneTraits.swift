import Wording

/// An element of the cluster's picture on an HTML page. Each number is an index into the matching array of
/// `ClusterScene`: its workers (`machines`), servers or slot ranges.
enum ScenePart: Hashable, Sendable {
    case machine(Int)
    /// The area for pods that are not scheduled.
    case nowhere
    case server(Int)
    case slots(Int)
    /// A one-sentence summary of the cluster's state.
    case summary

    /// The element's id in the page.
    var id: String {
        switch self {
        case .machine(let index): "m\(index)"
        case .nowhere: "nowhere"
        case .server(let index): "s\(index)"
        case .slots(let index): "r\(index)"
        case .summary: "summary"
        }
    }
}

/// A changeable property of a part: a keyword for the style sheet, or a text to display.
struct SceneTrait: Sendable, Equatable {
    var name: String
    var value: String

    init(_ name: String, _ value: String) {
        self.name = name
        self.value = value
    }
}

extension ClusterScene {
    /// The traits have the same order and names at every moment.
    func traits(of part: ScenePart) -> [SceneTrait] {
        switch part {
        case .machine(let index): [SceneTrait("outage", machines[index].outage ?? "")]
        case .server(let index): traits(ofServer: index)
        case .slots(let index): traits(of: slots[index])
        case .summary: [SceneTrait("served", unserved.isEmpty ? "yes" : "no"), SceneTrait("summary", summary)]
        case .nowhere: []
        }
    }

    private func traits(ofServer index: Int) -> [SceneTrait] {
        let server = servers[index]
        return [
            SceneTrait("place", server.machine.map { ScenePart.machine($0).id } ?? ScenePart.nowhere.id),
            SceneTrait("ink", Chart.Ink.shard(server.shard).rawValue),
            SceneTrait("role", server.isMaster ? "Master" : "Replica"),
            SceneTrait("shard", hasSlots(server) ? "shard \(server.shard)" : "no slots"),
            SceneTrait("state", server.state.rawValue), SceneTrait("opinion", opinion(of: server)),
            SceneTrait("note", note(on: index)),
        ]
    }

    /// False for a master without slots.
    private func hasSlots(_ server: Server) -> Bool {
        !server.isMaster || slots.isEmpty || slots.contains { $0.shard == server.shard || $0.master == server.name }
    }

    /// How the other servers flag this one, as a keyword for the style sheet: "failed" (FAIL), "suspected" (PFAIL) or
    /// "well".
    private func opinion(of server: Server) -> String {
        if observers(among: server.failedFor) > 0 { return "failed" }
        return observers(among: server.suspectedBy) > 0 ? "suspected" : "well"
    }

    /// A few words on a server's problem, or on how the other servers flag it.
    private func note(on index: Int) -> String {
        let server = servers[index]
        let opinion: String? =
            switch opinion(of: server) {
            case "failed": "failed (FAIL)"
            case "suspected": ClusterScene.suspected(by: observers(among: server.suspectedBy))
            default: nil
            }
        guard server.state == .running else {
            return [server.state.rawValue, opinion].compactMap(\.self).joined(separator: ", ")
        }
        return opinion ?? suspicion(of: index) ?? (server.isStateOk ? "" : "cluster_state:fail")
    }

    private static func suspected(by count: Int) -> String {
        count == 1 ? "PFAIL on 1 server" : "PFAIL on \(count) servers"
    }

    /// Names the servers that the server with this index flags as PFAIL; nil if there are none.
    private func suspicion(of observer: Int) -> String? {
        let suspects = servers.filter { $0.suspectedBy.contains(observer) }
        return suspects.first.map { suspects.count == 1 ? "suspects \($0.name)" : "suspects \(suspects.count) servers" }
    }

    private func traits(of slots: Slots) -> [SceneTrait] {
        // The slots may have moved to a master of another shard.
        let shard = servers.first { $0.name == slots.master }?.shard ?? slots.shard
        return [
            SceneTrait("ink", Chart.Ink.shard(shard).rawValue),
            SceneTrait("served", slots.master == nil ? "no" : "yes"),
            SceneTrait("master", slots.master ?? "no writes"), SceneTrait("reply", slots.reply),
        ]
    }

    private var summary: String {
        let unservedRanges = unserved.map { slots[$0] }
        if unservedRanges.isEmpty { return "Every slot accepts writes" }
        if unservedRanges.count == slots.count { return "No slot accepts writes" }
        return "\(ClusterScene.displayName(unservedRanges, most: 1)) no writes"
    }

    /// The subject and verb of a sentence about these slots: "Slots 0-5460 accept", "10,923 slots accept".
    ///
    /// - Parameter most: the most ranges that are named.
    package static func displayName(_ slots: [Slots], most: Int = 2) -> String {
        slots.count <= most
            ? "Slots \(slots.map(\.range).joined(separator: " and ")) accept"
            : "\(Phrase.count(slots.reduce(0) { $0 + $1.count }, "slot")) accept"
    }
}

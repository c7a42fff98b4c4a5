import Wording

/// What a change of files does to a cluster's page (`rehearse.overview/v1`): only the differences.
package struct OverviewDifference {
    package struct Change: Equatable {
        /// As `--fail-on` takes it; `now` for an outage that the files show.
        package let id: String
        package let words: String
        package let isWorse: Bool
        package let before: String
        package let after: String
    }

    package struct Cluster: Equatable {
        package let name: String
        /// What gets worse first.
        package let changes: [Change]
        package let unchanged: Int
        /// Unchanged events after which writes don't come back by themselves.
        package let stillDown: Int
    }

    package let clusters: [Cluster]
    /// Clusters that only one of the two has.
    package let gone: [String]
    package let new: [String]
    /// The command that reads the roles, where one side assumes them; else nil.
    package let rolesCommand: String?

    package init(from old: ResultValue, to new: ResultValue) {
        let (old, new) = (old.list("clusters"), new.list("clusters"))
        func name(_ cluster: ResultValue) -> String { cluster["name"]?.text ?? "?" }
        // It ends with the question that is asked again, which is another one here.
        rolesCommand = (new + old).lazy.compactMap { $0[path: "roles.command"]?.text }.first.map { command in
            String(command[..<(command.firstRange(of: "CLUSTER NODES")?.upperBound ?? command.endIndex)])
        }
        // One on each side is the same cluster, whatever its folder is called.
        let isOne = old.count == 1 && new.count == 1
        clusters = new.compactMap { after in
            old.first { isOne || name($0) == name(after) }.map { Self.cluster(from: $0, to: after) }
        }
        gone = isOne ? [] : old.map(name).filter { name in !new.contains { $0["name"]?.text == name } }
        self.new = isOne ? [] : new.map(name).filter { name in !old.contains { $0["name"]?.text == name } }
    }

    private static func cluster(from old: ResultValue, to new: ResultValue) -> Cluster {
        let (before, after) = (worst(old), worst(new))
        var (changes, unchanged, down): ([Change], Int, Int) = ([], 0, 0)
        let isAssumed = new[path: "roles.notice"] != nil
        if let change = presentOutage(from: old, to: new) { changes.append(change) }
        for event in before where !after.contains(where: { $0["id"]?.text == event["id"]?.text }) {
            if let change = single(event, isNew: false, isAssumed) { changes.append(change) }
        }
        for event in after {
            guard let other = before.first(where: { $0["id"]?.text == event["id"]?.text }) else {
                if let change = single(event, isNew: true, isAssumed) { changes.append(change) }
                continue
            }
            if let change = change(from: other, to: event, isAssumed) {
                changes.append(change)
            } else {
                unchanged += 1
                down += event["status"]?.text == "down" ? 1 : 0
            }
        }
        return Cluster(
            name: new["name"]?.text ?? "?", changes: changes.filter(\.isWorse) + changes.filter { !$0.isWorse },
            unchanged: unchanged, stillDown: down)
    }

    /// Slots are down before any fault, on one side only.
    private static func presentOutage(from old: ResultValue, to new: ResultValue) -> Change? {
        let (before, after) = (old[path: "roles.outage"]?.text, new[path: "roles.outage"]?.text)
        guard (before == nil) != (after == nil) else { return nil }
        return Change(
            id: "now", words: "no fault at all", isWorse: after != nil, before: before ?? "0", after: after ?? "0")
    }

    /// If workers fare differently, take the worst; events are sorted worst first.
    private static func worst(_ cluster: ResultValue) -> [ResultValue] {
        cluster.list("events").reduce(into: []) { events, event in
            if !events.contains(where: { $0["id"]?.text == event["id"]?.text }) { events.append(event) }
        }
    }

    /// An event that exists on one side only; nil if its downtime is negligible.
    private static func single(_ event: ResultValue, isNew: Bool, _ isAssumed: Bool) -> Change? {
        guard event["status"]?.text != "ok" else { return nil }
        let none = "can't happen"
        return Change(
            id: event["id"]?.text ?? "?", words: subject(event, isAssumed), isWorse: isNew,
            before: isNew ? none : words(event), after: isNew ? words(event) : none)
    }

    /// With a star where other roles than those that are assumed could turn it round.
    private static func subject(_ event: ResultValue, _ isAssumed: Bool) -> String {
        (event["words"]?.text ?? "?") + (isAssumed && event["dependsOnRoles"]?.boolean == true ? " *" : "")
    }

    private static let ranks = ["ok", "close", "warn", "down"]

    /// Nil if the change is negligible: less than a second, or a tenth.
    private static func change(from old: ResultValue, to new: ResultValue, _ isAssumed: Bool) -> Change? {
        func rank(_ event: ResultValue) -> Int { ranks.firstIndex(of: event["status"]?.text ?? "") ?? 0 }
        func isShort(_ event: ResultValue) -> Bool { event[path: "withoutReplica.value"]?.number ?? 0 > 0.5 }
        func make(_ isWorse: Bool) -> Change {
            Change(
                id: new["id"]?.text ?? "?", words: subject(new, isAssumed), isWorse: isWorse, before: words(old),
                after: words(new))
        }
        let (from, to) = (old[path: "downtime.p50"]?.number ?? 0, new[path: "downtime.p50"]?.number ?? 0)
        let haveEnds = [old, new].allSatisfy { $0["ends"]?.text == "alone" }
        if haveEnds, abs(to - from) > max(1000, 0.1 * max(from, to)) { return make(to > from) }
        if rank(old) != rank(new) { return make(rank(new) > rank(old)) }
        if !haveEnds, old["ends"]?.text != new["ends"]?.text { return make(old["ends"]?.text == "alone") }
        return isShort(old) == isShort(new) ? nil : make(isShort(new))
    }

    private static func words(_ event: ResultValue) -> String {
        // Writes go on where only kubectl waits.
        if event["ends"]?.text == "never" { return "it never ends" }
        let (p50, p99) = OverviewScreen.downtime(event)
        let time = event["ends"]?.text == "alone" && p99 != p50 ? "\(p50) (p99 \(p99))" : p50
        let share = event[path: "withoutReplica.value"]?.number ?? 0
        let cases = share > 0.95 ? "" : "in \(Int((10 * share).rounded())) of 10 cases "
        return share > 0.05 ? "\(time); \(cases)a shard has no replica then" : time
    }
}

extension OverviewDifference.Cluster {
    /// For the title of a comment.
    package var headline: String {
        let (worse, better) = (changes.count(where: \.isWorse), changes.count { !$0.isWorse })
        let parts = [
            better > 0 ? "\(Phrase.count(better, "event")) \(better == 1 ? "gets" : "get") better" : "",
            worse > 0 ? "\(Phrase.count(worse, "event")) \(worse == 1 ? "gets" : "get") WORSE" : "",
        ]
        let text = parts.filter { !$0.isEmpty }.joined(separator: ", ")
        return "\(name): \(text.isEmpty ? "nothing changes" : text)."
    }

    package var rest: String {
        guard unchanged > 0 else { return "" }
        return "\(unchanged) \(unchanged == 1 ? "is" : "are") unchanged"
            + (stillDown > 0 ? ", \(stillDown) of them DOWN." : ".")
    }
}

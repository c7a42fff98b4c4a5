import Wording

/// A cluster on one screen: what is worst first, what is fine in one line, and what to do about it. Words in ASCII
/// carry the verdict, so that it can be pasted anywhere.
package struct OverviewScreen {
    private let cluster: ResultValue
    private let width: Int
    private let runs: Int

    /// - Parameters:
    ///   - cluster: of `rehearse.overview/v1`.
    ///   - width: characters per line; below 100 what follows an event has a line of its own.
    package init(_ cluster: ResultValue, replications runs: Int, width: Int) {
        self.cluster = cluster
        self.width = min(max(width, 60), 110)
        self.runs = runs
    }

    private static let eventWidth = 31

    private var isWide: Bool { width >= 98 }
    private var events: [ResultValue] { cluster.list("events") }
    private func status(_ event: ResultValue) -> String { event["status"]?.text ?? "" }
    private var name: String { cluster["name"]?.text ?? "?" }

    package var lines: [String] {
        let shown = events.filter { status($0) != "ok" }
        let header = row("", "IF THIS HAPPENS", "DOWNTIME p50", "p99", "WITH FIX", isWide ? "THEN" : "")
        return roles + wrapped("\(name): \(cluster["headline"]?.text ?? "")") + [counts, ""]
            + (shown.isEmpty ? [] : [header]) + shown.flatMap(lines) + fine + growth + applications + fixes
            + [closing]
    }

    private func wrapped(_ text: String, indent: Int = 0) -> [String] {
        var (lines, line): ([String], String) = ([], "")
        let blanks = String(repeating: " ", count: indent)
        for word in text.split(separator: " ") {
            if !line.isEmpty, line.count + 1 + word.count > width {
                lines.append(line)
                line = blanks + word
            } else {
                line += line.isEmpty || line == blanks ? String(word) : " \(word)"
            }
        }
        return lines + (line.isEmpty ? [] : [line])
    }

    // MARK: The head

    private var roles: [String] {
        guard cluster[path: "roles.notice"] != nil, let command = cluster[path: "roles.command"]?.text else {
            return []
        }
        let more = cluster[path: "roles.replicas"] == nil ? "" : ", or whether each master has a replica"
        return wrapped("* Roles are assumed: kubectl does not show who follows whom\(more). To read them:")
            + ["  \(command)"]
    }

    private var counts: String {
        let words = [("down", "DOWN"), ("warn", "WARN"), ("close", "CLOSE"), ("ok", "OK"), ("unknown", "UNKNOWN")]
        let counted = words.compactMap { key, word -> String? in
            let count = cluster[path: "counts.\(key)"]?.integer ?? 0
            return count > 0 || key != "close" ? "\(count) \(word)" : nil
        }
        let (masters, servers) = (cluster["masters"]?.integer ?? 0, cluster["servers"]?.integer ?? 0)
        let noun = cluster["platform"]?.text == "processes" ? "host" : "worker"
        let workers = Phrase.count(cluster["machines"]?.integer ?? 0, noun)
        return "\(counted.joined(separator: ", ")). \(Phrase.count(masters, "master")) and "
            + "\(Phrase.count(servers - masters, "replica")) on \(workers)."
    }

    // MARK: Events

    /// Whole seconds from one second on.
    static func time(_ milliseconds: Double?) -> String {
        guard let milliseconds else { return "no end" }
        if milliseconds < 1 { return "0 s" }
        if milliseconds < 1000 { return "<1 s" }
        return Phrase.workingTime(milliseconds * 1e6)
    }

    private func row(_ word: String, _ event: String, _ p50: String, _ p99: String, _ fix: String, _ then: String)
        -> String
    {
        func pad(_ text: String, _ count: Int, isLeft: Bool = true) -> String {
            let blanks = String(repeating: " ", count: max(0, count - text.count))
            return isLeft ? text + blanks : blanks + text
        }
        let times = pad(p50, 14, isLeft: false) + pad(" \(p99)", 7, isLeft: false)
        let text =
            pad(word, 6) + pad(Phrase.shortened(event, to: Self.eventWidth), Self.eventWidth + 1)
            + "\(times)  \(pad(fix, 11))\(then)"
        return String(text.reversed().drop { $0 == " " }.reversed())
    }

    /// Marks a verdict that other roles could change.
    func star(_ event: ResultValue) -> String {
        event["dependsOnRoles"]?.boolean == true && cluster[path: "roles.notice"] != nil ? "*" : ""
    }

    private func lines(_ event: ResultValue) -> [String] {
        let word = status(event).uppercased() + star(event)
        let (p50, p99) = Self.downtime(event)
        let fix = Self.fix(event)
        let then = consequence(event)
        let line = row(word, event["words"]?.text ?? "?", p50, p99, fix ?? "-", isWide ? then : "")
        guard isWide, line.count > width else {
            return [line] + (isWide || then.isEmpty ? [] : wrapped("      then: \(then)").map { "      \($0)" })
                + which(event)
        }
        return [row(word, event["words"]?.text ?? "?", p50, p99, fix ?? "-", "")] + ["      then: \(then)"]
            + which(event)
    }

    /// The names of those whose loss doesn't end by itself, where the words only count them.
    private func which(_ event: ResultValue) -> [String] {
        let names = event["subjects"]?.texts ?? []
        let isShortened = (event["words"]?.text?.count ?? 0) > Self.eventWidth
        guard names.count > 2 || isShortened, (1..<max(1, event["of"]?.integer ?? 0)).contains(names.count),
            event["ends"]?.text != "alone"
        else { return [] }
        return wrapped("      these: \(names.joined(separator: ", "))", indent: 6).map { line in
            line.hasPrefix(" ") ? line : "      \(line)"
        }
    }

    /// After which step, and what is left then; nil if writes don't come back with it either.
    static func fix(_ event: ResultValue) -> String? {
        guard let fix = event["fix"], let left = fix[path: "downtime.p50"]?.number else { return nil }
        return "[\(fix["step"]?.scalar ?? "?")] \(time(left))\(risk(fix["downtime"]) == nil ? "" : "?")"
    }

    /// Never prints "never": such writes wait for an operator, or for the lost component to return.
    static func downtime(_ event: ResultValue) -> (String, String) {
        switch event["ends"]?.text {
        case "afterAction":
            let at = event[path: "then.at"]?.number ?? 0
            // An outage that begins after the fault may be shorter than the operator's delay.
            let more = event[path: "then.outage.p50"]?.number.flatMap { $0 - at >= 1 ? "+\(Self.time($0 - at))" : nil }
            return ("until you act", more ?? "")
        case "withTheFault": return ("until it's back", "")
        case "never": return ("it hangs", "")
        default:
            return (Self.time(event[path: "downtime.p50"]?.number), Self.time(event[path: "downtime.p99"]?.number))
        }
    }

    /// How often writes stay down although the median ends; nil for never.
    private static func risk(_ downtime: ResultValue?) -> String? {
        guard let endless = downtime?["unended"]?.number, endless > 0, let count = downtime?["count"]?.number else {
            return nil
        }
        return "no end in \(Phrase.percent(endless / count)) of the cases"
    }

    func consequence(_ event: ResultValue) -> String {
        if event["ends"]?.text == "alone", let risk = Self.risk(event["downtime"]) { return risk }
        guard status(event) != "ok", event["id"]?.text != "freeze-master" else { return "" }
        if let title = event[path: "then.title"]?.text { return title.prefix(1).lowercased() + title.dropFirst() }
        func isLikely(_ name: String) -> Bool { event[path: "\(name).value"]?.number ?? 0 > 0.5 }
        if event[path: "withoutKeys.value"]?.number ?? 0 > 0 { return AftermathWords.withoutKeys }
        if event["ends"]?.text == "never" { return "a PodDisruptionBudget or a pod that is not Ready blocks it" }
        // A server that starts without its nodes.conf does not rejoin, although writes are back.
        if event["ends"]?.text == "alone", event[path: "survived.value"]?.number ?? 1 < 0.5, !isLikely("withoutPod") {
            return "a server comes back with a new id, and does not rejoin"
        }
        if isLikely("withoutReplica") { return "a shard has no replica until it is back" }
        return isLikely("withoutPod") ? "a pod stays Pending" : ""
    }

    /// What needs no line of its own.
    private var fine: [String] {
        ["", "*"].flatMap { mark -> [String] in
            let texts = events.filter { status($0) == "ok" && star($0) == mark }.map { event in
                "\(event["words"]?.text ?? "?"): \(Self.time(event[path: "downtime.p50"]?.number))"
            }
            let line = "OK\(mark) \(texts.joined(separator: "; "))"
            return texts.isEmpty ? [] : wrapped(line, indent: 6).map(Self.aligned)
        }
    }

    /// Words are joined by one blank: the first column has its width back.
    private static func aligned(_ line: String) -> String {
        for word in ["OK ", "OK* ", "WARN ", "? ", "APP ", "DO "] where line.hasPrefix(word) {
            let column = word == "DO " ? 3 : 6
            return word + String(repeating: " ", count: column - word.count) + line.dropFirst(word.count)
        }
        return line
    }

    var growth: [String] {
        guard let growth = cluster["growth"], let what = growth["what"]?.text else {
            return [Self.aligned("? memory or disk fills up: unknown without the number of keys: --set demand.keys=2M")]
        }
        let factor = growth["factor"]?.number ?? 1
        let months = growth["months"]?.number
        let when =
            factor < 1 ? "exceeded already" : months.map { "in \(Phrase.small($0)) months" } ?? "not at this growth"
        let text = "fills first: the \(what), at \(Phrase.small(factor)) times today's demand, \(when)"
        return wrapped("\(factor < 1 ? "WARN" : "OK") \(text)", indent: 6).map(Self.aligned)
    }

    var applications: [String] {
        let all = cluster.list("applications")
        guard !all.isEmpty else { return [] }
        func name(_ row: ResultValue) -> String { row["client"]?.text ?? "?" }
        let back = all.filter { $0[path: "back.p50"]?.number != nil }
            .sorted { ($0[path: "back.p50"]?.number ?? 0) < ($1[path: "back.p50"]?.number ?? 0) }
        let away = all.filter { $0[path: "back.p50"]?.number == nil }.map(name)
        let texts =
            back.enumerated().map { index, row in
                "\(name(row)) \(index == 0 ? "is back in " : "in ")\(Self.time(row[path: "back.p50"]?.number))"
            } + (away.isEmpty ? [] : ["\(away.joined(separator: ", ")) not in 3 min"])
        return wrapped("APP a master hangs: \(texts.joined(separator: ", "))", indent: 6).map(Self.aligned)
    }

    // MARK: What to do

    private var fixes: [String] {
        let fixes = cluster.list("fixes")
        guard !fixes.isEmpty else { return [""] }
        let texts = fixes.enumerated().flatMap { index, fix -> [String] in
            let lines = wrapped("[\(index + 1)] \(Self.words(ofFix: fix))", indent: 4)
            return lines.enumerated().map { line, text in "\(index == 0 && line == 0 ? "DO " : "   ")\(text)" }
        }
        return [""] + texts + together(fixes.count)
    }

    /// What to do, what it costs, and when it holds.
    static func words(ofFix fix: ResultValue) -> String {
        let price = fix["price"]?.text.map { "Price: \($0)." }
        return (["\(fix["title"]?.text ?? "?")."] + [price, fix["condition"]?.text].compactMap(\.self))
            .joined(separator: " ")
    }

    /// With all of them, as simulated: not added up.
    private func together(_ count: Int) -> [String] {
        let helped = events.compactMap { event -> String? in
            guard let fix = event["fix"], fix[path: "downtime.p50"]?.number != nil else { return nil }
            return "\(event["words"]?.text ?? "?"): \(Self.time(fix[path: "downtime.p50"]?.number))"
                + (Self.risk(fix["downtime"]).map { ", but \($0)" } ?? "")
        }
        guard !helped.isEmpty else { return [] }
        let lead = count == 1 ? "After it" : count == 2 ? "After both" : "After all"
        return wrapped("\(lead), \(helped.joined(separator: "; ")). To get the files: --patch fix")
    }

    private var closing: String {
        let guesses = (cluster["guesses"]?.integer ?? 0) > 0 ? ", latencies are guesses" : ""
        return "Forecast from \(Phrase.count(runs, "simulation")) per event\(guesses). Every number: -o json"
    }
}

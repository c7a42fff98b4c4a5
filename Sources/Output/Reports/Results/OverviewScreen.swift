package import Results
import Wording

/// A cluster on one screen: the worst events first, the harmless ones in one line, and the fixes. Verdicts are ASCII
/// words, so that the text can be pasted anywhere.
package struct OverviewScreen {
    private typealias Event = ClusterOverview.Event

    private let cluster: ClusterOverview
    private let width: Int
    private let patch: String?

    /// - Parameters:
    ///   - width: characters per line; below 98, an event's consequence has a line of its own.
    ///   - patch: the folder to which the fixes are written.
    package init(_ cluster: ClusterOverview, width: Int, patch: String? = nil) {
        (self.cluster, self.patch) = (cluster, patch)
        self.width = min(max(width, 60), 110)
    }

    private static let eventWidth = 31
    private static let labelWidth = 6

    private var isWide: Bool { width >= 98 }

    package var lines: [String] {
        let shown = cluster.events.filter { $0.status != .ok && $0.status != .unknown }
        let header = row("", "IF THIS HAPPENS", ("DOWNTIME p50", "p99"), "WITH FIX", isWide ? "THEN" : "")
        var lines = missingEvidence + wrapped("\(cluster.name): \(cluster.headline)") + [counts, ""]
        lines += (shown.isEmpty ? [] : [header]) + shown.flatMap(self.lines) + summary(.unknown) + summary(.ok)
        for (label, text) in cluster.verdictNotes + [cluster.growthNote] { lines += labelled(label, text) }
        lines += cluster.yearNote.map { labelled("YEAR", $0) } ?? []
        lines += cluster.applicationNote.map { labelled("APP", $0) } ?? []
        return lines + fixes + assumptions + wrapped("\(cluster.methodNote) Every number: -o json")
    }

    private func wrapped(_ text: String, indent: Int = 0) -> [String] {
        var lines = [""]
        for word in text.split(separator: " ") {
            let last = lines.count - 1
            if lines[last].isEmpty {
                lines[last] = String(word)
            } else if indent + lines[last].count + 1 + word.count > width {
                lines.append(String(word))
            } else {
                lines[last] += " \(word)"
            }
        }
        return lines.map { String(repeating: " ", count: indent) + $0 }
    }

    /// Wrapped text with a label in the margin of its first line.
    private func labelled(_ label: String, _ text: String, indent: Int = labelWidth) -> [String] {
        var lines = wrapped(text, indent: indent)
        lines[0] = label + lines[0].dropFirst(label.count)
        return lines
    }

    // MARK: The head

    private var missingEvidence: [String] {
        (cluster.missing ?? []).flatMap { gap in
            labelled("*", "Unknown: \(gap.text).\(gap.command == nil ? "" : " To find out:")", indent: 2)
                + (gap.command.map { ["  \($0)"] } ?? [])
        }
    }

    private var counts: String {
        let all = cluster.counts
        let counted =
            ["\(all.down) DOWN", "\(all.warn) WARN"] + (all.close > 0 ? ["\(all.close) CLOSE"] : [])
            + ["\(all.ok) OK", "\(all.unknown) UNKNOWN"]
        let workers = Phrase.count(cluster.machines, cluster.platform == .processes ? "host" : "worker")
        return "\(counted.joined(separator: ", ")). \(Phrase.count(cluster.masters, "master")) and "
            + "\(Phrase.count(cluster.servers - cluster.masters, "replica")) on \(workers)."
    }

    // MARK: Events

    private func row(
        _ label: String, _ event: String, _ downtime: (p50: String, p99: String), _ fix: String, _ then: String
    ) -> String {
        func pad(_ text: String, _ count: Int, isLeft: Bool = true) -> String {
            let blanks = String(repeating: " ", count: max(0, count - text.count))
            return isLeft ? text + blanks : blanks + text
        }
        let times = pad(downtime.p50, 14, isLeft: false) + pad(" \(downtime.p99)", 7, isLeft: false)
        let text =
            pad(label, Self.labelWidth) + pad(Phrase.shortened(event, to: Self.eventWidth), Self.eventWidth + 1)
            + "\(times)  \(pad(fix, 11))\(then)"
        return String(text.reversed().drop { $0 == " " }.reversed())
    }

    private func lines(_ event: Event) -> [String] {
        func line(then: String) -> String {
            row(event.label, event.words, event.downtimeColumns, event.fixColumn ?? "-", then)
        }
        let then = event.thenColumn
        if then.isEmpty || isWide && line(then: then).count <= width { return [line(then: then)] + subjects(event) }
        return [line(then: "")] + wrapped("then: \(then)", indent: Self.labelWidth) + subjects(event)
    }

    /// The names of the workers or zones whose loss is fatal, unless the event's description already has them.
    private func subjects(_ event: Event) -> [String] {
        let isNamed = event.words.count <= Self.eventWidth && event.subjects.allSatisfy(event.words.contains)
        guard !isNamed, event.subjects.count < event.of, event.ends != .alone else { return [] }
        return wrapped("these: \(event.subjects.joined(separator: ", "))", indent: Self.labelWidth)
    }

    /// The events that need no line of their own. Those that leave the same drift behind share a line.
    private func summary(_ status: ClusterOverview.Status) -> [String] {
        let events = cluster.events.filter { $0.status == status }
        var drifts: [String?] = []
        for drift in events.map(\.drift?.words) where !drifts.contains(drift) { drifts.append(drift) }
        return drifts.flatMap { drift in
            let texts = events.filter { $0.drift?.words == drift }.map { event in
                let restored = (event.restoredAfter ?? 0) > 60_000 ? event.consequence.map { " (\($0))" } : nil
                return "\(event.words): \(Event.time(event.downtime.p50))\(restored ?? "")"
            }
            let text = texts.joined(separator: "; ") + (drift.map { ", but \($0)" } ?? "")
            return status == .ok ? labelled("OK", text) : labelled("?", "undecided; as simulated, \(text)")
        }
    }

    // MARK: What to do

    private var fixes: [String] {
        let steps = cluster.fixes.enumerated().flatMap { index, fix in
            labelled("\(index == 0 ? "DO" : "  ") [\(fix.id)]", fix.sentences, indent: 7)
        }
        return [""] + steps + resultOfFixes
    }

    /// The result with all fixes applied. It is simulated, not summed from the individual fixes.
    private var resultOfFixes: [String] {
        let helped = cluster.events.compactMap { event in
            event.fix?.downtime.p50.map { "\(event.words): \(Event.time($0))" }
        }
        guard !helped.isEmpty else { return [] }
        let lead = [1: "After it", 2: "After both"][cluster.fixes.count] ?? "After all"
        return wrapped("\(lead), \(helped.joined(separator: "; ")). \(Self.whereFilesAre(patch))")
    }

    static func whereFilesAre(_ patch: String?) -> String {
        patch.map { "The files are in \(Phrase.shellQuoted($0))." } ?? "To get the files: --patch fix"
    }

    private var assumptions: [String] {
        guard let (text, command) = cluster.assumptionNote else { return [] }
        return wrapped(text) + (command.map { ["To check that: \($0)"] } ?? [])
    }
}

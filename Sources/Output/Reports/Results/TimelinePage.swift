import Wording

/// One replication as a story (`rehearse.timeline/v1`) as a report.
struct TimelinePage {
    private let root: ResultValue
    private let room: Report.Room
    /// The longest name of a server.
    private let width: Int

    init(root: ResultValue, room: Report.Room) {
        self.root = root
        self.room = room
        width = root.list("before").map { ($0["who"]?.text ?? "").count }.max() ?? 0
    }

    var report: Report {
        let subject = "\(root["model"]?.text ?? "A model"), \(root["scenario"]?.text ?? "a scenario")"
        let replication = "replication \(root["replication"]?.scalar ?? "?") of seed \(root["seed"]?.scalar ?? "?")"
        var report = Report(
            title: "\(subject): \(replication)", question: "What happens in one case, and who sees it?",
            answer: [ending, nextLoss, served].compactMap(\.self))
        report.caption = "Times are after the fault."
        Envelope(root: root).fill(&report)
        report.opening = [
            Report.Section("", [.line(lead: subject, ": \(replication). Times are after the fault.")])
        ]
        report.sections = [
            Report.Section(
                "Each server's own line of CLUSTER NODES before the fault", [.code(before)], isInDrawing: true),
            Report.Section("What happens", [.code(story)], isInDrawing: true),
        ]
        if room == .file { report.drawing = drawing }
        // A terminal shows the end of a long text.
        if room != .file { report.closing = report.answer.map { .line($0) } }
        return report
    }

    /// Nil for older results, which have no picture.
    private var drawing: Report.Drawing? {
        guard var builder = StoryReelBuilder(root) else { return nil }
        let reel = builder.reel(end: ending)
        return .story(reel, headline: StoryHeadline(root: root, reel: reel).text)
    }

    private func column(_ text: String?) -> String {
        (text ?? "") + String(repeating: " ", count: max(0, width - (text ?? "").count))
    }

    private var before: [String] {
        root.list("before").map { "\(column($0["who"]?.text))  \($0["line"]?.text ?? "?")" }
    }

    /// Above this many servers, identical observations are merged into one line.
    private static let mostHeard = 12

    private var story: [String] {
        let told = root.list("story")
        let areMany = root.list("before").count > Self.mostHeard
        let lines = areMany ? StoryWords.gathered(told) : told.map(StoryWords.line)
        let times = lines.map { Digits.fixed($0.time / 1e3, 3) }
        let widest = times.map(\.count).max() ?? 0
        return zip(times, lines).flatMap { time, line in
            let clock = String(repeating: " ", count: widest - time.count) + time
            let indent = String(repeating: " ", count: widest + width + 7)
            let changes = line.changes.flatMap { change in
                [("-", "before"), ("+", "after")].compactMap { sign, name in
                    change[name]?.text.flatMap { $0.isEmpty ? nil : "\(indent)\(sign) \($0)" }
                }
            }
            return ["\(clock) s  \(column(line.who))  \(line.words)"] + changes
        }
    }

    private static let mostMissing = 4

    private var ending: String {
        let end = root["horizon"]?.number.map { "After \(Amounts.setting($0))" } ?? "At the end"
        guard root["recovered"]?.boolean == true else {
            return "\(end) the cluster has not recovered\(root["obstacle"]?.text.map { ": \($0)" } ?? "")."
        }
        let state = "every slot takes writes and every running server says cluster_state:ok"
        let missing = root["missing"]?.texts ?? []
        guard missing.count > Self.mostMissing else {
            return missing.isEmpty
                ? "\(end) the cluster has recovered: \(state)."
                : "\(end) \(state), but "
                    + "\(missing.joined(separator: "; "))."
        }
        let named = missing.prefix(Self.mostMissing - 1).joined(separator: "; ")
        return "\(end) \(state), but \(named); and \(missing.count - Self.mostMissing + 1) more like these."
    }

    /// Where one machine has everything there is nothing to tell.
    private var nextLoss: String? {
        root.list("machines").count > 1 ? AftermathWords.nextLoss(root["fatalMachines"]?.texts ?? []) : nil
    }

    private var served: String {
        "Some slot had no master that takes writes for "
            + "\(root["anySlotUnserved"]?.number.map(Amounts.duration) ?? "an unknown time") in all; "
            + "\(Phrase.count(root["elections"]?.integer ?? 0, "election")), "
            + "\(Phrase.count(root["promotions"]?.integer ?? 0, "promotion"))."
    }
}

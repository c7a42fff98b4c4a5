package import Documents
import Wording

/// The timeline of one run (`rehearse.timeline/v1`) as a report.
struct TimelinePage {
    private let result: TimelineResult
    /// The length of the longest server name.
    private let nameWidth: Int

    init(result: TimelineResult) {
        self.result = result
        nameWidth = result.before.map(\.who.count).max() ?? 0
    }

    var screen: [Report.Section] { frame.text(around: [mainEvents]) }

    var report: Report {
        var report: Report = frame
        report.sections = allEvents
        report.drawing = drawing
        return report.headed(by: dashboard(above: report.drawing))
    }

    private var frame: Report {
        let subject = "\(result.model), \(result.scenario)"
        let runName = "run \(result.replication) of seed \(result.seed)"
        var report = Report(
            title: "\(subject): \(runName)", question: "What happens in one run, and what does each server see?",
            answer: [keyLoss, ending, nextLossWarning, downtimeSummary].compactMap(\.self))
        report.caption = "Times are after the fault."
        Envelope(result.header, result.provenance, seed: result.seed).fill(&report)
        report.opening = [
            Report.Section("", [.line(lead: subject, ": \(runName). Times are after the fault.")])
        ]
        // On a terminal the answer comes last, because a long timeline scrolls its beginning out of view.
        report.closing = report.answer.map { .line($0) }
        return report
    }

    private var mainEvents: Report.Section {
        let hints = [
            "Only the main events that fit a screen are shown. +N counts other servers.",
            "Add --verbose for all \(Phrase.count(result.story.count, "event")) with their CLUSTER NODES lines.",
        ]
        return Report.Section("", [.table(BriefStory(result: result).table)] + hints.map { .line($0) })
    }

    private var allEvents: [Report.Section] {
        [
            Report.Section(
                "Each server's own line of CLUSTER NODES before the fault", [.code(initialNodeLines)], isInDrawing: true
            ),
            Report.Section("Timeline", [.code(eventLines)], isInDrawing: true).prominent(),
        ]
    }

    /// The dashboard has no tiles, so that the run's playback below it is visible without scrolling.
    private func dashboard(above drawing: Report.Drawing?) -> Dashboard {
        var dashboard = Dashboard(tone: .down, verdict: downtimeSummary, explanation: [ending])
        if result.recovered { dashboard.tone = result.missing.isEmpty ? .neutral : .warn }
        if case .story(_, let headline) = drawing { dashboard.verdict = headline }
        if let keyLoss {
            dashboard.explanation.insert("\(dashboard.verdict).", at: 0)
            dashboard.tone = .down
            dashboard.verdict = keyLoss
        }
        return dashboard
    }

    /// Nil for older results, which have no picture.
    private var drawing: Report.Drawing? {
        guard let scene = result.scene else { return nil }
        var builder = StoryPlaybackBuilder(
            scene, before: result.before, story: result.story, horizon: result.horizon ?? 0)
        let playback = builder.playback(end: ending)
        let headline = StoryHeadline(
            playback: playback, isRecovered: result.recovered, downtime: result.anySlotUnserved ?? 0,
            promotions: result.promotions ?? 0)
        return .story(playback, headline: headline.text)
    }

    private func paddedName(_ text: String?) -> String {
        (text ?? "") + String(repeating: " ", count: max(0, nameWidth - (text ?? "").count))
    }

    private var initialNodeLines: [String] {
        result.before.map { "\(paddedName($0.who))  \($0.line ?? "?")" }
    }

    /// Above this many servers, identical observations are merged into one line.
    private static let maxUnmergedServers = 12

    private var eventLines: [String] {
        let events = result.story
        let mergesObservations = result.before.count > Self.maxUnmergedServers
        let lines = mergesObservations ? StoryLines.merged(events) : events.map(StoryLines.line)
        let times = lines.map { Digits.fixed($0.time / 1e3, 3) }
        let timeWidth = times.map(\.count).max() ?? 0
        return zip(times, lines).flatMap { time, line in
            let clock = String(repeating: " ", count: timeWidth - time.count) + time
            // Changes of CLUSTER NODES are indented past the time, the server's name and their separators.
            let separatorsWidth = 7
            let indent = String(repeating: " ", count: timeWidth + nameWidth + separatorsWidth)
            let changes = line.changes.flatMap { change in
                [("-", change.before), ("+", change.after)].compactMap { sign, text in
                    text.isEmpty ? nil : "\(indent)\(sign) \(text)"
                }
            }
            return ["\(clock) s  \(paddedName(line.who))  \(line.phrase)"] + changes
        }
    }

    private var keyLoss: String? { result.shardsEmptied.map { "All keys of \(Phrase.count($0, "shard")) are lost." } }

    private static let maxListedProblems = 4

    private var ending: String {
        let end = result.horizon.map { "At the end of the simulated \(Amounts.setting($0))," } ?? "At the end,"
        guard result.recovered else {
            return "\(end) the cluster has not recovered\(result.obstacle.map { ": \($0)" } ?? "")."
        }
        let state = "every slot accepts writes and every running server reports cluster_state:ok"
        let problems = result.missing
        if problems.isEmpty { return "\(end) \(state)." }
        if problems.count <= Self.maxListedProblems {
            return "\(end) \(state), but \(problems.joined(separator: "; "))."
        }
        let named = problems.prefix(Self.maxListedProblems - 1).joined(separator: "; ")
        return "\(end) \(state), but \(named); and \(problems.count - Self.maxListedProblems + 1) more like these."
    }

    /// A sentence on the workers whose loss would be fatal after this run; nil if there is only one worker or host.
    private var nextLossWarning: String? {
        (result.scene?.machines.count ?? 0) > 1 ? ResidualRiskText.nextLoss(result.fatalMachines ?? []) : nil
    }

    private var downtimeSummary: String {
        "At least one slot refused writes for "
            + "\(result.anySlotUnserved.map(Amounts.duration) ?? "an unknown time") in total; "
            + "\(Phrase.count(result.elections ?? 0, "election")), "
            + "\(Phrase.count(result.promotions ?? 0, "promotion"))."
    }
}

extension TimelineResult: Reportable {
    package var document: Document {
        let page = TimelinePage(result: self)
        return Document(screen: page.screen, report: page.report)
    }
}

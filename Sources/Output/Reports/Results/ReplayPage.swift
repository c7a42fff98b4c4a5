import Wording

/// Recordings compared with the simulation (`rehearse.replay/v1`) as a report.
struct ReplayPage {
    let root: ResultValue
    let room: Report.Room

    private var recordings: [ResultValue] { root.list("recordings") }

    /// Up to this many recordings are shown individually.
    private static let mostShown = 3

    private var isFile: Bool { room == .file }

    var report: Report {
        let engines = distinct(recordings.compactMap { $0["engine"]?.text })
        var report = Report(
            title: "Simulated against live: \(directory.map { "\($0), " } ?? "")"
                + "\(Phrase.count(recordings.count, "recording")) of \(engines)",
            question: "Does the simulation agree with what was recorded of real clusters?", answer: answer)
        Envelope(root: root).fill(&report)
        if root["command"] == nil {
            let paths = recordings.compactMap { $0["path"]?.text }
            report.reproduction.append(Report.Fact("Recordings", paths.joined(separator: ", ")))
        }
        let latencies = root["environment"]?.text ?? "unknown"
        report.reproduction.append(Report.Fact("Latencies", latencies))
        report.validation = [statement]
        report.opening = [Report.Section("", [.answer(statement)] + (remarks.isEmpty ? [] : [.list(remarks)]))]
        let (isFew, isOne) = (recordings.count <= ReplayPage.mostShown, recordings.count == 1)
        report.sections =
            ((isFew ? recordings.flatMap { RecordedCase(recording: $0).sections } : [])
            + (isFew && !isFile ? [] : [Report.Section("Stage by stage", stageBlocks)])
            + (isOne && !isFile ? [] : [Report.Section("Does a predicted range hold what it should?", coverageBlocks)])
            + [isFile ? Report.Section("Each recording", [.table(each)]) : strange])
            .filter { !$0.isEmpty }
        if isFile, isOne { draw(&report) }
        if !isFile {
            let effort = Phrase.count(root["replications"]?.integer ?? 0, "replication")
            report.closing = [
                .line("Latencies: \(latencies). \(effort) a recording, seed \(root["seed"]?.scalar ?? "?").")
            ]
        }
        return report
    }

    /// What was recorded, to be played; the forecast is shown beside each stage below.
    private func draw(_ report: inout Report) {
        guard let scene = root["scene"], var builder = StoryReelBuilder(scene) else { return }
        let reel = builder.reel(end: "The recording ends.")
        report.drawing = .story(reel, headline: StoryHeadline(root: scene, reel: reel).text)
        // The story's page has room for the first sentence of an answer.
        report.sections.insert(
            Report.Section(
                "Could this have been the simulated cluster?", report.answer.dropFirst().map { .paragraph($0) }),
            at: 0)
    }

    /// The last name of the directory that all recordings lie in: a lab's is its scenario's.
    private var directory: String? {
        let folders = recordings.compactMap { $0["path"]?.text?.split(separator: "/").dropLast().last }
        guard let first = folders.first, folders.count == recordings.count, folders.allSatisfy({ $0 == first }) else {
            return nil
        }
        return String(first)
    }

    // MARK: The answer

    /// The verdict with its reason in one sentence; also the validation status of results beside it.
    var statement: String {
        let verdict = root["verdict"]?.text ?? "no verdict"
        let engines = distinct(recordings.compactMap { $0["engine"]?.text })
        let what = directory.map { " (\($0))" } ?? ""
        let reason = root["reasons"]?.texts.first.map { ", as \($0)" } ?? ""
        return "Held against \(Phrase.count(recordings.count, "recording")) of \(engines)\(what): \(verdict)\(reason)."
    }

    /// The other reasons, and what a disagreement points to.
    private var remarks: [String] {
        let others = (root["reasons"]?.texts ?? []).dropFirst().map { "\($0)." }
        if let change = root[path: "pointsTo.ifOnly"]?.text {
            let gain = root[path: "pointsTo.gain"]?.number.map { ": the misfit shrinks by \(Phrase.percent($0))" }
            return others + ["It would fit better if \(change)\(gain ?? "")."]
        }
        let isVain = root["verdict"]?.text == "disagrees" && root["complete"]?.boolean == true
        return others + (isVain ? ["No single change of the model that was tried would fit much better."] : [])
    }

    /// States the verdict's criterion, so that it is not confused with the coverage.
    private static let criterion =
        "The verdict is disagrees in four cases: something happened that the protocol forbids; one time is "
        + "more extreme than in all replications; a stage's times differ from the forecast at the 1 % "
        + "level; or the 90 % ranges contain clearly more or less than 90 % of the transitions."

    private var coverage: [String] {
        guard let band = root.list("bands").first(where: { $0["nominal"]?.number == 0.9 }),
            let covered = band["covered"]?.number
        else { return [] }
        let interval = band["interval"]?.interval.map { ", 95 %: \(Amounts.percents($0))" } ?? ""
        let count = band["count"]?.number.map { " \(Amounts.grouped($0))" } ?? ""
        return ["Of\(count) transitions \(Phrase.percent(covered)) came within the predicted 90 % range\(interval)."]
    }

    private var answer: [String] {
        let unreadable = root["unreadable"]?.integer ?? 0
        return [statement] + remarks + coverage + [ReplayPage.criterion]
            + (unreadable > 0 ? ["\(Phrase.count(unreadable, "recording")) could not be read or replayed."] : [])
    }

    // MARK: Stages

    private var stageRows: [ResultValue] { root.list("stages") }

    private var stageBlocks: [Report.Block] {
        if stageRows.isEmpty {
            return [
                .paragraph(
                    "No stage of a failover was reached, as predicted: whoever was hit was back before anybody "
                        + "suspected it. What the others saw of it stands under the kinds of transitions.")
            ]
        }
        return [stageFigure.map { .figure($0) } ?? .table(stages), .paragraph(ReplayPage.distances)]
    }

    private static let distances =
        "Times are medians. A distance (of Kolmogorov and Smirnov) is 0 where what was seen is spread as predicted, "
        + "and 1 at most; beyond the limit chance explains it in fewer than 1 of 100 cases."

    /// How much later or earlier than predicted each stage came, with its interval.
    private var stageFigure: Report.Picture? {
        let known = stageRows.compactMap { stage in
            Chart.Bar(stage[path: "error.median"], stage[path: "error.interval"]).map { (stage.words("stage"), $0) }
        }
        guard !known.isEmpty else { return nil }
        let bars = known.enumerated().map { index, stage in
            var bar = stage.1
            bar.at = Double(known.count - index)
            return bar
        }
        // Include zero, the reference for the differences.
        let (low, high) = (min(0, bars.map(\.low).min() ?? 0), max(0, bars.map(\.high).max() ?? 0))
        let margin = max(1, high - low) * 0.05
        return Report.Picture(
            title: "How much later than predicted each stage came",
            description: "The median over the recordings, with its 95 % interval; at zero the simulation is right.",
            chart: .rows(
                known.reversed().map(\.0),
                x: Chart.Axis("observed minus predicted, ms", low: low - margin, high: high + margin),
                marks: [.verticalRule(0, "", .muted), .horizontalBars(bars, .first, name: nil)]),
            numbers: stages, standIn: [.table(stages)])
    }

    private var stages: Report.Table {
        Report.Table(
            header: [
                "after the fault", "reached", "expected", "observed", "predicted", "error (95 %)", "distance", "limit",
            ],
            rows: stageRows.map { stage in
                [
                    stage.words("stage"), stage["reached"]?.scalar ?? "-",
                    stage["expected"]?.number.map { Digits.shortest($0, 1) } ?? "-",
                    duration(stage["observedMedian"]), duration(stage["predictedMedian"]),
                    error(stage["error"]), number(stage["distance"]), number(stage["limit"]),
                ]
            })
    }

    // MARK: Ranges

    private var coverageBlocks: [Report.Block] {
        [
            bandFigure.map { .figure($0) } ?? .table(transitions),
            .paragraph(
                "With 95 % intervals: transitions of one recording depend on each other, and count for what they are "
                    + "worth."),
        ]
    }

    private var bandFigure: Report.Picture? {
        let bars = root.list("bands").compactMap { band in
            Chart.Bar(band["covered"], band["interval"], scale: 100, at: (band["nominal"]?.number ?? 0) * 100)
        }
        guard !bars.isEmpty else { return nil }
        return Report.Picture(
            title: "Coverage of the predicted ranges",
            description: "How many of the observed transitions came within the middle so many percent of what was "
                + "predicted. On the line the ranges are right, above it too wide, below it too narrow.",
            chart: Chart(
                x: Chart.Axis("predicted range, middle % of the prediction", low: 0, high: 100),
                y: Chart.Axis("% observed within it", low: 0, high: 105),
                marks: [
                    .line([Chart.Point(0, 0), Chart.Point(100, 100)], .muted, dashed: true, name: "as it should be"),
                    .verticalBars(bars, .first, name: "observed, with 95 % intervals"),
                ]),
            numbers: transitions, standIn: [.table(transitions)])
    }

    /// All transitions together, and each kind, within the middle of what was predicted of them.
    private var transitions: Report.Table {
        let shares = root.list("bands").map { $0["nominal"]?.number ?? 0 }
        func cells(_ bands: [ResultValue]) -> [String] {
            shares.map { share in
                let band = bands.first { $0["nominal"]?.number == share }
                return band?["covered"]?.number.map { covered in
                    Phrase.percent(covered) + (band?["interval"]?.interval.map { " (\(Amounts.percents($0)))" } ?? "")
                } ?? "-"
            }
        }
        func tests(_ kind: ResultValue?) -> [String] {
            isFile ? [error(kind?["error"]), number(kind?["distance"]), number(kind?["limit"])] : []
        }
        let all = root.list("bands").first.map {
            [["all", $0["count"]?.scalar ?? "-"] + cells(root.list("bands")) + tests(nil)]
        }
        return Report.Table(
            header: ["", "transitions"] + shares.map { "in the middle \(Digits.shortest($0 * 100, 1)) %" }
                + (isFile ? ["error (95 %)", "distance", "limit"] : []),
            rows: (all ?? [])
                + root.list("transitions").map { kind in
                    [kind.words("kind"), kind["count"]?.scalar ?? "-"] + cells(kind.list("bands"))
                        + tests(kind)
                })
    }

    // MARK: Recordings

    private var each: Report.Table {
        Report.Table(
            header: ["Recording", "Servers", "node timeout", "What was done", "Never simulated", "timing"],
            rows: recordings.map { recording in
                [
                    recording["path"]?.text ?? "?", recording["engine"]?.text ?? "-",
                    recording["nodeTimeout"]?.number.map(Amounts.setting) ?? "-",
                    recording["done"]?.texts.joined(separator: ", ") ?? "-", ReplayPage.strange(recording) ?? "nothing",
                    number(recording["timingSurprise"]),
                ]
            }, left: [0, 1, 3, 4])
    }

    private static func strange(_ recording: ResultValue) -> String? {
        (recording[path: "violation.seen"] ?? recording[path: "unpredicted.seen"])?.text
    }

    /// With many recordings, only this many outliers are named.
    private static let mostStrange = 10

    private var strange: Report.Section {
        let strange = recordings.compactMap { recording in
            ReplayPage.strange(recording).map { [recording["path"]?.text ?? "?", $0] }
        }
        let others = strange.count - ReplayPage.mostStrange
        return Report.Section(
            "Recordings with events that were never simulated",
            recordings.count <= ReplayPage.mostShown
                ? []
                : [.table([], Array(strange.prefix(ReplayPage.mostStrange)), left: [0, 1])]
                    + (others > 0 ? [.line("  and \(others) more")] : []))
    }

    private func error(_ error: ResultValue?) -> String {
        error?["median"]?.number.map { Amounts.change($0, error?["interval"]?.interval) } ?? "-"
    }

    private func duration(_ value: ResultValue?) -> String { value?.number.map(Amounts.duration) ?? "-" }

    private func number(_ value: ResultValue?) -> String {
        value?.number.map { Digits.fixed($0, 3) } ?? "-"
    }

    private func distinct(_ texts: [String]) -> String {
        let sorted = Set(texts).sorted()
        return sorted.isEmpty ? "unknown servers" : sorted.joined(separator: ", ")
    }
}

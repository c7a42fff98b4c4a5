import FlightRecorder
import Foundation
import Recording
import RedisClient
import Synchronization

/// Asks the simulation: what would be fatal now, and how an incident went beside its forecast. On a thread of its own.
final class ClusterQuestions: Sendable {
    struct Verdict: Sendable {
        /// Without its folder and ending.
        var name: String
        /// `agrees`, `disagrees`, `undecided`.
        var word: String
        var sentence: String
    }

    struct Listener: Sendable {
        var verdict: @Sendable (Verdict) -> Void
        var forecast: @Sendable (FatalNow) -> Void
    }

    private let folder: String
    private let answers: ForecastFolder
    /// How `import` reaches the cluster.
    private let access: [String]
    private let log: WatchLog
    private let listener: Listener
    private let origin: Instant
    private let job: ProductJob
    private let agenda: Mutex<Agenda>
    private let isBusy = Atomic<Bool>(false)

    init(
        folder: String, access: [String], niceness: Int, log: WatchLog, origin: Instant, listener: Listener
    ) {
        job = ProductJob(niceness: niceness)
        self.folder = folder
        answers = ForecastFolder(folder: folder + "/forecast")
        self.access = access
        self.log = log
        self.origin = origin
        self.listener = listener
        try? FileManager.default.createDirectory(atPath: answers.folder, withIntermediateDirectories: true)
        let earlier = answers.read()
        agenda = Mutex(Agenda(known: earlier == nil ? nil : answers.cluster))
        if let earlier { listener.forecast(earlier) }
    }

    private var now: Int64 { (Instant.now - origin).nanoseconds / 1000 }

    /// Verdicts on earlier incidents, the oldest first.
    static func judged(in folder: String) -> [Verdict] {
        IncidentStore.kept(in: folder).compactMap { kept in
            let text = try? String(contentsOfFile: "\(folder)/\(kept.name).txt", encoding: .utf8)
            let lines = text?.split(separator: "\n", omittingEmptySubsequences: false) ?? []
            guard lines.count >= 2 else { return nil }
            return Verdict(name: kept.name, word: String(lines[0]), sentence: String(lines[1]))
        }
    }

    func add(recording path: String) { agenda.withLock { $0.add(recording: path) } }

    /// Once a second.
    ///
    /// - Parameter addresses: of servers that answer.
    func look(_ standing: ClusterStanding, addresses: [String], isCalm: Bool) {
        let time = now
        let cluster = standing.modelText
        let next = agenda.withLock { agenda in
            agenda.see(cluster, at: time)
            return agenda.next(at: time, isCalm: isCalm)
        }
        guard let next, isBusy.compareExchange(expected: false, desired: true, ordering: .relaxed).exchanged else {
            return
        }
        Thread.detachNewThread { [self] in
            let (cost, hasFailed) = answer(next, cluster, addresses)
            agenda.withLock { $0.end(at: now, cost: cost, hasFailed: hasFailed) }
            isBusy.store(false, ordering: .relaxed)
        }
    }

    func stop() { job.stop() }

    /// Asks at once what would be fatal, unless it is known, and waits for the answer.
    func know(_ standing: ClusterStanding, addresses: [String]) {
        let cluster = standing.modelText
        if answers.read() == nil || answers.cluster != cluster { _ = answer(.forecast, cluster, addresses) }
    }

    private func answer(
        _ question: Agenda.Question, _ cluster: String, _ addresses: [String]
    ) -> (cost: Int64, hasFailed: Bool) {
        var spent = Spending()
        do {
            switch question {
            case .forecast: try forecast(of: cluster, addresses, &spent)
            case .verdict(let path): try judge(path, &spent)
            }
            return (spent.cost, false)
        } catch is CancellationError {
            return (spent.cost, false)
        } catch {
            log.say(.warn, "the simulation gave no answer", ("reason", "\(error)"))
            return (spent.cost, true)
        }
    }

    // MARK: Questions

    private struct Spending { var cost: Int64 = 0 }

    private struct Refusal: Error, CustomStringConvertible { var description: String }

    private func run(
        _ arguments: [String], to output: String, _ spent: inout Spending, accepting: Set<Int32> = [0],
        mayKnowSecrets: Bool = false
    ) throws {
        log.say(.debug, "asking", ("command", arguments.joined(separator: " ")))
        let result = try job.run(arguments, output: output + ".new", mayKnowSecrets: mayKnowSecrets)
        spent.cost += result.cost
        guard accepting.contains(result.status) else {
            unlink(output + ".new")
            throw Refusal(description: "\(arguments[0]) ended with \(result.status): \(result.complaint)")
        }
        // Rename atomically, so that readers always see a complete file.
        guard rename(output + ".new", output) == 0 else { throw Refusal(description: "\(output): can't be written") }
    }

    private static let asked = ["--output", "json", "--quiet", "--jobs", "1"]

    private var model: String { folder + "/model" }

    private func forecast(of cluster: String, _ addresses: [String], _ spent: inout Spending) throws {
        let words = answers.folder + "/import.txt"
        try run(
            ["import"] + addresses + ["-o", model, "--force"] + access, to: words, &spent, mayKnowSecrets: true)
        unlink(words)
        growKeys()
        try run(["overview", model] + Self.asked, to: answers.overview, &spent)
        guard let found = answers.read() else { throw Refusal(description: "the overview can't be read") }
        answers.cluster = cluster
        log.say(.info, "what would be fatal now", ("answer", found.headline))
        listener.forecast(found)
    }

    /// The import knows today's keys; with those of earlier days the model knows when something is full.
    private func growKeys() {
        let (demand, known) = (model + "/demand.yaml", answers.folder + "/keys.txt")
        guard let text = try? String(contentsOfFile: demand, encoding: .utf8),
            let match = text.firstMatch(of: /keys: \{value: ([0-9.]+)/), let keys = Double(match.1)
        else { return }
        let now = Int64(Date().timeIntervalSince1970)
        var growth = KeyGrowth((try? String(contentsOfFile: known, encoding: .utf8)) ?? "")
        if let rate = growth.perMonth(at: now, keys: keys) {
            let grown = text.replacingCharacters(
                in: match.range, with: "\(match.0), growth: \(Int64(min(rate, 1e15)))/month")
            try? Data(grown.utf8).write(to: URL(filePath: demand))
        }
        growth.add(KeyGrowth.Day(time: now, keys: keys))
        try? Data(growth.text.utf8).write(to: URL(filePath: known))
    }

    private func judge(_ path: String, _ spent: inout Spending) throws {
        let stem = String(path.dropLast(".jsonl".count))
        let name = String(stem.split(separator: "/").last ?? "")
        let account = (try? RecordingReader.read(path: path)).map(IncidentAccount.init)
        let base = FileManager.default.fileExists(atPath: model + "/environment.yaml") ? [model] : []
        var verdict = Verdict(name: name, word: "undecided", sentence: account?.sentence(forecast: nil) ?? "")
        do {
            try run(
                ["replay", path] + base + Self.asked, to: stem + ".json", &spent,
                accepting: [0, ReplayCommand.disagreement, ReplayCommand.tooLittleData])
            let answer = AnswerFile(stem + ".json")
            let words = ["agrees": "agrees", "disagrees": "disagrees"]
            verdict.word = answer?["verdict"].text.flatMap { words[$0] } ?? "undecided"
            verdict.sentence = account?.sentence(forecast: ClusterQuestions.promotion(in: answer)) ?? ""
            try page(of: stem, &spent)
        } catch let refusal as Refusal {
            log.say(.info, "no forecast for an incident", ("recording", name), ("reason", refusal.description))
        }
        try? Data((verdict.word + "\n" + verdict.sentence + "\n").utf8).write(to: URL(filePath: stem + ".txt"))
        log.say(
            .info, "incident evaluated", ("recording", name), ("verdict", verdict.word), ("answer", verdict.sentence)
        )
        listener.verdict(verdict)
    }

    /// Seconds after the fault; nil if no replica was promoted.
    private static func promotion(in answer: AnswerFile?) -> (low: Double, high: Double)? {
        let stages = answer?["recordings"].list.first?["stages"].list ?? []
        guard let stage = stages.first(where: { $0["stage"].text == "promoted" }), stage["before"].number != nil,
            let low = stage["predicted"]["p5"].number, let high = stage["predicted"]["p95"].number
        else { return nil }
        return (low / 1000, high / 1000)
    }

    /// Without gnuplot it has no charts, but its story all the same.
    private func page(of stem: String, _ spent: inout Spending) throws {
        let page = ["report", stem + ".json", "-o", stem + ".html"]
        let words = answers.folder + "/report.txt"
        defer { unlink(words) }
        do {
            try run(page, to: words, &spent)
        } catch is Refusal {
            try run(page + ["--no-figures"], to: words, &spent)
        }
    }
}

import FlightRecorder
import FoundationEssentials
import Glibc
import OperatingSystem
import Recording
import RedisClient
import Synchronization
import Wording

/// Runs the simulations of `rehearse watch`: the forecast of the cluster, and the replay of each incident.
///
/// `SimulationSchedule` decides which job is due. The job runs `rehearse` commands as child processes from a background
/// thread, and reports to the `Listener`. A `cluster` parameter is the fingerprint `LiveClusterState.modelText`.
final class SimulationRunner: Sendable {
    /// Whether an incident matched its simulation. Its .txt file has `word` on the first line and `sentence` on the
    /// second.
    struct Verdict: Sendable {
        /// The file name without its folder and extension.
        var name: String
        /// `agrees`, `disagrees`, `undecided`.
        var word: String
        var sentence: String
    }

    struct Listener: Sendable {
        var verdict: @Sendable (Verdict) -> Void
        var forecast: @Sendable (SimulatedForecast) -> Void
        /// Called with the workers' zones after each import, or with the reason why it failed.
        var imported: @Sendable (Result<[String: String], Refusal>) -> Void
    }

    private let folder: String
    private let forecastFolder: ForecastFolder
    /// The connection options for `import`.
    private let access: [String]
    private let log: WatchLog
    private let listener: Listener
    private let origin: Instant
    private let job: BackgroundJob
    private let schedule: Mutex<SimulationSchedule>

    init(
        folder: String, access: [String], niceness: Int, log: WatchLog, origin: Instant, listener: Listener
    ) {
        job = BackgroundJob(niceness: niceness)
        self.folder = folder
        forecastFolder = ForecastFolder(folder: folder + "/forecast")
        self.access = access
        self.log = log
        self.origin = origin
        self.listener = listener
        try? FileManager.default.createDirectory(atPath: forecastFolder.folder, withIntermediateDirectories: true)
        let savedForecast = forecastFolder.read()
        let age = savedForecast.map { max(0, Date().timeIntervalSince1970 - $0.madeAt) } ?? 0
        schedule = Mutex(SimulationSchedule(known: savedForecast?.cluster, age: Int64(age * 1e6)))
        listener.imported(.success(WorkerZones.read(model: folder + "/model")))
        if let savedForecast { listener.forecast(savedForecast) }
    }

    /// In µs since `origin`.
    private var now: Int64 { (Instant.now - origin).nanoseconds / 1000 }

    /// Verdicts on earlier incidents, the oldest first.
    static func judged(in folder: String) -> [Verdict] {
        IncidentStore.kept(in: folder).compactMap { incident in
            let text = try? String(contentsOfFile: "\(folder)/\(incident.name).txt", encoding: .utf8)
            let lines = text?.split(separator: "\n", omittingEmptySubsequences: false) ?? []
            guard lines.count >= 2 else { return nil }
            return Verdict(name: incident.name, word: String(lines[0]), sentence: String(lines[1]))
        }
    }

    /// Queues a recording for evaluation.
    func add(recording path: String) { schedule.withLock { $0.add(recording: path) } }

    /// Starts the next job if one is due. It is called once a second.
    ///
    /// - Parameters:
    ///   - cluster: the cluster's `modelText`; nil while it is down or can't be observed.
    ///   - addresses: the addresses of servers that respond.
    func observe(_ cluster: String?, addresses: () -> [String]) {
        let time = now
        let next = schedule.withLock { schedule in
            schedule.see(cluster, at: time)
            return schedule.next(at: time)
        }
        guard let next else { return }
        let addresses = addresses()
        Threads.detach { [self] in
            let (cost, hasFailed) = perform(next, cluster ?? "", addresses)
            schedule.withLock { $0.end(at: now, cost: cost, hasFailed: hasFailed) }
        }
    }

    func stop() { job.stop() }

    /// Makes a forecast at once, unless there is a current one, and waits for it.
    func ensureForecast(_ cluster: String, addresses: [String]) {
        schedule.withLock { $0.see(cluster, at: now) }
        if schedule.withLock({ $0.needsForecast(at: now) }) { _ = perform(.forecast, cluster, addresses) }
    }

    /// Runs a job to its end. Errors are logged, and a job that `stop` has cancelled does not count as failed.
    private func perform(
        _ simulation: SimulationSchedule.SimulationJob, _ cluster: String, _ addresses: [String]
    ) -> (cost: Int64, hasFailed: Bool) {
        var usage = CPUUsage()
        do {
            switch simulation {
            case .forecast: try forecast(of: cluster, addresses, &usage)
            case .verdict(let path): try evaluateIncident(path, &usage)
            }
            return (usage.cost, false)
        } catch is CancellationError {
            return (usage.cost, false)
        } catch {
            log.say(.warn, "the simulation failed", ("reason", error.systemMessage))
            return (usage.cost, true)
        }
    }

    // MARK: Jobs

    private struct CPUUsage { var cost: Int64 = 0 }

    /// A job has failed, or its output can't be used.
    struct Refusal: Error, CustomStringConvertible {
        var description: String
        var wasKilled = false
    }

    /// Runs a `rehearse` command as a child process. Its output replaces the file `output` only if it exits with one of
    /// the statuses in `accepting`.
    private func run(
        _ arguments: [String], to output: String, _ usage: inout CPUUsage, accepting: Set<Int32> = [0],
        limits: BackgroundJob.Limits = .forecast, mayKnowSecrets: Bool = false
    ) throws {
        log.say(.debug, "running", ("command", arguments.joined(separator: " ")))
        let result = try job.run(arguments, output: output + ".new", limits: limits, mayKnowSecrets: mayKnowSecrets)
        usage.cost += result.cost
        guard accepting.contains(result.status) else {
            unlink(output + ".new")
            if result.wasKilled {
                throw Refusal(description: "\(arguments[0]) reached its time or memory limit", wasKilled: true)
            }
            throw Refusal(description: "\(arguments[0]) exited with status \(result.status): \(result.errorOutput)")
        }
        // Rename atomically, so that readers always see a complete file.
        guard rename(output + ".new", output) == 0 else { throw Refusal(description: "\(output): can't be written") }
    }

    private static let jsonOptions = ["--output", "json", "--quiet", "--jobs", "1"]

    private var modelFolder: String { folder + "/model" }

    /// Imports the live cluster as a model, and runs `rehearse overview` on it.
    private func forecast(of cluster: String, _ addresses: [String], _ usage: inout CPUUsage) throws {
        let discardedOutput = forecastFolder.folder + "/import.txt"
        do {
            try run(
                ["import"] + addresses + ["-o", modelFolder, "--force"] + access, to: discardedOutput, &usage,
                limits: .short,
                mayKnowSecrets: true)
        } catch  where !(error is CancellationError) {
            listener.imported(.failure(error as? Refusal ?? Refusal(description: error.systemMessage)))
            throw error
        }
        unlink(discardedOutput)
        listener.imported(.success(WorkerZones.read(model: modelFolder)))
        updateKeyGrowth()
        try run(["overview", modelFolder] + Self.jsonOptions, to: forecastFolder.overview, &usage)
        forecastFolder.cluster = cluster
        guard var newForecast = forecastFolder.read() else { throw Refusal(description: "the overview can't be read") }
        newForecast.cluster = cluster
        log.say(.info, "forecast updated", ("answer", newForecast.headline))
        listener.forecast(newForecast)
    }

    /// Adds the imported key count to the history, and writes the growth rate into demand.yaml, so that the model can
    /// predict when a limit is reached. Call it between the import, which rewrites that file, and the overview.
    private func updateKeyGrowth() {
        let demandFile = modelFolder + "/demand.yaml"
        let historyFile = forecastFolder.folder + "/keys.txt"
        guard let text = try? String(contentsOfFile: demandFile, encoding: .utf8),
            let match = text.firstMatch(of: /keys: \{value: ([0-9.]+)/), let keys = Double(match.1)
        else { return }
        let now = Int64(Date().timeIntervalSince1970)
        var growth = KeyGrowth((try? String(contentsOfFile: historyFile, encoding: .utf8)) ?? "")
        if let rate = growth.perMonth(at: now, keys: keys) {
            var textWithGrowth = text
            textWithGrowth.replaceSubrange(match.range, with: "\(match.0), growth: \(Int64(min(rate, 1e15)))/month")
            try? Data(textWithGrowth.utf8).write(to: URL(filePath: demandFile))
        }
        growth.add(KeyGrowth.Day(time: now, keys: keys))
        try? Data(growth.text.utf8).write(to: URL(filePath: historyFile))
    }

    /// Compares a recording with the simulation by `rehearse replay`, and writes the verdict and a report next to it.
    private func evaluateIncident(_ path: String, _ usage: inout CPUUsage) throws {
        let stem = String(path.dropLast(".jsonl".count))
        let name = String(stem.split(separator: "/").last ?? "")
        let summary = (try? RecordingReader.read(path: path)).map(IncidentSummary.init)
        let modelArgument =
            FileManager.default.fileExists(atPath: modelFolder + "/environment.yaml") ? [modelFolder] : []
        var verdict = Verdict(name: name, word: "undecided", sentence: summary?.sentence(forecast: nil) ?? "")
        do {
            // The exit statuses for a disagreement (2) and for too little data (3) are results too.
            try run(
                ["replay", path] + modelArgument + Self.jsonOptions, to: stem + ".json", &usage,
                accepting: [0, 2, 3], limits: .short)
            let replay = SavedResultFile(stem + ".json")
            if let word = replay?["verdict"].text, ["agrees", "disagrees"].contains(word) { verdict.word = word }
            let recording = replay?["recordings"].list.first
            let forecast = Self.range(of: recording?["forecast"]["downtimeOfWorstShard"])
            verdict.sentence = summary?.sentence(forecast: forecast) ?? ""
            if forecast == nil, let replayed = Self.range(of: recording?["downtime"]["predictedForWorstShard"]) {
                verdict.sentence += "; replayed \(Phrase.interval(low: replayed.low * 1e9, high: replayed.high * 1e9))"
            }
            if let reason = replay?["forecastRuledOut"].list.first?.text { verdict.sentence += "; but \(reason)" }
            if verdict.word == "undecided" {
                verdict.sentence +=
                    "; " + (replay?["reasons"].list.first?.text ?? "there is too little data to compare")
            }
            try writeReport(of: stem, &usage)
        } catch let refusal as Refusal {
            if refusal.wasKilled || verdict.word == "undecided" {
                verdict.sentence += "; " + refusal.description.prefix { !$0.isNewline }
            }
            log.say(.info, "no forecast for an incident", ("recording", name), ("reason", refusal.description))
        }
        try? Data((verdict.word + "\n" + verdict.sentence + "\n").utf8).write(to: URL(filePath: stem + ".txt"))
        log.say(
            .info, "incident evaluated", ("recording", name), ("verdict", verdict.word), ("answer", verdict.sentence)
        )
        listener.verdict(verdict)
    }

    /// The 5th and 95th percentiles of a prediction, in seconds.
    private static func range(of prediction: SavedResultFile?) -> (low: Double, high: Double)? {
        guard let low = prediction?["p5"].number, let high = prediction?["p95"].number else { return nil }
        return (low / 1000, high / 1000)
    }

    /// Writes an incident's HTML report. If that fails, usually for lack of gnuplot, it is written without charts.
    private func writeReport(of stem: String, _ usage: inout CPUUsage) throws {
        let reportCommand = ["report", stem + ".json", "-o", stem + ".html"]
        let discardedOutput = forecastFolder.folder + "/report.txt"
        defer { unlink(discardedOutput) }
        do {
            try run(reportCommand, to: discardedOutput, &usage, limits: .short)
        } catch is Refusal {
            try run(reportCommand + ["--no-figures"], to: discardedOutput, &usage, limits: .short)
        }
    }
}

import LiveCluster
import Recording
import RedisClient
import Replay
import Reports
import Synchronization
import SystemModel
import Wording

/// The live phase of `rehearse compare`. It records the cluster, shows the command that injects the fault, and prints
/// each stage of the failover next to its forecast as soon as the stage is observed.
struct CompareSession: Sendable {
    let node: ServerAddress
    let model: SystemModel
    let scenario: Scenario
    let forecast: StageForecast
    /// The interval at which the servers are polled, in ns.
    let interval: Int64
    let connection: ConnectionOptions
    /// redis-cli with this cluster's connection options.
    let client: String
    /// The path of the recording.
    let output: String
    /// Whether an existing file at `output` is overwritten.
    let replaces: Bool

    /// The interval between checks of the recording.
    private static let inboxCheckInterval = Duration.milliseconds(100)
    /// The time allowed for discovering the servers, before the command that injects the fault is shown, in ns.
    private static let discoveryTime: Int64 = 2_000_000_000

    /// Throws RecordingError or LiveClusterError.
    func run() async throws {
        let inbox = EntryInbox()
        var options = RecordingOptions()
        options.interval = .nanoseconds(interval)
        let recorder = try await LiveRecorder.start(
            seeds: [node], options: options, connection: connection,
            to: LiveRecorder.Destination(path: output, mode: replaces ? .replace : .create),
            observer: LiveObserver(entries: inbox.add, problem: { Console.error($0) }))
        var comparison = LiveComparison(
            header: Recording.Header(startedAt: 0, interval: interval / 1000), base: model)
        // Closing the inbox ends the loop below. `recorder.stop()` then throws the recorder's error.
        let failureWatcher = Task { do { try await recorder.wait() } catch { inbox.close() } }
        defer { failureWatcher.cancel() }
        let start = ContinuousClock.now
        var isCommandShown = false
        while !Interruption.isRequested, !inbox.isClosed {
            printStages(comparison.take(inbox.take()))
            let elapsed = Int64(start.duration(to: .now) / .nanoseconds(1))
            if !isCommandShown, elapsed > CompareSession.discoveryTime {
                printInstructions(comparison)
                isCommandShown = true
            }
            // Stop once the scenario's duration has passed since the fault. Times in a recording are in µs.
            if let fault = comparison.implied?.fault, elapsed - fault.before * 1000 > scenario.horizon { break }
            try? await Task.sleep(for: CompareSession.inboxCheckInterval)
        }
        try await recorder.stop()
        printStages(comparison.take(inbox.take()))
    }

    /// Prints the commands to run, and the forecast.
    private func printInstructions(_ comparison: LiveComparison) {
        let stream = ResultStream()
        stream.line("\(Console.heading(scenario.name)): \(scenario.question)")
        stream.line()
        let command = FaultCommand(
            scenario: scenario, model: model, servers: comparison.servers, masters: comparison.masters, client: client)
        for line in command.lines { stream.line(line) }
        stream.line()
        // Stages that occur in less than 5 % of the runs are left out.
        let likelyStages = Stage.allCases.filter { forecast[$0].share >= 0.05 }
        let rows = likelyStages.map { stage -> [String] in
            let times = [0.05, 0.5, 0.95].map { probability -> String in
                guard let time = forecast[stage].quantile(probability) else { return "-" }
                return Phrase.duration(Double(time))
            }
            return [stage.phrase] + times + [Phrase.percent(forecast[stage].share)]
        }
        let table = Report.Table(header: ["forecast, after the fault", "p5", "p50", "p95", "happens in"], rows: rows)
        for line in table.lines(width: Console.width) { stream.line(line) }
        stream.line()
        stream.line("Recording to \(output). Press Ctrl-C to stop.")
        stream.flush()
    }

    private func printStages(_ reached: [LiveComparison.Reached]) {
        guard !reached.isEmpty else { return }
        let stream = ResultStream()
        for observation in reached {
            // The stage was reached between two polls, so take their midpoint, in ns after the fault.
            let estimatedTime = observation.after + (observation.before - observation.after) / 2
            let prediction = forecast[observation.stage]
            var line = "\(Digits.fixed(Double(estimatedTime) / 1e9, 3)) s  \(observation.stage.phrase)"
            if let low = prediction.quantile(0.05), let median = prediction.quantile(0.5),
                let high = prediction.quantile(0.95)
            {
                let rankInForecast = prediction.rank(after: observation.after, before: observation.before).middle
                line += ": at \(Phrase.percent(rankInForecast)) of the forecast"
                let quantiles = zip(["p5", "p50", "p95"], [low, median, high]).map { name, time in
                    "\(name) \(Phrase.duration(Double(time)))"
                }
                line += " (\(quantiles.joined(separator: ", ")))"
            } else {
                line += ": never in the forecast"
            }
            stream.line(line)
        }
        stream.flush()
    }
}

/// A queue of entries from the recorder's thread.
final class EntryInbox: Sendable {
    private let state = Mutex((entries: [Recording.Entry](), isClosed: false))

    func add(_ new: [Recording.Entry]) { state.withLock { $0.entries += new } }

    func take() -> [Recording.Entry] {
        state.withLock { state in
            defer { state.entries = [] }
            return state.entries
        }
    }

    /// Marks the end of the recording.
    func close() { state.withLock { $0.isClosed = true } }

    var isClosed: Bool { state.withLock { $0.isClosed } }
}

import Answers
import ArgumentParser
import LiveCluster
import Recording
import RedisClient
import RedisCluster
import Replay
import Reports
import Results
import Wording

/// Shows where a model differs from a live cluster, before the user injects a fault.
struct DriftPreview {
    /// Nil if the cluster is in a state that can't be replayed.
    private var check: ModelCheck?

    /// The longest wait for servers that don't answer.
    private static let patience: Duration = .seconds(2)

    /// Throws if the address or the password is wrong, so call it before the forecast, which can take minutes.
    init(_ survey: DriftSurvey, of node: ServerAddress, _ connection: ConnectionOptions) throws {
        let recording = try AsynchronousWork.run { try await Self.firstReplies(of: node, connection) }
        if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
        var survey = survey
        do {
            try survey.add(recording)
            check = survey.check
        } catch {
            Console.error("warning: the model can't be compared with the cluster: \(error)")
        }
    }

    private static func firstReplies(of node: ServerAddress, _ connection: ConnectionOptions) async throws -> Recording
    {
        let inbox = EntryInbox()
        let recorder = try await LiveRecorder.start(
            seeds: [node], connection: connection, observer: LiveObserver(entries: inbox.add, problem: { _ in }))
        var recording = Recording(header: Recording.Header(startedAt: 0, interval: 0))
        let deadline = ContinuousClock.now + patience
        while !hasAllServers(recording), ContinuousClock.now < deadline, !Interruption.isRequested {
            try? await Task.sleep(for: .milliseconds(50))
            recording.entries += inbox.take()
        }
        try await recorder.stop()
        return recording
    }

    private static func hasAllServers(_ recording: Recording) -> Bool {
        var listed = Set<NodeName>()
        var answered = Set<NodeName>()
        for case .view(let seen) in recording.entries { listed.formUnion(seen.view.nodes.map(\.id)) }
        for case .server(let server) in recording.entries { answered.insert(server.id) }
        return !listed.isEmpty && listed.isSubset(of: answered)
    }

    func printDifferences() {
        if let check { show(ModelCheckText(check).lines(width: Console.width)) }
    }

    /// - Parameter corrected: makes the forecast with further `--set` options.
    func printEffect(on forecast: StageForecast, corrected: ([String]) throws -> StageForecast) {
        guard let overrides = check?.suggested, !overrides.isEmpty, let other = try? corrected(overrides),
            !Interruption.isRequested
        else { return }
        let likely = Stage.allCases.filter { max(forecast[$0].share, other[$0].share) >= 0.5 }
        guard let stage = likely.contains(.promoted) ? .promoted : likely.last else {
            return show(["With or without these options, most runs have no failover."])
        }
        func time(_ prediction: Prediction) -> String {
            guard let median = prediction.quantile(0.5) else { return "never" }
            let runs = prediction.share < 0.95 ? " in \(Phrase.percent(prediction.share)) of runs" : ""
            return Phrase.duration(Double(median)) + runs
        }
        show([
            "These options change the forecast for \"\(stage.phrase)\" from \(time(forecast[stage])) to "
                + "\(time(other[stage])).", "The forecast below is for the model as written.",
        ])
    }

    private func show(_ lines: [String]) {
        guard !lines.isEmpty else { return }
        let stream = ResultStream()
        for line in lines + [""] { stream.line(line) }
        stream.flush()
    }
}

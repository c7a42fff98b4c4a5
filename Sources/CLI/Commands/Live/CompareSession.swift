import LiveCluster
import Recording
import RedisClient
import Replay
import Wording

/// The live phase of `rehearse compare`. It records the cluster, and prints the lines of a `CompareProgress` until
/// that has seen enough.
struct CompareSession: Sendable {
    let cluster: ComparedCluster
    /// The interval at which the servers are polled, in ns.
    let interval: Int64
    let destination: LiveRecorder.Destination

    /// The interval between checks of the recording.
    private static let inboxCheckInterval = Duration.milliseconds(100)

    /// Returns the final progress. Throws RecordingError or LiveClusterError.
    func run(_ initial: CompareProgress) async throws -> CompareProgress {
        let inbox = EntryInbox()
        var options = RecordingOptions()
        options.interval = .nanoseconds(interval)
        let recorder = try await LiveRecorder.start(
            seeds: cluster.seeds, options: options, connection: cluster.connection, to: destination,
            observer: LiveObserver(entries: inbox.add, problem: { Console.error($0) }))
        let pods: KubernetesPods? = cluster.forwarded?.followPods(for: recorder)
        defer { pods?.stop() }
        // Closing the inbox ends the loop below. `recorder.stop()` then throws the recorder's error.
        let failureWatcher = Task { do { try await recorder.wait() } catch { inbox.close() } }
        defer { failureWatcher.cancel() }
        var entries = await inbox.takeFirstReplies()
        // The servers' states and the replicas' links follow their first replies.
        try? await Task.sleep(for: .milliseconds(300))
        entries += inbox.take()
        var progress = initial
        Self.print(progress.begin(with: entries, startedAt: recorder.startedAt, recordingTo: destination.path))
        let start = ContinuousClock.now
        var elapsed: Int64 { Int64(start.duration(to: .now) / .nanoseconds(1)) }
        while !Interruption.isRequested, !inbox.isClosed, !progress.isFinished {
            try? await Task.sleep(for: Self.inboxCheckInterval)
            Self.print(progress.advance(with: inbox.take(), to: elapsed))
        }
        try await recorder.stop()
        Self.print(progress.advance(with: inbox.take(), to: elapsed))
        return progress
    }

    static func print(_ lines: [String]) {
        guard !lines.isEmpty else { return }
        let stream = ResultStream()
        for line in lines { stream.line(line) }
        stream.flush()
    }
}

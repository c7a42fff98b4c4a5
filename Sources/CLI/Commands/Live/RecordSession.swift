import Glibc
import LiveCluster
import OperatingSystem
import Recording
import RedisClient
import Wording

/// One run of `record`, from its first query to its summary.
struct RecordSession: Sendable {
    private let seeds: [ServerAddress]
    private let options: RecordingOptions
    private let connection: ConnectionOptions
    private let destination: LiveRecorder.Destination
    private let duration: Duration?
    private let notes: [String]
    private let pods: KubernetesPods?
    private let forwarded: ForwardedCluster?
    /// The live display of --watch; nil without that flag.
    private let screen: WatchScreen?

    init(_ command: RecordCommand, connection: ConnectionOptions, forwarded: ForwardedCluster?) {
        self.forwarded = forwarded
        seeds = forwarded?.seeds ?? command.nodes
        options = RecordingOptions(
            interval: .nanoseconds(command.polling.interval.nanoseconds), redacts: command.redact)
        self.connection = forwarded?.connection ?? connection
        let modeWithoutAppend: RecordingWriter.Mode = command.force ? .replace : .create
        destination = LiveRecorder.Destination(path: command.output, mode: command.append ? .append : modeWithoutAppend)
        duration = command.duration.map { .nanoseconds($0.nanoseconds) }
        notes = command.note
        pods = command.kubernetes.map { KubernetesPods(selector: $0, namespace: command.namespace) }
        screen = command.watch ? WatchScreen() : nil
    }

    private enum End {
        case durationElapsed
        case failed(any Error)
    }

    /// Runs until the task is cancelled, the time is up or the file can't be written.
    func run() async throws {
        let observer = LiveObserver(
            entries: { [screen] in screen?.add($0) },
            problem: { [screen] problem in
                if let screen { screen.report(problem) } else { Console.error(problem) }
            })
        let start = ContinuousClock.now
        let recorder = try await LiveRecorder.start(
            seeds: seeds, options: options, connection: connection, to: destination, observer: observer)
        for note in notes { try await recorder.note(note) }
        screen?.open()
        if screen == nil { Console.error("recording to \(destination.path); typed lines become notes, Ctrl-C stops") }
        let pods: KubernetesPods? = followPods(for: recorder)
        let noteReader = Task { await RecordSession.recordNotes(TypedNotes.lines(), to: recorder) }
        defer { noteReader.cancel() }

        // Wait for a failure of the recorder or for the end of --duration, whichever comes first.
        let (endEvents, endContinuation) = AsyncStream.makeStream(of: End.self)
        let failureWatcher = Task {
            do { try await recorder.wait() } catch { endContinuation.yield(.failed(error)) }
        }
        let timer = Task {
            if let duration, (try? await Task.sleep(for: duration)) != nil { endContinuation.yield(.durationElapsed) }
        }
        var iterator = endEvents.makeAsyncIterator()
        // The reason is nil if this task was cancelled, as on Ctrl-C.
        let reason = await iterator.next()
        timer.cancel()
        pods?.stop()
        screen?.close()
        defer { failureWatcher.cancel() }
        if case .failed(let error) = reason {
            _ = try? await recorder.stop()
            throw error
        }
        let summary = try await recorder.stop()
        Console.error(summaryLine(summary, after: ContinuousClock.now - start))
    }

    private func followPods(for recorder: LiveRecorder) -> KubernetesPods? {
        if let forwarded { return forwarded.followPods(for: recorder) }
        pods?.watch(pods: { recorder.show($0) }, problem: { recorder.report($0) })
        return pods
    }

    /// Records the lines in the order in which they were typed, and reports any that can't be written.
    private static func recordNotes(_ lines: AsyncStream<String>, to recorder: LiveRecorder) async {
        for await line in lines {
            do { try await recorder.note(line) } catch {
                recorder.report("the note \"\(line)\" was not saved: \(error)")
            }
        }
    }

    private func summaryLine(_ summary: RecordingSummary, after elapsed: Duration) -> String {
        let count = summary.nodes.count
        let nodes =
            summary.missing == 0 ? Phrase.count(count, "server") : "\(count) of \(count + summary.missing) servers"
        let parts = [
            nodes, Phrase.count(summary.polls, "answer"),
            Phrase.count(summary.changes, "change"), Phrase.count(summary.notes, "note"),
        ]
        let time = Phrase.duration(elapsed / .nanoseconds(1))
        let size = Phrase.bytes(Double(summary.bytes))
        return "\(destination.path): \(parts.joined(separator: ", ")) in \(time); \(size)"
    }
}

/// Lines that are typed or piped in during a recording.
enum TypedNotes {
    /// Longer lines are truncated.
    private static let maxNoteLength = 4096

    /// Yields each non-blank line as it arrives. A dedicated thread reads the lines until the input ends.
    static func lines() -> AsyncStream<String> {
        let (lines, source) = AsyncStream.makeStream(of: String.self)
        // Reading from the terminal would stop a background process. With the signal ignored, the input just ends.
        signal(SIGTTIN, SIG_IGN)
        Threads.detach {
            while let line = readLine() {
                let text = line.trimming(where: \.isWhitespace)
                if !text.isEmpty { source.yield(String(text.prefix(maxNoteLength))) }
            }
            source.finish()
        }
        return lines
    }
}

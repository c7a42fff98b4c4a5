import LiveCluster
import OperatingSystem
import Rollouts
import SavedText

/// One call of kubectl, Helm or redis-cli, with a timeout.
///
/// It is detached, and its streams are files in memory. So neither Ctrl-C nor the death of Rehearse cuts it short,
/// which would leave a Helm release pending, and nothing that it prints reaches a disk.
final class Subprocess {
    private struct Running {
        let child: ChildProcess
        let output: OpenFile
        let errors: OpenFile
    }

    private let name: String
    /// In seconds.
    private let timeout: Double
    private var timeoutStart = ContinuousClock.now
    private let launch: Result<Running, SystemCallError>
    private var isOutputSecret: Bool = false

    /// The pipe to the child's standard input; nil once closed, or if the input was fixed.
    private var inputPipe: OpenFile?
    /// The length of the output before the last `send`.
    private(set) var earlierOutput: Int = 0

    /// Starts the child. If that fails, `output` throws the error.
    ///
    /// - Parameter input: nil keeps its standard input open for `send`.
    init(_ commandLine: [String], input: String? = "", variables: [String: String] = [:], timeout: Double) {
        name = commandLine[0]
        self.timeout = timeout
        var invocation = Invocation(commandLine, .detached)
        for (name, value) in variables { invocation.setVariable(name, to: value) }
        do {
            let source: OpenFile
            if let input {
                source = try .inMemory(input)
            } else {
                let ends = try OpenFile.pipe()
                source = ends.reader
                inputPipe = ends.writer
            }
            let output = try OpenFile.inMemory()
            let errors = try OpenFile.inMemory()
            let child = try invocation.start(input: source, output: output, errors: errors)
            launch = .success(Running(child: child, output: output, errors: errors))
        } catch {
            launch = .failure(error)
        }
    }

    deinit {
        // A child that still waits for input is ended by letting it time out at once.
        if inputPipe != nil { running?.child.wait(timeout: .zero) }
    }

    private var running: Running? { try? launch.get() }

    /// Writes to the child's standard input and restarts the timeout. Returns false if the write fails.
    func send(_ text: String) -> Bool {
        guard let running, let inputPipe else { return false }
        timeoutStart = .now
        earlierOutput = running.output.size
        return (try? inputPipe.write(text)) != nil
    }

    /// The child's standard output since the last `send`.
    var outputSoFar: String { running?.output.text(from: earlierOutput) ?? "" }

    /// Closes the child's input, waits for it to exit, and returns `outputSoFar`. Throws unless the exit code is 0.
    @discardableResult
    func output(unless isCancelled: () -> Bool = { false }) throws(CallFailure) -> String {
        let child: ChildProcess
        do {
            child = try launch.get().child
        } catch {
            let cause = error.isNotFound ? "it is not in PATH" : error.description
            throw CallFailure("\(name) can't be started: \(cause)", isFinal: error.isNotFound)
        }
        inputPipe = nil
        switch child.wait(timeout: .seconds(timeout) - timeoutStart.duration(to: .now), unless: isCancelled) {
        case .exited(0): return outputSoFar
        case .exited, .signalled: throw CallFailure(failureMessage)
        case .timedOut: throw CallFailure("\(name) gave no answer within \(Int(timeout)) s")
        case .cancelled: throw CallFailure("interrupted")
        }
    }

    /// Like `output`, but errors never quote the output, which may contain a password.
    func secretOutput() throws(CallFailure) -> String {
        isOutputSecret = true
        return try output()
    }

    /// The best explanation of a failure: normally `complaint`, otherwise the end of the standard output. redis-cli and
    /// `kubectl auth can-i` print their errors there, and kubectl exec then complains only about the exit code.
    private var failureMessage: String {
        let lines = isOutputSecret ? [] : outputSoFar.split(whereSeparator: \.isNewline).suffix(3)
        if let complaint, lines.isEmpty || !complaint.hasPrefix("command terminated with exit code") {
            return complaint
        }
        return lines.isEmpty ? "\(name) failed" : Self.shortened(lines.map { $0.suffix(250) }.joined(separator: " "))
    }

    /// The error on its standard error, without warnings and progress. Helm's may have several lines.
    var complaint: String? {
        let errors = running?.errors.text() ?? ""
        let lines = errors.split(whereSeparator: \.isNewline).filter { line in
            !["WARNING:", "Pulled:", "Digest:", "level=WARN", "level=INFO"].contains(where: line.hasPrefix)
        }
        guard let first = lines.firstIndex(where: { $0.hasPrefix("Error: ") }) else {
            return Kubectl.reason(in: lines.joined(separator: "\n")).map(Self.shortened)
        }
        return Self.shortened(lines[first...].map(\.trimmed).joined(separator: " "))
    }

    /// Removes long JSON objects and Go maps, because the API server may quote an object that contains a password.
    private static func shortened(_ message: String) -> String {
        String(message.replacing(/(\{|map\[).{80,}[}\]]/, with: "...").prefix(1500))
    }
}

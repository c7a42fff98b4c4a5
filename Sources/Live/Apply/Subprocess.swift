import CLaunch
import Foundation
import LiveCluster
import Rollouts

/// One call of kubectl, Helm or redis-cli, with a timeout.
///
/// It runs in a session of its own, and its streams are files in memory. So neither Ctrl-C nor the death of Rehearse
/// cuts it short, which would leave a Helm release pending, and nothing that it prints reaches a disk.
final class Subprocess {
    private let name: String
    private let timeout: Double
    private var started = ContinuousClock.now
    private let streams: [FileHandle]
    private var pid: pid_t = 0
    private var launchError: Int32 = 0
    private var isOutputSecret: Bool = false

    /// The pipe to its standard input, while that is open.
    private var pipe: FileHandle?
    /// The length of the output before the last `send`.
    private(set) var earlierOutput: Int = 0

    /// Starts it.
    ///
    /// - Parameter input: nil keeps its standard input open for `send`.
    init(_ commandLine: [String], input: String? = "", variables: [String: String] = [:], timeout: Double) {
        (name, self.timeout) = (commandLine[0], timeout)
        streams = (0..<3).map { _ in FileHandle(fileDescriptor: rehearse_memory_file(), closeOnDealloc: true) }
        let environment = ProcessInfo.processInfo.environment.merging(variables) { $1 }.map { strdup("\($0)=\($1)") }
        let arguments = commandLine.map { strdup($0) }
        defer { for word in arguments + environment { free(word) } }
        var (files, ends) = (streams.map(\.fileDescriptor), [Int32](repeating: -1, count: 2))
        if let input {
            if pwrite(files[0], input, input.utf8.count, 0) != input.utf8.count { launchError = EIO }
        } else {
            launchError = rehearse_pipe(&ends)
            (files[0], pipe) = (ends[0], FileHandle(fileDescriptor: ends[1], closeOnDealloc: true))
        }
        if launchError == 0 {
            launchError = rehearse_launch_with_streams(&pid, arguments + [nil], environment + [nil], files)
        }
        if ends[0] >= 0 { close(ends[0]) }
    }

    deinit {
        guard pipe != nil, launchError == 0 else { return }
        kill(-pid, SIGKILL)
        waitpid(pid, nil, 0)
    }

    /// Writes to its standard input, and starts the timeout again. False if it has ended.
    func send(_ text: String) -> Bool {
        (started, earlierOutput) = (.now, earlierOutput + bytes(of: 1).count)
        return pipe.map { write($0.fileDescriptor, text, text.utf8.count) } == text.utf8.count
    }

    /// Its standard output since the last `send`.
    var outputSoFar: String { text(of: 1) }

    /// Waits for its end, and returns its standard output.
    @discardableResult
    func output(unless isCancelled: () -> Bool = { false }) throws(CallFailure) -> String {
        guard launchError == 0 else {
            let cause = launchError == ENOENT ? "it is not in PATH" : String(cString: strerror(launchError))
            throw CallFailure("\(name) can't be started: \(cause)", isFinal: launchError == ENOENT)
        }
        pipe = nil
        var status: Int32 = -1
        while waitpid(pid, &status, WNOHANG) == 0 {
            guard .now < started + .seconds(timeout), !isCancelled() else {
                kill(-pid, SIGKILL)
                waitpid(pid, &status, 0)
                throw CallFailure(isCancelled() ? "interrupted" : "\(name) gave no answer within \(Int(timeout)) s")
            }
            usleep(5000)
        }
        guard status == 0 else { throw CallFailure(failure) }
        return text(of: 1)
    }

    /// The same for output that may have a password, so that no error quotes it.
    func secretOutput() throws(CallFailure) -> String {
        isOutputSecret = true
        return try output()
    }

    /// redis-cli and `kubectl auth can-i` report on their standard output. kubectl exec then adds only the exit code.
    private var failure: String {
        let lines = isOutputSecret ? [] : text(of: 1).split(whereSeparator: \.isNewline).suffix(3)
        if let complaint, lines.isEmpty || !complaint.hasPrefix("command terminated with exit code") {
            return complaint
        }
        return lines.isEmpty ? "\(name) failed" : Self.shortened(lines.map { $0.suffix(250) }.joined(separator: " "))
    }

    /// The error on its standard error, without warnings and progress. Helm's may have several lines.
    var complaint: String? {
        let lines = text(of: 2).split(whereSeparator: \.isNewline).filter { line in
            !["WARNING:", "Pulled:", "Digest:", "level=WARN", "level=INFO"].contains(where: line.hasPrefix)
        }
        guard let first = lines.firstIndex(where: { $0.hasPrefix("Error: ") }) else {
            return Kubectl.reason(in: lines.joined(separator: "\n")).map(Self.shortened)
        }
        return Self.shortened(lines[first...].map { $0.trimmingCharacters(in: .whitespaces) }.joined(separator: " "))
    }

    /// The API server may quote a whole object in an error, and with it a password.
    private static func shortened(_ message: String) -> String {
        String(message.replacing(/(\{|map\[).{80,}[}\]]/, with: "...").prefix(1500))
    }

    private func text(of stream: Int) -> String { String(decoding: bytes(of: stream), as: UTF8.self) }

    private func bytes(of stream: Int) -> [UInt8] {
        let (file, offset) = (streams[stream].fileDescriptor, stream == 1 ? earlierOutput : 0)
        var info = stat()
        fstat(file, &info)
        var bytes = [UInt8](repeating: 0, count: max(0, info.st_size - offset))
        let count = pread(file, &bytes, bytes.count, offset)
        bytes.removeLast(bytes.count - max(0, count))
        return bytes
    }
}

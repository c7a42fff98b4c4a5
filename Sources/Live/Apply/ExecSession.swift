import FoundationEssentials
import Glibc
import Rollouts
import SystemModel

/// redis-cli in a server's container. It stays open, because a new `kubectl exec` for each reading would cost the
/// user's machine, the API server and its audit log far more than the commands.
final class ExecSession {
    /// The ID of the container that it runs in.
    let container: String?
    private(set) var isReusable: Bool = true

    private let process: Subprocess
    private var expectedReplies: Int = 0
    private var sentAt = ContinuousClock.now

    /// A PING with this text follows each command.
    private static let separator = "rehearse-end-of-reply"
    /// The output accumulates in memory, so a session that has printed this much is not used again.
    private static let maxOutputBytes = 4 << 20

    init(_ process: Subprocess, container: String?) {
        self.process = process
        self.container = container
    }

    /// False if the session has ended.
    @discardableResult
    func send(_ commands: [[String]]) -> Bool {
        expectedReplies = commands.count
        sentAt = .now
        let lines = commands.map { $0.map(Fragment.json).joined(separator: " ") + "\nPING \(Self.separator)\n" }
        return process.send(lines.joined())
    }

    /// An old redis-cli prints nothing before it exits, and a server that refuses PING never sends the separator. So
    /// if the replies don't come soon, the session is ended, and its whole output decides.
    func replies() throws(CallFailure) -> [String] {
        // Poll for up to 3 s, or until the process prints an error on its standard error (`complaint`).
        repeat {
            let outputSinceSend = process.outputSoFar
            if let replies = split(outputSinceSend) {
                let bytesBeforeSend = process.earlierOutput
                isReusable = bytesBeforeSend < Self.maxOutputBytes
                return replies
            }
            usleep(20_000)
        } while .now < sentAt + .seconds(3) && process.complaint == nil
        isReusable = false
        // `output()` closes the standard input, which ends redis-cli, and waits for the exit.
        let text = try process.output()
        if let replies = split(text) { return replies }
        let last = text.split(whereSeparator: \.isNewline).last { $0 != Self.separator }.map { String($0.prefix(200)) }
        throw CallFailure(process.complaint ?? last ?? "no reply")
    }

    /// One reply for each command that was sent; nil if the text does not have exactly those.
    private func split(_ text: String) -> [String]? {
        guard text.hasSuffix("\(Self.separator)\n") else { return nil }
        let parts = text.components(separatedBy: "\(Self.separator)\n")
        return parts.count == expectedReplies + 1 ? parts.dropLast() : nil
    }
}

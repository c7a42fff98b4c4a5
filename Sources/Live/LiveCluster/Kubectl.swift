package import FoundationEssentials
import OperatingSystem

/// One run of kubectl to its end.
///
/// Rehearse calls kubectl instead of the API, because kubectl knows the user's contexts, credentials and plug-ins.
/// Never pass `--request-timeout`: with it, kubectl in a pod ignores the service account and connects to
/// localhost:8080 (kubernetes/kubernetes#93474).
package enum Kubectl {
    package struct Failure: Error, Equatable, CustomStringConvertible {
        package var phrase: String

        package init(phrase: String) { self.phrase = phrase }

        /// The caller gave up, or the user pressed Ctrl-C.
        static let interrupted = Failure(phrase: "interrupted")

        package var description: String { "kubectl: \(phrase)" }
    }

    /// Returns kubectl's standard output.
    ///
    /// - Parameters:
    ///   - command: kubectl's path or its name in PATH, and the arguments.
    ///   - timeout: kubectl is killed after this time.
    ///   - isCancelled: kubectl is killed when this returns true.
    package static func answer(
        _ command: [String], timeout: Duration, unless isCancelled: () -> Bool = { false }
    ) throws(Failure) -> Data {
        let result: Invocation.Result
        do {
            // A credential plug-in may ask for a password on the terminal.
            result = try Invocation(command, .foreground).run(timeout: timeout, unless: isCancelled)
        } catch {
            throw Failure(phrase: "\(command[0]) can't be started: \(error)")
        }
        if result.ending.isInterruption { throw .interrupted }
        if result.ending == .timedOut { throw Failure(phrase: "no answer within \(timeout.components.seconds) s") }
        guard result.ending.isSuccess else {
            throw Failure(phrase: reason(in: result.errors) ?? "it failed with status \(result.ending.status)")
        }
        return Data(result.output.utf8)
    }

    /// kubectl's own message, without the log lines and warnings before it. A log line has a time and a process ID,
    /// which would make a lasting problem look like a new one each second.
    package static func reason(in errors: String) -> String? {
        let lines = errors.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("Warning: ") }
        let logHeader = #/[IWEF]\d{4} [\d:.]+ +\d+ \S+\] /#
        if let message = lines.first(where: { $0.prefixMatch(of: logHeader) == nil }) { return String(message) }
        return lines.last.map { String($0.trimmingPrefix(logHeader)) }
    }
}

package import Foundation

/// One run of kubectl to its end.
///
/// Rehearse calls kubectl instead of the API, because kubectl knows the user's contexts, credentials and plug-ins.
/// Never pass `--request-timeout`: with it, kubectl in a pod ignores the service account and connects to
/// localhost:8080 (kubernetes/kubernetes#93474).
package enum Kubectl {
    package struct Failure: Error, CustomStringConvertible {
        package var phrase: String

        package init(phrase: String) { self.phrase = phrase }

        package var description: String { "kubectl: \(phrase)" }
    }

    /// Returns kubectl's standard output.
    ///
    /// - Parameters:
    ///   - command: kubectl's path or its name in PATH, and the arguments.
    ///   - timeout: kubectl is killed after this time.
    ///   - start: starts the process that it is given.
    package static func answer(
        _ command: [String], timeout: Duration, start: (Process) throws -> Void = { try $0.run() }
    ) throws(Failure) -> Data {
        let kubectl = Process()
        let (output, errors) = (Pipe(), Pipe())
        kubectl.executableURL = URL(filePath: "/usr/bin/env")
        kubectl.arguments = command
        kubectl.standardInput = FileHandle.nullDevice
        kubectl.standardOutput = output
        kubectl.standardError = errors
        defer { for pipe in [output, errors] { try? pipe.fileHandleForReading.close() } }
        do {
            try start(kubectl)
        } catch let failure as Failure {
            throw failure
        } catch {
            throw Failure(phrase: "can't be started: \(error)")
        }
        guard let streams = read([output, errors], until: .now + timeout) else {
            if kubectl.isRunning { kill(kubectl.processIdentifier, SIGKILL) }
            throw Failure(phrase: "no answer within \(timeout.components.seconds) s")
        }
        kubectl.waitUntilExit()
        guard kubectl.terminationStatus == 0 else {
            let reason = reason(in: String(decoding: streams[1], as: UTF8.self))
            throw Failure(phrase: reason ?? "it failed with status \(kubectl.terminationStatus)")
        }
        return streams[0]
    }

    /// Reads all pipes at the same time, so that none fills up. Nil if one is still open at the deadline.
    private static func read(_ pipes: [Pipe], until deadline: ContinuousClock.Instant) -> [Data]? {
        var streams = pipes.map { _ in Data() }
        var open = pipes.map { pollfd(fd: $0.fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0) }
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while open.contains(where: { $0.fd >= 0 }) {
            let milliseconds = (deadline - .now) / .milliseconds(1)
            guard milliseconds > 0 else { return nil }
            guard poll(&open, nfds_t(open.count), CInt(milliseconds.rounded(.up))) > 0 else { continue }
            for index in open.indices where open[index].revents != 0 {
                let count = Glibc.read(open[index].fd, &buffer, buffer.count)
                if count > 0 {
                    streams[index].append(contentsOf: buffer[..<count])
                } else if count == 0 || errno != EINTR {
                    open[index].fd = -1
                }
            }
        }
        return streams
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

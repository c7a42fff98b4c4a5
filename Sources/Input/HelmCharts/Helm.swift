import Foundation
import SavedText
import Synchronization

/// Runs the `helm` found in PATH.
package enum Helm {
    enum Values {
        case file(String)
        /// The text is piped to Helm, because values may hold passwords. `name` is used in messages.
        case text(String, name: String)
    }

    enum Answer {
        case output(String)
        /// Helm's message, on one line.
        case failure(String)
    }

    /// The status of env(1) if there is no such program.
    private static let notFound: Int32 = 127

    /// - Parameter arguments: Helm's arguments, starting with the subcommand.
    static func run(_ arguments: [String], values: [Values]) throws -> Answer {
        var pipes: [(pipe: Pipe, path: String, name: String)] = []
        defer { for piped in pipes { try? piped.pipe.fileHandleForReading.close() } }
        var options: [String] = []
        for source in values {
            switch source {
            case .file(let path): options.append("--values=\(path)")
            case .text(let text, let name):
                let pipe = pipe(filledWith: text)
                let path = "/proc/\(getpid())/fd/\(pipe.fileHandleForReading.fileDescriptor)"
                pipes.append((pipe, path, name))
                options.append("--values=\(path)")
            }
        }
        let (status, output, errors) = try run(["helm"] + arguments.prefix(1) + options + arguments.dropFirst())
        guard status != notFound else {
            throw MissingProgramError(
                description:
                    "--chart needs helm, which is not in PATH; install Helm, or pass the output of helm template "
                    + "as a file")
        }
        guard status != 0 else { return .output(output) }
        let named = pipes.reversed().reduce(errors) { $0.replacing($1.path, with: $1.name) }
        return .failure(message(in: named) ?? "helm exited with status \(status)")
    }

    private static func pipe(filledWith text: String) -> Pipe {
        let pipe = Pipe()
        let end = pipe.fileHandleForWriting
        Thread.detachNewThread {
            try? end.write(contentsOf: Data(text.utf8))
            try? end.close()
        }
        return pipe
    }

    private static func run(_ command: [String]) throws -> (status: Int32, output: String, errors: String) {
        let (process, output, errors) = (Process(), Pipe(), Pipe())
        process.executableURL = URL(filePath: "/usr/bin/env")
        process.arguments = command
        // A plan renders a chart a dozen times, and each time Go would spend a quarter of it collecting garbage.
        process.environment = ProcessInfo.processInfo.environment.merging(["GOGC": "400"]) { users, _ in users }
        process.standardInput = FileHandle.nullDevice
        (process.standardOutput, process.standardError) = (output, errors)
        try process.run()
        // Both pipes are read at once, so that neither fills up.
        let complaints = Mutex(Data())
        let isRead = DispatchSemaphore(value: 0)
        Thread.detachNewThread {
            let data = errors.fileHandleForReading.readDataToEndOfFile()
            complaints.withLock { $0 = data }
            isRead.signal()
        }
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        isRead.wait()
        process.waitUntilExit()
        return (process.terminationStatus, text, complaints.withLock { String(decoding: $0, as: UTF8.self) })
    }

    /// The error without the warnings before it, which may quote values.
    private static func message(in errors: String) -> String? {
        let lines = errors.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("Use --debug") }
        let start = lines.firstIndex { $0.hasPrefix("Error: ") } ?? max(0, lines.count - 1)
        let text = lines[start...].flatMap { $0.split(separator: " ") }.joined(separator: " ").trimmingPrefix("Error: ")
        return text.isEmpty ? nil : PrintableText.line(of: String(text.prefix(2000)))
    }
}

/// A program that the answer needs is not installed.
package struct MissingProgramError: Error, CustomStringConvertible {
    package let description: String
}

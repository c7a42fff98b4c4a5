import Foundation

/// Draws charts with gnuplot, by writing commands to its standard input and reading SVG from its standard output.
package struct Gnuplot: Sendable {
    /// The program's path.
    private let program: String

    /// Why a chart could not be drawn.
    package enum Failure: Error, Equatable, CustomStringConvertible {
        case absent
        case failed(String)

        package var description: String {
            switch self {
            case .absent:
                "gnuplot: not found: it is needed to draw charts; install it (Debian: apt-get install gnuplot-nox), "
                    + "write FILE.md, or add --no-figures"
            case .failed(let reason):
                "gnuplot: drawing failed: \(reason); install 5.4 or later (Debian: gnuplot-nox), or add --no-figures"
            }
        }
    }

    /// Finds gnuplot in PATH.
    package init(searching path: String = ProcessInfo.processInfo.environment["PATH"] ?? "") throws(Failure) {
        let candidates = path.split(separator: ":").map { "\($0)/gnuplot" }
        guard let found = candidates.first(where: FileManager.default.isExecutableFile(atPath:)) else {
            throw .absent
        }
        program = found
    }

    /// The SVG as gnuplot writes it.
    func draw(_ script: String) throws(Failure) -> String {
        let process = Process()
        let (output, errors) = (Pipe(), Pipe())
        process.executableURL = URL(filePath: program)
        // The user's start-up file, history and locale must not affect a drawing.
        process.arguments = ["--default-settings", "-"]
        process.environment = ["LC_ALL": "C.UTF-8", "PATH": "/usr/bin:/bin"]
        process.standardInput = try Gnuplot.input(script)
        process.standardOutput = output
        process.standardError = errors
        do { try process.run() } catch { throw .failed(error.localizedDescription) }
        let complaints = Collected()
        let readers = DispatchGroup()
        DispatchQueue.global().async(group: readers) {
            complaints.data = (try? errors.fileHandleForReading.readToEnd()) ?? Data()
        }
        let drawing = (try? output.fileHandleForReading.readToEnd()) ?? Data()
        readers.wait()
        process.waitUntilExit()
        guard process.terminationStatus == 0, !drawing.isEmpty else {
            let lines = String(decoding: complaints.data, as: UTF8.self).split(whereSeparator: \.isNewline)
            throw .failed(lines.last.map(String.init) ?? "status \(process.terminationStatus)")
        }
        return String(decoding: drawing, as: UTF8.self)
    }

    /// Uses an anonymous file, because a pipe's writer is killed if the reader exits early.
    private static func input(_ script: String) throws(Failure) -> FileHandle {
        let file = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)")
        do {
            try Data(script.utf8).write(to: file)
            defer { try? FileManager.default.removeItem(at: file) }
            return try FileHandle(forReadingFrom: file)
        } catch {
            throw .failed("its script can't be written to \(file.deletingLastPathComponent().path)")
        }
    }

    /// Written by one thread; another reads it only after waiting for the dispatch group.
    private final class Collected: @unchecked Sendable { var data = Data() }
}

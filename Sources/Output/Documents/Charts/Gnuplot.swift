import FoundationEssentials
import OperatingSystem

/// Draws charts with gnuplot, by writing commands to its standard input and reading SVG from its standard output.
package struct Gnuplot: Sendable {
    /// The program's path.
    private let program: String

    private static let timeout: Duration = .seconds(120)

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
    package func draw(_ script: String) throws(Failure) -> String {
        // The user's start-up file, history and locale must not affect a drawing.
        var gnuplot = Invocation([program, "--default-settings", "-"], .background)
        gnuplot.environment = ["LC_ALL=C.UTF-8", "PATH=/usr/bin:/bin"]
        let result: Invocation.Result
        do { result = try gnuplot.run(input: script, timeout: Self.timeout) } catch { throw .failed(error.description) }
        if result.ending == .timedOut { throw .failed("no answer within \(Self.timeout.components.seconds) s") }
        guard result.ending.isSuccess, !result.output.isEmpty else {
            let lines = result.errors.split(whereSeparator: \.isNewline)
            throw .failed(lines.last.map(String.init) ?? "status \(result.ending.status)")
        }
        return result.output
    }
}

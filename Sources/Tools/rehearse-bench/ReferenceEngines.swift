import Foundation
import OperatingSystem
import Randomness

/// Other simulation engines from PyPI that run the same benchmark as ours: Cimba (C) and SimPy (Python).
///
/// They live in a virtual environment under `.build-bench`, with the numbers both sides share: the table of increments
/// and SimPy's draws. Each run is a process of its own that times its own loop by thread CPU time.
struct ReferenceEngines {
    enum Engine: String, CaseIterable { case cimba = "Cimba", simpy = "SimPy" }

    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private let directory: URL
    private let scripts: URL
    private var python: URL { directory.appending(path: "venv/bin/python") }
    private var table: URL { directory.appending(path: "increments.bin") }
    private var draws: URL { directory.appending(path: "draws.bin") }
    private var driver: URL { directory.appending(path: "phold_cimba.so") }

    /// Installs missing packages and writes the shared numbers, enough for runs of `simpyEvents` events by SimPy.
    init(root: URL, largestPending: Int, simpyEvents: Int) throws {
        directory = root.appending(path: ".build-bench")
        scripts = root.appending(path: "Sources/Tools/rehearse-bench/rivals")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        if !FileManager.default.fileExists(atPath: python.path) {
            _ = try Self.output("python3", ["-m", "venv", directory.appending(path: "venv").path])
        }
        let probe = "import simpy, importlib.util as u; assert u.find_spec('cimba')"
        if (try? Self.output(python.path, ["-c", probe])) == nil {
            // The engine does not need the dependencies of Cimba's Python package.
            _ = try Self.output(python.path, ["-m", "pip", "install", "--quiet", "--no-deps", "cimba", "simpy"])
        }
        let source = scripts.appending(path: "phold_cimba.c").path
        _ = try Self.output("clang", ["-O3", "-shared", "-fPIC", "-o", driver.path, source])
        try Phold.increments.withUnsafeBytes { Data($0) }.write(to: table)
        var stream = Phold.draws()
        let words = (0..<largestPending + simpyEvents).map { _ in stream.next() }
        try words.withUnsafeBytes { Data($0) }.write(to: draws)
    }

    /// The installed versions of Cimba and SimPy.
    func versions() throws -> String {
        let names = Engine.allCases.map { "\"\($0.rawValue)\"" }.joined(separator: ", ")
        let list = "n + ' ' + m.version(n.lower()) for n in [\(names)]"
        let program = "import importlib.metadata as m; print(', '.join(\(list)))"
        return try Self.output(python.path, ["-c", program]).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// One run of an engine in a process of its own.
    func run(_ engine: Engine, pending: Int, events: Int) throws -> Phold.Timing {
        let arguments =
            switch engine {
            case .cimba: ["phold_cimba.py", driver.path, table.path, "\(Phold.seed)", "\(pending)", "\(events)"]
            case .simpy: ["phold_simpy.py", draws.path, table.path, "\(pending)", "\(events)"]
            }
        let script = scripts.appending(path: arguments[0]).path
        let printed = try Self.output(python.path, [script] + arguments.dropFirst())
        let fields = printed.split(whereSeparator: \.isWhitespace)
        guard fields.count == 2, let checksum = UInt64(fields[0]), let seconds = Double(fields[1]), seconds > 0 else {
            throw Failure(description: "\(engine.rawValue) printed no checksum and CPU seconds")
        }
        return Phold.Timing(checksum: checksum, cpuSeconds: seconds)
    }

    /// Returns a command's output. Throws with its error output if it fails.
    private static func output(_ command: String, _ arguments: [String]) throws -> String {
        let commandLine = [command] + arguments
        let result = try Invocation(commandLine, .foreground).run(timeout: .seconds(1800))
        guard result.ending.isSuccess else {
            throw Failure(description: "`\(commandLine.joined(separator: " "))` failed:\n\(result.errors)")
        }
        return result.output
    }
}

import Commands
import Foundation
import OperatingSystem
import TestSupport
import Testing

/// The tool as a user sees it: arguments, two streams and a status.
enum Tool {
    struct Result: Sendable {
        var status: Int32
        var output: String
        var errors: String

        /// The output without its line breaks and padding.
        var prose: String { output.replacing(/\s+/, with: " ") }
    }

    static let package = Checkout.root

    /// `swift test` builds products into the directory of the test bundle.
    static let executable = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()
        .appending(path: "rehearse")

    static let sixProcesses = "models/six-processes"
    static let twoNodes = "models/two-nodes-six-pods"

    /// These handle signals, show a terminal's pager, or block a thread until tasks have run on the tests' threads.
    private static let needingProcess: Set = ["apply", "lab", "watch", "record", "compare", "import", "man", "--from"]

    /// Runs a command to completion, in the package's directory. It gets a process only if it needs one.
    static func run(_ arguments: [String], environment: [String: String] = [:]) throws -> Result {
        guard environment.isEmpty, needingProcess.isDisjoint(with: arguments) else {
            var tool = invocation(arguments)
            for (name, value) in environment { tool.setVariable(name, to: value) }
            return try finish(tool)
        }
        try #require(FileManager.default.changeCurrentDirectoryPath(package.path))
        let (status, output, errors) = Program.capture(arguments)
        return Result(status: status, output: output, errors: errors)
    }

    static func run(_ arguments: String...) throws -> Result { try run(arguments) }

    /// A shell line in which `$REHEARSE` is the tool.
    static func shell(_ line: String, in directory: URL = package) throws -> Result {
        var shell = Invocation(["/bin/bash", "-c", line], .background)
        shell.directory = directory.path
        shell.setVariable("REHEARSE", to: executable.path)
        return try finish(shell)
    }

    /// Runs the tool, interrupts it after a delay as Ctrl-C does, and waits for it to exit.
    static func interrupt(after seconds: Double, _ arguments: [String]) throws -> Result {
        let output = try OpenFile.inMemory()
        let errors = try OpenFile.inMemory()
        let process = try invocation(arguments).start(output: output, errors: errors)
        Threads.sleep(for: .seconds(seconds))
        process.send(SIGINT)
        return Result(status: process.wait(timeout: timeout).status, output: output.text(), errors: errors.text())
    }

    static func invocation(_ arguments: [String]) -> Invocation {
        var tool = Invocation([executable.path] + arguments, .background)
        tool.directory = package.path
        return tool
    }

    /// Long enough for any command here on a busy machine. A tool that hangs fails its test instead of blocking it.
    private static let timeout: Duration = .seconds(300)

    private static func finish(_ invocation: Invocation) throws -> Result {
        let result = try invocation.run(timeout: timeout)
        return Result(status: result.ending.status, output: result.output, errors: result.errors)
    }
}

extension Tool.Result {
    /// The output as a JSON object.
    func object(_ location: SourceLocation = #_sourceLocation) throws -> [String: Any] {
        let value = try JSONSerialization.jsonObject(with: Data(output.utf8))
        return try #require(value as? [String: Any], sourceLocation: location)
    }
}

/// A directory that exists as long as a test needs it.
struct Scratch: ~Copyable {
    let url: URL

    init() throws {
        url = FileManager.default.temporaryDirectory.appending(path: "rehearse-scratch-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(at: url) }

    /// Writes a file, creating its parent directories, and returns its path.
    @discardableResult
    func write(_ name: String, _ text: String) throws -> String {
        let file = url.appending(path: name)
        try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: file)
        return file.path
    }
}

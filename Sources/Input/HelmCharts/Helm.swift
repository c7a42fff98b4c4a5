import OperatingSystem
import SavedText

/// Runs the `helm` found in PATH.
enum Helm {
    enum Values {
        case file(String)
        /// The text stays in memory, because values may hold passwords. `name` is used in messages.
        case text(String, name: String)

        var source: SourceFile? {
            switch self {
            case .file(let path): try? SourceFile.read(path)
            case .text(let text, let name): SourceFile(path: name, text: text)
            }
        }
    }

    enum Answer {
        case output(String)
        /// Helm's message, on one line. It may quote secrets.
        case failure(String)
    }

    /// - Parameter arguments: Helm's arguments, starting with the subcommand.
    static func run(_ arguments: [String], values: [Values]) throws -> Answer {
        var texts: [(file: OpenFile, name: String)] = []
        var options: [String] = []
        for source in values {
            switch source {
            case .file(let path): options.append("--values=\(path)")
            case .text(let text, let name):
                let file = try OpenFile.inMemory(text)
                texts.append((file, name))
                options.append("--values=\(file.pathForChildren)")
            }
        }
        let result = try run(["helm"] + arguments.prefix(1) + options + arguments.dropFirst())
        if result.ending.isSuccess { return .output(result.output) }
        if result.ending.isInterruption { throw CancellationError() }
        var message: String = Renderer.message(of: result)
        for (file, name) in texts.reversed() { message.replace(file.pathForChildren, with: name) }
        return .failure(message)
    }

    private static func run(_ command: [String]) throws(MissingProgramError) -> Invocation.Result {
        do {
            return try Renderer.run(command)
        } catch {
            let problem = error.isNotFound ? "is not in PATH" : "can't be started without a network (\(error))"
            let remedy = "install Helm, or pass the output of helm template as a file"
            throw MissingProgramError(description: "a chart needs helm, which \(problem); \(remedy)")
        }
    }
}

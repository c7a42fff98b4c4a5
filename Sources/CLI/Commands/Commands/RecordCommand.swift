import ArgumentParser
import Foundation
import LiveCluster
import ModelFile
import Recording
import RedisClient

/// Records a real cluster.
struct RecordCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record what every node of a live cluster sees, and when.",
        discussion: """
            EXAMPLES
              rehearse record 10.0.0.7:6379 -o kill.jsonl --watch
              rehearse record 10.0.0.7:6379 -o kill.jsonl --note "kill -9 of the first master, by hand"

            Finds all nodes through the ones given, asks each for its view again and again, and appends what changed to
            FILE, until Ctrl-C, SIGTERM or the end of --duration. It only reads: the cluster is not touched. A line
            typed while it runs is recorded as a note; say what you do to the cluster when you do it.
            """.flowing)

    /// EX_UNAVAILABLE of sysexits.h: no server answers.
    static let noAnswer: Int32 = 69

    @Argument(help: ArgumentHelp("One or more of the nodes; the default port is 6379.", valueName: "host:port"))
    var nodes: [ServerAddress]

    @Option(name: .shortAndLong, help: ArgumentHelp("The recording.", valueName: "file"))
    var output: String

    @Flag(help: "Continue a recording that exists.")
    var append = false

    @Flag(help: "Replace a file that exists.")
    var force = false

    @OptionGroup var polling: PollingOptions

    @Option(help: "How long to record; by default until interrupted.")
    var duration: DurationArgument?

    @Option(help: ArgumentHelp("A note for the beginning. Repeatable.", valueName: "text"))
    var note: [String] = []

    @Flag(help: "Replace addresses, ids and names in the recording, consistently.")
    var redact = false

    @Flag(help: "Show nodes and transitions while they are recorded, if standard output is a terminal.")
    var watch = false

    @Option(
        help: ArgumentHelp("Record the pods of this label selector too, as kubectl shows them.", valueName: "selector"))
    var kubernetes: String?

    @Option(help: ArgumentHelp("The pods' namespace; by default the current one.", valueName: "name"))
    var namespace: String?

    @OptionGroup var connection: ConnectionArguments

    func validate() throws {
        if let duration, duration.nanoseconds <= 0 { throw ValidationError("--duration must be greater than zero") }
        if append, force { throw ValidationError("--append and --force exclude each other") }
        if append, redact {
            throw ValidationError(
                "--append and --redact: the pseudonyms of the first part were not kept")
        }
        if namespace != nil, kubernetes == nil { throw ValidationError("--namespace needs --kubernetes") }
        guard !nodes.isEmpty else { throw ValidationError("name a node to begin with") }
    }

    func run() throws {
        let wasThere = FileManager.default.fileExists(atPath: output)
        do {
            let options = try connection.options()
            let session = RecordSession(self, connection: options)
            try AsynchronousWork.run { try await session.run() }
        } catch let error as RecordingError {
            let isInTheWay = wasThere && !append && !force
            Console.error(
                "\(error.description)\(isInTheWay ? "; --append continues it, --force replaces it" : "")")
            throw ExitCode(ResultStream.writeFailure)
        }
    }
}

import ArgumentParser
import FoundationEssentials
import Glibc
import LiveCluster
import Recording
import RedisClient

/// Records a real cluster.
struct RecordCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "record",
        abstract: "Record every server's view of a live cluster.",
        discussion: """
            EXAMPLES
              rehearse record 10.0.0.7:6379 -o kill.jsonl --watch
              rehearse record 10.0.0.7:6379 -o kill.jsonl --note "kill -9 of the first master, by hand"
              kubectl rehearse record -n prod -o delete.jsonl

            Discovers all servers from the given addresses, polls each one, and appends every change to the output file.
            It stops on Ctrl-C, on SIGTERM or after --duration, and sends only read-only commands. Each line that you
            type is saved as a note: use notes to mark your own actions on the cluster.
            """.reflowed)

    /// EX_UNAVAILABLE of sysexits.h: no server answers.
    static let noAnswer: Int32 = 69

    @Argument(help: ArgumentHelp("One or more servers of the cluster. (default port: 6379)", valueName: "host:port"))
    var nodes: [ServerAddress] = []

    @Option(name: .shortAndLong, help: ArgumentHelp("The file to record to.", valueName: "file"))
    var output: String

    @Flag(help: "Append to an existing recording.")
    var append = false

    @Flag(help: "Overwrite an existing file.")
    var force = false

    @OptionGroup var polling: PollingOptions

    @Option(help: "How long to record. (default: until interrupted)")
    var duration: DurationArgument?

    @Option(help: ArgumentHelp("Add a note at the start of the recording. Repeatable.", valueName: "text"))
    var note: [String] = []

    @Flag(help: "Replace addresses, IDs and names with consistent pseudonyms.")
    var redact = false

    @Flag(help: "Show the servers and their changes live, if standard output is a terminal.")
    var watch = false

    @Option(
        help: ArgumentHelp("Also record the pods that match this label selector, using kubectl.", valueName: "selector")
    )
    var kubernetes: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("The pods' namespace. (default: the current namespace)", valueName: "name"))
    var namespace: String?

    @OptionGroup var connection: ConnectionArguments

    @OptionGroup var forwarding: ForwardOptions

    func validate() throws {
        if let duration, duration.nanoseconds <= 0 { throw ValidationError("--duration must be greater than zero") }
        if append, force { throw ValidationError("--append and --force can't be used together") }
        if append, redact {
            throw ValidationError(
                "--append and --redact can't be used together: the earlier pseudonyms were not saved")
        }
        if namespace != nil, kubernetes == nil, !forwarding.portForward {
            throw ValidationError("--namespace needs --kubernetes")
        }
        try forwarding.validate(hasAddress: !nodes.isEmpty, command: "record")
    }

    func run() throws {
        let fileExisted = FileManager.default.fileExists(atPath: output)
        do {
            let options = try connection.options()
            let forwarded = try forwarding.open(selector: kubernetes, namespace: namespace, options)
            defer { forwarded?.forwards.close() }
            let session = RecordSession(self, connection: options, forwarded: forwarded)
            try AsynchronousWork.run { try await session.run() }
        } catch let error as RecordingError {
            let wouldOverwrite = fileExisted && !append && !force
            Console.error(
                "\(error.description)\(wouldOverwrite ? "; --append continues it, --force replaces it" : "")")
            throw ExitCode(ResultStream.writeFailure)
        }
    }
}

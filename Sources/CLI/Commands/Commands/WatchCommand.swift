import ArgumentParser
import FlightRecorder
import Glibc
import LiveCluster
import RedisClient
import Watch

/// Monitors a cluster for months, and records its incidents.
struct WatchCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Monitor a live cluster, record incidents and serve metrics.",
        discussion: """
            EXAMPLES
              rehearse watch 10.0.0.7:6379 -o incidents
              rehearse watch redis:6379 --kubernetes app=redis --web.listen-address 0.0.0.0:9720

            Polls every server once a second, and every 50 ms after any change. Each incident is saved as a recording
            for `rehearse replay`, from 30 s before its first sign to 2 minutes after the last change. It sends only
            read-only commands. Metrics are at /metrics, and the status page is at /.

            SIGTERM or Ctrl-C stops it. SIGHUP reloads certificates and passwords. SIGUSR1 saves the last minute.
            """.reflowed)

    @Argument(help: ArgumentHelp("One or more servers of the cluster. (default port: 6379)", valueName: "host:port"))
    var nodes: [ServerAddress]

    @Option(name: .shortAndLong, help: ArgumentHelp("The directory for incident recordings.", valueName: "directory"))
    var output = "incidents"

    @Option(help: "End an incident after this long without changes, 1s to 1h.")
    var calm = DurationArgument(RecordingOptions().quietAfter)

    @Option(help: "Remove incidents older than this.")
    var keepFor = DurationArgument(.seconds(90 * 86_400))

    @Option(help: ArgumentHelp("Remove the oldest incidents when the total exceeds this, in MB.", valueName: "MB"))
    var keepSize = 1000

    @Option(
        name: .customLong("web.listen-address"),
        help: ArgumentHelp("The address to listen on. Repeatable. (default: 127.0.0.1:9720)", valueName: "host:port"))
    var listenAddress: [String] = []

    @Option(
        name: .customLong("web.config.file"),
        help: ArgumentHelp("A Prometheus web configuration file, for TLS and basic auth.", valueName: "file"))
    var webConfiguration: String?

    @Option(
        help: ArgumentHelp(
            "Also write the metrics to this file every 15 s, for node_exporter's textfile collector.",
            valueName: "file.prom"))
    var textfile: String?

    @Flag(help: "Poll once, print the metrics (or write --textfile), and exit. Useful for cron.")
    var once = false

    @Option(help: "The nice value of the background simulations, 0 to 19.")
    var nice = 10

    @Option(name: .customLong("log.level"), help: "The log level: debug, info, warn or error.")
    var logLevel = WatchLog.Level.info

    @Option(name: .customLong("log.format"), help: "The log format: logfmt or json.")
    var logFormat = WatchLog.Format.logfmt

    @Option(
        help: ArgumentHelp("Also watch the pods that match this label selector, using kubectl.", valueName: "selector"))
    var kubernetes: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("The pods' namespace. (default: the current namespace)", valueName: "name"))
    var namespace: String?

    @OptionGroup var connection: ConnectionArguments

    static let standardAddress = "127.0.0.1:9720"

    func validate() throws {
        guard !nodes.isEmpty else { throw ValidationError("specify at least one server, as HOST:PORT") }
        if namespace != nil, kubernetes == nil { throw ValidationError("--namespace needs --kubernetes") }
        if connection.askPassword {
            throw ValidationError("--ask-password: watch must be able to restart unattended; use --password-file")
        }
        guard (1_000_000_000...3_600_000_000_000).contains(calm.nanoseconds) else {
            throw ValidationError("--calm is out of range: use 1s to 1h")
        }
        guard (0...19).contains(nice) else { throw ValidationError("--nice \(nice) is out of range: use 0 to 19") }
        guard keepFor.nanoseconds >= 60_000_000_000 else {
            throw ValidationError("--keep-for must be at least 1 minute")
        }
        guard (1...10_000_000).contains(keepSize) else {
            throw ValidationError("--keep-size is out of range: use 1 to 10000000")
        }
        if let textfile, !textfile.hasSuffix(".prom") {
            throw ValidationError("--textfile \(textfile): the collector reads only files that end in .prom")
        }
        if once, !listenAddress.isEmpty || webConfiguration != nil {
            throw ValidationError("--once starts no web server: remove --web.listen-address and --web.config.file")
        }
        _ = try addresses()
    }

    /// The addresses to listen on. Each needs an explicit port, and a host so that it can't mean all interfaces by
    /// accident.
    func addresses() throws -> [StatusServer.Address] {
        try (listenAddress.isEmpty ? [Self.standardAddress] : listenAddress).map { text in
            guard let address = ServerAddress(text), text.hasSuffix(":\(address.port)"),
                let port = UInt16(exactly: address.port)
            else { throw ValidationError("--web.listen-address \(text): use HOST:PORT, such as 127.0.0.1:9720") }
            return StatusServer.Address(host: address.host, port: port)
        }
    }

    /// The options with which `import` connects to the same cluster.
    var importArguments: [String] {
        var arguments = connection.arguments
        arguments.appendOption("--kubernetes", kubernetes)
        arguments.appendOption("--namespace", namespace)
        return arguments
    }

    private func settings() throws -> WatchSettings {
        let maxAgeSeconds: Int64 = keepFor.nanoseconds / 1_000_000_000
        let maxBytes: Int64 = Int64(keepSize) * 1_000_000
        var settings = WatchSettings(
            seeds: nodes, folder: output,
            retention: Retention(longest: maxAgeSeconds, largest: maxBytes),
            log: WatchLog(level: logLevel, format: logFormat, write: Console.error),
            connect: { [connection] in try connection.options() })
        settings.connectionFiles = connection.files
        settings.importArguments = importArguments
        settings.addresses = try addresses()
        settings.webConfiguration = webConfiguration
        settings.textfile = textfile
        settings.selector = kubernetes
        settings.namespace = namespace
        settings.quietAfter = .nanoseconds(calm.nanoseconds)
        settings.nice = nice
        return settings
    }

    func run() throws {
        do {
            let session = try WatchSession(settings())
            if once {
                let text = try AsynchronousWork.run { try await session.once() }
                try writeMetrics(text)
            } else {
                // SIGHUP is not listed, because the session uses it to reload certificates and passwords.
                try AsynchronousWork.run(endedBy: [SIGINT, SIGTERM]) { try await session.run() }
            }
        } catch let error as StatusServerError {
            try exitAsInvalidInput(error)
        } catch let error as WebConfiguration.Failure {
            try exitAsInvalidInput(error)
        } catch let error as IncidentStore.Failure {
            Console.error(error.description)
            throw ExitCode(ResultStream.writeFailure)
        }
    }

    private func exitAsInvalidInput(_ error: any Error) throws {
        Console.error("\(error)")
        throw ExitCode(Rehearse.invalidInput)
    }

    private func writeMetrics(_ text: String) throws {
        if let textfile {
            guard Textfile(path: textfile, report: Console.error).write(text) else {
                throw ExitCode(ResultStream.writeFailure)
            }
            return
        }
        ResultStream.print(text)
    }
}

extension WatchLog.Level: ExpressibleByArgument {}
extension WatchLog.Format: ExpressibleByArgument {}

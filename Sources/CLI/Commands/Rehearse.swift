import ArgumentParser
import Assessment
import Dataset
import Documents
import Experiments
import FoundationEssentials
import Glibc
import HelmCharts
import Lab
import LiveCluster
import LiveModel
import PatchFolders
import RedisClient
import Requests
import SavedText
import Wording

/// The root command, which lists the subcommands. `Program`, below, runs them and maps errors to exit statuses.
struct Rehearse: ParsableCommand {
    static let version = ResultHeader.currentVersion
    /// The exit status if the user's files, scenario or `--set` are invalid.
    static let invalidInput: Int32 = 1

    static let configuration = CommandConfiguration(
        commandName: "rehearse",
        abstract: "Forecast which failures stop writes in a Redis Cluster or Valkey, and what helps.",
        // Only the manual shows this text. `MainHelp` has that of --help.
        discussion: """
            Rehearse simulates a cluster from its manifests, a Helm chart, or a dump with
            its roles. Only apply changes a cluster. Without a command, it shows the overview.

            YOUR OWN CLUSTER
            \(MainHelp.dump)

            EXAMPLES
              rehearse models/two-nodes-six-pods --report cluster.html
              rehearse run models/two-nodes-six-pods delete-pod
              source <(rehearse completion bash)

            EXIT STATUS
            \(MainHelp.exitStatuses)
            """,
        version: version,
        groupedSubcommands: [
            CommandGroup(
                name: "Main commands",
                subcommands: [
                    WhatIfCommand.self, CapacityCommand.self, RunCommand.self, CompareCommand.self, ReplayCommand.self,
                    OverviewCommand.self, DiffCommand.self, ApplyCommand.self,
                ]),
            CommandGroup(
                name: "Look more closely",
                subcommands: [
                    CheckCommand.self, TimelineCommand.self, ScenariosCommand.self, PlaceCommand.self,
                    AvailabilityCommand.self, ClientsCommand.self,
                ]),
            CommandGroup(
                name: "Work with real servers",
                subcommands: [ImportCommand.self, WatchCommand.self, RecordCommand.self, LabCommand.self]),
            CommandGroup(name: "Run experiments", subcommands: [SweepCommand.self, MergeCommand.self]),
            CommandGroup(name: "Other", subcommands: [ReportCommand.self, CompletionCommand.self, ManCommand.self]),
        ])

    static var commandNames: [String] {
        configuration.subcommands.map { $0._commandName } + ["help"]
    }

    static func command(named name: String) -> (any ParsableCommand.Type)? {
        configuration.subcommands.first { $0._commandName == name }
    }
}

/// The entry point of the executable.
package enum Program {
    package static func main() {
        InvariantFailure.install()
        // `ResultStream` handles a closed pipe itself, as EPIPE.
        signal(SIGPIPE, SIG_IGN)
        exit(run(Array(CommandLine.arguments.dropFirst())))
    }

    /// Runs a command without starting a process, and returns what the program would have printed and its exit status.
    package static func capture(_ arguments: [String]) -> (status: Int32, output: String, errors: String) {
        var status: Int32 = 0
        let (output, errors) = StandardStream.capture { status = run(arguments) }
        return (status, output, errors)
    }

    /// Runs a command line, with `overview` as the default command, and returns the exit status.
    private static func run(_ arguments: [String]) -> Int32 {
        var commandLine = arguments
        if !isCluster(commandLine.first), let text = MainHelp.text(for: commandLine) {
            print(answer: text)
            return 0
        }
        if isCluster(commandLine.first) || beginsWithOverviewOption(commandLine) {
            commandLine.insert("overview", at: 0)
        }
        let status = execute(ScenarioFileOption.expanded(in: commandLine))
        let isRefused = status == Rehearse.invalidInput || status == ExitCode.validationFailure.rawValue
        if isRefused, let hint = CommandHint.correcting(commandLine) {
            Console.error(hint.description.capitalizedFirst)
        }
        return status
    }

    private static func execute(_ commandLine: [String]) -> Int32 {
        do {
            try refuseUnknownCommand(commandLine)
            if commandLine.first == "help" { try refuseUnknownCommand(Array(commandLine.dropFirst())) }
            var command = try Rehearse.parseAsRoot(commandLine)
            if let subject = helpSubject(of: commandLine, parsedAs: command) {
                print(answer: try CommandHelp(of: subject, width: min(Console.width, 80)).text)
                return 0
            }
            IgnoredOptions.warn(about: Array(commandLine.dropFirst()), of: command)
            try command.run()
            return 0
        } catch is CancellationError {
            return Interruption.exitStatus
        } catch is Interrupted {
            return Interruption.exitStatus
        } catch let error as UsageError {
            return report(ValidationError(error.description))
        } catch {
            guard let status = status(of: error) else { return report(error) }
            Console.error("\(error)")
            return status
        }
    }

    /// The command whose help is asked for, if any. The parser returns its own command `help` for `--help` too.
    private static func helpSubject(
        of commandLine: [String], parsedAs command: any ParsableCommand
    ) -> (any ParsableCommand.Type)? {
        guard type(of: command)._commandName == "help", !commandLine.contains("--help-hidden") else { return nil }
        return commandLine.compactMap(Rehearse.command(named:)).first
    }

    private static func print(answer: String) {
        ResultStream.print(answer + "\n")
    }

    /// Whether an argument names a cluster rather than a command: an existing path, a shipped model, or `-` for stdin.
    private static func isCluster(_ word: String?) -> Bool {
        guard let word, !Rehearse.commandNames.contains(word) else { return false }
        if word == "-" { return true }
        return !word.hasPrefix("-") && FileManager.default.fileExists(atPath: ShippedModels.path(word))
    }

    /// Whether the arguments start with an option and go on to name a cluster, as in `rehearse -o json cluster.yaml`.
    private static func beginsWithOverviewOption(_ arguments: [String]) -> Bool {
        guard arguments.first?.hasPrefix("-") == true else { return false }
        if arguments.contains(where: { $0 == "--chart" || $0.hasPrefix("--chart=") }) { return true }
        return arguments.contains(where: isCluster) && !arguments.contains(where: Rehearse.commandNames.contains)
    }

    /// The exit status for errors in files, clusters and passwords, in any command; nil for other errors.
    private static func status(of error: any Error) -> Int32? {
        switch error {
        case is ModelError, is ConnectionOptionsError, is PasswordError: Rehearse.invalidInput
        case let error as LabError: error.isOutput ? ResultStream.writeFailure : Rehearse.invalidInput
        case let error as JournalError: error.isOutput ? ResultStream.writeFailure : Rehearse.invalidInput
        case let error as LiveClusterError: error == .stopped ? Interruption.exitStatus : RecordCommand.noAnswer
        case is ClusterReading.Failure, is HistoryError, is MissingProgramError: RecordCommand.noAnswer
        case is OutputError: ResultStream.writeFailure
        default: nil
        }
    }

    /// Prints an error through ArgumentParser and returns its exit status. ArgumentParser also throws for --help and
    /// --version; those count as success and go to standard output.
    private static func report(_ error: any Error) -> Int32 {
        let status = Rehearse.exitCode(for: error)
        let message = Rehearse.fullMessage(for: error)
        if !message.isEmpty {
            if status.isSuccess { print(answer: message) } else { Console.error(message) }
        }
        return status.rawValue
    }

    /// Suggests the nearest command for a mistyped one, which the parser would only call unexpected. For a file or a
    /// scenario in the command's position, suggests the command that takes it.
    private static func refuseUnknownCommand(_ arguments: [String]) throws {
        let names = Rehearse.commandNames
        guard let word = arguments.first, !word.hasPrefix("-"), !names.contains(word) else { return }
        let hint: String
        if let replacement = RemovedCommands.replacements[word] {
            hint = "use \(replacement)"
        } else if let suggestion = CommandHint.replacing(word, before: Array(arguments.dropFirst())) {
            hint = suggestion.description
        } else if let nearest = Suggestion.nearest(to: word, among: names) {
            hint = "did you mean \"\(nearest)\"?"
        } else {
            hint = "rehearse help commands lists them"
        }
        // A word with a dot or a slash was probably meant as a file.
        let missingKind = word.contains(where: "./".contains) ? "no file and no command" : "no command"
        throw ValidationError("there is \(missingKind) \"\(word)\"; \(hint)")
    }
}

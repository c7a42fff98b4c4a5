import ArgumentParser
import Experiments
import Foundation
import Lab
import LiveCapacity
import LiveCluster
import ModelFile
import RedisClient
import Reports
import SavedText
import Wording

/// The command and its exit statuses.
struct Rehearse: ParsableCommand {
    static let version = "0.1.0"
    /// The user's files, scenario or `--set` are wrong.
    static let invalidInput: Int32 = 1

    static let configuration = CommandConfiguration(
        commandName: "rehearse",
        abstract: "Rehearse a Redis Cluster's failures before they happen.",
        discussion: """
            A model is what kubectl or redis-cli prints of your cluster. Name it and a
            fault, and read what will happen, when, with what spread and how likely.
            Nothing is touched.

            YOUR OWN CLUSTER
              kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb,cj -n MINE -o yaml > my.yaml
              rehearse run my.yaml                        # a master dies
              rehearse scenarios my.yaml                  # what else can be asked
              redis-cli cluster nodes | rehearse run -    # without Kubernetes

            EXAMPLES
              rehearse run models/two-nodes-six-pods delete-pod --report failover.html
              rehearse advise models/two-nodes-six-pods
              source <(rehearse completion bash)

            EXIT STATUS
              0    done
              1    your input is wrong: a file, a scenario, a --set, an expression
              2    an expectation is missed, a replay disagrees, or a demand does not fit
              3    too little data to decide an expectation or a replay
              64   the command line is wrong
              69   no cluster starts or answers; no gnuplot or helm where one is needed
              70   an invariant of the simulator is broken: our bug
              74   the results can't be written
              130  interrupted; what was known by then was printed
            """,
        version: version,
        groupedSubcommands: [
            CommandGroup(
                name: "Look at your cluster",
                subcommands: [
                    OverviewCommand.self, AvailabilityCommand.self, DiffCommand.self, CheckCommand.self,
                    ScenariosCommand.self, PlaceCommand.self,
                ]),
            CommandGroup(
                name: "Ask what happens",
                subcommands: [
                    RunCommand.self, TimelineCommand.self, SweepCommand.self, MergeCommand.self,
                    CompareModelsCommand.self, RareCommand.self,
                ]),
            CommandGroup(
                name: "Decide what to do",
                subcommands: [
                    AdviseCommand.self, TradeoffCommand.self, MaintenanceCommand.self, RestartCommand.self,
                    LossesCommand.self, ClientsCommand.self, CapacityCommand.self,
                ]),
            CommandGroup(
                name: "Work with real clusters",
                subcommands: [
                    ImportCommand.self, WatchCommand.self, RecordCommand.self, CompareCommand.self, ReplayCommand.self,
                    LabCommand.self,
                ]),
            CommandGroup(
                name: "Other", subcommands: [ReportCommand.self, CompletionCommand.self, ManCommand.self]),
        ])
}

/// The entry point of the executable.
package enum Program {
    package static func main() {
        InvariantFailure.install()
        signal(SIGPIPE, SIG_IGN)
        do {
            var words = Array(CommandLine.arguments.dropFirst())
            if isCluster(words.first) || beginsWithChart(words) { words.insert("overview", at: 0) }
            try refuseUnknownCommand(words)
            if words.first == "help" { try refuseUnknownCommand(Array(words.dropFirst())) }
            var command = try Rehearse.parseAsRoot(words)
            try command.run()
        } catch is CancellationError {
            exit(Interruption.exitStatus)
        } catch {
            guard let status = status(of: error) else { end(with: error) }
            Console.error("\(error)")
            exit(status)
        }
    }

    /// Files without a command mean the overview.
    private static func isCluster(_ word: String?) -> Bool {
        guard let word, !Rehearse.configuration.subcommands.contains(where: { $0._commandName == word }) else {
            return false
        }
        return word == "-" || !word.hasPrefix("-") && FileManager.default.fileExists(atPath: word)
    }

    private static func beginsWithChart(_ words: [String]) -> Bool {
        words.first?.hasPrefix("-") == true && words.contains { $0 == "--chart" || $0.hasPrefix("--chart=") }
    }

    /// The exit status for errors in files, clusters and passwords, in any command; nil for other errors.
    private static func status(of error: any Error) -> Int32? {
        switch error {
        case is ModelError, is ConnectionOptionsError, is PasswordError: Rehearse.invalidInput
        case let error as LabError: error.isOutput ? ResultStream.writeFailure : Rehearse.invalidInput
        case let error as JournalError: error.isOutput ? ResultStream.writeFailure : Rehearse.invalidInput
        case let error as LiveClusterError: error == .stopped ? Interruption.exitStatus : RecordCommand.noAnswer
        case is ClusterReading.Failure: RecordCommand.noAnswer
        default: nil
        }
    }

    /// Help and the version are written like results, so incomplete output is an error. Anything else is a usage error.
    private static func end(with error: any Error) -> Never {
        let status = Rehearse.exitCode(for: error)
        let message = Rehearse.fullMessage(for: error)
        if !message.isEmpty {
            if status.isSuccess {
                let stream = ResultStream()
                stream.write(message + "\n")
                stream.flush()
            } else {
                Console.error(message)
            }
        }
        exit(status.rawValue)
    }

    /// Suggests the nearest command for a mistyped one, which the parser would only call unexpected. For a file or a
    /// scenario in the command's position, suggests the command that takes it.
    private static func refuseUnknownCommand(_ words: [String]) throws {
        let names = Rehearse.configuration.subcommands.map { $0._commandName } + ["help"]
        guard let word = words.first, !word.hasPrefix("-"), !names.contains(word) else { return }
        let hint: String
        if let nearest = Suggestion.nearest(to: word, among: names) {
            hint = "did you mean \"\(nearest)\"?"
        } else if words.count > 1, FileManager.default.fileExists(atPath: words[1]) {
            hint = "the scenario comes after the model: rehearse run \(Phrase.shellQuoted(words[1])) \(word)"
        } else {
            hint = "rehearse --help lists them"
        }
        // A word with a dot or a slash was probably meant as a file.
        let what = word.contains(where: "./".contains) ? "no file and no command" : "no command"
        throw ValidationError("there is \(what) \"\(word)\"; \(hint)")
    }
}

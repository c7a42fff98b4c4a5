import ArgumentParser
import Assessment
import Requests
import Wording

/// `--quiet`. Every command that reads a cluster takes it, so that a script can always pass it.
struct QuietOption: ParsableArguments {
    @Flag(name: [.customShort("q"), .customLong("quiet")], help: "Don't show progress.")
    var isQuiet = false
}

/// `--verbose`, for the commands that answer with many simulations.
struct WorkOption: ParsableArguments {
    @Flag(help: "Print the number of runs and of simulated events on standard error.")
    var verbose = false

    func report(_ options: StudyOptions) {
        guard verbose else { return }
        let work = options.work
        Console.error("simulated \(Digits.grouped(work.runs)) runs with \(Digits.grouped(work.events)) events")
    }
}

/// `--demand` and `--history`, for every command whose answer depends on the workload.
struct DemandOption: ParsableArguments {
    @Option(
        name: .customLong("demand"),
        help: ArgumentHelp(
            "The workload file, or - for standard input. (default: MODEL/demand.yaml)", valueName: "file"),
        completion: .file())
    var file: String?

    @OptionGroup var history: HistoryOptions

    var arguments: [String] { (file.map { ["--demand", $0] } ?? []) + history.arguments }
}

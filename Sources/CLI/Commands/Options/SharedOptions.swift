import ArgumentParser

/// `--quiet`. Every command that reads a cluster takes it, so that a script can always pass it.
struct QuietOption: ParsableArguments {
    @Flag(name: [.customShort("q"), .customLong("quiet")], help: "Don't show progress.")
    var isQuiet = false
}

/// `--demand`, for every command whose answer depends on the workload.
struct DemandOption: ParsableArguments {
    @Option(
        name: .customLong("demand"),
        help: ArgumentHelp(
            "The workload file, or - for standard input. (default: MODEL/demand.yaml)", valueName: "file"),
        completion: .file())
    var file: String?

    var arguments: [String] { file.map { ["--demand", $0] } ?? [] }
}

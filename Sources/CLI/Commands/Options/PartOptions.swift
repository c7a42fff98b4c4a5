import ArgumentParser
import Experiments
import FoundationEssentials
import HelmCharts
import WhatIfAnswers

/// Options that distribute a sweep over several machines: run one part here, or print a job file that
/// runs all parts on a queue.
struct PartOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Run one of several equal parts, such as 3/40, and save it for `merge`. With /40, the number comes from "
                + "SLURM_ARRAY_TASK_ID or JOB_COMPLETION_INDEX.",
            valueName: "number/count"))
    var part: String?

    @Option(help: ArgumentHelp("Print a Slurm job file that runs this many parts.", valueName: "count"))
    var slurm: Int?

    @Option(help: ArgumentHelp("Print a Kubernetes Job that runs this many parts.", valueName: "count"))
    var kubernetes: Int?

    @Option(help: ArgumentHelp("With --kubernetes: a container image with rehearse.", valueName: "image"))
    var image: String?

    /// The limit on parts, each of which is a file. With more, the parts would be too small.
    static let maxParts = 10_000

    var isDistributed: Bool { part != nil || slurm != nil || kubernetes != nil }

    func validate() throws {
        guard [part != nil, slurm != nil, kubernetes != nil].count(where: { $0 }) <= 1 else {
            throw ValidationError("--part, --slurm and --kubernetes can't be used together")
        }
        for count in [slurm, kubernetes].compactMap(\.self) where !(1...PartOptions.maxParts).contains(count) {
            throw ValidationError("\(count) parts is out of range: use 1 to \(PartOptions.maxParts)")
        }
        guard (image == nil) == (kubernetes == nil) else {
            throw ValidationError("--kubernetes COUNT and --image IMAGE must be used together")
        }
        if let part { _ = try PartOptions.read(part, ProcessInfo.processInfo.environment) }
    }

    /// Parses `3/40`, or `/40` if the queue supplies the part number.
    static func read(_ text: String, _ environment: [String: String]) throws -> SweepPart {
        let pieces = text.split(separator: "/", omittingEmptySubsequences: false)
        guard pieces.count == 2, let count = Int(pieces[1]), (1...maxParts).contains(count) else {
            throw ValidationError(
                "--part \(text) is invalid: use NUMBER/COUNT, such as 3/40, with at most \(maxParts) parts")
        }
        let number: Int?
        if !pieces[0].isEmpty {
            number = Int(pieces[0])
        } else if let task = environment["SLURM_ARRAY_TASK_ID"].flatMap({ Int($0) }) {
            // Use the task id unchanged, so that a task that is rerun alone keeps its number.
            number = task
        } else if let index = environment["JOB_COMPLETION_INDEX"].flatMap({ Int($0) }) {
            // Kubernetes counts from 0, and parts count from 1.
            number = index + 1
        } else {
            throw ValidationError(
                "--part \(text) takes its number from the job scheduler, but neither SLURM_ARRAY_TASK_ID nor "
                    + "JOB_COMPLETION_INDEX is set: use --part 1\(text)")
        }
        guard let number, let part = SweepPart(number: number, of: count) else {
            throw ValidationError(
                "--part \(text): there is no part \(number.map { "\($0)" } ?? "\(pieces[0])") of \(count)")
        }
        return part
    }

    /// The part to run here; nil if the whole sweep or a job file is requested.
    var chosen: SweepPart? {
        get throws { try part.map { try PartOptions.read($0, ProcessInfo.processInfo.environment) } }
    }

    /// Prints the requested job file. Returns false if none is requested.
    func printJob(_ name: String, _ command: [String], _ threads: ThreadOptions) -> Bool {
        guard let count = slurm ?? kubernetes else { return false }
        let job = PartJob(name: name, command: command, parts: count, jobs: threads.given ?? 1)
        ResultStream.print(image.map(job.kubernetes) ?? job.slurm)
        return true
    }

    /// Runs a part with a progress bar, and prints where it was saved.
    ///
    /// - Parameter work: runs the part, and calls `onProgress` with the finished and the total amount of work. It
    ///   returns false if interrupted.
    static func run(
        _ part: SweepPart, into file: String?, isQuiet: Bool,
        _ work: (_ path: String, _ onProgress: @escaping (Int, Int) -> Void) throws -> Bool
    ) throws {
        let path = file ?? "part-\(part.number)-of-\(part.count).jsonl"
        Interruption.install()
        var bar = ProgressBar(total: 1, isWanted: !isQuiet)
        let isComplete = try work(path) { done, total in
            bar.total = total
            bar.show(done)
        }
        bar.clear()
        guard isComplete else {
            Console.error("interrupted; repeat the command to continue from \(path)")
            throw ExitCode(Interruption.exitStatus)
        }
        Console.error("part \(part) is in \(path); run `rehearse merge` to join all \(part.count) parts")
    }

    /// Throws if an input is standard input or a Helm chart, because parts need files that other hosts can read.
    static func refusePiped(_ arguments: [String]) throws {
        if arguments.contains(where: ChartSource.isWord) {
            throw ValidationError("parts run later on other hosts: save the output of helm template first")
        }
        guard arguments.contains("-") else { return }
        throw ValidationError("parts run later on other hosts and can't read piped input: save the model first")
    }
}

extension SweepRequest {
    /// Runs one part, or prints the job file for all parts. Returns false if the whole sweep is requested.
    func runPartOrPrintJob(_ sharing: PartOptions, file: String?, _ runs: RunCountOptions) throws -> Bool {
        guard sharing.isDistributed else { return false }
        try PartOptions.refusePiped([model] + modelOptions)
        guard sweep.plan.goal == nil else {
            throw ValidationError(
                "with --precision, the number of runs is not known in advance: use --runs with parts")
        }
        if sharing.printJob(scenario, command, runs.threads) { return true }
        guard let part = try sharing.chosen else { return false }
        try PartOptions.run(part, into: file, isQuiet: runs.progress.isQuiet) { path, onProgress in
            try sweep.run(
                part, into: path, digest: digest, command: command, threads: runs.threadCount,
                shouldStop: { Interruption.isRequested }, onProgress: onProgress)
        }
        return true
    }
}

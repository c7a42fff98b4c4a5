import Foundation

let usage = """
    Usage: rehearse-bench [--rounds N] [--no-rivals] [--model-only] [--case WORD] [--check]
           rehearse-bench --nodes N [--rounds N]
           rehearse-bench --overview PROGRAM [--against OTHER] [--chart PATH] [--case WORD] [--check]
           rehearse-bench --questions PROGRAM [--against OTHER] [--seed N] [--case WORD] [--check]
           rehearse-bench --watch PROGRAM [--check]

    Measures the event list's throughput per CPU second, and compares it with Cimba and SimPy on the same events. If
    they are missing, they are installed with pip into .build-bench/venv; --no-rivals skips them. Then measures the
    model: runs, simulated seconds and events per CPU second, allocations, and the speedup with 2 threads.

    --model-only runs only the baseline PHOLD case. --case selects the models whose names contain WORD. --check exits
    with status 1 if a target is missed; use it on an idle host. Build with -c release.

    --nodes N simulates a few seconds of an idle cluster of N servers, and prints the CPU time per second.

    --overview times that build of rehearse on clusters of 6 to 300 pods instead. --against also gives the times as
    fractions of those of another build.
    --chart adds the overview of that Helm chart, which needs helm.

    --questions times each main question once, on drawn clusters of 6, 18, 60 and 200 pods with a workload, through the
    command and through the kubectl plugin.

    --watch measures the CPU and memory of that build's `watch` with 60 idle servers. It needs redis-server.
    """

/// Prints an error and exits. The statuses are those of sysexits.h: 64 for usage, 69 for a missing tool, and 70 for an
/// internal error.
func stop(_ message: String, status: Int32) -> Never {
    FileHandle.standardError.write(Data((message + "\n").utf8))
    exit(status)
}

var rounds = 7
var wantsReferenceEngines = true
var modelOnly = false
var checksTargets = false
var onlyCase: String?
var nodes: Int?
var seed: UInt64 = 1
// The paths given with --questions, --overview, --against, --watch and --chart.
var asked: String?
var program: String?
var baseline: String?
var watcher: String?
var chart: String?
var arguments = CommandLine.arguments.dropFirst()
while let argument = arguments.popFirst() {
    switch argument {
    case "--no-rivals":
        wantsReferenceEngines = false
    case "--model-only":
        modelOnly = true
        wantsReferenceEngines = false
    case "--rounds":
        guard let value = arguments.popFirst().flatMap({ Int($0) }), (1...1000).contains(value) else {
            stop("--rounds takes a number from 1 to 1000\n\n\(usage)", status: 64)
        }
        rounds = value
    case "--nodes":
        guard let value = arguments.popFirst().flatMap({ Int($0) }), (6...2000).contains(value) else {
            stop("--nodes takes a number from 6 to 2000\n\n\(usage)", status: 64)
        }
        nodes = value
    case "--overview":
        guard let path = arguments.popFirst() else { stop("--overview takes a program\n\n\(usage)", status: 64) }
        program = path
    case "--questions":
        guard let path = arguments.popFirst() else { stop("--questions takes a program\n\n\(usage)", status: 64) }
        asked = path
    case "--seed":
        guard let value = arguments.popFirst().flatMap({ UInt64($0) }) else {
            stop("--seed takes a whole number\n\n\(usage)", status: 64)
        }
        seed = value
    case "--against":
        guard let path = arguments.popFirst() else { stop("--against takes a program\n\n\(usage)", status: 64) }
        baseline = path
    case "--chart":
        guard let path = arguments.popFirst() else { stop("--chart takes a path\n\n\(usage)", status: 64) }
        chart = path
    case "--watch":
        guard let path = arguments.popFirst() else { stop("--watch takes a program\n\n\(usage)", status: 64) }
        watcher = path
    case "--check":
        checksTargets = true
    case "--case":
        guard let word = arguments.popFirst() else { stop("--case takes a word\n\n\(usage)", status: 64) }
        onlyCase = word
    case "--help", "-h":
        print(usage)
        exit(0)
    default:
        stop("unknown argument `\(argument)`\n\n\(usage)", status: 64)
    }
}

// Sources/Tools/rehearse-bench/main.swift: the package is three directories above.
let root = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..").standardizedFileURL
if let nodes {
    do {
        try LargeCluster(nodes: nodes, directory: root.appending(path: "models/six-processes").path)
            .run(seconds: rounds)
        exit(0)
    } catch {
        stop("\(error)", status: 70)
    }
}
if program != nil || watcher != nil || asked != nil {
    do {
        var targets = Targets()
        if let program {
            try OverviewBenchmark(program: program, baseline: baseline, root: root, chart: chart).run(
                named: onlyCase, targets: &targets)
        }
        if let asked {
            try QuestionBenchmark(program: asked, baseline: baseline, seed: seed, root: root).run(
                named: onlyCase, targets: &targets)
        }
        if let watcher { try WatchBenchmark(program: watcher).run(targets: &targets) }
        exit(checksTargets && !targets.missed.isEmpty ? 1 : 0)
    } catch {
        stop("\(error)", status: 70)
    }
}

// The default mode. PHOLD is the standard benchmark for event lists, and its size is the number of pending events.
var referenceEngines: ReferenceEngines?
if wantsReferenceEngines {
    do {
        let installed = try ReferenceEngines(
            root: root, largestPending: PholdBenchmark.allSizes.max() ?? 0, simpyEvents: PholdBenchmark.simpyEvents)
        print("Rivals: \(try installed.versions())")
        referenceEngines = installed
    } catch {
        stop("Cimba and SimPy can't be installed (--no-rivals runs without them).\n\(error)", status: 69)
    }
}
do {
    var targets = Targets()
    var phold = PholdBenchmark()
    if modelOnly { phold.sizes = [64] }
    try phold.run(rounds: rounds, referenceEngines: referenceEngines, targets: &targets)
    let cases = try ModelCases(directory: root.appending(path: "models/six-processes").path, named: onlyCase)
    try cases.run(rounds: rounds, pholdRate: phold.rates[64] ?? 0, targets: &targets)
    if !targets.missed.isEmpty { print("Missed: \(targets.missed.joined(separator: "; "))") }
    let hasFailed = !phold.agreed || (checksTargets && !targets.missed.isEmpty)
    exit(hasFailed ? 1 : 0)
} catch {
    stop("\(error)", status: 70)
}

import Foundation

/// Times common `rehearse` commands, each in a process of its own, and checks the times against their goals.
struct OverviewBenchmark {
    /// The path of the `rehearse` executable to measure.
    let program: String
    /// The path of the executable built from commit 02e8ed39; nil skips the goals that are relative to it.
    let baseline: String?
    /// The repository's root.
    let root: URL
    /// The path of a Helm chart, such as Bitnami's redis-cluster; nil skips that case.
    let chart: String?

    private struct Case {
        enum Goal {
            /// A fraction of the baseline's CPU time, for the same arguments unless others are given.
            case fraction(Double, of: [String]? = nil)
            case cpuSeconds(Double)
        }

        let name: String
        let arguments: [String]
        let goal: Goal

        init(_ name: String, _ arguments: [String], _ goal: Goal) {
            self.name = name
            self.arguments = arguments
            self.goal = goal
        }
    }

    /// A comparison reports the median of this many measurements.
    private static let repetitions: Int = 3

    private static let design: [String] = [
        "capacity", "--set", "demand.keys=40M", "--set", "demand.writes=20k", "--goal",
        "lose-zone:15s,availability:99.95%",
    ]

    private let folder: URL = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())")
    private var patchFolder: String { folder.appending(path: "fix").path }

    /// Runs the cases whose names contain `word`, or all cases if it is nil.
    func run(named word: String?, targets: inout Targets) throws {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        print("CPU seconds and memory with one thread, and the wall time with two")
        for benchmark in try usualCases() + otherCases() where word.map(benchmark.name.contains) ?? true {
            print(benchmark.name)
            switch benchmark.goal {
            case .fraction(let goal, let arguments): try compare(benchmark, with: arguments, goal: goal, &targets)
            case .cpuSeconds(let goal): try measure(benchmark, goal: goal, &targets)
            }
        }
    }

    private func modelPath(_ name: String) -> String { root.appending(path: "Tests/FixedModels/\(name)").path }

    /// Generates the input files of a cluster, and returns their paths.
    private func dump(masters: Int, replicas: Int = 1, workers: Int) throws -> [String] {
        try SpreadCluster(masters: masters, replicasPerMaster: replicas, workers: workers).write(into: folder)
    }

    private func usualCases() throws -> [Case] {
        let reference = root.appending(path: "models/two-nodes-six-pods").path
        let capacity = [
            "capacity", modelPath("full-cache"), "--set", "demand.keys=90M", "--set", "demand.writes=2k", "--runs", "2",
        ]
        let cache = modelPath("twelve-pod-cache")
        let diff = [
            "diff", "\(cache)/old.yaml", "\(cache)/new.yaml", "--on", "\(cache)/cluster.yaml", "--on",
            "\(cache)/nodes.txt", "--patch", patchFolder,
        ]
        return [
            Case("usual: the overview", [reference], .fraction(0.6)),
            Case("usual: what-if", ["what-if", reference, "timeout=2s"], .fraction(0.4, of: [reference])),
            Case("usual: run delete-master", ["run", reference, "delete-master"], .fraction(0.33)),
            Case("usual: run drain", ["run", reference, "drain"], .fraction(0.33)),
            Case("usual: run restart-all", ["run", reference, "restart-all"], .fraction(0.15)),
            Case("usual: clients", ["clients", reference], .fraction(0.33)),
            Case("usual: capacity of a full cache", capacity, .fraction(0.2)),
            Case("usual: diff --patch of a cache", diff, .fraction(0.33)),
            Case("usual: 60 pods", try dump(masters: 30, workers: 12), .fraction(0.5)),
        ]
    }

    private func otherCases() throws -> [Case] {
        let loaded = [modelPath("gke-sessions/today"), modelPath("gke-sessions/demand.yaml")]
        let gate = ["--fail-on", "lose-worker", "--no-advice"]
        let unplaced = [
            try SpreadCluster(masters: 3, replicasPerMaster: 1, workers: 100).writeManifests(into: folder),
            "--set", "cluster.replicas-per-master=1",
        ]
        var cases = [
            Case("9 pods with a workload", loaded, .fraction(1)),
            Case("a year of the same", ["availability"] + loaded, .fraction(1)),
            Case("a cache of 5M keys", [modelPath("session-cache")], .fraction(1)),
            Case("a design", Self.design, .fraction(1)),
            Case("18 pods", try dump(masters: 6, replicas: 2, workers: 9), .cpuSeconds(15)),
            Case("a gate on 6 pods", try dump(masters: 3, workers: 6) + gate, .cpuSeconds(1)),
            Case("a gate on manifests and 100 workers", unplaced + gate, .cpuSeconds(3)),
            Case("a year of 6 pods", ["availability"] + (try dump(masters: 3, workers: 3)), .cpuSeconds(10)),
            Case("a year of 60 pods", ["availability"] + (try dump(masters: 30, workers: 12)), .cpuSeconds(60)),
            Case("300 pods", try dump(masters: 150, workers: 60), .cpuSeconds(300)),
        ]
        if let chart { cases.append(Case("a chart", ["--chart", chart], .fraction(1))) }
        return cases
    }

    private func cost(of program: String, _ arguments: [String], threads: Int) throws -> ProcessCost {
        defer { try? FileManager.default.removeItem(atPath: patchFolder) }
        return try ProcessCost(of: program, arguments + ["--jobs", "\(threads)"])
    }

    private func compare(_ benchmark: Case, with oldArguments: [String]?, goal: Double, _ targets: inout Targets) throws
    {
        var costs: [ProcessCost] = []
        var fractions: [Double] = []
        // The two programs take turns, because the speed of a shared machine drifts.
        for _ in 0..<Self.repetitions {
            let current = try cost(of: program, benchmark.arguments, threads: 1)
            costs.append(current)
            guard let baseline else { continue }
            fractions.append(
                current.cpu / (try cost(of: baseline, oldArguments ?? benchmark.arguments, threads: 1).cpu))
        }
        let median = costs.sorted { $0.cpu < $1.cpu }[Self.repetitions / 2]
        let wall = try cost(of: program, benchmark.arguments, threads: 2).wall
        let format = "  %.1f s, %.0f MB, first output after %.1f s; two threads: %.1f s"
        print(String(format: format, median.cpu, median.peakMegabytes, median.firstResult, wall))
        guard let lowest = fractions.min(), let highest = fractions.max() else { return }
        let fraction = fractions.sorted()[Self.repetitions / 2]
        let verdict = targets.judge(benchmark.name, fraction <= goal, "\(goal)")
        print(String(format: "  %.2f of 02e8ed39 (%.2f to %.2f) ", fraction, lowest, highest) + verdict)
    }

    private func measure(_ benchmark: Case, goal: Double, _ targets: inout Targets) throws {
        let cost = try ProcessCost(of: program, benchmark.arguments + ["--jobs", "1"])
        print(
            String(format: "  whole answer: %.1f s ", cost.cpu)
                + targets.judge(benchmark.name, cost.cpu <= goal, "\(Int(goal)) s"))
        // Only the largest cluster also has goals for its first output and its memory.
        let isLargestCluster = goal >= 300
        guard isLargestCluster else { return }
        print(
            String(format: "  first verdicts: %.1f s ", cost.firstMessage)
                + targets.judge("\(benchmark.name), verdicts", cost.firstMessage <= 2, "2 s"))
        print(
            "  memory: \(Int(cost.peakMegabytes)) MB "
                + targets.judge("\(benchmark.name), memory", cost.peakMegabytes <= 1000, "1 GB"))
    }
}

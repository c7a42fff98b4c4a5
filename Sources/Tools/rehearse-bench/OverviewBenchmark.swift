import Foundation

/// Times common `rehearse` commands, each in a process of its own.
struct OverviewBenchmark {
    /// The path of the `rehearse` executable to measure.
    let program: String
    /// The path of another build to compare it with.
    let baseline: String?
    /// The repository's root.
    let root: URL
    /// The path of a Helm chart, such as Bitnami's redis-cluster; nil skips that case.
    let chart: String?

    private struct Case {
        let name: String
        let arguments: [String]
        /// The most CPU seconds that it may take; nil if it has no goal.
        let goal: Double?

        init(_ name: String, _ arguments: [String], goal: Double? = nil) {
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
            if let goal = benchmark.goal {
                try measure(benchmark, goal: goal, &targets)
            } else {
                try compare(benchmark)
            }
        }
    }

    private func modelPath(_ name: String) -> String {
        root.appending(path: "Tests/Fixtures/FixedModels/\(name)").path
    }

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
        let sixty = try dump(masters: 30, workers: 12)
        // Pods that wait for their disks are away for longer than the node timeout, so maintenance takes much longer.
        let withDisks = sixty + [modelPath("cloud-disks/storage-class.yaml")]
        let workload = ["--set", "demand.keys=300M", "--set", "demand.reads=500k", "--set", "demand.writes=100k"]
        return [
            Case("usual: the overview", [reference]),
            Case("usual: what-if", ["what-if", reference, "timeout=2s"]),
            Case("usual: capacity", ["capacity", reference]),
            Case("usual: run delete-master", ["run", reference, "delete-master"]),
            Case("usual: run drain", ["run", reference, "drain"]),
            Case("usual: run restart-all", ["run", reference, "restart-all"]),
            Case("usual: clients", ["clients", reference]),
            Case("usual: capacity of a full cache", capacity),
            Case("usual: diff --patch of a cache", diff),
            Case("usual: 60 pods", sixty),
            Case("usual: 60 pods with cloud disks", withDisks),
            Case("usual: what-if of 60 loaded pods", ["what-if"] + withDisks + ["traffic=3x"] + workload),
            Case("usual: capacity of 60 loaded pods", ["capacity"] + withDisks + ["--in", "12months"] + workload),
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
            Case("9 pods with a workload", loaded),
            Case("a year of the same", ["availability"] + loaded),
            Case("a cache of 5M keys", [modelPath("session-cache")]),
            Case("a design", Self.design),
            Case("18 pods", try dump(masters: 6, replicas: 2, workers: 9), goal: 15),
            Case("a gate on 6 pods", try dump(masters: 3, workers: 6) + gate, goal: 1),
            Case("a gate on manifests and 100 workers", unplaced + gate, goal: 3),
            Case("a year of 6 pods", ["availability"] + (try dump(masters: 3, workers: 3)), goal: 10),
            Case("a year of 60 pods", ["availability"] + (try dump(masters: 30, workers: 12)), goal: 60),
            Case("300 pods", try dump(masters: 150, workers: 60), goal: 300),
        ]
        if let chart { cases.append(Case("a chart", ["--chart", chart])) }
        return cases
    }

    private func cost(of program: String, _ arguments: [String], threads: Int) throws -> ProcessCost {
        defer { try? FileManager.default.removeItem(atPath: patchFolder) }
        return try ProcessCost(of: program, arguments + ["--jobs", "\(threads)"])
    }

    private func compare(_ benchmark: Case) throws {
        var costs: [ProcessCost] = []
        var fractions: [Double] = []
        // The two programs take turns, because the speed of a shared machine drifts.
        for _ in 0..<Self.repetitions {
            let current = try cost(of: program, benchmark.arguments, threads: 1)
            costs.append(current)
            guard let baseline else { continue }
            fractions.append(current.cpu / (try cost(of: baseline, benchmark.arguments, threads: 1).cpu))
        }
        let median = costs.sorted { $0.cpu < $1.cpu }[Self.repetitions / 2]
        let wall = try cost(of: program, benchmark.arguments, threads: 2).wall
        let format = "  %.1f s, %.0f MB, first output after %.1f s; two threads: %.1f s"
        print(String(format: format, median.cpu, median.peakMegabytes, median.firstResult, wall))
        guard let lowest = fractions.min(), let highest = fractions.max() else { return }
        let fraction = fractions.sorted()[Self.repetitions / 2]
        print(String(format: "  %.2f of the other build's CPU time (%.2f to %.2f)", fraction, lowest, highest))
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

import Foundation

/// Times `rehearse CLUSTER`, `availability`, `diff` and `capacity --goal` as whole processes.
struct OverviewBenchmark {
    let program: String
    /// A build of 890ef6d9; nil skips the goals that refer to it.
    let baseline: String?
    let root: URL
    /// The path of a Helm chart, such as Bitnami's redis-cluster; nil skips that case.
    let chart: String?

    private struct Case {
        enum Goal {
            /// Fractions of the baseline's CPU time: for the whole answer, and until the events are printed.
            case fractions(whole: Double, events: Double?)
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

    private static let design = [
        "capacity", "--set", "demand.keys=40M", "--set", "demand.writes=20k", "--goal",
        "lose-zone:15s,availability:99.95%",
    ]
    private static let maxWallFraction = 0.55

    func run(named word: String?, targets: inout Targets) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        print("CPU seconds with one thread, and the wall time with two threads as a fraction of their CPU time")
        for one in try usualCases(in: folder) + otherCases(in: folder) where word.map(one.name.contains) ?? true {
            print(one.name)
            switch one.goal {
            case .fractions(let whole, let events): try compare(one, whole: whole, events: events, &targets)
            case .cpuSeconds(let goal): try measure(one, goal: goal, &targets)
            }
        }
    }

    private func usualCases(in folder: URL) throws -> [Case] {
        func fixed(_ name: String) -> String { root.appending(path: "Tests/FixedModels/\(name)").path }
        let workload = fixed("gke-sessions/demand.yaml")
        let loaded = [fixed("gke-sessions/today"), workload]
        let bump = ["diff", fixed("gke-sessions/before-bump"), fixed("gke-sessions/after-bump")]
        let onDump = ["cluster.yaml", "nodes.txt", "../demand.yaml"].flatMap {
            ["--on", fixed("gke-sessions/fixed/\($0)")]
        }
        let sixty = try SpreadCluster(masters: 30, replicasPerMaster: 1, workers: 12).write(into: folder)
        let reference = root.appending(path: "models/two-nodes-six-pods").path
        let charts = chart.map { [Case("usual: a chart", ["--chart", $0], .fractions(whole: 0.5, events: 0.2))] }
        return [
            Case("usual: the reference", [reference], .fractions(whole: 0.4, events: 0.15)),
            Case("usual: 9 pods with a workload", loaded, .fractions(whole: 14 / 34, events: 7 / 34)),
            Case("usual: a year of the same", ["availability"] + loaded, .fractions(whole: 20 / 41, events: 8 / 41)),
            Case("usual: a cache", [fixed("session-cache")], .fractions(whole: 15 / 53, events: 4 / 53)),
            Case("usual: 60 pods", sixty, .fractions(whole: 45 / 110, events: 20 / 110)),
            Case("usual: a diff", bump + onDump + ["--fail-on", "worse"], .fractions(whole: 25 / 74, events: nil)),
            Case("usual: a design", Self.design, .fractions(whole: 40 / 141, events: nil)),
        ] + (charts ?? [])
    }

    private func otherCases(in folder: URL) throws -> [Case] {
        func dump(masters: Int, replicas: Int = 1, workers: Int) throws -> [String] {
            try SpreadCluster(masters: masters, replicasPerMaster: replicas, workers: workers).write(into: folder)
        }
        let gate = ["--fail-on", "lose-worker", "--no-advice"]
        let unplaced = [
            try SpreadCluster(masters: 3, replicasPerMaster: 1, workers: 100).writeManifests(into: folder),
            "--set", "cluster.replicas-per-master=1",
        ]
        return [
            Case("18 pods", try dump(masters: 6, replicas: 2, workers: 9), .cpuSeconds(15)),
            Case("a gate on 6 pods", try dump(masters: 3, workers: 6) + gate, .cpuSeconds(1)),
            Case("a gate on manifests and 100 workers", unplaced + gate, .cpuSeconds(3)),
            Case("a year of 6 pods", ["availability"] + (try dump(masters: 3, workers: 3)), .cpuSeconds(10)),
            Case("a year of 60 pods", ["availability"] + (try dump(masters: 30, workers: 12)), .cpuSeconds(60)),
            Case("300 pods", try dump(masters: 150, workers: 60), .cpuSeconds(300)),
        ]
    }

    private func compare(_ one: Case, whole: Double, events: Double?, _ targets: inout Targets) throws {
        let cost = try ProcessCost(of: program, one.arguments + ["--jobs", "1"])
        let before = try baseline.map { try ProcessCost(of: $0, one.arguments + ["--jobs", "1"]).cpu }
        if let before { print(String(format: "  890ef6d9: %.1f s", before)) }
        // With one thread on an idle machine, the time until the first output is CPU time too.
        for (part, time, goal) in [("whole answer", cost.cpu, whole), ("events", cost.firstResult, events)] {
            guard let goal else { continue }
            let verdict = before.map { before in
                String(format: ", %.2f of that ", time / before)
                    + targets.judge("\(one.name), \(part)", time <= goal * before, String(format: "%.2f", goal))
            }
            print(String(format: "  \(part): %.2f s", time) + (verdict ?? ""))
        }
        let parallel = try ProcessCost(of: program, one.arguments + ["--jobs", "2"])
        let fraction = parallel.wall / parallel.cpu
        print(
            String(format: "  two threads: %.1f s, %.2f of %.1f s ", parallel.wall, fraction, parallel.cpu)
                + targets.judge("\(one.name), threads", fraction <= Self.maxWallFraction, "\(Self.maxWallFraction)"))
    }

    private func measure(_ one: Case, goal: Double, _ targets: inout Targets) throws {
        let cost = try ProcessCost(of: program, one.arguments + ["--jobs", "1"])
        print(
            String(format: "  whole answer: %.1f s ", cost.cpu)
                + targets.judge(one.name, cost.cpu <= goal, "\(Int(goal)) s"))
        guard goal >= 300 else { return }
        print(
            String(format: "  first verdicts: %.1f s ", cost.firstMessage)
                + targets.judge("\(one.name), verdicts", cost.firstMessage <= 2, "2 s"))
        // The peak is that of all children so far, and the largest cluster comes last.
        print(
            "  memory: \(Int(cost.peakMegabytes)) MB "
                + targets.judge("\(one.name), memory", cost.peakMegabytes <= 1000, "1 GB"))
    }
}

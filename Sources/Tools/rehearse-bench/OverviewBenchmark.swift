import Foundation

/// Times `rehearse CLUSTER`, `availability` and `capacity --goal` as a whole process, on clusters of several sizes.
struct OverviewBenchmark {
    /// The programs to time. Targets apply to the first; the others are there for comparison.
    let programs: [String]
    let root: URL
    /// The path of a Helm chart, such as Bitnami's redis-cluster; nil skips that case.
    let chart: String?

    private struct Case {
        let name: String
        let arguments: [String]
        /// CPU seconds.
        let goal: Double
        /// Other builds may lack an option, or take hours.
        var isCompared = true
        var threads = ["--jobs", "1"]
    }

    private static let design = [
        "capacity", "--set", "demand.keys=40M", "--set", "demand.writes=20k", "--goal",
        "lose-zone:15s,availability:99.95%",
    ]

    private struct Cost {
        var cpu: Double
        var megabytes: Double
        /// Seconds until the first output.
        var firstOutput: Double
    }

    func run(named word: String?, targets: inout Targets) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        print("The overview and availability with one thread, and a design, with default settings, in CPU seconds")
        for one in try cases(in: folder) where word.map(one.name.contains) ?? true { try measure(one, &targets) }
    }

    private func cases(in folder: URL) throws -> [Case] {
        func dump(masters: Int, replicas: Int, workers: Int) throws -> [String] {
            try SpreadCluster(masters: masters, replicasPerMaster: replicas, workers: workers).write(into: folder)
        }
        let gate = try dump(masters: 3, replicas: 1, workers: 6) + ["--fail-on", "lose-worker", "--no-advice"]
        let unplaced = [
            try SpreadCluster(masters: 3, replicasPerMaster: 1, workers: 100).writeManifests(into: folder),
            "--set", "cluster.replicas-per-master=1", "--fail-on", "lose-worker", "--no-advice",
        ]
        let cloud =
            try SpreadCluster(masters: 3, replicasPerMaster: 2, workers: 6, hasFatalZone: true).write(into: folder)
            + [SpreadCluster.writeWorkload(into: folder)]
        let charts = chart.map { [Case(name: "a chart", arguments: ["--chart", $0], goal: 10)] } ?? []
        return charts + [
            Case(name: "6 pods", arguments: [root.appending(path: "models/two-nodes-six-pods").path], goal: 3),
            Case(name: "9 pods with a workload", arguments: cloud, goal: 8),
            Case(name: "a year of 9 pods with a workload", arguments: ["availability"] + cloud, goal: 15),
            Case(name: "18 pods", arguments: try dump(masters: 6, replicas: 2, workers: 9), goal: 15),
            Case(name: "60 pods", arguments: try dump(masters: 30, replicas: 1, workers: 12), goal: 30),
            Case(name: "a gate on 6 pods", arguments: gate, goal: 1, isCompared: false),
            Case(name: "a gate on manifests and 100 workers", arguments: unplaced, goal: 3, isCompared: false),
            Case(
                name: "a year of 6 pods", arguments: ["availability"] + (try dump(masters: 3, replicas: 1, workers: 3)),
                goal: 10, isCompared: false),
            Case(
                name: "a year of 60 pods",
                arguments: ["availability"] + (try dump(masters: 30, replicas: 1, workers: 12)), goal: 60,
                isCompared: false),
            // One minute on two cores. Even one thread has to keep that.
            Case(name: "a design", arguments: Self.design, goal: 60, isCompared: false, threads: []),
            Case(
                name: "300 pods", arguments: try dump(masters: 150, replicas: 1, workers: 60), goal: 300,
                isCompared: false),
        ]
    }

    private func measure(_ one: Case, _ targets: inout Targets) throws {
        let cost = try Self.cost(of: programs[0], one.arguments + one.threads)
        var line =
            "  \(one.name): \(String(format: "%.1f", cost.cpu)) s "
            + targets.judge(one.name, cost.cpu <= one.goal, "\(Int(one.goal)) s")
        if one.goal >= 300 {
            line +=
                String(format: "; verdicts after %.1f s ", cost.firstOutput)
                + targets.judge("\(one.name), verdicts", cost.firstOutput <= 2, "2 s")
                + "; \(Int(cost.megabytes)) MB " + targets.judge("\(one.name), memory", cost.megabytes <= 1000, "1 GB")
        }
        for other in programs.dropFirst() where one.isCompared {
            line += String(format: "; %.1f s with ", try Self.cost(of: other, one.arguments + one.threads).cpu) + other
        }
        print(line)
    }

    private struct Failure: Error, CustomStringConvertible { let description: String }

    private static func cost(of program: String, _ arguments: [String]) throws -> Cost {
        func usage() -> (cpu: Double, megabytes: Double) {
            var usage = rusage()
            getrusage(RUSAGE_CHILDREN.rawValue, &usage)
            let times = [usage.ru_utime, usage.ru_stime].map { Double($0.tv_sec) + Double($0.tv_usec) / 1e6 }
            return (times.reduce(0, +), Double(usage.ru_maxrss) / 1000)
        }
        let (process, pipe) = (Process(), Pipe())
        process.executableURL = URL(filePath: program)
        process.arguments = arguments
        (process.standardOutput, process.standardError) = (pipe, pipe)
        let (before, start) = (usage().cpu, ContinuousClock.now)
        try process.run()
        var output = pipe.fileHandleForReading.availableData
        let firstOutput = start.duration(to: .now) / .seconds(1)
        output += pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw Failure(
                description:
                    "\(program) ended with \(process.terminationStatus):\n\(String(decoding: output, as: UTF8.self))")
        }
        // The peak is that of all children so far, and the largest cluster comes last.
        return Cost(cpu: usage().cpu - before, megabytes: usage().megabytes, firstOutput: firstOutput)
    }
}

import Foundation
import Randomness

/// Times each main question once, on clusters with a workload that are drawn from a seed.
struct QuestionBenchmark {
    /// The paths of the `rehearse` executable to measure, and of another build to compare it with.
    let program: String
    let baseline: String?
    let seed: UInt64

    private struct Question {
        let name: String
        /// The command, and the words after the cluster's files.
        let command: String
        let words: [String]
        /// CPU seconds for six pods, if they differ from the usual goal. A larger cluster then skips the question.
        var ownGoal: Double?
        /// Earlier releases can answer it too.
        var isComparable: Bool = true

        init(_ text: String, goal: Double? = nil, isComparable: Bool = true) {
            let parts: [String] = text.split(separator: " ").map(String.init)
            (name, command, words) = (text, parts[0], Array(parts.dropFirst()))
            (ownGoal, self.isComparable) = (goal, isComparable)
        }
    }

    private static let questions: [Question] =
        [
            "check", "overview", "what-if lose-worker", "what-if timeout=3s", "what-if timeout=2s,4s,8s,30s",
            "run kill-master", "capacity", "capacity --in 12months",
        ].map { Question($0) } + [
            Question("what-if timeout=2s hook vs workers=+1", isComparable: false),
            Question("run kill-master,drain --slo 99.9%", isComparable: false),
            Question("what-if cut-worker for=12h", goal: 2), Question("what-if packet-loss=5% for=3h", goal: 2),
        ]

    /// The numbers of pods, each with its goal in CPU seconds.
    private static let sizes: [(pods: Int, goal: Double)] = [(6, 1), (18, 10), (60, 10), (200, 20)]
    private static let maxMegabytes: Double = 300
    private static let limit: Duration = .seconds(90)

    /// Asks the questions whose lines contain `word`, or all of them if it is nil.
    func run(named word: String?, targets: inout Targets) throws {
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        var fractions: [Double] = []
        for (pods, goal) in Self.sizes {
            let (files, options) = try drawCluster(of: pods, in: folder)
            for question in Self.questions where question.ownGoal == nil || pods == 6 {
                let name: String = "\(pods)-pods: \(question.name)"
                guard word.map(name.contains) ?? true else { continue }
                let arguments: [String] = [question.command] + files + question.words + options + ["--jobs", "1"]
                let cost = try ProcessCost(of: program, arguments, limit: Self.limit)
                let seconds: Double = question.ownGoal ?? goal
                let isMet: Bool = cost.cpu <= seconds && cost.peakMegabytes <= Self.maxMegabytes
                var line: String = "\(name): \(text(of: cost)) \(targets.judge(name, isMet, "\(Int(seconds)) s"))"
                if let baseline, question.isComparable {
                    let other = try ProcessCost(of: baseline, arguments, limit: Self.limit)
                    line += "; the other build: \(text(of: other))"
                    if !cost.wasStopped, !other.wasStopped { fractions.append(cost.cpu / other.cpu) }
                }
                print(line)
            }
        }
        guard let worst = fractions.max() else { return }
        let mean: Double = exp(fractions.map(log).reduce(0, +) / Double(fractions.count))
        print(
            String(format: "Where both finished: %.2f of the other's time (geometric mean), at most %.2f", mean, worst))
    }

    private func text(of cost: ProcessCost) -> String {
        (cost.wasStopped ? "stopped at " : "") + String(format: "%.1f s, %.0f MB", cost.cpu, cost.peakMegabytes)
    }

    private func drawCluster(of pods: Int, in folder: URL) throws -> (files: [String], options: [String]) {
        var random = RandomStream(seed: seed, runNumber: 0, purpose: .test, entity: UInt64(pods))
        let shards: Int = pods / 2
        let workers: Int = 3 * max(1, pods / (8 + random.below(8)))
        let settings: [String] = [
            "engine=\(["redis:7.2", "redis:8.2", "valkey:8.1", "valkey:9.0"][random.below(4)])",
            "cluster-node-timeout=\([5000, 10_000, 15_000][random.below(3)])",
            "demand.keys=\(shards * (500_000 + random.below(3_000_000)))",
            "demand.reads=\(shards * (2000 + random.below(20_000)))",
            "demand.writes=\(shards * (500 + random.below(4000)))",
            "demand.keys.growth=\(2 + random.below(5))%/month", "demand.reads.growth=\(1 + random.below(4))%/month",
        ]
        let files: [String] = try SpreadCluster(masters: shards, replicasPerMaster: 1, workers: workers).write(
            into: folder)
        return (files, settings.flatMap { ["--set", $0] })
    }
}

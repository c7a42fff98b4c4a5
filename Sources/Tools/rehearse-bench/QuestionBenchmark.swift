import Foundation

/// Times each main question once, on drawn clusters with a workload, through the command and the kubectl plugin.
struct QuestionBenchmark {
    /// The paths of the `rehearse` executable to measure, and of another build to compare it with.
    let program: String
    let baseline: String?
    let seed: UInt64
    /// The repository's root.
    let root: URL

    private struct Question {
        let name: String
        /// The command, and the words after the cluster's files.
        let command: String
        let words: [String]
        /// CPU seconds for six pods, if they differ from the usual goal. A larger cluster then skips the question.
        let ownGoal: Double?
        /// Earlier releases can answer it too.
        let isComparable: Bool
        /// The files, if they are not the cluster's.
        let files: ((QuestionInput) -> [String])?

        init(
            _ text: String, goal: Double? = nil, isComparable: Bool = true, files: ((QuestionInput) -> [String])? = nil
        ) {
            let parts: [String] = text.split(separator: " ").map(String.init)
            (name, command, words) = (text, parts[0], Array(parts.dropFirst()))
            (ownGoal, self.isComparable, self.files) = (goal, isComparable, files)
        }

        /// The plugin reads a running cluster and its logs, but no other files.
        var suitsPlugin: Bool { files == nil || command == "replay" }
    }

    private let questions: [Question] =
        [
            "check", "overview", "what-if lose-worker", "what-if timeout=3s", "what-if timeout=2s,3s,4s,8s,30s",
            "run kill-master", "capacity", "capacity --in 12months",
        ].map { Question($0) } + [
            Question("diff") { [$0.files[0], $0.changedObjects, "--on", $0.files[1]] },
            Question("replay") { [$0.logs] + $0.files },
            Question("what-if timeout=2s hook vs workers=+1", isComparable: false),
            Question("run kill-master,drain --slo 99.9%", isComparable: false),
            Question("what-if cut-worker for=12h", goal: 2), Question("what-if packet-loss=5% for=3h", goal: 2),
            Question("what-if drain --set cluster.replicas-per-master=1", goal: 2) { [$0.withSpareWorkers] },
        ]

    /// The numbers of pods, each with its goal in CPU seconds.
    private static let sizes: [(pods: Int, goal: Double)] = [(6, 1), (18, 10), (60, 10), (200, 20)]
    private static let maxMegabytes: Double = 300
    private static let limit: Duration = .seconds(90)

    /// Asks the questions whose lines contain `word`, or all of them if it is nil.
    func run(named word: String?, targets: inout Targets) throws {
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: "rehearse-bench-\(getpid())")
        defer { try? FileManager.default.removeItem(at: folder) }
        var fractions: [Double] = []
        for (pods, usualGoal) in Self.sizes {
            let input = try QuestionInput(pods: pods, seed: seed, in: folder)
            for question in questions where question.ownGoal == nil || pods == 6 {
                let goal: Double = question.ownGoal ?? usualGoal
                let words: [String] =
                    question.words + input.options + (question.command == "check" ? [] : ["--jobs", "1"])
                func measure(through interface: String, _ commandLine: [String]) throws -> ProcessCost? {
                    let name: String = "\(interface)-\(pods): \(question.name)"
                    guard word.map(name.contains) ?? true else { return nil }
                    let cost = try ProcessCost(of: commandLine[0], Array(commandLine.dropFirst()), limit: Self.limit)
                    let isMet: Bool = !cost.wasStopped && cost.cpu <= goal && cost.peakMegabytes <= Self.maxMegabytes
                    print("\(name): \(text(of: cost)) \(targets.judge(name, isMet, "\(Int(goal)) s"))")
                    return cost
                }
                let arguments: [String] = [question.command] + (question.files?(input) ?? input.files) + words
                if let cost = try measure(through: "command", [program] + arguments), let baseline,
                    question.isComparable
                {
                    let other = try ProcessCost(of: baseline, arguments, limit: Self.limit)
                    print("  the other build: \(text(of: other))")
                    if !cost.wasStopped, !other.wasStopped { fractions.append(cost.cpu / other.cpu) }
                }
                if question.suitsPlugin {
                    _ = try measure(through: "plugin", plugin(reading: input) + [question.command] + words)
                }
            }
        }
        guard let worst = fractions.max() else { return }
        let mean: Double = exp(fractions.map(log).reduce(0, +) / Double(fractions.count))
        print(
            String(format: "Where both finished: %.2f of the other's time (geometric mean), at most %.2f", mean, worst))
    }

    private func plugin(reading input: QuestionInput) -> [String] {
        [
            "/usr/bin/env", "PATH=\(input.folder.path):/usr/bin:/bin", "REHEARSE_PROGRAM=\(program)",
            root.appending(path: "packaging/kubectl-rehearse").path,
        ]
    }

    private func text(of cost: ProcessCost) -> String {
        (cost.wasStopped ? "stopped at " : "") + String(format: "%.1f s, %.0f MB", cost.cpu, cost.peakMegabytes)
    }
}

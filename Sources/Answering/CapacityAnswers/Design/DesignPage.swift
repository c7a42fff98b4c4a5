package import Documents
import Wording

extension DesignResult: Reportable {
    package var document: Document {
        let page = DesignPage(result: self)
        let report: Report = page.report
        let first: Dashboard = page.answer.map { Dashboard($0, tone: dashboard.tone, cards: []) } ?? dashboard
        return Document(
            screen: page.answer.map { [$0.section] } ?? report.text(around: report.sections),
            report: report.headed(by: first).interrupted(if: interrupted))
    }
}

/// A design or a change that meets a goal (`rehearse.design/v1`) as a report.
struct DesignPage {
    let result: DesignResult

    /// Nil unless the search for a new design has ended.
    var answer: ShortAnswer? {
        let notes: [AnswerNote] = result.brief
        guard !notes.isEmpty, !result.interrupted else { return nil }
        guard let design = result.designs.first else {
            return ShortAnswer(headline: result.answer, context: [], header: [], rows: [], notes: notes, next: nil)
        }
        let sizes: [[String]] = [
            ["each worker", "\(design.allocatable) allocatable"],
            ["pod requests", "\(design.cpuRequest) CPU, \(design.memoryRequest) memory, \(design.volume) volume"],
            ["memory limit", "\(design.memoryLimit), with maxmemory \(design.maxmemory)"],
            ["node timeout", design.nodeTimeout],
        ]
        let results: [[String]] = design.conditions.map { [$0.id, $0.found] }
        return ShortAnswer(
            headline: result.answer, context: [], header: [],
            rows: (sizes + results).map { ShortAnswer.Row(cells: $0) },
            notes: notes, next: result.next)
    }

    var report: Report {
        let goal: String = result.goal.isEmpty ? "the workload" : result.goal.joined(separator: ", ")
        var report = Report(
            title: "A design for \(goal)", question: "What is the smallest design that meets \(goal)?",
            answer: [result.answer])
        Envelope(result.header, result.provenance, seed: result.seed).fill(&report)
        if let answer { report.open(with: [answer.section]) }
        let shown: [String] = answer?.notes.map(\.text) ?? []
        let notes: [Report.Block] = result.notes.filter { !shown.contains($0) }.map { .paragraph($0) }
        var sections = [designs, changes.prominent(), gate, rejected.prominent(if: result.outcome != .met)]
        if answer == nil { report.closing = notes } else { sections.append(Report.Section("Notes", notes)) }
        report.sections = sections.filter { !$0.isEmpty }
        return report
    }

    private var designs: Report.Section {
        func row(_ name: String, _ cell: (DesignResult.Design) -> String) -> [String] {
            [name] + result.designs.map(cell)
        }
        func yes(_ isSet: Bool) -> String { isSet ? "yes" : "no" }
        let rows: [[String]] = [
            row("workers") { "\($0.workers) in \(Phrase.count($0.zones, "zone"))" },
            row("machine", \.machine), row("allocatable", \.allocatable),
            row("shards") { "\($0.shards), with \(Phrase.count($0.replicasPerMaster, "replica")) each" },
            row("memory request, limit") { "\($0.memoryRequest), \($0.memoryLimit)" }, row("maxmemory", \.maxmemory),
            row("CPU request", \.cpuRequest), row("volume", \.volume),
            row("node timeout", \.nodeTimeout),
            row("preStop hook, readiness probe") { yes($0.hook) },
            row("PodDisruptionBudget") { yes($0.disruptionBudget) }, row("failback job") { yes($0.failback) },
        ]
        let header = [""] + result.designs.map { $0.role == .cheapest ? "cheapest" : "next safer" }
        let table = Report.Block.table(header, rows, left: [0, 1, 2])
        return Report.Section("Designs", result.designs.isEmpty ? [] : [table], isPlain: true)
    }

    private var changes: Report.Section {
        let blocks = result.changes.enumerated().flatMap { index, change -> [Report.Block] in
            let title = Report.Block.paragraph("\(index + 1). \(change.title)")
            // If a patch folder was written, the commands are in there.
            return result.patch == nil ? [title, .code(change.apply)] : [title]
        }
        return Report.Section("Changes", blocks)
    }

    private var conditions: [String] {
        (result.gate?.conditions ?? []).map { condition in
            "\(condition.verdict.rawValue) \(condition.id): \(condition.found)"
                + (condition.allowed == "-" ? "" : ". Allowed: \(condition.allowed)")
        }
    }

    private var gate: Report.Section {
        let lines: [String] = conditions
        let commands = (result.gate?.conditions ?? []).flatMap { $0.needs }.compactMap(\.command)
        let distinct = commands.enumerated().filter { commands.firstIndex(of: $0.element) == $0.offset }.map(\.element)
        let heading = result.proofSeed.map { "Gate results for the files, with seed \($0)" } ?? "Current gate results"
        let help: [Report.Block] = distinct.isEmpty ? [] : [.paragraph("To add the missing input:"), .code(distinct)]
        return Report.Section(heading, lines.isEmpty ? [] : [.list(lines)] + help)
    }

    private var rejected: Report.Section {
        let lines = result.rejected.map { "Not \($0.subject): \($0.reason)." }
        return Report.Section(
            result.outcome == .met ? "Rejected smaller designs" : "Designs tested", lines.isEmpty ? [] : [.list(lines)])
    }
}

extension DesignResult.Design {
    fileprivate var machine: String {
        guard let machineCores, let machineGiB else { return "-" }
        return "\(machineCores) cores, \(machineGiB) GiB"
    }

    fileprivate var allocatable: String { "\(workerCPU ?? "\(workerCores)") CPU, \(workerMemory ?? "\(workerGiB)Gi")" }
    fileprivate var nodeTimeout: String { Phrase.setting(Double(nodeTimeoutMs) * 1e6) }
}

extension DesignResult {
    var dashboard: Dashboard {
        let tone: Tone =
            switch outcome {
            case .met: .ok
            case .unmet: .down
            case .undecided: .unknown
            }
        let tiles = designs.prefix(1).flatMap { design in
            [
                Tile(Phrase.count(design.workers, "worker"), "in \(Phrase.count(design.zones, "zone"))"),
                Tile("\(design.workerGiB) GiB", "and \(Phrase.count(design.workerCores, "core")) on each worker"),
                Tile(
                    Phrase.count(design.shards, "shard"),
                    "with \(Phrase.count(design.replicasPerMaster, "replica")) each"
                ),
                Tile(design.memoryLimit, "memory limit of each pod"),
            ]
        }
        return Dashboard(statement: answer, tone: tone, tiles: tiles).gated(by: gate?.conditions)
    }
}

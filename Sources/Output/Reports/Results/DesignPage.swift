package import Results
import Wording

extension DesignResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        DesignPage(result: self, isBrief: room == .narrow && outcome == .met && !designs.isEmpty).report.headed(
            by: dashboard, in: room
        )
        .interrupted(if: interrupted == true, in: room)
    }
}

/// A design or a change that meets a goal (`rehearse.design/v1`) as a report.
struct DesignPage {
    let result: DesignResult
    /// Keeps a new design on one screen.
    var isBrief: Bool = false

    var report: Report {
        let goal = result.goal.joined(separator: ", ")
        var report = Report(
            title: "A design for \(goal)", question: "What is the smallest design that meets \(goal)?",
            answer: [result.answer])
        Envelope(result.header, result.provenance, seed: result.seed).fill(&report)
        if isBrief {
            report.sections = [designs, Report.Section("", [.list(conditions + result.notes)], isPlain: true)]
            report.closing = [.line("Use -o wide for all settings, and for the reasons why smaller designs fail.")]
            return report
        }
        let sections = [designs, changes.prominent(), gate, rejected.prominent(if: result.outcome != .met)]
        report.sections = sections.filter { !$0.isEmpty }
        report.closing = result.notes.map { .paragraph($0) }
        return report
    }

    private var designs: Report.Section {
        func row(_ name: String, _ cell: (DesignResult.Design) -> String) -> [String] {
            [name] + result.designs.map(cell)
        }
        func yes(_ isSet: Bool) -> String { isSet ? "yes" : "no" }
        let rows = [
            row("workers") { "\($0.workers) in \(Phrase.count($0.zones, "zone"))" },
            row("each worker") { "\($0.workerCores) cores, \($0.workerGiB) GiB" },
            row("shards") { "\($0.shards), with \(Phrase.count($0.replicasPerMaster, "replica")) each" },
            row("memory request, limit") { "\($0.memoryRequest), \($0.memoryLimit)" }, row("maxmemory", \.maxmemory),
            row("CPU request", \.cpuRequest), row("volume", \.volume),
            row("node timeout") { Phrase.setting(Double($0.nodeTimeoutMs) * 1e6) },
        ]
        let details: [[String]] = [
            row("all workers") { "\($0.workers * $0.workerCores) cores, \($0.workers * $0.workerGiB) GiB" },
            row("preStop hook, readiness probe") { yes($0.hook) },
            row("PodDisruptionBudget") { yes($0.disruptionBudget) }, row("failback job") { yes($0.failback) },
        ]
        let header = [""] + result.designs.map { $0.role == .cheapest ? "cheapest" : "next safer" }
        let table = Report.Block.table(header, isBrief ? rows : rows + details, left: [0, 1, 2])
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
        let commands = (result.gate?.conditions ?? []).flatMap { $0.needs ?? [] }.compactMap(\.command)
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

import Advice
import Capacity
import ModelFile
import Results
import Statistics
import SystemModel

/// The result of `capacity`, before it is given a format.
struct CapacityReport {
    let plan: CapacityPlan
    /// The time that was asked; 0 is today.
    let months: Double
    /// Nil without a workload, or if no number of shards is enough.
    let sizing: Sizing?
    let modelPath: [String]
    let overrides: [String]
    /// What repeats it, and what it was made of.
    let arguments: [String]
    let inputs: [InputFile]
    let loaded: LoadedModel

    var demand: Demand { plan.model.demand }

    var headline: CapacityHeadline { CapacityHeadline(plan: plan, months: months) }

    var resizing: Resizing? { sizing.flatMap { Resizing($0, of: plan.model) } }

    var ending: BestChangeReport {
        var change: BestChange?
        if let sizing, let resizing {
            let measure = Measure(
                name: "limits that are reached", unit: .amount, isBetterWhenSmaller: true,
                before: Estimate(exactly: Double(sizing.reached.count)),
                after: Estimate(exactly: Double(sizing.unsolved.count)))
            change = BestChange(title: resizing.title, measure: measure, apply: resizing.proposal.apply, command: nil)
        }
        return BestChangeReport(best: change, modelPath: modelPath, overrides: overrides)
    }

    /// The formulas' errors on the server that was measured and is nearest to this engine.
    var checks: (server: String, checks: [FormulaCheck]) {
        FormulaCheck.recorded(for: plan.model.model.engine.version)
    }

    /// What the sizing leaves out; part of every report.
    var notModelled: [String] { ModelBounds.notSized }

    /// Guesses first, then what is stated, then what was published.
    var assumptions: [Assumption] {
        let used = ["nfs.", "disk.", "process."].filter {
            $0 == "process." || ($0 == "nfs.") == plan.model.site.onNFS
        }
        let timings = plan.model.model.environment.provenance.filter { line in
            used.contains { line.path.hasPrefix($0) }
                && ["rtt", "commit", "service", "export", "sync", "tickCost", "packetCost"].contains {
                    line.path.hasSuffix($0)
                }
        }
        let all =
            demand.provenance.map { Assumption("demand", $0) } + timings.map { Assumption("environment", $0) }
        return Assumption.Kind.allCases.flatMap { kind in all.filter { $0.kind == kind } }
    }

    var envelope: ResultEnvelope {
        var envelope = ResultEnvelope(
            "capacity", arguments: arguments, inputs: inputs, settings: overrides, assumptions: assumptions,
            notModelled: notModelled,
            evidence: [
                "Formulas of memory, files, the cluster bus and commits were held against \(checks.server); their "
                    + "errors stand with them."
            ])
        envelope.tell(of: loaded, arguments)
        return envelope
    }

    /// The sizes for today's workload, whatever time was asked.
    var memoryNeeded: CapacityResult.MemoryNeeded? {
        guard let largest = plan.now.max(by: { $0.largest.resident < $1.largest.resident }) else { return nil }
        let today = months > 0 ? Sizing(plan.model, limits: plan.limitsByDate, months: 0) : sizing
        let pure = ServerSizes(plan.model, for: demand)
        return CapacityResult.MemoryNeeded(
            server: largest.server.name, state: largest.largest.state.rawValue,
            request: today?[.memoryRequest]?.needed ?? pure.memoryRequest,
            limit: today?[.memoryLimit]?.needed ?? pure.memoryLimit)
    }
}

extension Assumption {
    /// A setting with where it comes from; named as `--set` names it.
    fileprivate init(_ part: String, _ line: Environment.Provenance) {
        self.init(
            subject: "\(part).\(line.path)", value: line.value, source: line.source, kind: Kind(source: line.source))
    }
}

import Advice
import Capacity
import ModelFile
import Reports
import Results
import Statistics
import SystemModel
import Wording

/// A sizing.
struct CapacityReport {
    let plan: CapacityPlan
    /// What to buy for a later demand, where that was asked.
    var later: Provision?
    let modelPath: [String]
    let overrides: [String]
    /// What repeats it, and what it was made of.
    let arguments: [String]
    let inputs: [InputFile]
    let loaded: LoadedModel

    var demand: Demand { plan.model.demand }

    /// More of what runs out first.
    var remedy: CapacityRemedy? { CapacityRemedy(plan) }

    var ending: BestChangeReport {
        let remedy = remedy.map { remedy in
            BestChange(
                title: remedy.title,
                measure: Measure(
                    name: "times today's demand that fit", unit: .amount, isBetterWhenSmaller: false,
                    before: Estimate(exactly: remedy.before), after: Estimate(exactly: remedy.after)),
                apply: remedy.apply, command: nil)
        }
        return BestChangeReport(best: remedy, modelPath: modelPath, overrides: overrides)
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

    // MARK: Words

    /// The answer: whether it fits, what is reached first, and how much memory to request.
    var verdict: String {
        guard let first = plan.first else {
            return fits + "Nothing is known to run out: no limit is stated, and there is no load."
        }
        return "\(fit(first)) \(memory)\(basis)"
    }

    private func fit(_ first: LimitForecast) -> String {
        let exceeded = plan.limits.filter { $0.limit.kind == .hard && $0.isExceeded }
        if let worst = exceeded.first {
            let more = exceeded.count > 1 ? ", and \(Phrase.count(exceeded.count - 1, "other limit"))" : ""
            let use = CapacityPage.amount(worst.limit.use, worst.limit.unit.inResults)
            let capacity = CapacityPage.amount(worst.limit.capacity, worst.limit.unit.inResults)
            return "DOES NOT FIT: the \(worst.limit.subject) needs \(use) of \(capacity)\(more). Beyond it "
                + "\(worst.limit.consequence). It holds \(Phrase.factor(worst.factor)) times today's demand."
        }
        let verb = first.limit.unit == .bytes ? "fill" : "be reached"
        let state =
            first.isExceeded
            ? "which is exceeded already, with \(CapacityPage.amount(first.limit.use, first.limit.unit.inResults)) of "
                + CapacityPage.amount(first.limit.capacity, first.limit.unit.inResults)
            : "at \(Phrase.factor(first.factor)) times today's demand\(month(first))"
        return "\(fits)First to \(verb): the \(first.limit.subject), \(state); then \(first.limit.consequence)."
    }

    /// Where no limit that is known is exceeded.
    private var fits: String {
        guard !plan.unknown.isEmpty else { return "FITS. " }
        let what = Phrase.list(plan.unknown.map(\.rawValue))
        guard plan.model.site.isBare else {
            return "NOT KNOWN whether it fits: the files don't say how much \(what) the workers have, and "
                + "the pods don't request "
                + "as much as they need (kubectl get nodes -o yaml > nodes.yaml, and name that file too). "
        }
        let machine = plan.model.site.workers.first?.name ?? "host"
        return "NOT KNOWN whether it fits: the files don't say how much \(what) the hosts have (in "
            + "environment.yaml, hosts: "
            + "[{name: \(machine), memory: 64GiB, cores: 16, disk: 500GB}]). "
    }

    /// What to request for each pod so that none is evicted first while a child writes, and what a limit must leave
    /// room for even if the child's parent writes to every page; bytes in whole MiB.
    var memoryNeeded: CapacityResult.MemoryNeeded? {
        guard let largest = plan.now.max(by: { $0.largest.resident < $1.largest.resident }) else { return nil }
        let steady = plan.now.flatMap { $0.stacks() }.filter { $0.state == .steady }.map(\.resident).max() ?? 0
        func whole(_ bytes: Double) -> Double { (bytes / 0x1p20).rounded(.up) * 0x1p20 }
        let request = whole(largest.largest.resident)
        return CapacityResult.MemoryNeeded(
            server: largest.server.name, state: largest.largest.state.rawValue, request: request,
            limit: max(request, whole(2 * steady)))
    }

    private var memory: String {
        guard let needed = memoryNeeded else { return "" }
        let amount = "\(Digits.fixed(needed.request / 0x1p20, 0)) MiB"
        return plan.model.site.isBare
            ? "Each server needs \(amount) of memory." : "Each pod needs a memory request of \(amount)."
    }

    /// Nearly everything grows with the keys.
    private var basis: String {
        let isGuess = demand.provenance.contains { $0.path == "keys" && $0.isGuess }
        let keys = isGuess ? ["\(Phrase.amount(demand.keys.value)) keys, a guess"] : []
        let values = demand.provenance.first { $0.path == "values" && $0.source == "default" }
        let sizes = values.map { ["\($0.value), of which the demand says nothing"] } ?? []
        return keys.isEmpty && sizes.isEmpty ? "" : " That rests on \((keys + sizes).joined(separator: ", and on "))."
    }

    /// " (June 2027)"; nothing where growth leads nowhere near.
    private func month(_ limit: LimitForecast) -> String {
        guard let months = limit.months else { return "" }
        guard let asOf = demand.asOf else { return " (in \(Digits.shortest(months, 1)) months)" }
        let parts = "\(asOf.adding(months: months))".split(separator: "-")
        let names = [
            "January", "February", "March", "April", "May", "June", "July", "August", "September", "October",
            "November",
            "December",
        ]
        guard parts.count == 3, let month = Int(parts[1]), names.indices.contains(month - 1) else { return "" }
        return " (\(names[month - 1]) \(parts[0]))"
    }
}

extension Assumption {
    /// A setting with where it comes from; named as `--set` names it.
    fileprivate init(_ part: String, _ line: Environment.Provenance) {
        self.init(
            subject: "\(part).\(line.path)", value: line.value, source: line.source, kind: Kind(source: line.source))
    }
}

import DiscreteEvent
import InputFields
import SavedText
import SystemModel

/// Decides a scenario's horizon: how long it is simulated. Times are in ns. Horizons count from the first step, but
/// each step's `at` is still as the file has it, so the first may be later than 0.
struct HorizonReader {
    private static let day: Int64 = 86_400_000_000_000

    let model: SystemModel
    let log: DiagnosticLog

    /// The horizon of a scenario that states none. After the last fault ends, it leaves at least half of the model's
    /// standard horizon for the recovery.
    func defaultHorizon(of steps: [Scenario.Step]) -> Int64 {
        let recovery = model.standardHorizon / 2
        let timeToLastStep = span(of: steps)
        // If the steps take more than half of the standard horizon, all of it is added after the last step.
        var horizon = model.standardHorizon
        if timeToLastStep > recovery { horizon += timeToLastStep }
        return max(horizon, end(of: steps) + recovery)
    }

    /// The horizon of `until`; nil, with errors logged, if it is invalid.
    ///
    /// - Parameter written: the steps with the default parameters, for which the file's horizon was chosen.
    func read(_ until: YAMLNode, steps: [Scenario.Step], written: [Scenario.Step]) -> Int64? {
        guard let fields = Fields(until, "until", log) else { return nil }
        let node = fields.require("atMost", "a run needs a time limit", instead: "add atMost: 60s")
        fields.finish()
        guard let node, let stated = Scalars.duration(node, "atMost", log) else { return nil }
        let isFromFile = node.location.file != nil
        let limit = isFromFile ? extended(stated, from: written, to: steps) : stated
        guard limit > span(of: steps) else {
            log.error(
                at: node.location, "\(node.displayName) as atMost",
                "the run would end before the last step has happened",
                instead: "write more than \(DurationText.text(ofNanoseconds: Double(span(of: steps))))")
            return nil
        }
        // The steps fit, but if the first is not at 0s, the file can still seem to end the run before the last one. An
        // example is a single step at 100s with `atMost: 20s`.
        if let lastWrittenTime = steps.last?.at, lastWrittenTime >= limit {
            log.error(
                at: node.location, "\(node.displayName) as atMost",
                "the last step is at \(DurationText.text(ofNanoseconds: Double(lastWrittenTime)))",
                instead: "write a longer time, or put the first step at 0s")
            return nil
        }
        return limit
    }

    /// The file's horizon leaves some time for the recovery after the faults. If `--set` makes the faults end later
    /// and uses up more than half of that time, the horizon moves by the same delay. It never moves if the file leaves
    /// no time for a recovery.
    private func extended(_ horizon: Int64, from written: [Scenario.Step], to steps: [Scenario.Step]) -> Int64 {
        let recovery = horizon - end(of: written)
        let delay = end(of: steps) - end(of: written)
        return recovery > 0 && delay > recovery / 2 ? horizon + delay : horizon
    }

    /// The time from the first step to the last.
    private func span(of steps: [Scenario.Step]) -> Int64 { (steps.last?.at ?? 0) - (steps.first?.at ?? 0) }

    /// The time from the first step to the end of the last fault. For a permanent fault, its beginning is used.
    private func end(of steps: [Scenario.Step]) -> Int64 {
        let start = steps.first?.at ?? 0
        return steps.map { step -> Int64 in
            let duration = step.action.duration ?? 0
            return step.at - start + duration + longestRestart(step.action)
        }.max() ?? 0
    }

    /// The longest time that a save, a rolling restart of bare processes or an upgrade of workers may take, in ns.
    private func longestRestart(_ action: Action) -> Int64 {
        // A child may have to wait for another one.
        if action.childKind != nil { return Int64(min(2 * model.longestSave, 86_400)) * 1_000_000_000 }
        if case .upgradeWorkers(let workers, _) = action {
            return Int64(min(workers.workers.count, model.shape.nodes)) * UpgradeProcedure(model).timeBetweenDrains
        }
        guard case .restartServers(let atOnce, let downtime, _) = action else { return 0 }
        let process = model.environment.process
        let loading = [process.startUp, process.loading, process.fullCopy].reduce(0) { $0 + $1.quantile(0.99) }
        let batches = (model.shape.nodes + atOnce - 1) / atOnce
        // Masters restart only once no replica is waiting, which can split a batch in two.
        let rounds = Int64(batches + 1)
        // Whole seconds, because results print this time.
        let marginSeconds: Int64 = 30
        let seconds = (downtime + Int64(loading)) / 1_000_000_000 + marginSeconds
        let (time, overflows) = (seconds * 1_000_000_000).multipliedReportingOverflow(by: rounds)
        return overflows ? Self.day : min(time, Self.day)
    }
}

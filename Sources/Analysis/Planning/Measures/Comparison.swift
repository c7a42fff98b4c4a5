import Assessment
import Availability
import ClusterModel
import Statistics
import Studies
import Survival
import SystemModel

/// The figures of a cluster's events before and after a change, from the runs with which the planner judges it.
struct Comparison {
    let before: Assessment
    let after: Assessment
    let runs: Int

    /// The survival rate, recovery rate and downtime of each of these events.
    func measures(of kinds: [FaultKind]) throws(Interrupted) -> [Measure] {
        var measures: [Measure] = []
        for kind in FaultKind.allCases where kinds.contains(kind) && EventGrouping(assessment: before).isShown(kind) {
            guard let names = names(of: kind) else { continue }
            if let noun = names.lostUnit {
                let old = before.state.survival(of: kind)
                let new = after.state.survival(of: kind)
                measures.append(rate("any one \(noun) may be lost", old, new))
            }
            // Replicas that are never promoted count as having no worker, which would mislead here.
            if kind == .loseWorker, before.state.kubernetes != nil, before.model.impairedReplicas.isEmpty {
                measures.append(rate("every pod has a node", before.state.scheduledRate, after.state.scheduledRate))
            }
            let old = try before.results(of: kind, runs: runs)
            let new = try after.results(of: kind, runs: runs)
            guard let oldWorst = old.worst, let newWorst = new.worst else { continue }
            // For a permanent loss, all results count, not only the worst: a change may make some workers safe to lose,
            // and leave the worst one as it is.
            if names.lostUnit == nil {
                measures.append(rate(names.recovery, [oldWorst].recovery, [newWorst].recovery))
            } else {
                measures.append(rate(names.recovery, old.recovery, new.recovery))
            }
            if kind == .drain { measures += drainMeasures(old, new) }
            // Work that hangs has caused no downtime yet, so there is nothing to compare.
            guard !oldWorst.hangs, !newWorst.hangs else { continue }
            for (name, quantile) in [("p50", \Durations.p50), ("p99", \.p99)] {
                measures.append(
                    Measure(
                        name: "outage of \(names.event), \(name)", unit: .duration,
                        before: oldWorst.downtime[keyPath: quantile], after: newWorst.downtime[keyPath: quantile]))
            }
        }
        return measures
    }

    /// Drains that hang or leave a pod Pending, which the worst drain alone may not show.
    private func drainMeasures(_ old: [FaultResult], _ new: [FaultResult]) -> [Measure] {
        func finishes(_ drain: Fault, _ results: [FaultResult]) -> Estimate {
            Estimate(exactly: results.contains { $0.hangs && $0.faults.contains(drain) } ? 0 : 1)
        }
        func pending(_ results: [FaultResult]) -> Estimate {
            results.map(\.aftermath.withoutPod.estimate).max { $0.value < $1.value } ?? Estimate(exactly: 0)
        }
        let blocked = new.flatMap(\.faults).map { drain in
            rate("a drain of \(drain.domainName) is ever done", finishes(drain, old), finishes(drain, new))
        }
        let name = "some pod has no node after the worst drain"
        return blocked.filter { $0.before.value < 1 || $0.after.value < 1 }
            + [Measure(name: name, unit: .share, before: pending(old), after: pending(new))]
    }

    /// The phrases from which the measures' names are built; nil for an event without measures. These names are IDs in
    /// JSON, and `MeasureNames` translates them for display.
    ///
    /// - Returns: the event, the name of its recovery rate, and the noun for the thing that it destroys, if any.
    private func names(of kind: FaultKind) -> (event: String, recovery: String, lostUnit: String?)? {
        let zone = before.state.domainKindsText
        let hasPods = before.state.kubernetes != nil
        return switch kind {
        case .loseWorker: ("a lost machine", "recovers from the loss of a machine", "machine")
        case .loseZone: ("the loss of a \(zone)", "recovers from the loss of a \(zone)", zone)
        case .rollingRestart: ("a rolling restart", "a rolling restart is done, every slot served", nil)
        case .upgradeWorkers: ("an upgrade of all workers", "an upgrade of all workers is done, every slot served", nil)
        case .drain: ("the worst drain", "every slot is served after the worst drain", nil)
        case .deletePod: ("a deleted master", "all is well again after a master's pod is deleted", nil)
        case .restartAll: ("a restart of all pods", "all is well again after all pods restart at once", nil)
        case .crash where hasPods: ("a master that crashes", "all is well again after a master crashes", nil)
        case .freeze where hasPods: ("a master that hangs", "all is well again after a master hangs", "master")
        case .freeze: ("a dead master", "all is well again after a master dies", "master")
        case .crash, .outOfMemory, .spotInterruption, .storageStall, .loseNFS: nil
        }
    }

    private func rate(_ name: String, _ old: Estimate, _ new: Estimate) -> Measure {
        Measure(name: name, unit: .share, isBetterWhenSmaller: false, before: old, after: new)
    }

    /// The exposure and the downtime in a year, as far as they differ.
    func measures(from old: YearForecast, to new: YearForecast) -> [Measure] {
        func measure(_ name: String, _ unit: Measure.Unit, _ figure: (YearForecast) -> Estimate?) -> Measure? {
            guard let before = figure(old), let after = figure(new) else { return nil }
            return Measure(name: name, unit: unit, dependsOn: "rates", before: before, after: after)
        }
        let hasZones = !before.state.domains.isEmpty
        var measures = [measure("fraction of the year with a fatal worker", .share, \.workerExposure)]
        if hasZones { measures.append(measure("fraction of the year with a fatal zone", .share, \.zoneExposure)) }
        let downtime = measure("downtime in a year", .duration) { year in
            // The forecast is in seconds, and a measure in ns.
            let interval = Interval(low: year.downtime.interval.low * 1e9, high: year.downtime.interval.high * 1e9)
            return Estimate(value: year.downtime.value * 1e9, interval: interval)
        }
        measures.append(downtime)
        return measures.compactMap(\.self).filter { $0.effect != .none }
    }

    /// The benefit of a fix that the downtime of events does not show.
    func otherMeasures(of fix: Proposal.Kind) throws(Interrupted) -> [Measure] {
        func measure(_ name: String, _ unit: Measure.Unit, _ figure: (Assessment) -> Estimate?) -> [Measure] {
            guard let old = figure(before), let new = figure(after) else { return [] }
            return [Measure(name: name, unit: unit, before: old, after: new)]
        }
        func count(_ name: String, _ number: (SystemModel) -> Int) -> [Measure] {
            measure(name, .amount) { Estimate(exactly: Double(number($0.model))) }.filter { $0.effect != .none }
        }
        var measures: [Measure] = []
        switch fix {
        case .connection:
            measures += count("servers that are down", \.servers.down.count)
            measures += count("slot migrations that are open") { model in
                (0..<model.shape.masters).count { !model.blockingImports(of: $0).isEmpty }
            }
            measures += count("servers that refuse writes as masters") { model in
                (0..<model.shape.nodes).count { model.writeRefusal(of: $0) != nil }
            }
            measures += count("replicas that can't take over", \.impairedReplicas.count)
        case .moreProcessor:
            measures = measure("a deleted master's pod has its data again, p50", .duration) {
                try? $0.results(of: .deletePod, runs: runs).worst?.timeToRestore?.p50
            }
        case .minReplicas where before.state.workers.count > 1:
            let worker = before.state.workers[0]
            let action = Action.dropPackets(.node(worker), PacketDrop(hasClientsInside: true), duration: 60_000_000_000)
            let cut = StandardFaults(before.model).scenario("cut", action)
            measures = measure("writes lost when \(worker) is cut off for 1 min", .amount) { cluster in
                let outcomes = cluster.effort.settledOutcomes(cluster.model.underLoad, cut, count: runs)
                return Summary(outcomes?.map(\.writesLost) ?? [])?.meanEstimate()
            }
        default: break
        }
        if before.effort.isInterrupted { throw Interrupted() }
        return measures
    }
}

extension [FaultResult] {
    /// The probability of recovery with all keys, if each fault is equally likely.
    fileprivate var recovery: Estimate {
        let rates = flatMap { result in
            result.faults.compactMap { _ in Share(result.runs.count { $0.harm == nil }, of: result.runs.count) }
        }
        func mean(_ value: (Share) -> Double) -> Double { rates.map(value).reduce(0, +) / Double(rates.count) }
        // The placement decides whether a loss is survived, so runs that agree leave no doubt.
        if self[0].kind.isLasting, rates.allSatisfy({ $0.value == 0 || $0.value == 1 }) {
            return Estimate(exactly: mean(\.value))
        }
        return Estimate(
            value: mean(\.value), interval: Interval(low: mean(\.interval.low), high: mean(\.interval.high)))
    }
}

extension ClusterState {
    fileprivate var scheduledRate: Estimate { estimate(situations.probability { !$0.workers.contains(nil) }) }

    fileprivate func survival(of kind: FaultKind) -> Estimate {
        estimate(survivalProbability(of: kind == .loseZone ? domains.map(Fault.loseDomain) : faults(of: kind)))
    }

    /// A probability over the scheduler's placements, with an interval if these were sampled.
    private func estimate(_ probability: Double) -> Estimate {
        let sampled = situations.trials.flatMap { Share(Int((probability * Double($0)).rounded()), of: $0) }
        return sampled?.estimate ?? Estimate(exactly: probability)
    }

    /// The word for its fault domains: "zone", or "zone or rack".
    package var domainKindsText: String {
        var kinds: [String] = []
        for kind in domains.map(\.kind) where !kinds.contains(kind) { kinds.append(kind) }
        return kinds.joined(separator: " or ")
    }
}

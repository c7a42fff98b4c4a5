import Assessment
import Availability
import Statistics
import Survival
import SystemModel

/// Advice whose benefit only shows over a year, mainly changes that keep a cluster safe while roles and pods drift.
extension Advisor {
    /// Exposure below this is not worth a change, and neither is a smaller gain.
    private static let tolerableExposure = 0.1

    /// The cheapest change that removes the exposure, or else the one that lowers it most; nil if none lowers it
    /// enough.
    private func bestDriftFix(except rejected: Set<String> = []) throws(Interrupted) -> JudgedProposal? {
        guard let year else { return nil }
        var (best, exposure): (JudgedProposal?, Double) = (nil, try year.forecast().exposure(in: before.state))
        guard exposure > Self.tolerableExposure else { return nil }
        for proposal in Proposals(before.state).driftProposals
        where exposure > Self.tolerableExposure && !rejected.contains(proposal.title) {
            let judged = year.triedDriftFixes[proposal.title] ?? unmeasured(proposal, like: year)
            year.triedDriftFixes[proposal.title] = judged
            guard judged.after.state.unplacedProbability <= before.state.unplacedProbability + 1e-9,
                let left = try judged.year?.forecast().exposure(in: judged.after.state),
                left < exposure - Self.tolerableExposure
            else { continue }
            (best, exposure) = (judged, left)
        }
        return best
    }

    private func unmeasured(_ proposal: Proposal, like year: YearOutlook) -> JudgedProposal {
        var judged = JudgedProposal(proposal: proposal, measures: [], after: before.assessing(proposal.model))
        judged.year = year.after(proposal.kind, judged.after)
        return judged
    }

    /// The lowest yearly downtime with a fix for drift, in seconds; nil if there is no such fix.
    func downtimeWithDriftFix() throws(Interrupted) -> Double? {
        try bestDriftFix()?.year?.forecast().downtime.value
    }

    /// The cheapest change that removes most of the exposure and harms nothing else.
    ///
    /// - Parameter mayWait: other steps follow, so a change that would add downtime now is not replaced by a costlier
    ///   one. Pods that wait for their worker add downtime until a hook fails their masters over.
    func driftFix(mayWait: Bool = false) throws(Interrupted) -> JudgedProposal? {
        guard let now = try year?.forecast() else { return nil }
        var rejected = Set<String>()
        while var judged = try bestDriftFix(except: rejected), let then = try judged.year?.forecast() {
            rejected.insert(judged.proposal.title)
            if then.downtime.interval.low > now.downtime.interval.high {
                if mayWait { return nil }
                continue
            }
            judged.measures = Self.measures(now, then, hasZones: !before.state.domains.isEmpty)
            // The job alone changes no single event, so there is nothing else to compare.
            judged.isComplete = judged.proposal.kind == .failback
            if judged.isComplete {
                try checkFiles(of: &judged)
            } else {
                judged = try compare(judged, on: [.loseWorker, .loseZone, .drain])
            }
            let blocksDrain = judged.tradeOffs.contains { !$0.drainedWorkers.isEmpty }
            if judged.isAdvised, !blocksDrain { return judged }
        }
        return nil
    }

    /// A change of the operator's procedure, if it clearly lowers the downtime in a year.
    func procedure() throws(Interrupted) -> JudgedProposal? {
        guard let year, let proposal = Proposals(before.state).failoverFirst else { return nil }
        var judged = unmeasured(proposal, like: year)
        let now = try year.forecast().downtime.value
        guard let then = try judged.year?.forecast().downtime.value, then < 0.9 * now - 60 else { return nil }
        judged.measures = [
            Measure(
                name: "downtime in a year", unit: .duration, isBetterWhenSmaller: true, dependsOn: "operations",
                before: Estimate(exactly: now * 1e9), after: Estimate(exactly: then * 1e9))
        ]
        judged.isComplete = true
        return judged
    }

    private static func measures(_ now: YearForecast, _ then: YearForecast, hasZones: Bool) -> [Measure] {
        func exposure(_ place: String, _ before: Estimate?, _ after: Estimate?) -> Measure? {
            guard let before, let after, abs(before.value - after.value) > 0.01 else { return nil }
            return Measure(
                name: "fraction of the year with a fatal \(place)", unit: .share, isBetterWhenSmaller: true,
                affectsSurvival: true, dependsOn: "rates", before: before, after: after)
        }
        return [
            exposure("worker", now.workerExposure, then.workerExposure),
            hasZones ? exposure("zone", now.zoneExposure, then.zoneExposure) : nil,
        ].compactMap(\.self)
    }
}

extension ClusterState {
    fileprivate var unplacedProbability: Double { situations.probability { $0.machines.contains(nil) } }
}

extension Comparison {
    /// A change must not let maintenance undo the cluster's current safety. A failover hook would do so, if nothing
    /// moves the masters back.
    func driftMeasures(_ kind: FaultKind, _ now: [FaultResult], _ then: [FaultResult]) -> [Measure] {
        let events: [FaultKind: String] = [
            .rollingRestart: "a rolling restart", .deletePod: "a master's pod is deleted",
        ]
        guard let event = events[kind], before.state.situations.isKnown, after.state.situations.isKnown else {
            return []
        }
        let losses = before.state.domains.isEmpty ? [FaultKind.loseWorker] : [.loseWorker, .loseZone]
        return losses.compactMap { loss in
            let faults = loss == .loseZone ? before.state.domains.map(Fault.loseDomain) : before.state.faults(of: loss)
            func drifted(_ results: [FaultResult], _ state: ClusterState) -> Estimate {
                let runs = results.flatMap(\.trials).map(\.situations)
                let lasting = Drift(runs, of: loss, in: state)?.lasting ?? Share(0, of: runs.count)
                return lasting?.estimate ?? Estimate(exactly: 0)
            }
            guard before.state.survivalProbability(of: faults) > 0.5 else { return nil }
            var measure = Measure(
                name: "a \(loss == .loseZone ? "zone" : "worker") is fatal after \(event)", unit: .share,
                isBetterWhenSmaller: true, mustNotRegress: true, before: drifted(now, before.state),
                after: drifted(then, after.state))
            measure.measuresDrift = true
            return measure.before.value == measure.after.value ? nil : measure
        }
    }
}

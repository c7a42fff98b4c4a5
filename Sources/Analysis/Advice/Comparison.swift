import Statistics
import SystemModel

/// The same questions to a model and to the model with a change: a figure for each that both have answered.
struct Comparison {
    let before: CaseFigures
    let after: CaseFigures

    var measures: [Measure] { ofLosses + ofMasters + ofRestart + ofDrains }

    private func share(
        _ name: String, _ before: Estimate, _ after: Estimate, isVital: Bool = true, isLeading: Bool = false
    ) -> Measure {
        Measure(
            name: name, unit: .share, isBetterWhenSmaller: false, isVital: isVital, isLeading: isLeading,
            before: before, after: after)
    }

    private func outage(_ name: String, _ before: Estimate, _ after: Estimate) -> Measure {
        Measure(name: name, unit: .duration, isBetterWhenSmaller: true, before: before, after: after)
    }

    // MARK: Machines and zones

    private var ofLosses: [Measure] {
        guard let now = before.losses, let then = after.losses else { return [] }
        var measures = [share("any one machine may be lost", now.anySurvived, then.anySurvived, isLeading: true)]
        if let now = now.recovered, let then = then.recovered {
            measures.append(share("recovers from the loss of a machine", now.estimate, then.estimate))
        }
        if let now = now.outage, let then = then.outage {
            measures.append(outage("outage of a lost machine, p50", now.p50, then.p50))
        }
        measures += ofDomains(now, then)
        // Replicas that are never promoted count as having no node, so that the last measure would mislead.
        guard case .kubernetes = before.model.deployment, before.model.hinderedReplicas.isEmpty else {
            return measures
        }
        return measures + [
            Measure(
                name: "every pod has a node", unit: .share, isBetterWhenSmaller: false, isVital: true, isDue: true,
                before: now.placed, after: then.placed)
        ]
    }

    /// Measures for zones and other fault domains, if both models have some.
    private func ofDomains(_ now: MachineLosses, _ then: MachineLosses) -> [Measure] {
        guard let any = now.anyDomainSurvived, let anyThen = then.anyDomainSurvived,
            let recovered = now.recoveredDomains, let recoveredThen = then.recoveredDomains
        else { return [] }
        let kind = now.kindsOfDomain
        return [
            share("any one \(kind) may be lost", any, anyThen, isLeading: true),
            share("recovers from the loss of a \(kind)", recovered.estimate, recoveredThen.estimate),
        ]
    }

    // MARK: Masters

    private var ofMasters: [Measure] {
        let isKubernetes = StandardFaults(before.model).isKubernetes
        let silence = isKubernetes ? ("a master hangs", "a master that hangs") : ("a master dies", "a dead master")
        return of(before.deletion, after.deletion, "a master's pod is deleted", "a deleted master")
            + of(before.silence, after.silence, silence.0, silence.1)
    }

    private func of(
        _ now: AdviceStudy.Trial?, _ then: AdviceStudy.Trial?, _ fault: String, _ subject: String
    ) -> [Measure] {
        guard let now, let then else { return [] }
        let recovered = [now, then].map(\.aftermath.recovered.estimate)
        return [
            share("all is well again after \(fault)", recovered[0], recovered[1]),
            outage("outage of \(subject), p50", now.outage.p50, then.outage.p50),
            outage("outage of \(subject), p99", now.outage.p99, then.outage.p99),
        ]
    }

    // MARK: Maintenance

    private var ofRestart: [Measure] {
        guard let now = before.restart, let then = after.restart, now.end != .nobodyReplaced else { return [] }
        let served = Measure(
            name: "a rolling restart is done, every slot served", unit: .share, isBetterWhenSmaller: false,
            isVital: true, isDue: true, before: now.aftermath.recovered.estimate,
            after: then.aftermath.recovered.estimate)
        // A restart that hangs before it reaches a master has no downtime, but finishing it is no price.
        guard (now.end == .done) == (then.end == .done) else { return [served] }
        return [served, outage("outage of a rolling restart, p50", now.anySlot.p50, then.anySlot.p50)]
    }

    /// The outage is that of the worst drain: masters that move take theirs along.
    private var ofDrains: [Measure] {
        guard let now = before.drains, let then = after.drains else { return [] }
        let pairs = now.compactMap { row in
            then.first { $0.work.work == row.work.work }.map { (now: row, then: $0) }
        }
        // A worker added by the change has no baseline, so its drain counts as not blocked before.
        let fresh = then.filter { row in row.end != .done && !now.contains { $0.work.work == row.work.work } }.map {
            share(Measure.drainEnds($0.work.work.name), Estimate(exactly: 1), $0.done.estimate)
        }
        // A drain that never finishes causes no outage, but that is not an improvement.
        let open =
            pairs.filter { $0.now.end != .done || $0.then.end != .done }.map { pair in
                share(Measure.drainEnds(pair.now.work.work.name), pair.now.done.estimate, pair.then.done.estimate)
            } + fresh
        // If different drains finish before and after, the worst ones are not comparable.
        guard !pairs.contains(where: { ($0.now.end == .done) != ($0.then.end == .done) }) else { return open }
        let (done, doneThen) = (now.filter { $0.end == .done }, then.filter { $0.end == .done })
        func worst(_ estimates: [Estimate]) -> Estimate? { estimates.max { $0.value < $1.value } }
        func least(_ estimates: [Estimate]) -> Estimate? { estimates.min { $0.value < $1.value } }
        guard let served = least(done.map(\.aftermath.recovered.estimate)),
            let servedThen = least(doneThen.map(\.aftermath.recovered.estimate)),
            let outage = worst(done.map(\.anySlot.p50)), let outageThen = worst(doneThen.map(\.anySlot.p50)),
            let mostWait = worst(done.map(\.aftermath.withoutPod.estimate)),
            let mostWaitThen = worst(doneThen.map(\.aftermath.withoutPod.estimate))
        else { return open }
        func waits(_ name: String, _ now: Estimate, _ then: Estimate) -> Measure {
            Measure(name: name, unit: .share, isBetterWhenSmaller: true, before: now, after: then)
        }
        // What ends the worst of one drain may leave another one as it is.
        let housed = pairs.filter { pair in
            let (now, then) = (pair.now.aftermath.withoutPod, pair.then.aftermath.withoutPod)
            return pair.now.end == .done && now.value - then.value > 0.5 && mostWait.value == mostWaitThen.value
        }.map { pair in
            waits(
                "some pod has no node after the \(pair.now.work.work.name)", pair.now.aftermath.withoutPod.estimate,
                pair.then.aftermath.withoutPod.estimate)
        }
        let restored = pairs.filter { pair in
            let (now, then) = (pair.now.aftermath.recovered, pair.then.aftermath.recovered)
            return pair.now.end == .done && then.value - now.value > 0.5 && served.value == servedThen.value
        }.map { pair in
            share(
                "every slot is served after the \(pair.now.work.work.name)", pair.now.aftermath.recovered.estimate,
                pair.then.aftermath.recovered.estimate)
        }
        return open + housed + restored + [
            share("every slot is served after the worst drain", served, servedThen),
            self.outage("outage of the worst drain, p50", outage, outageThen),
            waits("some pod has no node after the worst drain", mostWait, mostWaitThen),
        ]
    }
}

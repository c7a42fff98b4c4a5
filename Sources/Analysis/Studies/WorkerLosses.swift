package import Assessment
import ClusterModel
package import Statistics
package import Survival
import SystemModel

/// The verdict for the loss of each worker and each zone.
package struct WorkerLosses: Sendable {
    package struct Loss: Sendable {
        package let fault: Fault
        package let verdict: Verdict
        /// The harm by the protocol's rules, with the roles that the simulation uses.
        package let harm: Harm?
        /// The probability that all slots accept writes again.
        package let survived: Estimate
        /// The simulation found a harm where the rules found none.
        package let isWorseThanRules: Bool
        /// Nil if it was not simulated.
        package let result: FaultResult?

        package var name: String { fault.domainName }
        /// Writes are likelier to stay down than to resume.
        package var isFatal: Bool { survived.value < 0.5 }
    }

    package let state: ClusterState
    package let losses: [Loss]
    /// Losses of zones and other fault domains with several workers.
    package let domains: [Loss]

    /// - Parameter results: of the losses that were simulated; the rules alone judge the others.
    package init(_ state: ClusterState, _ results: [FaultResult]) {
        self.state = state
        func loss(_ fault: Fault) -> Loss { Loss(fault, state, results.first { $0.faults.contains(fault) }) }
        losses = state.workers.map { loss(.loseWorker($0)) }
        domains = state.domains.map { loss(.loseDomain($0)) }
    }

    /// The probability that all slots accept writes again, whichever worker is lost.
    package var anySurvived: Double { survival(of: losses) }

    /// The probability that all slots accept writes again, whichever zone is lost; nil if no zone has several workers.
    package var anyDomainSurvived: Double? { domains.isEmpty ? nil : survival(of: domains) }

    private func survival(of losses: [Loss]) -> Double {
        ([state.survivalProbability(of: losses.map(\.fault))] + losses.map(\.survived.value)).min() ?? 1
    }

    /// The fatal losses, starting with those that lose the quorum.
    package var fatal: [Loss] { Self.fatal(losses) }

    /// The fatal zone losses, except zones that contain a worker whose loss alone is fatal.
    package var fatalDomains: [Loss] {
        let workers = Set(fatal.map(\.name))
        return Self.fatal(domains.filter { workers.isDisjoint(with: $0.fault.workers ?? []) })
    }

    private static func fatal(_ losses: [Loss]) -> [Loss] {
        let all = losses.filter(\.isFatal)
        return all.filter { $0.harm == .noQuorum } + all.filter { $0.harm != .noQuorum }
    }
}

extension WorkerLosses.Loss {
    fileprivate init(_ fault: Fault, _ state: ClusterState, _ result: FaultResult?) {
        let exact = state.survivalProbability(of: [fault])
        // If the placement is unknown, the runs lose a different worker. They apply to this one only if the rules find
        // no worker fatal.
        let runsApply = state.situations.isKnown || result.map { state.survivalProbability(of: $0.faults) } == 1
        let applicable = runsApply ? result : nil
        var survived = Estimate(exactly: exact)
        var isWorseThanRules: Bool = false
        // The simulated rate replaces that of the rules only if it is significantly lower. Many figures are tested,
        // so the confidence is high.
        if let simulated = applicable?.aftermath.recovered {
            let upperBound = Proportion(simulated.count, of: simulated.trials)?.wilson(confidence: 0.999).high ?? 1
            if upperBound < exact - 1e-9 {
                survived = simulated.estimate
                isWorseThanRules = true
            }
        }
        self.init(
            fault: fault, verdict: applicable?.verdict ?? state.verdict(of: fault),
            harm: state.likeliestHarm(of: fault),
            survived: survived, isWorseThanRules: isWorseThanRules, result: result)
    }
}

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
        /// The probability that all slots accept writes again.
        package let survived: Estimate

        package var name: String { fault.domainName }
    }

    package let losses: [Loss]
    /// Losses of zones and other fault domains with several workers.
    package let domains: [Loss]

    /// - Parameter results: of the losses that were simulated; the rules alone judge the others.
    package init(_ state: ClusterState, _ results: [FaultResult]) {
        // If the placement is unknown, the runs lose a different worker. They apply to another one only if the rules
        // find no worker fatal.
        let applicable: [FaultResult] = results.filter {
            state.situations.isKnown || state.survivalProbability(of: $0.faults) == 1
        }
        func loss(_ fault: Fault, _ exact: Double) -> Loss {
            Loss(fault, state, byRules: exact, applicable.first { $0.faults.contains(fault) })
        }
        let probabilities: [String: Double] = state.survivalProbabilities
        losses = state.workers.map { loss(.loseWorker($0), probabilities[$0, default: 0]) }
        domains = state.domains.map { loss(.loseDomain($0), state.survivalProbability(of: [.loseDomain($0)])) }
    }
}

extension WorkerLosses.Loss {
    fileprivate init(_ fault: Fault, _ state: ClusterState, byRules exact: Double, _ applicable: FaultResult?) {
        var survived = Estimate(exactly: exact)
        // The simulated rate replaces that of the rules only if it is significantly lower. Many figures are tested,
        // so the confidence is high.
        if let simulated = applicable?.aftermath.recovered {
            let upperBound = Proportion(simulated.count, of: simulated.trials)?.wilson(confidence: 0.999).high ?? 1
            if upperBound < exact - 1e-9 { survived = simulated.estimate }
        }
        self.init(fault: fault, verdict: applicable?.verdict ?? state.verdict(of: fault), survived: survived)
    }
}

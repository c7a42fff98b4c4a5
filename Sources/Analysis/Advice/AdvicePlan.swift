package import SystemModel

/// The inputs of the advice for a model: its placement and every possible change.
package struct AdvicePlan: Sendable {
    package let model: SystemModel
    let table: SafetyTable
    let proposals: [Proposal]
    private let homes: [ServerHome]
    private let processor: MoreProcessor?

    /// - Parameters:
    ///   - homes: where the servers keep nodes.conf, by set of the roster; without them no claim is proposed.
    ///   - processor: what lets servers load faster, where something does.
    ///   - reader: reads the model's files again with a change in them.
    package init(
        _ model: SystemModel, homes: [ServerHome] = [], processor: MoreProcessor? = nil, reader: ChangeReader? = nil
    ) {
        self.model = model
        self.homes = homes
        self.processor = processor
        table = SafetyTable(model)
        proposals = Proposals(model, table, homes: homes, processor: processor, reader: reader).all
    }

    /// The plan for the model with a proposal applied.
    func after(_ proposal: Proposal) -> AdvicePlan { AdvicePlan(proposal.model, homes: homes, processor: nil) }

    /// About how many replications the study takes, for the progress bar.
    ///
    /// - Parameter each: replications of a case.
    package func replications(each: Int) -> Int {
        let machines = table.machines.count + table.domains.count
        let all = machines + 2 + (StandardFaults(model).isKubernetes ? 1 + table.machines.count : 0)
        let sample = SampleSize(model)
        let timeouts =
            !sample.triesTimeouts
            ? 0
            : TimeoutTradeoff.replications(
                model, timeouts: TimeoutTradeoff.usual, each: min(each, TimeoutTradeoff.enough))
        let few = min(each, AdviceStudy.enough)
        return each * (machines + sample.lostServers.count + 2) + few
            * (all + proposals.count * (all / 2 + 1)) + timeouts
    }
}

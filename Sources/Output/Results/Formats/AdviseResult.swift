// The JSON of `rehearse advise`. A loss is fatal if writes do not resume without an operator. A "machine" is a worker
// or host. The plan is the list of advised changes, and an offer is an optional change outside it. An `@Inline`
// property has its fields directly in the enclosing JSON object.

/// The single failures that are fatal, and the changes that help.
package struct AdviseResult: CommandResult {
    package static let format = "rehearse.advise/v1"
    /// A simulated fault.
    package struct Fault: Codable, Sendable {
        /// The fault, as text.
        package var fault: String
        @Inline package var aftermath: AftermathShares
        /// The downtime, in ms.
        package var outage: DurationSummary
        /// The usual reason why the cluster does not recover.
        package var why: String?

        package init(fault: String, aftermath: AftermathShares, outage: DurationSummary, why: String? = nil) {
            self.fault = fault
            self.aftermath = aftermath
            self.outage = outage
            self.why = why
        }
    }

    /// The placement after the plan.
    package struct Proposed: Codable, Sendable {
        /// The change in one line.
        package var title: String
        /// The worker and the role of each server.
        package var servers: [AssumedPlacement.Server]

        package init(title: String, servers: [AssumedPlacement.Server]) {
            self.title = title
            self.servers = servers
        }
    }

    /// The operator's action after the loss of a worker.
    package struct Rescue: Codable, Sendable {
        /// The worker that is lost.
        package var machine: String
        package var intervention: OperatorAction

        package init(machine: String, intervention: OperatorAction) {
            self.machine = machine
            self.intervention = intervention
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// The workers whose loss is more likely fatal than not, the worst first.
    package var dangerous: [String]
    /// The probability that no worker is fatal. It follows from the protocol's rules over all placements, or from the
    /// simulation if that contradicts them.
    package var survivesAnyMachine: Double?
    /// The zones and racks whose loss is more likely fatal than not, the worst first.
    package var dangerousZones: [String]?
    /// The probability that no zone or rack is fatal; nil if there are none.
    package var survivesAnyZone: Double?
    package var placement: AssumedPlacement
    /// The effect of losing each worker.
    package var machines: [PermanentLoss]
    package var zones: [ZoneLoss]?
    /// The effect of losing each server.
    package var servers: [PermanentLoss]
    /// The simulated faults. With more than 24 servers, only 12 are lost one by one.
    package var faults: [Fault]
    /// The steps of the plan, followed by the offers. First replicas are assigned to masters before their pods exist.
    /// With a StatefulSet for each shard, the commands cordon workers to keep the new pods away from their masters.
    /// Otherwise the step says if it depends on their placement.
    package var proposals: [ProposedChange]
    /// The placement after the plan; nil if nothing helps.
    package var proposed: Proposed?
    /// The manual action after the loss of the worst worker, if that loss is fatal.
    package var rescue: Rescue?
    @OmittedIfNil package var plan: PlanSummary?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, dangerous: [String], survivesAnyMachine: Double? = nil,
        dangerousZones: [String]? = nil, survivesAnyZone: Double? = nil, placement: AssumedPlacement,
        machines: [PermanentLoss], zones: [ZoneLoss]? = nil, servers: [PermanentLoss], faults: [Fault],
        proposals: [ProposedChange], proposed: Proposed? = nil, rescue: Rescue? = nil, plan: PlanSummary? = nil,
        provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.dangerous = dangerous
        self.survivesAnyMachine = survivesAnyMachine
        self.dangerousZones = dangerousZones
        self.survivesAnyZone = survivesAnyZone
        self.placement = placement
        self.machines = machines
        self.zones = zones
        self.servers = servers
        self.faults = faults
        self.proposals = proposals
        self.proposed = proposed
        self.rescue = rescue
        self.plan = plan
        self.provenance = provenance
    }
}

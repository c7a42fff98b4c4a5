/// The single failures that are fatal, and the changes that help.
package struct AdviseResult: CommandResult {
    package static let format = "rehearse.advise/v1"
    /// A simulated fault.
    package struct Fault: Codable, Sendable {
        package var fault: String
        @Inline package var aftermath: AftermathShares
        package var outage: DurationSummary
        /// The usual reason why the cluster does not recover.
        package var why: String?

        package init(fault: String, aftermath: AftermathShares, outage: DurationSummary, why: String?) {
            self.fault = fault
            self.aftermath = aftermath
            self.outage = outage
            self.why = why
        }
    }

    /// The placement after the first advised change.
    package struct Proposed: Codable, Sendable {
        package var title: String
        package var servers: [AssumedPlacement.Server]

        package init(title: String, servers: [AssumedPlacement.Server]) {
            self.title = title
            self.servers = servers
        }
    }

    /// The operator's action after the loss of a worker.
    package struct Rescue: Codable, Sendable {
        package var machine: String
        package var intervention: OperatorAction

        package init(machine: String, intervention: OperatorAction) {
            self.machine = machine
            self.intervention = intervention
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// The workers that are single points of failure.
    package var dangerous: [String]
    package var survivesAnyMachine: Double?
    package var dangerousZones: [String]?
    package var survivesAnyZone: Double?
    package var placement: AssumedPlacement
    package var machines: [PermanentLoss]
    package var zones: [ZoneLoss]?
    package var servers: [PermanentLoss]
    package var faults: [Fault]
    package var proposals: [ProposedChange]
    package var proposed: Proposed?
    package var rescue: Rescue?
    @OmittedIfNil package var plan: PlanSummary?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, dangerous: [String], survivesAnyMachine: Double?,
        dangerousZones: [String]?, survivesAnyZone: Double?, placement: AssumedPlacement, machines: [PermanentLoss],
        zones: [ZoneLoss]?, servers: [PermanentLoss], faults: [Fault], proposals: [ProposedChange], proposed: Proposed?,
        rescue: Rescue?, provenance: ResultProvenance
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
        self.provenance = provenance
    }
}

/// The downtime of rolling restarts and drains.
package struct MaintenanceResult: CommandResult {
    package static let format = "rehearse.maintenance/v1"

    package enum End: String, Codable, Sendable {
        case done
        case hangs = "never done"
        case stillRunning = "longer than was watched"
        case nothingReplaced = "nobody is replaced"
    }

    package struct Pod: Codable, Sendable {
        package var pod: String
        /// The downtime of this pod's slots.
        package var unserved: EstimateValue
        /// The downtime that is attributed to this pod.
        package var caused: EstimateValue

        package init(pod: String, unserved: EstimateValue, caused: EstimateValue) {
            self.pod = pod
            self.unserved = unserved
            self.caused = caused
        }
    }

    package struct Operation: Codable, Sendable {
        package var work: String
        /// The operation with its safeguards, in words.
        package var name: String
        package var failoverFirst: Bool
        /// True if a PodDisruptionBudget was added for the simulation.
        package var budget: Bool
        package var end: End
        package var anySlot: DurationSummary
        package var worstSlot: DurationSummary
        package var takes: DurationSummary?
        /// A sentence on the most frequent problem at the end.
        package var remains: String?
        @Inline package var aftermath: AftermathShares
        package var pods: [Pod]
        @OmittedIfNil package var drift: RoleDrift?

        package init(
            work: String, name: String, failoverFirst: Bool, budget: Bool, end: End, anySlot: DurationSummary,
            worstSlot: DurationSummary, takes: DurationSummary?, remains: String?, aftermath: AftermathShares,
            pods: [Pod], drift: RoleDrift? = nil
        ) {
            self.work = work
            self.name = name
            self.failoverFirst = failoverFirst
            self.budget = budget
            self.end = end
            self.anySlot = anySlot
            self.worstSlot = worstSlot
            self.takes = takes
            self.remains = remains
            self.aftermath = aftermath
            self.pods = pods
            self.drift = drift
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    package var works: [Operation]
    /// The lines of a preStop hook that runs CLUSTER FAILOVER.
    package var hook: [String]
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, works: [Operation], hook: [String], advice: ChangeAdvice,
        provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.works = works
        self.hook = hook
        self.advice = advice
        self.provenance = provenance
    }
}

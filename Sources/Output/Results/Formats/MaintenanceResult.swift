/// The downtime of rolling restarts and drains.
package struct MaintenanceResult: CommandResult {
    package static let format = "rehearse.maintenance/v1"

    package enum End: String, CaseIterable, Codable, Sendable {
        case done
        case hangs = "never done"
        case stillRunning = "longer than was watched"
        case nothingReplaced = "nobody is replaced"
    }

    package struct Pod: Codable, Sendable {
        /// The pod's name.
        package var pod: String
        /// The mean downtime of the slots that this pod served last, in ms.
        package var unserved: EstimateValue
        /// This pod's part of the mean of `anySlot`, in ms.
        package var caused: EstimateValue

        package init(pod: String, unserved: EstimateValue, caused: EstimateValue) {
            self.pod = pod
            self.unserved = unserved
            self.caused = caused
        }
    }

    package struct Operation: Codable, Sendable {
        /// The operation, without its safeguards.
        package var work: String
        /// The operation with its safeguards, in words.
        package var name: String
        /// True if a replica takes over before its master stops.
        package var failoverFirst: Bool
        /// True if a PodDisruptionBudget was added for the simulation.
        package var budget: Bool
        /// The way in which the operation ends.
        package var end: End
        /// The total time in which at least one slot refuses writes, in ms.
        package var anySlot: DurationSummary
        /// The total downtime of the worst slot, in ms.
        package var worstSlot: DurationSummary
        /// The duration of the operation, in ms.
        package var takes: DurationSummary?
        /// A sentence on the most frequent problem at the end.
        package var remains: String?
        @Inline package var aftermath: AftermathShares
        /// The downtime by pod.
        package var pods: [Pod]
        @OmittedIfNil package var drift: RoleDrift?

        package init(
            work: String, name: String, failoverFirst: Bool, budget: Bool, end: End, anySlot: DurationSummary,
            worstSlot: DurationSummary, takes: DurationSummary? = nil, remains: String? = nil,
            aftermath: AftermathShares, pods: [Pod], drift: RoleDrift? = nil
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
    /// The maintenance operations. A run counts as `recovered` only if the operation also finished.
    package var works: [Operation]
    /// The lines of a preStop hook that runs CLUSTER FAILOVER. It is only a comment if an operator would undo the hook.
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

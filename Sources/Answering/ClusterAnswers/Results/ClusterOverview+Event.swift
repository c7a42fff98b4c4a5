package import Documents

// One line of the overview: a failure or a maintenance operation, and its simulated outcome. Its subjects are the
// workers or zones that it can hit. Its downtime ends by itself (`alone`), after the manual action in `then`
// (`afterAction`), or when the lost component returns (`withTheFault`).

extension ClusterOverview {
    package struct Event: Codable, Sendable {
        /// The way in which the downtime ends.
        package enum Ending: String, CaseIterable, Codable, Sendable {
            case alone, afterAction, withTheFault
            /// The drain or the rolling restart hangs.
            case never
        }

        /// The event's ID for `--fail-on`.
        package var id: String
        /// The display text.
        package let words: String
        /// The worst worker or zone.
        package let subject: String?
        /// All workers or zones with a similar result.
        package let subjects: [String]
        /// The number of subjects with a similar result.
        package let alike: Int
        /// The total number of subjects.
        package let of: Int
        package var status: EventStatus
        @Inline package var verdict: VerdictValue
        /// The runs in which the cluster survives.
        package let survived: ShareValue
        /// The downtime, in ms.
        package let downtime: DurationSummary
        /// The way in which the downtime ends. It is `never` if kubectl hangs.
        package let ends: Ending
        /// The downtime that `status` allows, in ms. The `verdict` has no such limit.
        package let limit: Double
        /// The runs that recover, but leave some master without a replica in sync.
        package let withoutReplica: ShareValue
        /// The runs that recover, but leave some pod waiting for a worker.
        package let withoutPod: ShareValue
        /// The runs that lose some shard's keys, whether or not the cluster recovers.
        package let withoutKeys: ShareValue?
        /// The most shards that lose all their keys in a run; nil if none does.
        @OmittedIfNil package private(set) var lostShards: Int?
        /// The mean number of acknowledged writes that a run loses; nil if that rounds to 0.
        @OmittedIfNil package private(set) var lostWrites: Double?
        /// True if it is a WARN only because it leaves a layout in which the loss of a worker or zone is fatal.
        @OmittedIfEmpty package var onlyDrifts: Bool = false
        /// True if other roles could change the verdict.
        package let dependsOnRoles: Bool
        package let then: OperatorAction?
        /// The result after the step that helps.
        @OmittedIfNil package private(set) var fix: EventWithFix?
        /// The median time until every server is back in sync, in ms.
        @OmittedIfNil package private(set) var restoredAfter: Double?
        /// The number of subjects that were not simulated, because similar ones were.
        @OmittedIfNil package private(set) var notSimulated: Int?
        /// The state that it leaves, or the action that ends it, as a clause.
        @OmittedIfNil package private(set) var consequence: String?
        @OmittedIfNil package private(set) var diagnosis: Diagnosis?
        @OmittedIfNil package private(set) var drift: RoleDrift?
        /// The median run. It is present only with `--report FILE.html` and up to 24 servers.
        @OmittedIfNil package private(set) var example: Example?
        /// The user's reason, which may be empty, if the risk is accepted.
        @OmittedIfNil package private(set) var accepted: String?
    }

    package struct EventWithFix: Codable, Sendable {
        /// The number of the step that helps.
        package let step: Int
        /// The runs in which the cluster survives with the fix.
        package let survived: ShareValue
        /// The downtime with the fix, in ms.
        package let downtime: DurationSummary
        /// The event's status after the whole plan.
        @OmittedIfNil package private(set) var status: EventStatus?
        /// The problem that is left, or the reason why the downtime may exceed the limit, as a clause.
        @OmittedIfNil package private(set) var remark: String?
    }
}

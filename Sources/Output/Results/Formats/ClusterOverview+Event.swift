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
        package var words: String
        /// The worst worker or zone.
        package var subject: String?
        /// All workers or zones with a similar result.
        package var subjects: [String]
        /// The number of subjects with a similar result.
        package var alike: Int
        /// The total number of subjects.
        package var of: Int
        package var status: Status
        @Inline package var verdict: VerdictValue
        /// The runs in which the cluster survives.
        package var survived: ShareValue
        /// The downtime, in ms.
        package var downtime: DurationSummary
        /// The way in which the downtime ends. It is `never` if kubectl hangs.
        package var ends: Ending
        /// The downtime that `status` allows, in ms. The `verdict` has no such limit.
        package var limit: Double
        /// The runs that recover, but leave some master without a replica in sync.
        package var withoutReplica: ShareValue
        /// The runs that recover, but leave some pod waiting for a worker.
        package var withoutPod: ShareValue
        /// The runs that lose some shard's keys, whether or not the cluster recovers.
        package var withoutKeys: ShareValue?
        /// The most shards that lose all their keys in a run; nil if none does.
        @OmittedIfNil package var lostShards: Int?
        /// The mean number of acknowledged writes that a run loses; nil if that rounds to 0.
        @OmittedIfNil package var lostWrites: Double?
        /// True if it is a WARN only because it leaves a layout in which the loss of a worker or zone is fatal.
        @OmittedIfNil package var onlyDrifts: Bool?
        /// True if other roles could change the verdict.
        package var dependsOnRoles: Bool
        package var then: OperatorAction?
        /// The result after the step that helps.
        @OmittedIfNil package var fix: EventWithFix?
        /// The median time until every server is back in sync, in ms.
        @OmittedIfNil package var restoredAfter: Double?
        /// The number of subjects that were not simulated, because similar ones were.
        @OmittedIfNil package var notSimulated: Int?
        /// The state that it leaves, or the action that ends it, as a clause.
        @OmittedIfNil package var consequence: String?
        @OmittedIfNil package var diagnosis: Diagnosis?
        @OmittedIfNil package var drift: RoleDrift?
        /// The median run. It is present only with `--report FILE.html` and up to 24 servers.
        @OmittedIfNil package var example: Example?
        /// The user's reason, which may be empty, if the risk is accepted.
        @OmittedIfNil package var accepted: String?

        package init(
            id: String, words: String, subject: String? = nil, subjects: [String], alike: Int, of: Int, status: Status,
            verdict: VerdictValue, survived: ShareValue, downtime: DurationSummary, ends: Ending, limit: Double,
            withoutReplica: ShareValue, withoutPod: ShareValue, withoutKeys: ShareValue? = nil, lostShards: Int? = nil,
            onlyDrifts: Bool? = nil, dependsOnRoles: Bool, then: OperatorAction? = nil, fix: EventWithFix? = nil,
            restoredAfter: Double? = nil, notSimulated: Int? = nil, consequence: String? = nil, drift: RoleDrift? = nil,
            example: Example? = nil, accepted: String? = nil
        ) {
            self.id = id
            self.words = words
            self.subject = subject
            self.subjects = subjects
            self.alike = alike
            self.of = of
            self.status = status
            self.verdict = verdict
            self.survived = survived
            self.downtime = downtime
            self.ends = ends
            self.limit = limit
            self.withoutReplica = withoutReplica
            self.withoutPod = withoutPod
            self.withoutKeys = withoutKeys
            self.lostShards = lostShards
            self.onlyDrifts = onlyDrifts
            self.dependsOnRoles = dependsOnRoles
            self.then = then
            self.fix = fix
            self.restoredAfter = restoredAfter
            self.notSimulated = notSimulated
            self.consequence = consequence
            self.drift = drift
            self.example = example
            self.accepted = accepted
        }
    }

    package struct EventWithFix: Codable, Sendable {
        /// The number of the step that helps.
        package var step: Int
        /// The runs in which the cluster survives with the fix.
        package var survived: ShareValue
        /// The downtime with the fix, in ms.
        package var downtime: DurationSummary
        /// The event's status after the whole plan.
        @OmittedIfNil package var status: Status?
        /// The problem that is left, or the reason why the downtime may exceed the limit, as a clause.
        @OmittedIfNil package var remark: String?

        package init(
            step: Int, survived: ShareValue, downtime: DurationSummary, status: Status? = nil, remark: String? = nil
        ) {
            self.step = step
            self.survived = survived
            self.downtime = downtime
            self.status = status
            self.remark = remark
        }
    }
}

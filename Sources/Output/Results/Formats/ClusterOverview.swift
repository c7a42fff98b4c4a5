/// One cluster of an overview. Times are ms.
package struct ClusterOverview: Codable, Sendable {
    /// The first word of a line in the overview, from best to worst. `unknown` is shown as `?`.
    package enum Status: String, Codable, Sendable, CaseIterable { case ok, close, unknown, warn, down }

    package struct Counts: Codable, Sendable {
        /// The number of DOWN lines.
        package var down: Int
        /// The number of WARN lines.
        package var warn: Int
        /// The number of CLOSE lines.
        package var close: Int
        /// The number of OK lines.
        package var ok: Int
        /// The number of lines for which the input does not show enough.
        package var unknown: Int
        /// Accepted risks, which the other counts leave out.
        @OmittedIfNil package var accepted: Int?
    }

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
        @OmittedIfNil package var drift: RoleDrift?
        /// The median run. It is present only with `--report FILE.html` and up to 24 servers.
        @OmittedIfNil package var example: Example?
        /// The user's reason, which may be empty, if the risk is accepted.
        @OmittedIfNil package var accepted: String?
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
    }

    /// The verdict for all faults of one kind.
    package struct Kind: Codable, Sendable {
        /// The event's ID for `--fail-on`.
        package var id: String
        @Inline package var verdict: VerdictValue
        /// True if the event was simulated.
        package var simulated: Bool
        /// The verdict as a clause, if no event shows it and the fault was not found to be survived.
        @OmittedIfNil package var remark: String?
        /// The status of the remark.
        @OmittedIfNil package var status: Status?
        /// The user's reason, which may be empty, if the remark's risk is accepted.
        @OmittedIfNil package var accepted: String?
    }

    /// The loss of one worker or zone.
    package struct Loss: Codable, Sendable {
        /// The worker or zone that is lost.
        package var name: String
        @Inline package var verdict: VerdictValue
        /// The probability that all slots accept writes again, with their keys.
        package var survival: Double
    }

    package struct Fix: Codable, Sendable {
        /// The step's number, from 1.
        package var id: Int
        /// The change in one line.
        package var title: String
        /// The trade-off, if there is one.
        package var price: String?
        /// The condition under which the step helps, if there is one.
        package var condition: String?
        /// The commands or settings that apply the change.
        package var apply: [String]
        @OmittedIfNil package var saves: Saving?
        /// Its name for `--skip` and `--with`.
        @OmittedIfNil package var key: String?
        /// Why the plan needs it, in a sentence.
        @OmittedIfNil package var benefit: String?
    }

    /// The write downtime that consecutive steps save on top of the earlier ones. It is stored on the last of them.
    package struct Saving: Codable, Sendable {
        /// The minutes saved per year. All savings add up to the difference that the plan makes.
        package var minutesPerYear: Double
        /// The numbers of the steps that share the saving.
        package var steps: [Int]
    }

    package struct Application: Codable, Sendable {
        /// The name of the client preset.
        package var client: String
        /// The time until the client writes again, in ms.
        package var back: DurationSummary
        @OmittedIfNil package var cure: ClientCure?
    }

    /// The applications' connections, as CLIENT LIST shows them.
    package struct Connections: Codable, Sendable {
        /// The libraries in use, each with its version.
        package var libraries: [String]
        /// The libraries in use that have no preset.
        package var withoutModel: [String]
        /// The number of connections that name no library.
        package var unidentified: Int
    }

    package struct Growth: Codable, Sendable {
        /// The limit, as text.
        package var what: String
        /// The multiple of today's keys, reads and writes that reaches the limit; nil above a million.
        package var factor: Double?
        /// The months until the limit is reached; nil beyond 50 years.
        package var months: Double?
        /// The kind of limit, such as `memory`.
        @OmittedIfNil package var resource: String?
        /// False if nothing enforces the limit, as with a memory request or the size of an NFS volume.
        @OmittedIfNil package var enforced: Bool?
    }

    /// The cluster's name.
    package var name: String
    /// The result in one sentence.
    package var headline: String
    /// `kubernetes`, or `processes` for servers on hosts.
    package var platform: ResultHeader.Platform
    package var roles: RoleSource
    /// The number of events with each status. The capacity line counts too, unless it is OK.
    package var counts: Counts
    /// The number of masters.
    package var masters: Int
    /// The number of servers.
    package var servers: Int
    /// The number of workers or hosts.
    package var machines: Int
    /// The result of each failure and maintenance event.
    package var events: [Event]
    /// The steps of the plan.
    package var fixes: [Fix]
    /// The recovery of each client library after a master hangs.
    package var applications: [Application]
    /// The first capacity limit; nil without a workload.
    package var growth: Growth?
    /// The number of settings that are estimates.
    package var guesses: Int
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    @OmittedIfNil package var verdicts: [Kind]?
    /// The verdict for the loss of each worker.
    @OmittedIfNil package var workers: [Loss]?
    /// The verdict for the loss of each zone.
    @OmittedIfNil package var zones: [Loss]?
    /// The unknown facts that leave some verdict undecided.
    @OmittedIfNil package var missing: [EvidenceGap]?
    /// The facts that are assumed to be normal.
    @OmittedIfNil package var assumed: [EvidenceGap]?
    /// The 5th and 95th percentile of the downtime when a master crashes, in ms.
    @OmittedIfNil package var crashDowntime: Bounds?
    @OmittedIfNil package var year: YearSummary?
    /// The problems that `check` finds in the input; nil with `--no-advice`.
    @OmittedIfNil package var problems: [String]?
    @OmittedIfNil package var slo: Objective?
    @OmittedIfNil package var topology: Topology?
    /// The nearest capacity limits, of which `growth` is the most urgent; nil without a workload.
    @OmittedIfNil package var limits: [Growth]?
    /// The workload up to which each event is survived, the nearest first.
    @OmittedIfNil package var breakingPoints: [EventLimit]?
    @OmittedIfNil package var plan: PlanSummary?
    /// Sentences for the owner of a cache; nil for other clusters.
    @OmittedIfNil package var cache: String?
    /// The reason, which may be empty, if lost keys are accepted.
    @OmittedIfNil package var acceptedLostKeys: String?
    /// The command that keeps the cluster green in CI; nil unless nothing is left to fix.
    @OmittedIfNil package var keepGreen: String?
    /// The number of workers that could take a pod but have none; nil if there is no such worker.
    @OmittedIfNil package var emptyWorkers: Int?
    /// The longest wait of each client library in a rolling restart.
    @OmittedIfNil package var restartWaits: [ClientWait]?
    /// The same after the plan; nil if it has no steps.
    @OmittedIfNil package var restartWaitsAfterPlan: [ClientWait]?
    @OmittedIfNil package var connections: Connections?
}

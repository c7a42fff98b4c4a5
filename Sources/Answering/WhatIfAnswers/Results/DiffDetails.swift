package import ClusterAnswers
package import Documents

// Parts of `DiffResult`. The words of a `what-if` question are its command-line arguments, and it has an alternative
// for each value to try, as in `timeout=1s,2s`. A step is a fix that the planner can make, such as `hook`. The gate is
// the set of conditions of `--fail-on`.

extension DiffResult {
    /// A row of the table that shows both versions side by side.
    package struct Figure: Codable, Sendable {
        package enum Kind: String, CaseIterable, Codable, Sendable {
            case load, event, year, goal, limit, tradeOff, resource
        }

        /// The figure of one version.
        package struct Cell: Codable, Sendable {
            /// The figure in a few words.
            package var text: String
            /// The median downtime of an event in ms, a figure of the year, the multiple of the workload that reaches
            /// the first limit, or a count. It is nil if there is no number, as for downtime that does not end.
            @OmittedIfNil package var value: Double?
            /// The effect of an event, as the predicate of a sentence.
            @OmittedIfNil package var effect: String?
            /// More about it, such as the state that an event leaves.
            @OmittedIfNil package var detail: String?
            /// Whether the overview calls the event DOWN.
            @OmittedIfNil package var isDown: Bool?
            /// The time until the first limit is reached, if the workload grows.
            @OmittedIfNil package var months: Double?
            @OmittedIfNil package var diagnosis: Diagnosis?
            /// An event's `text` without the remarks that a brief answer makes once for all events.
            @OmittedIfNil package var brief: String?
            /// The lasting damage of an event in a few words.
            @OmittedIfNil package var harm: String?
            /// The mean number of acknowledged writes that an event loses.
            @OmittedIfNil package var lostWrites: Double?
            /// The p99 of an event's downtime in ms, or the longest with fewer than 100 runs.
            @OmittedIfNil package var tail: Double?
            /// Only `what-if` has it, for the events that were named.
            @OmittedIfNil package var range: LikelyDowntime?
            /// True if facts that the input lacks could change the event's verdict.
            @OmittedIfEmpty package var isUndecided: Bool = false
        }

        package static let firstLimitID: String = "firstLimit"
        package static let falseFailoversID: String = "falseFailovers"
        package static let lostWritesID: String = "writesLost"
        package static let unconfirmedWritesID: String = "unconfirmedWrites"
        package static let busiestThreadID: String = "busiestThread"
        package static let monthlyCostID: String = "monthlyCost"
        package static let failedRequestsID: String = "failedRequests"
        package static let lostRequestsID: String = "lostRequests"
        package static let otherShardsID: String = "otherShards"
        package static let survivorsID: String = "survivors"
        package static let resyncSurvivorsID: String = "survivorsInResync"
        /// The costs that are shown for an event that the user has asked about, even if they don't change.
        package static let costsOfEvent: [String] = [
            lostWritesID, "shardsDown", failedRequestsID, survivorsID, resyncSurvivorsID,
        ]

        /// The ID of an event, a figure of the year or a limit, or `firstLimit`. `what-if` adds `falseFailovers`,
        /// `shardsDown`, `writesLost`, `unconfirmedWrites` (ms), `tiedPods`, `workers` and `servers`, and for the load
        /// `latency` (ms), `busiestThread` (a fraction), `highestTraffic` (per second) and `eviction` (months).
        /// A question about one event adds `failedRequests`, and the latency of `survivors` and `survivorsInResync`
        /// (ms). With `demand.prices`, there is `monthlyCost`, and with `--slo`, `slo`. With `demand.client`, there is
        /// `lostRequests`, or `lostRequests.EVENT` for several events. A question about the loss of a shard adds
        /// `otherShards` (ms).
        package var id: String
        /// The kind of figure. No gate judges a `goal`, a `tradeOff` or a `resource`, and of the `load` only a stated
        /// target.
        package var kind: Kind
        /// The display text.
        package var words: String
        /// The figure without the change.
        package var before: Cell
        /// The figure with the change.
        package var after: Cell
        /// False if the two differ only by chance, or very little.
        package var differs: Bool
        /// The direction of the change; nil if it has none.
        @OmittedIfNil package var verdict: Change.Direction?
        /// True if an event's median improves, but its slowest runs get clearly worse. It then has no direction.
        @OmittedIfEmpty package var hasLongerTail: Bool = false
        /// The estimated setting from which most of the figure comes, as a key of `--set`.
        @OmittedIfNil package var estimate: String?
        /// The reason for the figure or its change, as a clause. An event has a `diagnosis` in each cell instead.
        @OmittedIfNil package var cause: String?
        /// What to do if the figure is too high, as a sentence.
        @OmittedIfNil package var advice: String?
    }

    /// The change that `what-if` was asked about.
    package struct Alternative: Codable, Sendable {
        package struct Setting: Codable, Sendable {
            /// The name of a setting, or the ID of a step.
            package let name: String
            /// Today's value; nil for a step, or if the input does not state it.
            @OmittedIfNil package private(set) var before: String?
            /// The new value, or the title of a step.
            package let after: String
        }

        /// Its name, or the words that tell it from the other alternatives; empty if the question has no change.
        package let label: String
        /// The words that all of several alternatives have.
        package private(set) var shared: [String] = []
        /// The changes and steps of a design, as they were typed; omitted if the question has no `vs` and no name.
        @OmittedIfNil package private(set) var design: String?
        /// Each change as it was understood.
        package let settings: [Setting]
        /// The choices that Rehearse made, as clauses.
        package let assumptions: [String]
        /// The IDs of the events to which the answer is narrowed; empty if it covers all.
        package let events: [String]
        /// The events that get worse besides those that were asked about. They are in `changes` too.
        package private(set) var otherRegressions: [Change] = []
        /// The facts that the input lacks to decide some event, as clauses.
        package private(set) var missing: [String] = []
        /// The reason why the changed cluster can't run. Nothing is simulated then.
        @OmittedIfNil package private(set) var obstacle: String?
        /// The command that the answer suggests.
        @OmittedIfNil package private(set) var next: String?
        /// True for the one of several alternatives that the suggested command follows.
        @OmittedIfEmpty package private(set) var isNext: Bool = false
        /// True for that alternative if the advice is to take none of them.
        @OmittedIfEmpty package private(set) var keepsToday: Bool = false
        /// True for that alternative if the advice is to take it.
        @OmittedIfEmpty package private(set) var isChosen: Bool = false
        @OmittedIfNil package private(set) var fix: EventFix?
        /// The remarks that a brief answer shows besides the figures and their causes.
        @OmittedIfNil package private(set) var remarks: [AnswerNote]?
        /// The peak of the cluster without the change, as a multiple of its normal load; omitted if it has none.
        @OmittedIfNil package private(set) var peak: Double?

        /// The servers on each worker without the change, and with it.
        @OmittedIfNil package private(set) var layoutBefore: ClusterOverview.Topology? = nil
        @OmittedIfNil package private(set) var layout: ClusterOverview.Topology? = nil
        /// The mistake in today's configuration that keeps the cluster from working, as a clause.
        @OmittedIfNil package private(set) var defect: String? = nil
        /// The reason why a pod of today's cluster may not come back from a restart, as a clause.
        @OmittedIfNil package private(set) var restartRisk: String? = nil
        /// The downtime that `--slo` allows, in minutes per year.
        @OmittedIfNil package private(set) var allowedMinutes: Double? = nil

        /// The name of the cluster without the change. Its peak is not the load of today.
        package var baseline: String { peak == nil ? "today" : label.isEmpty ? "at the peak" : "before" }
    }
}

extension [DiffResult.Cluster] {
    /// Groups consecutive entries with the same name. In `what-if`, each group has the alternatives of one cluster.
    package var byName: [[DiffResult.Cluster]] {
        reduce(into: []) { groups, cluster in
            if groups.last?.first?.name == cluster.name {
                groups[groups.count - 1].append(cluster)
            } else {
                groups.append([cluster])
            }
        }
    }
}

extension DiffResult.Figure {
    /// It counts the requests that the user's own application loses in some event.
    var isOfApplication: Bool { id.hasPrefix(Self.lostRequestsID) }
}

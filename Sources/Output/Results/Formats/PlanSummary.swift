// A plan is the list of changes that Rehearse recommends so that a cluster meets a goal, such as surviving the loss of
// any worker. Results list its steps as `ClusterOverview.Fix`.

/// The facts about a plan besides its steps.
package struct PlanSummary: Codable, Sendable {
    /// A condition of the goal that the plan does not meet.
    package struct Leftover: Codable, Sendable {
        /// The event's ID, or `availability`.
        package var id: String
        package var status: ClusterOverview.Status
        /// The problem that remains, as text.
        package var finding: String
        /// Why no step removes it.
        package var reason: String

        package init(id: String, status: ClusterOverview.Status, finding: String, reason: String) {
            self.id = id
            self.status = status
            self.finding = finding
            self.reason = reason
        }
    }

    /// A step that is not in the plan, and that `--with` adds.
    package struct Offer: Codable, Sendable {
        /// The step's name for `--with`.
        package var key: String
        /// The change in one line.
        package var title: String
        /// Its benefit and its cost, in a sentence.
        package var effect: String

        package init(key: String, title: String, effect: String) {
            self.key = key
            self.title = title
            self.effect = effect
        }
    }

    /// The conditions of `--goal`; empty for the default goal.
    package var goal: [String]
    /// True if the cluster meets the goal after the plan.
    package var meetsGoal: Bool
    /// The year after the plan.
    package var year: YearSummary?
    package var left: [Leftover]
    /// How far today's workers get, if the plan adds workers.
    package var withoutNewWorkers: String?
    /// The next safer step.
    package var safer: Offer?
    /// The optional steps that have a trade-off.
    package var offers: [Offer]
    /// The restarts and the downtime that applying the plan causes.
    package var rollout: String?
    /// The simulated duration of `rehearse apply`, without manual steps.
    package var rolloutSeconds: Double?
    /// The downtime in the worst of its simulated runs.
    package var rolloutDowntimeSeconds: Double?
    /// The longest wait of each client library in those runs.
    @OmittedIfNil package var rolloutClients: [ClientWait]?
    /// Remarks on the plan.
    package var notes: [String]
    /// The small regressions that the plan accepts in order to end a DOWN, and the conditions of its result.
    @OmittedIfNil package var cautions: [String]?

    package init(
        goal: [String] = [], meetsGoal: Bool = false, year: YearSummary? = nil, left: [Leftover] = [],
        withoutNewWorkers: String? = nil, safer: Offer? = nil, offers: [Offer] = [], rollout: String? = nil,
        rolloutSeconds: Double? = nil, rolloutDowntimeSeconds: Double? = nil, rolloutClients: [ClientWait]? = nil,
        notes: [String] = [], cautions: [String]? = nil
    ) {
        self.goal = goal
        self.meetsGoal = meetsGoal
        self.year = year
        self.left = left
        self.withoutNewWorkers = withoutNewWorkers
        self.safer = safer
        self.offers = offers
        self.rollout = rollout
        self.rolloutSeconds = rolloutSeconds
        self.rolloutDowntimeSeconds = rolloutDowntimeSeconds
        self.rolloutClients = rolloutClients
        self.notes = notes
        self.cautions = cautions
    }
}

package struct GateResult: Codable, Sendable {
    /// True if all conditions are met.
    package var passed: Bool
    /// The result of each condition.
    package var conditions: [GateCondition]

    package init(passed: Bool, conditions: [GateCondition]) {
        self.passed = passed
        self.conditions = conditions
    }
}

package struct SlowRun: Codable, Sendable {
    /// The run's number.
    package var run: Int
    /// The worker, zone or master that it hits.
    package var subject: String?
    /// Its downtime, in ms; null if it does not end.
    package var downtime: Double?
    /// The command that shows it step by step.
    package var command: String?

    package init(run: Int, subject: String? = nil, downtime: Double? = nil, command: String? = nil) {
        self.run = run
        self.subject = subject
        self.downtime = downtime
        self.command = command
    }
}

package struct GateCondition: Codable, Sendable {
    package enum Outcome: String, CaseIterable, Codable, Sendable {
        case passed, undecided
        case failed = "FAILED"
    }

    /// The condition's ID, such as `lose-worker`.
    package var id: String
    /// The cluster's name.
    package var cluster: String
    /// Whether the condition is met.
    package var verdict: Outcome
    /// The result as text.
    package var found: String
    /// The limit as text.
    package var allowed: String
    /// The way in which the cluster fails, such as `noQuorum`.
    @OmittedIfNil package var harm: String?
    /// The facts that would decide an undecided condition.
    @OmittedIfEmpty package var needs: [EvidenceGap] = []
    /// The number of runs behind the verdict.
    @OmittedIfNil package var runs: Int?
    /// Up to ten runs that exceed the limit, slowest first, if they are the reason why the condition does not pass.
    @OmittedIfEmpty package var slowRuns: [SlowRun] = []

    package init(
        id: String, cluster: String, verdict: Outcome, found: String, allowed: String, harm: String? = nil,
        needs: [EvidenceGap] = [], runs: Int? = nil
    ) {
        self.id = id
        self.cluster = cluster
        self.verdict = verdict
        self.found = found
        self.allowed = allowed
        self.harm = harm
        self.needs = needs
        self.runs = runs
    }
}

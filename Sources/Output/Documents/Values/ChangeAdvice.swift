/// The one change that helps most. At most one of the two fields is set.
package struct ChangeAdvice: Codable, Sendable {
    /// The change that helps most, simulated with the same random numbers; nil if nothing helps.
    package var bestChange: AdvisedChange?
    /// Replaces `bestChange`, which programs act on, if the input does not show that the masters have replicas. To get
    /// `bestChange` back, add CLUSTER NODES or `--set cluster.replicas-per-master=1`.
    @OmittedIfNil package var conditionalChange: AdvisedChange?

    package init(bestChange: AdvisedChange? = nil, conditionalChange: AdvisedChange? = nil) {
        self.bestChange = bestChange
        self.conditionalChange = conditionalChange
    }

    package var change: AdvisedChange? { bestChange ?? conditionalChange }
}

/// A change, with the measure that it improves.
package struct AdvisedChange: Codable, Sendable {
    package enum Unit: String, CaseIterable, Codable, Sendable { case ms, share, amount }

    /// The condition of a conditional change.
    @OmittedIfNil package var onlyIf: String?
    /// The change, and any trade-off.
    package var title: String
    /// The quantity that the change improves.
    package var measure: String
    /// The unit of `before` and `after`. A `share` is a fraction, which is exact if its interval has equal ends.
    package var unit: Unit
    /// The value without the change.
    package var before: EstimateValue
    /// The value with the change.
    package var after: EstimateValue
    /// The commands or settings that apply it.
    package var apply: [String]
    /// A command that gives more detail. `FILE` in it means the piped input, saved as a file.
    @OmittedIfNil package var command: String?
    /// The downtime of the pictured run with the change, in ms; null if it is infinite.
    @OmittedIfNil package var outage: Nullable<Double>?
    /// The scene of the same run with the change. Only `run` has it.
    @OmittedIfNil package var picture: Scene?

    package init(
        onlyIf: String? = nil, title: String, measure: String, unit: Unit, before: EstimateValue, after: EstimateValue,
        apply: [String], command: String? = nil, outage: Nullable<Double>? = nil, picture: Scene? = nil
    ) {
        self.onlyIf = onlyIf
        self.title = title
        self.measure = measure
        self.unit = unit
        self.before = before
        self.after = after
        self.apply = apply
        self.command = command
        self.outage = outage
        self.picture = picture
    }
}

/// The commands with which an operator ends a fault that does not end by itself.
package struct OperatorAction: Codable, Sendable {
    /// The action if the event hits one particular worker or zone.
    package struct ForSubject: Codable, Sendable {
        /// The worker or zone.
        package var subject: String
        /// The action in one line.
        package var title: String
        /// The commands to run; empty if none helps.
        package var commands: [String]

        package init(subject: String, title: String, commands: [String]) {
            self.subject = subject
            self.title = title
            self.commands = commands
        }
    }

    /// The action in one line.
    package var title: String
    /// The commands to run.
    package var commands: [String]
    /// The action's risk, if it has one.
    package var risk: String?
    /// The time of the action, in ms after the fault.
    package var at: Double
    /// The runs in which the cluster recovers after the action.
    package var recovered: ShareValue
    /// The downtime since the fault, in ms.
    package var outage: DurationSummary
    /// The setting that adds the action to the scenario.
    package var setting: String?
    /// The action for each worker or zone, if the event can hit any of several. `commands` is then a script that
    /// chooses among them by the variable AFFECTED.
    @OmittedIfNil package var bySubject: [ForSubject]?

    package init(
        title: String, commands: [String], risk: String? = nil, at: Double, recovered: ShareValue,
        outage: DurationSummary, setting: String? = nil, bySubject: [ForSubject]? = nil
    ) {
        self.title = title
        self.commands = commands
        self.risk = risk
        self.at = at
        self.recovered = recovered
        self.outage = outage
        self.setting = setting
        self.bySubject = bySubject
    }
}

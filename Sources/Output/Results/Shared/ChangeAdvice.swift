/// The one change that helps most. At most one of the two fields is set.
package struct ChangeAdvice: Codable, Sendable {
    package var bestChange: AdvisedChange?
    /// A change that helps only under an unverified condition. It has its own key because programs act on `bestChange`.
    @OmittedIfNil package var conditionalChange: AdvisedChange?

    package init(bestChange: AdvisedChange?, conditionalChange: AdvisedChange? = nil) {
        self.bestChange = bestChange
        self.conditionalChange = conditionalChange
    }

    package var change: AdvisedChange? { bestChange ?? conditionalChange }
}

/// A change, with the measure that it improves.
package struct AdvisedChange: Codable, Sendable {
    package enum Unit: String, Codable, Sendable { case ms, share, amount }

    /// The condition of a conditional change.
    @OmittedIfNil package var onlyIf: String?
    package var title: String
    package var measure: String
    package var unit: Unit
    package var before: EstimateValue
    package var after: EstimateValue
    /// The commands or settings that apply it.
    package var apply: [String]
    /// A command that gives more detail.
    @OmittedIfNil package var command: String?
    /// The downtime of the pictured run with the change, in ms.
    @OmittedIfNil package var outage: Nullable<Double>?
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
    package var title: String
    package var commands: [String]
    package var risk: String?
    /// The time of the action, in ms after the fault.
    package var at: Double
    package var recovered: ShareValue
    package var outage: DurationSummary
    package var setting: String?

    package init(
        title: String, commands: [String], risk: String?, at: Double, recovered: ShareValue, outage: DurationSummary,
        setting: String?
    ) {
        self.title = title
        self.commands = commands
        self.risk = risk
        self.at = at
        self.recovered = recovered
        self.outage = outage
        self.setting = setting
    }
}

/// A change that was evaluated.
package struct ProposedChange: Codable, Sendable {
    /// The change as evaluated on its own.
    @Inline package var alone: ChangeTrial
    /// For a step of a plan with several: the difference that it makes to the other steps.
    @OmittedIfNil package var afterEarlierSteps: ChangeTrial?

    package init(alone: ChangeTrial, afterEarlierSteps: ChangeTrial? = nil) {
        self.alone = alone
        self.afterEarlierSteps = afterEarlierSteps
    }
}

/// The simulated effects of a change, and the verdict on it.
package struct ChangeTrial: Codable, Sendable {
    package struct Measure: Codable, Sendable {
        package enum Effect: String, Codable, Sendable { case better, worse, none }

        package var name: String
        package var unit: AdvisedChange.Unit
        package var effect: Effect
        package var before: EstimateValue
        package var after: EstimateValue

        package init(
            name: String, unit: AdvisedChange.Unit, effect: Effect, before: EstimateValue, after: EstimateValue
        ) {
            self.name = name
            self.unit = unit
            self.effect = effect
            self.before = before
            self.after = after
        }
    }

    package var kind: String
    package var title: String
    /// In words, such as "helps at a price".
    package var verdict: String
    package var advised: Bool?
    /// The workers that are single points of failure after the change.
    package var dangerous: [String]
    /// Its position in the plan, from 1; nil if it is not a step.
    package var step: Int?
    package var problems: [String]?
    package var tradeOff: String?
    package var outlook: String
    package var reservation: String?
    package var apply: [String]
    package var measures: [Measure]
    /// Its name for `--skip` and `--with`.
    @OmittedIfNil package var key: String?
    /// Why the plan needs it, in a sentence.
    @OmittedIfNil package var benefit: String?

    package init(
        kind: String, title: String, verdict: String, advised: Bool?, dangerous: [String], step: Int?,
        problems: [String]?, tradeOff: String?, outlook: String, reservation: String?, apply: [String],
        measures: [Measure]
    ) {
        self.kind = kind
        self.title = title
        self.verdict = verdict
        self.advised = advised
        self.dangerous = dangerous
        self.step = step
        self.problems = problems
        self.tradeOff = tradeOff
        self.outlook = outlook
        self.reservation = reservation
        self.apply = apply
        self.measures = measures
    }

    /// Older results lack `advised`, and say it only in the verdict's words.
    package var isAdvised: Bool { advised ?? ["helps", "would help"].contains(where: verdict.hasPrefix) }
}

/// A change that was evaluated. All fields but `afterEarlierSteps` are for this change alone.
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
        package enum Effect: String, CaseIterable, Codable, Sendable { case better, worse, none }

        /// The quantity that is compared.
        package var name: String
        /// The unit of `before` and `after`. A `share` is a fraction, which is exact if its interval has equal ends.
        package var unit: AdvisedChange.Unit
        /// `better` or `worse` if the intervals don't overlap and the difference is over 10 %. A duration must also
        /// fall by 100 ms, or rise by 1 s.
        package var effect: Effect
        /// The value without the change.
        package var before: EstimateValue
        /// The value with the change.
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

    /// The kind of change.
    package var kind: String
    /// The change in one line.
    package var title: String
    /// `helps`, `helps at a price`, `makes no difference shown` or `harms`. If the input does not show that masters
    /// have replicas, the first two are `would help if` and `would help at a price if`.
    package var verdict: String
    /// True if it is a step of the plan.
    package var advised: Bool?
    /// The workers that are single points of failure after the change.
    package var dangerous: [String]
    /// Its position in the plan, from 1; nil if it is not a step.
    package var step: Int?
    /// The new findings of `check` with the change.
    package var problems: [String]?
    /// Always nil. Older results name a zone that becomes fatal in place of another.
    package var tradeOff: String?
    /// The `dangerous` workers, as text.
    package var outlook: String
    /// A caveat, if the verdict depends on estimates.
    package var reservation: String?
    /// The commands or settings that apply the change.
    package var apply: [String]
    /// The effects, from pairs of runs with the same random numbers.
    package var measures: [Measure]
    /// Its name for `--skip` and `--with`.
    @OmittedIfNil package var key: String?
    /// Why the plan needs it, in a sentence.
    @OmittedIfNil package var benefit: String?

    package init(
        kind: String, title: String, verdict: String, advised: Bool? = nil, dangerous: [String], step: Int? = nil,
        problems: [String]? = nil, tradeOff: String? = nil, outlook: String, reservation: String? = nil,
        apply: [String], measures: [Measure], key: String? = nil, benefit: String? = nil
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
        self.key = key
        self.benefit = benefit
    }

    /// Older results lack `advised`, and say it only in the verdict's words.
    package var isAdvised: Bool { advised ?? ["helps", "would help"].contains(where: verdict.hasPrefix) }
}

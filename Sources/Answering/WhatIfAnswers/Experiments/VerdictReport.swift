import ClusterAnswers
import Documents
import Experiments
import SystemModel

/// Expectations with their verdicts.
enum VerdictReport {
    static func outcome(_ verdict: Verdict) -> ExpectationOutcome {
        let kind = verdict.expectation.statistic.kind
        let estimate = verdict.estimate.map { kind.rounded($0) }
        let answer: ExpectationOutcome.Verdict =
            switch verdict.answer {
            case .met: .met
            case .missed: .missed
            case .undecided: .undecided
            }
        return ExpectationOutcome(
            expectation: "\(verdict.expectation)", verdict: answer, value: estimate?.value,
            interval: estimate?.interval,
            unit: kind.unit)
    }
}

extension PrecisionOutcome {
    init(_ reached: RunCountPlan.Reached) {
        let statistic = reached.goal.statistic
        self.init(
            goal: "\(reached.goal)", reached: reached.isReached, halfWidth: statistic.kind.rounded(reached.halfWidth),
            unit: statistic.kind.unit, relative: reached.relative?.finite(decimals: 6), statistic: "\(statistic)")
    }
}

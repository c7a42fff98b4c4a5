import SystemModel
import ModelFile
import Advice
import Assessment
import Availability
import Survival

/// Forecasts a year of failures and maintenance.
package struct AvailabilityRequest {
    /// The cluster is down already, or can't form.
    package struct NoYear: Error {
        package let condition: OverviewResult.Condition
    }

    package var gate = Gate()
    package var isStrict = false
    package var counts: EventCounts?
    /// The availability of `--slo`, a fraction.
    package var objective: Double?
    /// The years to simulate; nil for a number that suits the cluster's size.
    package var years: Int?
    /// Nil if no fixes are wanted.
    package var plan: PlanRequest?
    /// The options that affect the result, for the command that reproduces it.
    package var arguments: [String] = []
    private let options: StudyOptions

    package init(_ options: StudyOptions) { self.options = options }

    package func answer() throws -> Answer<AvailabilityResult> {
        let loaded = try options.input.loadForSimulation()
        let reader = options.input.patchReader(of: loaded, counts: counts)
        let state = ClusterState(loaded.model(withRates: counts).vouching(for: gate.vouched), isStrict: isStrict)
        guard state.hasYear else {
            throw NoYear(
                condition: .init(
                    id: AvailabilityGate.id, cluster: state.model.name, verdict: .failed,
                    found: AvailabilityGate.obstacle(state), allowed: "-"))
        }
        let options = options.withDefaultRuns(to: loaded.model)
        let report = try options.study(total: nil) { try self.report(reader, Assessment(state, $0), options) }
        return Answer(
            result: report.result,
            patch: report.plan.map { PlannedPatch(fixes: $0.plan.fixes, reader: reader, input: options.input) })
    }

    private func report(_ reader: FilePatchReader, _ assessment: Assessment, _ options: StudyOptions)
        throws(Interrupted) -> AvailabilityReport
    {
        var report = AvailabilityReport(
            study: try AvailabilityStudy(assessment, years: years), loaded: reader.loaded, options: options,
            arguments: arguments,
            target: objective ?? gate.availabilityTargets.max(), gate: gate,
            requirements: try gate.judge(assessment))
        guard let request = self.plan else { return report }
        let plan = try Planner(assessment, goal: request.goal, reader: reader).plan()
        if !plan.steps.isEmpty { report.withFixes = try report.study.expected(afterChangeTo: plan.after) }
        report.plan = PlanReport(
            plan: plan, today: assessment, reader: reader, conditions: request.conditions,
            years: report.withFixes.map { (report.study.expected, $0) })
        return report
    }
}

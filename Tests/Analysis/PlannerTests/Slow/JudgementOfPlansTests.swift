import Assessment
import Foundation
import Planning
import Survival
import TestSupport
import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import PlannerTests
@testable import Requests

@Suite("A plan weighs costs and benefits")
struct JudgementOfPlansTests {
    private func overview(of model: String, _ settings: [String] = [], _ choose: (inout PlanGoal) -> Void) throws
        -> ClusterOverview
    {
        let path = Checkout.path("models/\(model)")
        let options = StudyOptions(try ClusterInput([path], overrides: settings), runs: 12, threads: 2)
        var survey = OverviewSurvey(options: options, scope: .everything)
        choose(&survey.request.goal)
        return try survey.answer().result.clusters[0]
    }

    @Test func aDifferenceWithinTheSamplingErrorIsNone() {
        let (old, kind) = (SampledFigure(24, low: 22, high: 27), SampledFigure.Kind.downtime(of: .drain, limit: 1))
        #expect(!SampledFigure(30, low: 26, high: 33).isWorse(than: old, as: kind))
        #expect(SampledFigure(30, low: 28, high: 33).isWorse(than: old, as: kind))
        #expect(!SampledFigure(0.9).isWorse(than: SampledFigure(0.1), as: kind))
    }

    @Test func aSmallCostDoesNotVetoTheEndOfADown() throws {
        let cluster = try overview(of: "valkey-three-zones") { goal in
            (goal.events, goal.gated) = ([.loseZone], [.loseZone])
            goal.skipped = [.failback, .shutdownFailover, .handOver, .dataBeforeNext]
        }
        #expect(cluster.fixes.map(\.key) == ["replicate"] && cluster.plan?.meetsGoal == true)
    }

    @Test func manifestsWithoutRolesGetAStepThatChoosesThem() throws {
        let cluster = try overview(of: "session-cache/kubernetes", ["demand.keys=30k"]) { $0.events = [.loseWorker] }
        #expect(cluster.fixes.contains { $0.key == "roles" } && cluster.plan?.meetsGoal == true)
        #expect(cluster.plan?.cautions.isEmpty == false)
        #expect(cluster.verdicts?.first { $0.id == "lose-zone" }?.remark == nil)
    }
}

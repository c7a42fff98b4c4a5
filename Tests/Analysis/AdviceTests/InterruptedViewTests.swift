import Documents
import Requests
import Testing

@testable import ClusterAnswers

@Suite("An interrupted study claims nothing that it has not simulated")
struct InterruptedViewTests {
    private struct InterruptedHost: StudyHost {
        var isInterrupted: Bool { true }
        func report(_ message: String) {}
        func willSimulate(context: String) {}
        func progress(total: Int?, unit: String) -> (any ProgressDisplay)? { nil }
        func show(_ update: StudyUpdate) {}
    }

    private let options: StudyOptions

    init() throws {
        options = StudyOptions(try ClusterInput(["\(Models.directory)/valkey-three-zones"], host: InterruptedHost()))
    }

    @Test func overview() throws {
        let answer: Answer<OverviewResult> = try OverviewSurvey(options: options, scope: .everything).answer()
        #expect(!answer.isComplete && !answer.result.complete && answer.patch == nil)
        let cluster: ClusterOverview = try #require(answer.result.clusters.first)
        #expect(cluster.events.isEmpty && cluster.fixes.isEmpty)
        #expect(cluster.headline.hasPrefix("interrupted, with ") && cluster.headline.hasSuffix("not simulated"))
    }
}

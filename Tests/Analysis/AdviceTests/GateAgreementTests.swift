import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import Requests

@Suite("The table of events agrees with the gate")
struct GateAgreementTests {
    @Test(arguments: [("kill-master:1s", EventStatus.warn, 1000.0), ("kill-master:60s", .ok, 15000)])
    func slowEvent(condition: String, status: EventStatus, limit: Double) throws {
        var survey = OverviewSurvey(options: try StudyOptions(model: "valkey-three-zones", runs: 4), scope: .gate)
        survey.gate = try Gate(condition, file: nil)
        let result = try survey.answer().result
        let event = try #require(result.clusters[0].events.first)
        #expect(event.status == status && event.limit == limit)
        #expect(result.gate?.passed == (status == .ok))
    }
}

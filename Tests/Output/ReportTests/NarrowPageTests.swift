import Testing

@testable import ClusterAnswers
@testable import Documents

@Suite("Pages for a terminal of 80 columns")
struct NarrowPageTests {
    @Test("A timeline has its main events, and the lines of CLUSTER NODES only on request")
    func timeline() throws {
        var result = try Samples.pinned("timeline", as: TimelineResult.self)
        let brief = result.document.text(isWide: false).markdown
        for event in ["FAULT", "WRITES STOP", "(PFAIL)", "(FAIL)", "wins the election", "WRITES RESUME"] {
            #expect(brief.contains(event), "\(event)")
        }
        #expect(!brief.contains("myself,") && result.document.text(isWide: true).markdown.contains("myself,"))
        result = try result.setting("story", to: Array(repeatElement(result.story, count: 30).joined()))
        #expect(BriefStory(result: result).table.rows.count < 20)
    }
}

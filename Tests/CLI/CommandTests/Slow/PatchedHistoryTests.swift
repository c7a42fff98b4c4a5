import Foundation
import Testing

@testable import CommandTests

@Suite("A history describes today's cluster, also in the preview of a patch")
struct PatchedHistoryTests {
    @Test("A larger backlog in a patch folder does not change the forecast of the keys")
    func backlog() throws {
        let scratch = try Scratch()
        try scratch.write(
            "rehearse.patch", "apiVersion: rehearse/v1\nkind: Patch\nsettings: [repl-backlog-size=200mb]\n")
        let patches: [[String]] = [[], [scratch.url.path]]
        let forecasts: [Substring] = try patches.map { (patch: [String]) throws -> Substring in
            let result = try Tool.run(
                ["capacity", "models/growing-shop"] + patch + ["--in", "12months", "--runs", "2", "-o", "wide"],
                environment: ["SOURCE_DATE_EPOCH": "1798675200"])
            let forecast: Substring? = result.output.firstMatch(of: /By then: [\d,]+ keys/)?.output
            return try #require(forecast, "\(result.errors)")
        }
        #expect(forecasts[0] == forecasts[1])
    }
}

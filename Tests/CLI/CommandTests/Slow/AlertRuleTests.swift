import Foundation
import Testing

@testable import CommandTests

@Suite("The shipped alerts and dashboard")
struct AlertRuleTests {
    private func text(_ name: String) throws -> String {
        try String(contentsOf: Tool.package.appending(path: "packaging/watch/\(name)"), encoding: .utf8)
    }

    @Test(
        "promtool passes the rules' tests",
        .enabled(
            if: FileManager.default.isExecutableFile(atPath: "/usr/bin/promtool"), "NO PROMTOOL: install prometheus"))
    func promtool() throws {
        let result = try Tool.shell("promtool test rules packaging/watch/alerts-test.yaml")
        #expect(result.status == 0, "\(result.output) \(result.errors)")
    }

    @Test("Every rule has a test in which it fires, and one in which it stays quiet")
    func coverage() throws {
        let tests = try text("alerts-test.yaml")
        let names = try text("alerts.yaml").matches(of: /- alert: (\w+)/).map(\.1)
        #expect(!names.isEmpty)
        for name in names {
            #expect(tests.contains("alertname: \(name)\n        exp_alerts: &"), "\(name) never fires")
            #expect(tests.contains("alertname: \(name), exp_alerts: []"), "\(name) is never quiet")
        }
    }

    @Test("The dashboard's increases span several scrapes, whatever the step is")
    func ranges() throws {
        let ranges = try text("dashboard.json").matches(of: /increase\(.*\[(.*)\]\)/).map(\.1)
        #expect(ranges == ["$__rate_interval", "$__rate_interval"])
    }
}

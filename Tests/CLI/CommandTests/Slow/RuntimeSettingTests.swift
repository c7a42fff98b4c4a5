import Foundation
import Testing

@testable import CommandTests

@Suite("Settings and users that a restart would lose")
struct RuntimeSettingTests {
    /// A report's own lines continue this.
    private static let config: String = """
        config:
          cluster-node-timeout: '5000'
          cluster-require-full-coverage: 'yes'
          cluster-replica-validity-factor: '10'
          min-replicas-to-write: '0'
          appendonly: 'yes'
        """

    private func run(_ arguments: String, directives: [String] = [], report: String) throws -> Tool.Result {
        let scratch = try Scratch()
        let reports = (0..<6).map { pod in
            "---\napiVersion: rehearse/v1\nkind: ServerReport\npod: redis-\(pod)\n"
                + "info: {'cmdstat_config|set': calls=1}\n\(Self.config)\n\(report)\n"
        }
        try scratch.write("dump.yaml", ClusterDump(workers: 6, directives: directives).text + reports.joined())
        try scratch.write("nodes.txt", ClusterDump.roles())
        try scratch.write("policy", "vouch runtime/user/app: a Job adds it again\n")
        return try Tool.shell("\"$REHEARSE\" \(arguments) dump.yaml nodes.txt --runs 2 --quiet", in: scratch.url)
    }

    @Test(
        "An event with a restart is undecided",
        arguments: [
            ("users: app", "delete-master:1min", 3), ("users: app", "lose-worker", 0),
            ("users: app", "delete-master:1min --policy policy", 0),
            ("  maxmemory: '500000000'", "delete-master:1min", 3),
            ("  loglevel: debug", "delete-master:1min", 0),
        ])
    func gate(report: String, gate: String, status: Int32) throws {
        let result = try run("--no-advice --fail-on \(gate)", directives: ["appendonly yes"], report: report)
        #expect(result.status == status, "\(result)")
    }

    @Test("A restarted server has the values of its files", arguments: [0, 2])
    func restart(written: Int) throws {
        let result = try run(
            "what-if rolling-restart", directives: ["appendonly yes", "min-replicas-to-write \(written)"],
            report: "")
        #expect(result.output.contains("until you act") == (written == 2), "\(result)")
    }
}

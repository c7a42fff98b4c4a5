import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse on several machines and in CI systems")
struct SharedWorkTests {
    private static let sweep = [
        "sweep", Tool.sixProcesses, "--scenario", "kill-master", "--vary", "cluster-node-timeout=2000,5000",
        "--replications", "6",
    ]

    @Test("Merged parts equal a single machine's result, and a job queue selects the part")
    func parts() throws {
        let scratch = try Scratch()
        let files = (1...2).map { scratch.url.appending(path: "\($0).jsonl").path }
        #expect(try Tool.run(SharedWorkTests.sweep + ["--part", "1/2", "--resume", files[0]]).status == 0)
        let array = try Tool.run(
            SharedWorkTests.sweep + ["--part", "/2", "--resume", files[1]], environment: ["JOB_COMPLETION_INDEX": "1"])
        #expect(array.status == 0 && array.errors.contains("part 2/2 is in"), "\(array.errors)")
        let merged = try Tool.run(["merge"] + files.reversed() + ["-o", "json"])
        #expect(merged.status == 0, "\(merged.errors)")
        #expect(try merged.output == Tool.run(SharedWorkTests.sweep + ["-o", "json"]).output)
        let restarted = try Tool.run(
            SharedWorkTests.sweep + ["--part", "/2", "--resume", files[1]],
            environment: ["SLURM_ARRAY_TASK_ID": "2", "SLURM_ARRAY_TASK_MIN": "2"])
        #expect(restarted.status == 0 && restarted.errors.contains("part 2/2 is in"), "\(restarted.errors)")
        let alone = try Tool.run("merge", files[0])
        #expect(alone.status == 1 && alone.errors.contains("of 2 parts this one is missing: 2"), "\(alone.errors)")
    }

    @Test("A part that an earlier release wrote with a built-in scenario still merges")
    func oldPart() throws {
        // The part names its model as Tests/FixedModels/two-hosts.
        let scratch: Scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let merged: Tool.Result = try Tool.shell(
            """
            ln -s "\(Tool.package.path)/Tests/Fixtures" Tests
            "$REHEARSE" merge Tests/OldPart/lose-power.jsonl
            """, in: scratch.url)
        #expect(merged.status == 0 && merged.output.contains("2 alternatives"), "\(merged.errors)")
    }

    @Test("Invalid parts are rejected")
    func refusedParts() throws {
        for (part, words) in [
            ("3/2", "there is no part 3 of 2"), ("/2", "is set: use --part 1/2"), ("x", "use NUMBER/COUNT"),
        ] {
            let refused = try Tool.run(SharedWorkTests.sweep + ["--part", part])
            #expect(refused.status == 64 && refused.errors.contains(words), "\(refused.errors)")
        }
    }

    @Test("Job files run all parts")
    func jobs() throws {
        let slurm = try Tool.run(SharedWorkTests.sweep + ["--slurm", "40"])
        #expect(slurm.output.contains("#SBATCH --array=1-40\n") && slurm.output.contains("--part /40\n"))
        let job = try Tool.run(SharedWorkTests.sweep + ["--kubernetes", "40", "--image", "rehearse:1"])
        #expect(job.output.contains("completionMode: Indexed") && job.output.contains("            - \"/40\"\n"))
    }

    @Test("SARIF gives each finding's line")
    func findings() throws {
        let sarif = try Tool.run("check", Tool.twoNodes, "-o", "sarif").object()
        let run = try #require((sarif["runs"] as? [[String: Any]])?.first)
        let results = try #require(run["results"] as? [[String: Any]])
        let checked = try Tool.run("check", Tool.twoNodes, "-o", "json").object()
        #expect(results.count == (checked["findings"] as? [Any])?.count)
        let text = try Tool.run("check", Tool.twoNodes, "-o", "sarif").output
        #expect(text.contains("\"uri\": \"\(Tool.twoNodes)/"), "\(text)")
        let rules = try #require(
            ((run["tool"] as? [String: Any])?["driver"] as? [String: Any])?["rules"] as? [[String: Any]])
        let named = Set(rules.compactMap { $0["id"] as? String })
        #expect(named == Set(results.compactMap { $0["ruleId"] as? String }) && named.count > 5, "\(named)")
        // The rule IDs are derived from Swift property names, and users' baselines contain them.
        #expect(
            named.sorted() == [
                "append-only-on-n-f-s", "clients-from-outside", "full-coverage", "majority-in-one-place", "no-budget",
                "note", "old-own-address", "one-server-for-all", "save-points", "shard",
            ])
        // Each finding is located in the file of its own object.
        let files = Set(text.matches(of: /"uri": "(.*?)"/).map { String($0.1) })
        #expect(files.isSuperset(of: ["nodes", "redis"].map { "\(Tool.twoNodes)/kubernetes/\($0).yaml" }), "\(files)")
    }

    @Test("Expectations are written as JUnit tests")
    func expectations() throws {
        let result = try Tool.run(
            "run", Tool.sixProcesses, "--scenario", "kill-master", "--replications", "30", "-o", "junit", "--expect",
            "outage.anySlot p50 < 60s", "--expect", "outage.anySlot p50 < 1s")
        #expect(result.status == 2)
        #expect(result.output.contains("tests=\"2\" failures=\"1\" errors=\"0\""), "\(result.output)")
        #expect(
            result.output.contains("name=\"outage.anySlot p50 &lt; 1s\" time=\"0\"><failure message="),
            "\(result.output)")
    }
}

import Documents
import Foundation
import JSON
import Testing

@testable import ClusterAnswers
@testable import CommandTests

extension ClusterOverview {
    /// The overview of one cluster, from few runs.
    static func of(_ arguments: String...) throws -> ClusterOverview {
        let result = try Tool.run(arguments + ["--runs", "4", "--quiet", "-o", "json"])
        let json = try JSONValue(parsing: Array(result.output.utf8)[...])
        let overview: OverviewResult = try json.decoded(as: OverviewResult.self)
        return try #require(overview.clusters.first)
    }

    func event(_ id: String) throws -> Event { try #require(events.first { $0.id == id }) }
}

@Suite("The loss of the NFS server")
struct NFSLossTests {
    private static let redundant: String = "environment.nfs.server=redundant"
    private static let gate: [String] = ["--fail-on", "lose-nfs", "--no-advice", "--runs", "2"]

    @Test func oneHostIsDownAndCostsItsRepairTime() throws {
        let single = try ClusterOverview.of(Tool.twoNodes, "--no-advice")
        #expect(try single.event("lose-nfs").status == .down && single.event("lose-nfs").ends == .withTheFault)
        #expect(single.topology?.nfs?.name == "master")
        #expect(single.assumed.contains { $0.id == "nfsServer" })
        let redundant = try ClusterOverview.of(Tool.twoNodes, "--no-advice", "--set", Self.redundant)
        #expect(!redundant.events.contains { $0.id == "lose-nfs" })
        #expect(redundant.assumed.contains { $0.id == "nfsServer" } == false)
        // 0.76 failures of 113 minutes each are 86 minutes.
        let minutes: Double = try #require(single.year).downtimeMinutes - #require(redundant.year).downtimeMinutes
        #expect((60...115).contains(minutes))
    }

    @Test(
        arguments: [
            ([], 2), (["--accept", "lose-nfs"], 2), (["--set", redundant, "--strict"], 0),
            (["--set", "appendonly=no"], 0),
        ] as [([String], Int32)])
    func gateFollowsTheStorage(options: [String], status: Int32) throws {
        #expect(try Tool.run([Tool.twoNodes] + Self.gate + options).status == status)
    }

    @Test func aManagedServiceIsAssumedToBeRedundant() throws {
        let scratch = try Scratch()
        let copy: URL = scratch.url.appending(path: "model")
        try FileManager.default.copyItem(at: Tool.package.appending(path: Tool.twoNodes), to: copy)
        let volumes: URL = copy.appending(path: "kubernetes/redis-pv.yaml")
        let text: String = try String(contentsOf: volumes, encoding: .utf8)
        try Data(text.replacing("192.168.56.101", with: "fs-1.efs.eu-west-1.example").utf8).write(to: volumes)
        let command: [String] = [copy.path] + Self.gate
        let result = try Tool.run(command + ["-o", "json"])
        #expect(result.status == 0 && result.output.contains("Amazon EFS is redundant"))
        #expect(try Tool.run(command + ["--strict"]).status == 3)
        #expect(try Tool.run(command + ["--set", "environment.nfs.server=single"]).status == 2)
    }

    @Test(arguments: [("auto", 3), ("single", 3), ("outside", 0), ("redundant", 0)] as [(String, Int32)])
    func aZoneMayHoldTheServer(server: String, status: Int32) throws {
        let settings = ["workers=3", "zones=3", "environment.nfs.server=\(server)"].flatMap { ["--set", $0] }
        let result = try Tool.run([Tool.twoNodes, "--fail-on", "lose-zone", "--no-advice"] + settings)
        #expect(result.status == status && result.output.contains("=outside") == (status == 3 || server == "outside"))
    }

    @Test func runSimulatesIt() throws {
        let result = try Tool.run("run", Tool.twoNodes, "lose-nfs", "--runs", "2", "-o", "json")
        #expect(result.status == 0 && result.output.contains("storage is unavailable"))
    }

    @Test func itIsNoRegressionFromAnOverviewThatPredatesIt() throws {
        let scratch = try Scratch()
        let saved = try Tool.run(Tool.twoNodes, "--no-advice", "--runs", "4", "--set", Self.redundant, "-o", "json")
        func diff(from text: String) throws -> Tool.Result {
            try Tool.run("diff", scratch.write("saved.json", text), Tool.twoNodes, "--runs", "4", "--fail-on", "worse")
        }
        #expect(try diff(from: saved.output).status == 2)
        let old = try diff(from: saved.output.replacing("\"nfs\"", with: "\"ignored\""))
        #expect(old.status != 2 && old.output.contains("predates"), "\(old.output)")
    }
}

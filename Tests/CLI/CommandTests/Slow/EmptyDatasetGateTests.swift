import Foundation
import ScratchModels
import Testing

@testable import CommandTests

@Suite("Gates on a cluster without a workload")
struct EmptyDatasetGateTests {
    private func cluster(appendOnly: String) throws -> ScratchModel {
        try SmallManifests.model(
            container: "args: [--cluster-enabled, \"yes\", --appendonly, \"\(appendOnly)\", --dir, /data], "
                + "volumeMounts: [{name: data, mountPath: /data}]")
    }

    @Test(arguments: [
        ("appendonly=no", 3), ("appendonly=no --set demand.keys=1M", 2), ("appendonly=no --accept lost-keys", 0),
        ("appendfsync=no", 0),
    ])
    func whatIf(words: String, status: Int32) throws {
        let model = try cluster(appendOnly: "yes")
        let arguments = ["what-if", model.path, "kill-master", "--runs", "20", "--fail-on", "worse"]
        let result = try Tool.run(arguments + words.split(separator: " ").map(String.init))
        #expect(result.status == status, "\(result.output)")
    }

    @Test func diff() throws {
        let old = try cluster(appendOnly: "yes")
        let new = try cluster(appendOnly: "no")
        let result = try Tool.run(["diff", old.path, new.path, "--runs", "6", "--fail-on", "worse"])
        #expect(result.status != 0)
        #expect(result.output.contains("turns the AOF off"))
    }
}

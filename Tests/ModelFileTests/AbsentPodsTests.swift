import Findings
import Kubernetes
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import ModelFile

/// Dumps that were made while a StatefulSet of six was growing.
struct AbsentPodsTests {
    /// A Pod object for each of the nodes; nil is a pod that is Pending.
    private func model(_ nodes: [String?]) throws -> ScratchModel {
        let pods = nodes.enumerated().map { number, node in
            """
            kind: Pod
            metadata: {name: redis-\(number), labels: {app: redis}}
            spec: {\(node.map { "nodeName: \($0), " } ?? "")containers: [{name: redis}]}
            status: \(node == nil ? "{phase: Pending}" : "{phase: Running, podIP: 10.0.0.\(number + 1)}")

            """
        }
        return try SmallManifests.model(
            container: "command: [redis-server, --cluster-enabled, 'yes'], "
                + "volumeMounts: [{name: data, mountPath: /data}]", objects: pods)
    }

    @Test("The pods that exist stay where they are, and a worker with two masters stays fatal")
    func placesAreKept() throws {
        let model = try model(["w1", "w1", "w3"])
        let loaded = try model.read()
        let placement = try #require(model.deployment().placement)
        #expect(placement.prefix(3) == ["w1", "w1", "w3"] && !placement.contains(nil))
        #expect(Situations(loaded.model).probability { $0.losing(machine: "w1").recovers } == 0)
        #expect(loaded.warnings.contains { $0.what == "no Pod object for 3 of 6 pods" })
    }

    @Test("Where the scheduler may choose, a replica is assumed beside its master")
    func riskiestTie() throws {
        let model = try model(["w1", "w2", "w3"])
        let master = try #require(model.read().model.shape.master(of: 3))
        #expect(try model.deployment().placement?[3] == "w\(master + 1)")
    }

    @Test("Under OrderedReady no pod is created after one that is Pending")
    func heldUp() throws {
        let deployment = try model(["w1", "w1", "w3", nil]).deployment()
        #expect(deployment.placement == ["w1", "w1", "w3", nil, nil, nil])
        #expect(deployment.down == [3, 4, 5])
    }

    @Test("Pods that run but that CLUSTER NODES does not list are not replicas")
    func neverAdded() throws {
        let model = try model(["w1", "w2", "w3", "w2", "w3", "w1"])
        let lines = ["0-5460", "5461-10922", "10923-16383"].enumerated().map { number, slots in
            String(repeating: "\(number + 1)", count: 40)
                + " 10.0.0.\(number + 1):6379@16379 master - 0 0 \(number + 1) connected \(slots)\n"
        }
        try model.write(lines.joined(), to: "nodes.txt")
        let loaded = try model.read()
        for worker in ["w1", "w2", "w3"] {
            #expect(Situations(loaded.model).probability { $0.losing(machine: worker).recovers } == 0)
        }
        let first = try #require(loaded.findings.first)
        #expect(first.object == "pod/redis-3, redis-4, redis-5" && first.sentence.hasPrefix("not in CLUSTER NODES"))
    }
}

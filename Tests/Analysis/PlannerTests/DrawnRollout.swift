import Assessment
import ClusterModel
import Dataset
import Findings
import Foundation
import ModelFile
import ModelSources
import Randomness
import RolloutSimulation
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import PatchFolders
@testable import Planning
@testable import Requests
@testable import Rollouts

/// A cluster and some fixes, whether or not a planner would choose them.
struct DrawnRollout: CustomStringConvertible {
    let forecast: RolloutForecast
    let simulation: ClusterSimulation
    let description: String

    init(seed: Int) throws {
        var random = RandomStream(key: UInt64(seed) << 16)
        var cluster = DrawnCluster(seed: seed, shards: 3 + random.below(2), replicas: random.chance(0.2) ? 2 : 1)
        (cluster.form, cluster.isOrdered) = (.dump, random.chance(0.5))
        let chances: [(Proposal.Kind, Double)] = [
            (.replicasElsewhere, 0.8), (.mastersElsewhere, 0.8), (.anotherWorker, 0.7), (.anotherReplica, 0.2),
            (.handOver, 0.6), (.dataBeforeNext, 0.4), (.rejoin, 0.3), (.hostnameSpread, 0.2), (.nodeTimeout, 0.3),
        ]
        try self.init(cluster, kinds: Set(chances.filter { random.chance($0.1) }.map(\.0) + [.failback]))
    }

    private static func newFolder() throws -> URL {
        let folder = FileManager.default.temporaryDirectory.appending(path: "rehearse-rollout-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        return folder
    }

    /// The plan of `diff --patch`.
    init(changeWithSeed seed: Int) throws {
        var cluster = DrawnCluster(seed: seed, shards: seed % 3 == 2 ? 4 : 3)
        (cluster.form, cluster.isOrdered) = (.dump, seed.isMultiple(of: 2))
        let newer = cluster.image.hasPrefix("redis") ? "redis:8.8" : "valkey/valkey:9.1"
        let edit = [(cluster.image, newer), ("replicas: 6", "replicas: 8"), ("replicas: 8", "replicas: 6")][seed % 3]
        try self.init(cluster, edit: edit)
    }

    init(expandingVolumes expands: Bool) throws {
        let storage = """
            kind: StorageClass
            metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
            provisioner: example.com
            allowVolumeExpansion: \(expands)
            """
        try self.init(DrawnCluster(seed: 3), edit: ("20Gi", "30Gi"), storage: storage)
    }

    private init(_ cluster: DrawnCluster, edit: (String, String), storage: String? = nil) throws {
        let folder = try Self.newFolder()
        defer { try? FileManager.default.removeItem(at: folder) }
        let new = folder.appending(path: "new.yaml")
        try Data(cluster.statefulSet.replacing(edit.0, with: edit.1).utf8).write(to: new)
        var live = try cluster.write(into: folder)
        if let storage {
            live.append(folder.appending(path: "storage.yaml").path)
            try Data(storage.utf8).write(to: folder.appending(path: "storage.yaml"))
        }
        let change = try #require(
            try PlannedChange(on: ModelInput(live), old: [], new: [new.path]))
        let sides = try [change.before(overrides: []), change.after(overrides: [])].map(\.withDataset)
        let study = try #require(
            MergeStudy(from: sides[0], to: sides[1], fields: FieldAccount(from: sides[0], to: sides[1])))
        let plan = try SafeChange(for: study, shards: nil, Effort(runCount: 1, seed: 1, threads: 1)).plan
        forecast = RolloutForecast(plan, on: study.change.model.underLoad)
        simulation = ClusterSimulation(model: forecast.model, scenario: RemoteControl.scenario, seed: 1)
        description = "\(cluster): \(edit.1)"
    }

    init(_ cluster: DrawnCluster, kinds: Set<Proposal.Kind>) throws {
        let folder = try Self.newFolder()
        defer { try? FileManager.default.removeItem(at: folder) }
        let input = try ClusterInput(cluster.write(into: folder))
        let reader = input.patchReader(of: try input.read())
        let recipe = Recipe(kinds: kinds, nodeTimeout: 4000)
        let fixes = FixBuilder(ClusterState(reader.loaded.model), reader).sequence(recipe).fixes
        forecast = try #require(reader.rolloutForecast(of: fixes))
        simulation = ClusterSimulation(model: forecast.model, scenario: RemoteControl.scenario, seed: 1)
        description = "\(cluster): \(fixes.map(\.kind.traits.id).joined(separator: " "))"
    }
}

import Alternatives
import Assessment
import ClusterModel
import ModelFile
import ModelSources
import RedisCluster
import SavedText
import ScratchModels
import Survival
import SystemModel
import Testing

@Suite("Shortcuts give the results of the long way")
struct ShortcutTests {
    @Test("Workers without a server are judged once")
    func spareWorkers() throws {
        for name in ["six-on-nfs", "two-nodes-six-pods", "sixteen-pods"] {
            let state = ClusterState(try ScratchModel(copyOf: name).read().model)
            let probabilities: [String: Double] = state.survivalProbabilities
            for worker in state.workers {
                #expect(
                    probabilities[worker]
                        == state.situations.probability {
                            state.harm(of: .loseWorker(worker), in: $0) == nil
                        }, "\(name) \(worker)")
            }
        }
    }

    @Test("A run begins with the same placement, whichever event has drawn it first")
    func keptPlacements() throws {
        func placements(in order: [Int], after earlierSeed: UInt64?) throws -> [Situation] {
            var model: SystemModel = try ScratchModel(copyOf: "sixteen-pods").read().model
            var deployment: KubernetesDeployment = try #require(model.kubernetes)
            deployment.placement = nil
            model.deployment = .kubernetes(deployment)
            let scenario: Scenario = StandardFaults(model).scenario(
                "none", .freeze(.process(0), duration: 1), horizon: 1)
            func start(_ run: Int, seed: UInt64) -> Situation {
                let simulation = ClusterSimulation(model: model, scenario: scenario, seed: seed)
                _ = simulation.replicate(run)
                return simulation.firstSituation
            }
            if let earlierSeed { for run in [1, 0] { _ = start(run, seed: earlierSeed) } }
            return order.map { start($0, seed: 1) }
        }
        let fresh: [Situation] = try placements(in: [0, 1], after: nil)
        #expect(fresh[0] != fresh[1])
        #expect(try placements(in: [0, 1], after: 1) == fresh)
        #expect(try placements(in: [0, 1], after: 2) == fresh)
    }

    @Test("Kept clusters give each candidate of a search its own keys")
    func keptBases() throws {
        let scratch = try ScratchModel(copyOf: "sixteen-pods")
        let bases = AlternativeReader.Bases()
        for (timeout, workers) in [(3000, 9), (3000, 10), (7000, 10)] {
            var input = ModelInput([scratch.path])
            input.overrides = ["cluster-node-timeout=\(timeout)", "workers=\(workers)"]
            let draft: InputDraft = try #require(try AlternativeReader.draft(for: input, reusing: bases))
            #expect(draft.today.model.conf.nodeTimeout == timeout)
            #expect(try AlternativeReader.read(input, with: draft).model.workerCount == workers)
        }
    }

    @Test("Kept files hide neither an edit nor an error")
    func parsedFiles() throws {
        let scratch = try ScratchModel(copyOf: "sixteen-pods")
        var input = ModelInput([scratch.path])
        #expect(try ModelReader.read(input).model.shape.nodes == 16)
        input.files.edited[scratch.path + "/cluster.yaml"] = "kind: [StatefulSet"
        let first: ModelError? = #expect(throws: ModelError.self) { try ModelReader.read(input) }
        let second: ModelError? = #expect(throws: ModelError.self) { try ModelReader.read(input) }
        #expect(first == second)
        input.files.edited = [:]
        #expect(try ModelReader.read(input).model.shape.nodes == 16)
    }

    @Test("Long packet loss gets fewer runs, but no less time in all")
    func longLoss() throws {
        let model: SystemModel = try ScratchModel(copyOf: "two-hosts").read().model
        func runs(minutes: Int64, loss: Double, horizon: Int64 = .max / 2, freezes: Bool = false) -> Int {
            var drop = PacketDrop()
            drop.loss = loss
            let action = Action.dropPackets(.masters(count: 1), drop, duration: minutes * 60_000_000_000)
            var scenario: Scenario = StandardFaults(model).scenario("loss", action, horizon: horizon)
            if freezes { scenario.timeline.append(.init(at: 0, action: .freeze(.masters(count: 1), duration: 1))) }
            return SampleSize.runs(100, of: scenario)
        }
        #expect([1, 5, 20, 600].map { runs(minutes: $0, loss: 0.05) } == [100, 100, 25, 6])
        #expect(runs(minutes: 600, loss: 1) == 100)
        #expect(runs(minutes: 600, loss: 0.05, horizon: 30_000_000_000) == 100)
        #expect(runs(minutes: 600, loss: 0.05, freezes: true) == 100)
    }
}

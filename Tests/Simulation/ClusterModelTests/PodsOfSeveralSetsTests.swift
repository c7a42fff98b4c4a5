import Foundation
import Kubernetes
import ModelFile
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// A cluster of several StatefulSets, each of which is managed independently.
@Suite("Pods of several StatefulSets")
struct PodsOfSeveralSetsTests {
    private static let path = Checkout.path("Tests/Fixtures/FixedModels/leaders-and-followers")

    /// Leaders are pods 0 to 2 on a, b and c; followers 3 to 5 on b, c and a.
    private func simulation(
        _ timeline: [(at: Double, action: Action)], horizon: Int64,
        _ change: (inout KubernetesDeployment) -> Void = { _ in }
    ) throws -> ClusterSimulation {
        var model = try ModelReader.read(directory: PodsOfSeveralSetsTests.path).model
        guard case .kubernetes(var deployment) = model.deployment else { throw NoPods() }
        deployment.placement = ["a", "b", "c", "b", "c", "a"]
        change(&deployment)
        model.deployment = .kubernetes(deployment)
        let steps = timeline.map { Scenario.Step(at: Int64($0.at * 1e9), action: $0.action) }
        let scenario = Scenario(
            name: "test", question: "", parameters: [], timeline: steps, horizon: horizon * PodsReference.second)
        return ClusterSimulation(model: model, scenario: scenario, seed: 1)
    }

    private struct NoPods: Error {}

    @Test("A pod is deleted by name, with its own StatefulSet's grace period, and is recreated")
    func deletion() throws {
        let simulation = try simulation(
            [
                (0, .deletePod(.pod("redis-leader-1"), graceSeconds: nil)),
                (0, .deletePod(.pod("redis-follower-2"), graceSeconds: nil)),
            ], horizon: 120)
        let story = simulation.trace(run: 0)
        let pods = try #require(simulation.pods).pods
        #expect(pods.map(\.incarnation) == [0, 1, 0, 0, 0, 1] && pods.allSatisfy(\.ready))
        #expect([pods[1].stop.grace, pods[5].stop.grace] == [40, 20])
        #expect(story.outcome.recovered)
    }

    @Test("Each set has its own preStop hook, unless a scenario gives one to all")
    func hooks() throws {
        func terminated(_ first: [(at: Double, action: Action)]) throws -> [Double] {
            let deletions: [(at: Double, action: Action)] = ["redis-leader-1", "redis-follower-2"].map {
                (0, .deletePod(.pod($0), graceSeconds: nil))
            }
            let simulation = try simulation(first + deletions, horizon: 120) {
                $0.stops[0].hook = [.sleep(5_000_000_000, afterFailover: false)]
            }
            let story = simulation.trace(run: 0)
            return [1, 5].compactMap { story.times("SIGTERM", of: $0).first }
        }
        let own = try terminated([])
        #expect(own.count == 2 && own[0] > 5 && own[1] < 1, "\(own)")
        let common = try terminated([(0, .handOverBeforeStop)])
        #expect(common.count == 2 && common.allSatisfy { $0 < 5 }, "\(common)")
    }

    /// Neither StatefulSet waits for the other, so a leader and its follower are down together.
    @Test("A rolling restart updates all StatefulSets in parallel, each from its last pod to its first")
    func rollingRestart() throws {
        let simulation = try simulation([(0, .rollingRestart())], horizon: 400)
        let story = simulation.trace(run: 0)
        for set in [[2, 1, 0], [5, 4, 3]] {
            let deleted = set.flatMap { story.times("pod is Terminating", of: $0) }
            let ready = set.flatMap { story.times("Running and Ready", of: $0) }
            #expect(deleted.count == 3 && ready.count == 3 && deleted[0] < 2)
            for (earlier, later) in zip(ready, deleted.dropFirst()) { #expect(earlier <= later) }
        }
        #expect(simulation.pods?.pods.allSatisfy { $0.ready && $0.incarnation == 1 } == true)
    }

    @Test("In a sequential restart, each StatefulSet waits for the previous one")
    func restartInTurn() throws {
        let simulation = try simulation([(0, .rollingRestart(inTurn: true))], horizon: 400)
        let story = simulation.trace(run: 0)
        let deleted = [2, 1, 0, 5, 4, 3].flatMap { story.times("pod is Terminating", of: $0) }
        let ready = [2, 1, 0, 5, 4, 3].flatMap { story.times("Running and Ready", of: $0) }
        #expect(deleted.count == 6 && ready.count == 6)
        for (earlier, later) in zip(ready, deleted.dropFirst()) { #expect(earlier <= later) }
    }

    @Test("A PDB over both StatefulSets allows one eviction at a time")
    func drain() throws {
        func evicted(_ budgets: [PodDisruptionBudget]) throws -> [Double] {
            let simulation = try simulation([(0, .drain(.node("a")))], horizon: 120) {
                $0.objects.podDisruptionBudgets = budgets
            }
            let story = simulation.trace(run: 0)
            return [0, 5].flatMap { story.times("pod is Terminating", of: $0) }.sorted()
        }
        let budget = PodDisruptionBudget(
            name: "redis", selector: LabelSelector(matchLabels: ["app": "redis"]), rule: .maxUnavailable(.count(1)))
        #expect(try evicted([]) == [0, 0])
        let apart = try evicted([budget])
        #expect(apart.count == 2 && apart[0] == 0 && apart[1] >= 5, "\(apart)")
    }

    /// 60 s for the followers, the default of 300 s for the leaders.
    @Test("Each StatefulSet's pods leave a lost worker when their own toleration ends, and are recreated")
    func tolerations() throws {
        let simulation = try simulation([(0, .crashNode(.node("a"), duration: nil))], horizon: 500) { deployment in
            deployment.changeRoster { roster in
                roster.changeSets { set in
                    guard set.name == "redis-follower" else { return }
                    set.template.spec.tolerations = [
                        Toleration(
                            key: "node.kubernetes.io/unreachable", operator: .exists, effect: .noExecute, seconds: 60)
                    ]
                }
            }
        }
        let story = simulation.trace(run: 0)
        let (leader, follower) = (story.times("evicted", of: 0), story.times("evicted", of: 5))
        #expect(leader.count == 1 && follower.count == 1)
        #expect(leader[0] - follower[0] == 240)
    }

    @Test("A pod that is stuck on a lost worker blocks only its own StatefulSet")
    func stuck() throws {
        let simulation = try simulation(
            [
                (0, .crashNode(.node("a"), duration: nil)),
                (400, .deletePod(.pod("redis-leader-1"), graceSeconds: nil)),
                (400, .deletePod(.pod("redis-follower-1"), graceSeconds: nil)),
            ], horizon: 500)
        _ = simulation.replicate(0)
        let pods = try #require(simulation.pods).pods
        #expect(pods[0].deletion != .none && pods[1].phase == .absent)
        #expect(pods[5].deletion != .none && pods[4].ready)
    }
}

import Scenarios
import Assessment
import ClusterModel
import Kubernetes
import ModelFile
import Statistics
import SystemModel
import Testing
@testable import Advice
@testable import Studies
@testable import Runbook

@Suite struct MaintenanceTests {
    private let effort = Effort(runCount: 8, seed: 1, threads: 2)

    private func row(_ work: MaintenanceStudy.Work, failover: Bool, budget: Bool) throws -> MaintenanceStudy.Row {
        let model = try Models.load("two-nodes-six-pods")
        let work = MaintenanceStudy.Case(work: work, failoverFirst: failover, hasBudget: budget)
        return try #require(MaintenanceStudy.row(model, work, effort))
    }

    @Test func handingOverFirstLeavesHardlyAnOutage() throws {
        let plain = try row(.rollingRestart, failover: false, budget: false)
        let kind = try row(.rollingRestart, failover: true, budget: false)
        #expect(plain.anySlot.p50.value > 10e9)
        #expect(kind.anySlot.p50.value < plain.anySlot.p50.value / 5)
        #expect(plain.byPod.map(\.value).reduce(0, +) >= plain.anySlot.p50.value / 2)
    }

    @Test func chargesEachMomentToOnePodThatWent() throws {
        let drain = try row(.drain(workers: ["node1"]), failover: false, budget: false)
        let caused = drain.caused.map(\.value)
        let mean = try #require(drain.anySlot.mean?.value)
        #expect((caused.reduce(0, +) - mean).magnitude < 1e6)
        // redis-app-1, 2 and 4 stay on node2.
        #expect(caused[0] > 0.9 * mean && caused[1] + caused[2] + caused[4] < 0.05 * mean)
    }

    /// node2 holds two of three masters. Evicting them together loses the quorum; evicted one at a time, they fail
    /// over.
    @Test func aBudgetKeepsTheMajority() throws {
        let together = try row(.drain(workers: ["node2"]), failover: false, budget: false)
        let inTurn = try row(.drain(workers: ["node2"]), failover: true, budget: true)
        #expect(inTurn.anySlot.p50.value < together.anySlot.p50.value)
        #expect(inTurn.aftermath.recovered.count == inTurn.aftermath.recovered.trials)
    }

    @Test func evictsEveryPodOfTheWorkerAndNoOther() throws {
        let loaded = try ModelReader.read(directory: "\(Models.directory)/two-nodes-six-pods")
        let scenario = try loaded.scenario(named: "drain")
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: 3)
        simulation.recorder.keepsStory = true
        let outcome = simulation.replicate(0)
        #expect(outcome.victims == [1, 2, 4])
        let bound = simulation.recorder.story.filter { $0.text.hasPrefix("pod is bound to") }
        #expect(bound.count == 3 && bound.allSatisfy { $0.text.hasPrefix("pod is bound to node1") })
    }

    /// Pods that are evicted together are all attributed to the drain, whichever goes first.
    @Test func whatADrainTakesAwayIsNoFalseFailover() throws {
        let loaded = try ModelReader.read(directory: "\(Models.directory)/two-nodes-six-pods")
        let simulation = ClusterSimulation(
            model: loaded.model, scenario: try loaded.scenario(named: "drain"), seed: 3)
        #expect((0..<20).reduce(0) { $0 + simulation.replicate($1).falseFailovers } == 0)
    }

    @Test func aBudgetRefusesUntilTheLastPodIsReady() throws {
        let loaded = try ModelReader.read(directory: "\(Models.directory)/two-nodes-six-pods")
        guard case .kubernetes(let deployment) = loaded.model.deployment else { return }
        let scenario = try loaded.scenario(named: "drain")
        let simulation = ClusterSimulation(
            model: loaded.model.withPDBs([deployment.oneAtATime]), scenario: scenario, seed: 3)
        simulation.recorder.keepsStory = true
        #expect(!simulation.replicate(0).missing.contains(.drain))
        let story = simulation.recorder.story
        #expect(story.contains { $0.text.hasPrefix("eviction refused: PDB") })
        var terminating = 0
        for line in story {
            if line.text.hasPrefix("pod is Terminating") { terminating += 1 }
            if line.text.hasPrefix("pod is Running and Ready") { terminating -= 1 }
            #expect(terminating <= 1)
        }
    }

    @Test func aDrainThatABudgetNeverAllowsGoesOn() throws {
        let loaded = try ModelReader.read(directory: "\(Models.directory)/two-nodes-six-pods")
        guard case .kubernetes(let deployment) = loaded.model.deployment else { return }
        var budget = deployment.oneAtATime
        budget.rule = .minAvailable(.count(6))
        let scenario = try loaded.scenario(named: "drain")
        let simulation = ClusterSimulation(model: loaded.model.withPDBs([budget]), scenario: scenario, seed: 3)
        let outcome = simulation.replicate(0)
        #expect(outcome.recovered && outcome.missing == .drain)
    }

    /// If the StatefulSets restart together, a master and its replica may be down at the same time.
    @Test func severalSetsCanBeRestartedInTurn() throws {
        let several = try Models.load("../Tests/FixedModels/leaders-and-followers")
        let one = try Models.load("two-nodes-six-pods")
        #expect(MaintenanceStudy.cases(several).map(\.work).contains(.restartInTurn))
        #expect(!MaintenanceStudy.cases(one).map(\.work).contains(.restartInTurn))
    }

    private func changed(_ change: (inout KubernetesDeployment) -> Void) throws -> SystemModel {
        var model = try Models.load("two-nodes-six-pods")
        guard case .kubernetes(var deployment) = model.deployment else { return model }
        change(&deployment)
        model.deployment = .kubernetes(deployment)
        return model
    }

    private func end(_ work: MaintenanceStudy.Work, _ model: SystemModel) throws -> MaintenanceStudy.End {
        let work = MaintenanceStudy.Case(work: work, failoverFirst: false, hasBudget: false)
        return try #require(MaintenanceStudy.row(model, work, effort)).end
    }

    @Test func aRolloutWithAPodThatFitsNowhereIsNeverDone() throws {
        let crowded = try changed { deployment in
            deployment.placement = nil
            deployment.changeRoster { roster in
                let apart = PodAffinityTerm(labelSelector: roster.selector, topologyKey: "kubernetes.io/hostname")
                roster.changeSets { $0.template.spec.affinity.podAnti.required = [apart] }
            }
        }
        #expect(try end(.rollingRestart, crowded) == .never)
        #expect(try end(.rollingRestart, Models.load("two-nodes-six-pods")) == .done)
    }

    @Test func underOnDeleteNobodyIsReplaced() throws {
        let model = try changed { $0.changeRoster { $0.changeSets { $0.updateStrategy = .onDelete } } }
        #expect(try end(.rollingRestart, model) == .nobodyReplaced)
        #expect(try end(.drain(workers: ["node1"]), model) == .done)
    }

    @Test func drainsAskTheBudgetThatThereIs() throws {
        let model = try changed { deployment in
            var strict = deployment.oneAtATime
            strict.rule = .maxUnavailable(.count(0))
            deployment.objects.podDisruptionBudgets = [strict]
        }
        #expect(try end(.drain(workers: ["node1"]), model) == .never)
        #expect(MaintenanceStudy.cases(model).allSatisfy { !$0.hasBudget })
    }

    @Test func whatWasOverBeforeTheFaultIsNotCharged() {
        let changes = [(-9, 0), (-5, -1), (-2, 1), (4, -1), (10, 0)].map { time, process in
            ServingChange(time: time, part: 0, process: process)
        }
        #expect(MaintenanceStudy.downtimeByPod(changes, pods: 2, until: 20) == [0, 6])
    }

    @Test func bareProcessesAreNotDrained() throws {
        let model = try Models.load("six-processes")
        #expect(
            MaintenanceStudy.row(
                model, MaintenanceStudy.Case(work: .rollingRestart, failoverFirst: false, hasBudget: false), effort)
                == nil)
    }
}

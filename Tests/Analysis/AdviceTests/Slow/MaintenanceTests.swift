import Assessment
import ClusterModel
import Experiments
import Kubernetes
import ModelFile
import Scenarios
import Statistics
import Survival
import SystemModel
import Testing

@testable import AdviceTests
@testable import ClusterAnswers
@testable import Planning
@testable import Requests
@testable import Results
@testable import Runbook
@testable import Studies

@Suite struct MaintenanceTests {
    private static let reference = Result {
        try MaintenanceResult.answer(StudyOptions(model: "two-nodes-six-pods", runs: 8), goal: PlanGoal()).result
    }

    private func row(_ name: String) throws -> MaintenanceResult.Operation {
        try #require(try Self.reference.get().works.first { $0.name == name })
    }

    private func median(_ name: String) throws -> Double { try #require(try row(name).anySlot.p50) }

    @Test("maintenance, restart and advise show the figures of the overview")
    func sameFigures() throws {
        let options = try StudyOptions(model: "two-nodes-six-pods", runs: 8)
        let overview = try OverviewSurvey(options: options, scope: .events).answer().result.clusters[0]
        func downtime(_ id: String) throws -> Double {
            try #require(overview.events.first { $0.id == id }?.downtime.p50)
        }
        #expect(try median("rolling restart") == downtime("rolling-restart"))
        #expect(try max(median("draining node1"), median("draining node2")) >= downtime("drain"))
        let restart = try RestartResult.answer(options, times: nil).result
        #expect(try restart.asModelled?.outage.p50 == downtime("delete-master"))
        #expect(try restart.crashed?.outage.p50 == downtime("kill-master"))
        let advice = try AdviseResult.answer(options, plan: PlanRequest()).result
        #expect(advice.study.answer.lowercased().hasPrefix(overview.headline))
        #expect(try advice.faults.first { $0.fault.hasPrefix("NFS") }?.outage.p50 == downtime("nfs-stall"))
        let steps = advice.proposals.compactMap(\.afterEarlierSteps)
        #expect(steps.count > 1 && steps.allSatisfy { $0.benefit != nil })
        // announce-ip changes nothing for the servers.
        #expect(steps.count { $0.measures.isEmpty } == 1)
    }

    @Test("restart says that a quick return loses the keys of a cache")
    func emptyReturn() throws {
        let restart = try RestartResult.answer(StudyOptions(model: "session-cache", runs: 2), times: nil).result
        #expect(restart.study.answer.hasPrefix("A master can come back empty, and then keys are lost"))
    }

    @Test("A plan that meets a goal still names the fatal layout that maintenance leaves")
    func driftBesideGoal() throws {
        let options = try StudyOptions(model: "../Tests/Fixtures/FixedModels/session-cache", runs: 8)
        var survey = OverviewSurvey(options: options, scope: .everything)
        survey.request.replaceGoal(by: try Gate("drain", file: nil))
        let plan = try #require(try survey.answer().result.clusters[0].plan)
        #expect(plan.cautions?.contains { $0.hasPrefix("Still WARN: some worker") } == true)
    }

    @Test("Another replica is not credited with the roles that the failback job repairs")
    func reasonForReplica() throws {
        var goal = PlanGoal()
        (goal.skipped, goal.maxNewWorkers) = ([.dataBeforeNext], 0)
        let plan = try Planner(at: "\(Models.directory)/../Tests/Fixtures/FixedModels/session-cache", goal: goal).plan()
        try #require(plan.recipe.kinds.contains(.failback))
        #expect(!plan.steps.contains { $0.fix.kind == .anotherReplica && $0.reason?.kind == .freeze })
    }

    @Test func handingOverFirstLeavesHardlyAnOutage() throws {
        let plain = try median("rolling restart")
        #expect(try plain > 10e3 && median("rolling restart with CLUSTER FAILOVER first") < plain / 5)
        #expect(try row("rolling restart").pods.compactMap(\.unserved.value).reduce(0, +) >= plain / 2)
    }

    @Test func chargesEachMomentToOnePodThatWent() throws {
        let drain = try row("draining node1")
        let caused = drain.pods.compactMap(\.caused.value)
        let mean = try #require(drain.anySlot.mean)
        #expect((caused.reduce(0, +) - mean).magnitude < 1)
        // redis-app-1, 2 and 4 stay on node2.
        #expect(caused[0] > 0.9 * mean && caused[1] + caused[2] + caused[4] < 0.05 * mean)
    }

    /// node2 holds two of three masters. Evicting them together loses the quorum; evicted one at a time, they fail
    /// over.
    @Test func aBudgetKeepsTheMajority() throws {
        let inTurn = "draining node2 with a PodDisruptionBudget and CLUSTER FAILOVER first"
        #expect(try median(inTurn) < median("draining node2"))
        #expect(try row(inTurn).aftermath.recovered.value == 1)
    }

    @Test("An upgrade's duration includes the waiting that the simulation skips")
    func upgradeDuration() throws {
        let model = try Planner().model(with: [.handOver, .disruptionBudget, .dataBeforeNext, .rejoin])
        let duration = try #require(try model.operation(.upgrade(["node1", "node2"]), runs: 2).takes?.p50) * 1e6
        let waiting = Double(2 * UpgradeProcedure(model).timeBetweenDrains)
        #expect(duration > waiting && duration < waiting + 300e9)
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
        let deployment = try #require(loaded.model.kubernetes)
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
        let deployment = try #require(loaded.model.kubernetes)
        var budget = deployment.oneAtATime
        budget.rule = .minAvailable(.count(6))
        let scenario = try loaded.scenario(named: "drain")
        let simulation = ClusterSimulation(model: loaded.model.withPDBs([budget]), scenario: scenario, seed: 3)
        let outcome = simulation.replicate(0)
        #expect(outcome.recovered && outcome.missing == .drain)
    }

    /// If the StatefulSets restart together, a master and its replica may be down at the same time.
    @Test func severalSetsCanBeRestartedInTurn() throws {
        let options = try StudyOptions(model: "../Tests/Fixtures/FixedModels/leaders-and-followers", runs: 1)
        let several = try MaintenanceResult.answer(options, goal: PlanGoal()).result
        #expect(several.works.contains { $0.work == Maintenance.restartInTurn.name })
        #expect(try !Self.reference.get().works.contains { $0.work == Maintenance.restartInTurn.name })
    }

    private func changed(_ change: (inout KubernetesDeployment) -> Void) throws -> SystemModel {
        var model = try Models.load("two-nodes-six-pods")
        var deployment = try #require(model.kubernetes)
        change(&deployment)
        model.deployment = .kubernetes(deployment)
        return model
    }

    private func end(_ fault: Fault, _ model: SystemModel) throws -> MaintenanceResult.End {
        try model.operation(fault).end
    }

    @Test func aRolloutWithAPodThatFitsNowhereIsNeverDone() throws {
        let crowded = try changed { deployment in
            deployment.placement = nil
            deployment.changeRoster { roster in
                let apart = PodAffinityTerm(labelSelector: roster.selector, topologyKey: "kubernetes.io/hostname")
                roster.changeSets { $0.template.spec.affinity.podAnti.required = [apart] }
            }
        }
        #expect(try end(.rollingRestart, crowded) == .hangs)
        #expect(try end(.rollingRestart, Models.load("two-nodes-six-pods")) == .done)
    }

    @Test func aPodThatStartsSlowlyIsNotStuck() throws {
        let slowDisks: SystemModel = try Models.load(
            "../Tests/Fixtures/FixedModels/gke-sessions/today", "environment.kubernetesTimings.diskMove=8min")
        #expect(try end(.drain("gke-prod-cache-3f1a9c2e-7kq2"), slowDisks) == .done)
    }

    @Test func underOnDeleteNobodyIsReplaced() throws {
        let model = try changed { $0.changeRoster { $0.changeSets { $0.updateStrategy = .onDelete } } }
        #expect(try end(.rollingRestart, model) == .nothingReplaced)
        #expect(try model.operation(.rollingRestart).aftermath.recovered.value == 0)
        #expect(try end(.drain("node1"), model) == .done)
    }

    @Test func drainsAskTheBudgetThatThereIs() throws {
        let model = try changed { deployment in
            var strict = deployment.oneAtATime
            strict.rule = .maxUnavailable(.count(0))
            deployment.objects.podDisruptionBudgets = [strict]
        }
        #expect(try end(.drain("node1"), model) == .hangs)
        let measures = try Models.load("two-nodes-six-pods").measures(of: [.drain], afterChangeTo: model)
        #expect(measures.contains { $0.name == "a drain of node1 is ever done" && $0.effect == .worse })
        #expect(model.proposals().first { $0.kind == .disruptionBudget }?.title.hasPrefix("Raise") == true)
    }

    @Test func whatWasOverBeforeTheFaultIsNotCharged() {
        let changes = [(-9, 0), (-5, -1), (-2, 1), (4, -1), (10, 0)].map { time, process in
            ServingChange(time: time, part: 0, process: process)
        }
        #expect(UnservedSpan.ofEachRange(changes, until: 20) == [UnservedSpan(from: 4, until: 10, server: 1)])
    }

    @Test func bareProcessesAreNotDrained() throws {
        #expect(throws: (any Error).self) {
            try MaintenanceResult.answer(StudyOptions(model: "six-processes", runs: 1), goal: PlanGoal())
        }
    }
}

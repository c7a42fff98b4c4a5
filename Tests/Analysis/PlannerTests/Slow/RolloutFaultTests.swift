import Assessment
import ClusterModel
import Foundation
import ModelFile
import RolloutSimulation
import Survival
import SystemModel
import Testing

@testable import PatchFolders
@testable import PlannerTests
@testable import Planning
@testable import Rollouts

/// Runs the code of `rehearse apply` in the simulator, on drawn clusters and plans, with each fault at each action.
/// `ROLLOUT_SEEDS=1-50` draws others.
@Suite("A rollout survives a fault at any action")
struct RolloutFaultTests {
    /// The usual seeds reassign replicas, add a worker, and add replicas.
    private static let seeds: [Int] = {
        let ends = (ProcessInfo.processInfo.environment["ROLLOUT_SEEDS"] ?? "").split(separator: "-").compactMap {
            Int($0)
        }
        return ends.count == 2 ? Array(ends[0]...ends[1]) : [13, 7, 10]
    }()

    @Test(arguments: seeds)
    func everyFault(seed: Int) throws { try injectEveryFault(into: DrawnRollout(seed: seed)) }

    /// Any three consecutive seeds have an upgrade, a new shard and the removal of one.
    @Test(arguments: seeds.count == 3 ? [3, 4, 5] : seeds)
    func everyFaultInChange(seed: Int) throws { try injectEveryFault(into: DrawnRollout(changeWithSeed: seed)) }

    @Test("Volumes are replaced or expanded", arguments: [false, true])
    func everyFaultInVolumes(expands: Bool) throws {
        let drawn = try DrawnRollout(expandingVolumes: expands)
        #expect(drawn.forecast.plan.replacesClaims != expands)
        try injectEveryFault(into: drawn)
    }

    @Test("A plan that fails or loses keys in the simulator is refused", arguments: [false, true], [nil, "it hangs"])
    func refusal(losesKeys: Bool, failure: String?) {
        var plan = RolloutPlan(servers: [], nodeTimeout: 5, sections: [])
        plan.setCost(RolloutCost(seconds: 1, downtime: 0, losesKeys: losesKeys, failure: failure))
        #expect((plan.objection(to: ObservedCluster(servers: [])) != nil) == (losesKeys || failure != nil))
    }

    private func injectEveryFault(into drawn: DrawnRollout) throws {
        let baseline = try RolloutTrial(drawn, run: 0)
        try #require(baseline.problems == [], "\(drawn)")
        var cases = 0
        for action in 0..<baseline.actionCount {
            for fault in FaultyDriver.Fault.allCases where fault != .halfMove || drawn.forecast.plan.movesSlots {
                cases += 1
                let trial = try RolloutTrial(drawn, run: cases, fault: (fault, action))
                #expect(trial.problems == [], "\(fault) at action \(action), run \(cases): \(drawn)")
            }
        }
        print("measured: \(cases) cases for \(drawn)")
    }

    @Test("The checks notice a controller that lacks a safeguard", arguments: RolloutController.Safeguard.allCases)
    func bugs(bug: RolloutController.Safeguard) throws {
        let drawn = try DrawnRollout(DrawnCluster(seed: 3), kinds: [.rejoin])
        let faults: [RolloutController.Safeguard: (FaultyDriver.Fault, Int)] = [
            .comparison: (.runtimeSetting, 0), .revisionCheck: (.foreignChange, 4), .audit: (.restartedMaster, 0),
        ]
        #expect(try RolloutTrial(drawn, run: 1, fault: faults[bug]).problems == [])
        #expect(try RolloutTrial(drawn, run: 1, fault: faults[bug], bug: bug).problems != [])
    }

    @Test("A replica that still connects to its master's old address is repaired")
    func oldAddress() throws {
        #expect(try RolloutTrial(DrawnRollout(seed: 2), run: 89, fault: (.lostWorker, 8)).problems == [])
    }

    @Test("An undo in the middle of an exchange of replicas stops no master without a handover")
    func halfExchanged() throws {
        #expect(try RolloutTrial(DrawnRollout(seed: 8), run: 195, fault: (.crashBefore, 19)).problems == [])
    }

    @Test("Servers that get claims are replaced without downtime, and keep their keys", arguments: [false, true])
    func claims(isOrdered: Bool) throws {
        var cluster = DrawnCluster(seed: 3)
        (cluster.hasClaims, cluster.isOrdered) = (false, isOrdered)
        let drawn = try DrawnRollout(cluster, kinds: [.ownClaims])
        let cost = drawn.forecast.effects(in: drawn.simulation, run: 0).cost
        #expect(cost.failure == nil && !cost.losesKeys && cost.downtime < 1)
    }

    @Test("The cost shows the downtime of a shard that has no replica to spare")
    func cost() throws {
        func downtime(_ kinds: Set<Proposal.Kind>) throws -> Double {
            let drawn = try DrawnRollout(DrawnCluster(seed: 3), kinds: kinds)
            return drawn.forecast.effects(in: drawn.simulation, run: 0).cost.downtime
        }
        #expect(try downtime([.handOver]) < 1)
        #expect(try downtime([.handOver, .minReplicas]) > 10)
    }
}

/// One rollout with a fault, a second run if the first has stopped, and then the way back.
private struct RolloutTrial {
    private(set) var problems: [String] = []
    /// Those of the way there and of the way back.
    var actionCount: Int { driver.actions.count }

    private let plan: RolloutPlan
    private let driver: FaultyDriver
    private let start: ObservedCluster
    private let bug: RolloutController.Safeguard?

    init(
        _ drawn: DrawnRollout, run: Int, fault: (kind: FaultyDriver.Fault, Int)? = nil,
        bug: RolloutController.Safeguard? = nil
    )
        throws
    {
        plan = drawn.forecast.plan
        driver = FaultyDriver(SimulatedDriver(plan, in: drawn.simulation, run: run), plan, fault: fault)
        self.bug = bug
        start = driver.truth
        let isHarmed = fault?.kind.harmsCluster == true
        // The first run gives up before a lost worker is back.
        var ending = self.run(RolloutProgress(plan, on: start), patience: 200)
        // Every third rollout that stops is undone from where it is.
        let mustFinish = try !run.isMultiple(of: 3) || fault == nil || !canUndo(driver.restart())
        if ending != .finished, fault?.kind != .podNeverStarts, mustFinish {
            ending = self.run(try driver.restart())
            require(ending == .finished, "the second run ended with \(ending)")
        }
        let progress = try driver.restart()
        if ending == .finished {
            checkPlannedState(progress, countsDeletions: !isHarmed && fault?.kind != .foreignChange)
        }
        if ending == .finished, fault?.kind == .restartedMaster, fault?.1 == 0 {
            require(progress.audit?.losses.isEmpty == false, "the crash of a master was not reported")
        }
        let crashes = progress.audit.map { $0.failovers + $0.restartedMasters } ?? []
        require(isHarmed || crashes.isEmpty, "\(crashes) did not fail")
        if canUndo(progress) { try undo(progress, mayGiveUp: run.isMultiple(of: 3) && !isHarmed && !plan.movesSlots) }
        require(isHarmed || driver.base.control.emptiedReplicas == 0, "a replica was emptied")
        let outcome = driver.base.control.finish()
        require(outcome.recovered && !outcome.missing.contains(.keys), "the cluster is down, or has lost keys")
        require(isHarmed || outcome.anySlotUnserved < 1_000_000_000, "\(outcome.anySlotUnserved) ns of downtime")
        require(isHarmed || outcome.writesLost == 0, "\(outcome.writesLost) writes were lost")
        problems += driver.violations
        if !problems.isEmpty { problems.append(driver.actions.map(\.summary).joined(separator: "; ")) }
    }

    private func canUndo(_ progress: RolloutProgress) -> Bool {
        plan.irreversible == nil && progress.objectionToUndo(plan, on: driver.truth) == nil
    }

    private mutating func undo(_ start: RolloutProgress, mayGiveUp: Bool) throws {
        var (progress, ending) = (start, RolloutRunner.Ending.finished)
        progress.beginUndo()
        if self.run(progress) != .finished {
            progress = try driver.restart()
            // Every third undo that stops is given up at first.
            if mayGiveUp {
                progress.abandonUndo()
                ending = self.run(progress)
                require(ending == .finished, "the repeated plan ended with \(ending)")
                progress = try driver.restart()
                checkPlannedState(progress, countsDeletions: false)
                progress.beginUndo()
            }
            ending = self.run(progress)
            require(ending == .finished, "the second undo ended with \(ending)")
        }
        checkOriginalState()
    }

    /// If the remedy has missed a server, the controller is right to stop for it once more.
    private func run(_ progress: RolloutProgress, patience: Double = 600) -> RolloutRunner.Ending {
        let isRemedied: Bool = (try? driver.followRemedy()) ?? true
        let ending: RolloutRunner.Ending = resume(progress, patience: patience)
        guard !isRemedied, case .stopped = ending, let saved = try? driver.restart() else { return ending }
        _ = try? driver.followRemedy()
        return resume(saved, patience: patience)
    }

    private func resume(_ progress: RolloutProgress, patience: Double) -> RolloutRunner.Ending {
        let resumed = RolloutController(plan, progress: progress)
            .resumed(on: driver.truth, hasForeignChanges: driver.base.hasForeignChange)
        var controller = RolloutController(plan, progress: resumed)
        controller.disabledSafeguard = bug
        var runner = RolloutRunner(controller, driver: driver, patience: patience)
        return runner.run()
    }

    private mutating func require(_ condition: Bool, _ problem: @autoclosure () -> String) {
        if !condition { problems.append(problem()) }
    }

    private mutating func checkRest(_ cluster: ObservedCluster, servers: Int) {
        let running = cluster.servers.filter { $0.pod != nil }
        let working = running.count { $0.status?.ownsSlots == true || $0.status?.isInSync == true }
        require(running.count == servers && working == servers, "\(working) of \(servers) servers work")
        require(running.allSatisfy { $0.status?.peers.count == servers - 1 }, "a server knows too many others")
        let slots = running.compactMap(\.status).filter(\.ownsSlots).map { $0.slots.joined().count }
        let isEven =
            slots.allSatisfy { abs($0 - 2 * 16384 / servers) < 4 }
            && cluster.serversByShard.allSatisfy { $0.count == 2 }
        require(isEven || !plan.movesSlots, "uneven shards: \(slots) \(cluster.serversByShard)")
        require(running.allSatisfy { $0.status?.isMigrating == false }, "a slot is open")
        require(running.allSatisfy { $0.pod?.isOutdated == false }, "a pod is outdated")
        require(cluster.workloads.allSatisfy { $0.strategy != nil }, "updates are still paused")
        require(!cluster.workers.contains(where: \.isCordoned), "a worker is still cordoned")
        require(running.allSatisfy { $0.status?.settings[RolloutController.noFailover] == "no" }, "no failover")
        let barrier = RolloutController.migrationBarrier
        require(running.allSatisfy { $0.status?.settings[barrier] == "1" }, "replica migration is still suspended")
    }

    private mutating func checkPlannedState(_ progress: RolloutProgress, countsDeletions: Bool) {
        let cluster = driver.truth
        let sizes = plan.steps.compactMap { if case .shrink(_, let replicas) = $0 { replicas } else { nil } }
        checkRest(cluster, servers: sizes.first ?? plan.servers.count)
        require(driver.base.hasChangedObjects, "the objects were not changed")
        // With other workers than planned, the last check of the roles may overrule the earlier steps.
        let (roles, keepsRoles) = (cluster.roles, !plan.restartsPods)
        for step in plan.steps {
            switch step {
            case .configure(let server, let directive, let value, _):
                require(cluster[server]?.status?.settings[directive] == value, "\(server) lacks \(directive)")
            case .promote(let server) where keepsRoles:
                require(roles[server]?.isMaster == true, "\(server) is no master")
            case .reassign(let pairs) where keepsRoles:
                require(pairs.allSatisfy { roles[$0.replica]?.shard == roles[$0.master]?.shard }, "wrong pairs")
            case .secureLayout: require(progress.isLayoutUnsafe || survivesEachWorker(cluster, roles), "unsafe roles")
            default: break
            }
        }
        for server in plan.servers.map(\.name) where countsDeletions {
            let planned = (plan.restartsPods ? 1 : 0) + plan.steps.count { $0 == .move(server: server) }
            let deletions = driver.actions.count { $0 == .deletePod(server, if: .inSync) }
            require(deletions <= planned, "\(server) was deleted \(deletions) times")
        }
    }

    private mutating func checkOriginalState() {
        let cluster = driver.truth
        checkRest(cluster, servers: plan.servers.count { !$0.isNew })
        require(!driver.base.hasChangedObjects, "the objects were not restored")
        let settings = cluster.servers.map { $0.status?.settings.filter { $0.key != FaultyDriver.runtimeDirective } }
        require(settings == start.servers.map { $0.status?.settings }, "other settings")
        // The old roles give way if pods have moved so that those roles would make a safe cluster unsafe.
        let mayDiffer = survivesEachWorker(start, start.roles) && !survivesEachWorker(cluster, start.roles)
        let ignoresRoles = plan.movesSlots || !plan.steps.contains(where: \.mayChangeRoles)
        require(cluster.roles == start.roles || mayDiffer || ignoresRoles, "the roles were not restored")
    }

    private func survivesEachWorker(_ cluster: ObservedCluster, _ roles: [String: ShardRole]) -> Bool {
        let shards = roles.values.count(where: \.isMaster)
        return cluster.servers.allSatisfy { lost in
            let left = roles.filter { cluster[$0.key]?.pod?.worker != lost.pod?.worker }.values
            return 2 * left.count(where: \.isMaster) > shards && Set(left.map(\.shard)).count == shards
        }
    }
}

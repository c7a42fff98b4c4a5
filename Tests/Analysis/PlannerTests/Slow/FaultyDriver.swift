import ClusterModel
import Foundation
import Kubernetes
import RedisCluster
import RolloutSimulation
import Rollouts
import SystemModel

@testable import PlannerTests

/// Stands between the runner and the simulator. It injects one fault, and checks each action against the true state.
final class FaultyDriver: RolloutDriver {
    enum Fault: CaseIterable {
        case failedCall, lostReply, failedReads, failedSave
        /// A move of slots ends halfway, and reports success.
        case halfMove
        /// The program dies before or after the call.
        case crashBefore, crashAfter, interruption
        case killedMaster, lostWorker, podNeverStarts
        /// A master restarts in place, and loses a setting of CONFIG SET.
        case restartedMaster
        /// Somebody runs CONFIG SET on all servers, or deploys the old manifests.
        case runtimeSetting, foreignChange

        var harmsCluster: Bool { [.killedMaster, .lostWorker, .podNeverStarts, .restartedMaster].contains(self) }
    }

    static let runtimeDirective: String = "notify-keyspace-events"

    let base: SimulatedDriver
    private let plan: RolloutPlan
    private var names: [String] { plan.servers.map(\.name) }
    private let fault: (kind: Fault, action: Int)?
    private var hasRuntimeSetting: Bool = false

    private(set) var actions: [RolloutAction] = []
    private(set) var violations: [String] = []
    private(set) var isInterrupted: Bool = false
    private var calls: Int = 0
    private var isDead: Bool = false
    private var failingReads: Int = 0
    private var failingSaves: Int = 0
    private var saved: RolloutProgress?

    init(_ base: SimulatedDriver, _ plan: RolloutPlan, fault: (Fault, Int)?) {
        (self.base, self.plan, self.fault) = (base, plan, fault)
    }

    var truth: ObservedCluster { base.snapshot(of: names) }

    /// All that a new run of the program knows.
    func restart() throws -> RolloutProgress {
        (isDead, isInterrupted) = (false, false)
        return try JSONDecoder().decode(RolloutProgress.self, from: JSONEncoder().encode(saved))
    }

    var now: Double { base.now }
    func pause() { base.pause() }
    func report(_ event: RolloutRunner.Event) {}

    func observe(_ servers: [String], withWorkers: Bool) throws(CallFailure) -> ObservedCluster {
        var cluster = base.observe(servers, withWorkers: withWorkers)
        if fault?.kind.harmsCluster != true { checkReplicas(cluster) }
        if failingReads > 0 {
            // First the API server fails, and then one server after another.
            failingReads -= 1
            guard failingReads < servers.count else { throw CallFailure("injected") }
            cluster.servers[failingReads].reply = .failure(CallFailure("injected"))
        }
        return cluster
    }

    func status(of server: String) throws(CallFailure) -> ServerStatus { try base.status(of: server) }

    func inspect(_ inspection: Inspection) throws(CallFailure) -> Inspection.Result { try base.inspect(inspection) }

    /// As a user would after a stop: puts the setting in the files, and corrects the servers that lack it.
    ///
    /// - Returns: false if a server is still starting, so that it may have read the old files, and can't be corrected.
    func followRemedy() throws -> Bool {
        guard hasRuntimeSetting else { return true }
        base.addToFiles(Self.runtimeDirective, value: "KEA")
        try setAtRunTime()
        return !truth.servers.contains { $0.pod != nil && $0.status == nil }
    }

    private func setAtRunTime() throws(CallFailure) {
        hasRuntimeSetting = true
        let running = truth.servers.filter { $0.status != nil }.map(\.name)
        try base.perform(.configure(running, directive: Self.runtimeDirective, value: "KEA"))
    }

    private func checkNewcomers(before action: RolloutAction) {
        switch action {
        case .handOver(_, let server), .moveSlots(_, _, let server, _):
            guard hasRuntimeSetting, truth[server]?.status?.settings[Self.runtimeDirective] == nil else { return }
            violations.append("\(server) serves without the setting of the others")
        case .replicate(let server, _) where plan.replacesClaims && truth[server]?.status?.master == nil:
            guard truth[server]?.status?.settings[RolloutController.noFailover] == "no" else { return }
            violations.append("the empty server \(server) could be elected")
        case .deletePod(let server, _) where base.hasForeignChange:
            violations.append("\(server) was replaced with somebody else's revision")
        default: break
        }
    }

    func save(_ progress: RolloutProgress) throws(CallFailure) {
        guard !isDead else { throw CallFailure("dead") }
        // Of two failures, the second has taken effect.
        if failingSaves < 2 { saved = progress }
        guard failingSaves > 0 else { return }
        failingSaves -= 1
        throw CallFailure("injected")
    }

    func perform(_ action: RolloutAction) throws(CallFailure) {
        guard !isDead else { throw CallFailure("dead") }
        let kind = fault?.action == calls ? fault?.kind : nil
        calls += 1
        checkNewcomers(before: action)
        if let kind { try inject(kind) }
        if kind == .failedCall || kind == .crashBefore { throw CallFailure("injected") }
        if case .deletePod(let server, _) = action, truth[server]?.status?.ownsSlots == true {
            violations.append("\(server) was stopped without a handover")
        }
        // Old manifests that arrive during this very call make the new pods count as outdated.
        if case .handOver(let master, let replica) = action, plan.changesVersion == true, kind != .foreignChange,
            truth[replica]?.pod?.isOutdated == true, truth[master]?.pod?.isOutdated == false
        {
            violations.append("the old server \(replica) took over from a new one")
        }
        if case .scale(_, let replicas) = action,
            truth.servers.dropFirst(replicas).contains(where: { $0.status?.ownsSlots == true })
        {
            violations.append("a master was scaled away")
        }
        actions.append(action)
        if action == .finishChange, base.hasForeignChange { throw CallFailure("the change is gone", isFinal: true) }
        try base.perform(action)
        if kind == .lostReply || kind == .crashAfter { throw CallFailure("injected") }
    }

    private func inject(_ kind: Fault) throws(CallFailure) {
        switch kind {
        case .failedCall, .lostReply: break
        case .failedReads: failingReads = names.count + 2
        case .halfMove: base.interruptsNextMove = true
        case .failedSave: failingSaves = 2
        case .crashBefore, .crashAfter: (isDead, isInterrupted) = (true, true)
        case .interruption: isInterrupted = true
        case .killedMaster: base.control.perform(.kill(.masters(count: 1), restartAfter: nil, newAddress: false))
        case .restartedMaster:
            try setAtRunTime()
            try inject(.killedMaster)
        case .runtimeSetting: try setAtRunTime()
        case .foreignChange: base.deployOldTemplates()
        case .lostWorker:
            let workers = truth.servers.compactMap { $0.pod?.worker }
            base.control.perform(.crashNode(.node(workers[calls % workers.count]), duration: 240_000_000_000))
        case .podNeverStarts: base.control.breakTemplate(base.hasChangedObjects ? .update : .current)
        }
    }

    private func checkReplicas(_ cluster: ObservedCluster) {
        let statuses = cluster.servers.compactMap(\.status)
        let followed: [NodeName] = statuses.compactMap { $0.isInSync ? $0.master : nil }
        let bare = statuses.count { $0.ownsSlots && !followed.contains($0.id) }
        guard bare > 1 else { return }
        // During a handover, the old and the new master of one shard may both claim its slots.
        let twice = statuses.count(where: \.ownsSlots) - Set(statuses.compactMap(\.slots.first)).count
        if bare - twice > 1, violations.isEmpty { violations.append("\(bare) shards have no replica in sync") }
    }
}

import Glibc
import ModelFile
import RedisCluster
import RedisText
import Rollouts

/// Reads and compares the profiles of a plan's servers.
final class ServerInspector {
    private let servers: any ServerConnection
    private let plan: RolloutPlan
    /// The directives that the plan sets on running servers, and all names in which servers may differ.
    private let configured: Set<String>
    private let planned: Set<String>
    /// Two masters that have passed are not read again for each batch of slots. The keys are their run IDs.
    private var recentResults: [[String?]: (result: Inspection.Result, until: ContinuousClock.Instant)] = [:]

    init(_ servers: any ServerConnection, _ folder: PlanFolder) {
        self.servers = servers
        plan = folder.plan
        let directives = folder.plan.steps.compactMap { step -> String? in
            switch step {
            case .configure(_, let directive, _, _): TunableDirectives.currentName(of: directive)
            case .raiseMaxmemory: "maxmemory"
            default: nil
            }
        }
        configured = Set(directives)
        planned = Set(directives + (folder.plan.plannedDifferences ?? Self.directives(namedIn: folder)))
    }

    /// An older plan does not list its differences, so it may intend any directive that its files set.
    private static func directives(namedIn folder: PlanFolder) -> [String] {
        guard let change = folder.plan.change else { return [] }
        let files = change.manifests + change.patches.map(\.file) + (change.release?.valuesFiles ?? [])
        let text = files.compactMap { try? folder.text(of: $0) }.joined(separator: "\n")
        let words = text.replacing("\\n", with: " ").split { !$0.isLetter && !$0.isNumber && $0 != "-" }
        return words.compactMap { RedisDirective.named(String($0.trimmingPrefix("--"))) }.filter { !$0.isSecret }
            .map(\.name)
    }

    /// - Parameter kept: the names that must stay as they are, although the plan changes their lines in the files.
    func compare(_ name: String, with other: String, keeping kept: [String]) throws(CallFailure) -> Inspection.Result {
        let ownInfo = try servers.info(of: name)
        let otherInfo = try servers.info(of: other)
        let runs = [ownInfo["run_id"], otherInfo["run_id"]]
        let isItsReplica =
            ownInfo["master_link_status"] == "up" && otherInfo["role"] == "master"
            && ownInfo["master_replid"] == otherInfo["master_replid"]
        if !isItsReplica, let known = recentResults[runs], .now < known.until { return known.result }
        let own = try servers.profile(of: name)
        let reference = try servers.profile(of: other)
        let allowed = planned.subtracting(kept).union(configured)
        var result = ServerComparison(own, with: reference) { allowed.contains($0) }.result
        if isItsReplica {
            result.objections += try keyDifferences(of: own, from: reference)
        } else if result.objections.isEmpty {
            recentResults[runs] = (result, .now + .seconds(30))
        }
        return result
    }

    /// After an atomic migration, each server deletes the moved keys in its own time. So only a difference that lasts
    /// for five readings counts.
    private func keyDifferences(of own: ServerProfile, from reference: ServerProfile) throws(CallFailure) -> [Objection]
    {
        var replica = own
        var master = reference
        var found: [Objection] = []
        for _ in 0..<5 {
            master.info = try servers.info(of: master.name)
            replica.info = try servers.info(of: replica.name)
            guard replica.info["master_link_status"] == "up" else {
                throw CallFailure("\(replica.name) is no longer in sync")
            }
            found = ServerComparison.keyDifferences(of: replica, from: master)
            if found.isEmpty { break }
            sleep(1)
        }
        return found
    }

    func copyFunctions(_ libraries: [String], from source: String, to target: String) throws(CallFailure) {
        let codes = try servers.profile(of: source).libraries ?? [:]
        let commands = libraries.compactMap { codes[$0] }.map { ExactCommand(["FUNCTION", "LOAD"], then: [$0]) }
        for reply in try servers.query(commands, on: target) { try reply.checked(on: target) }
        // The target's replicas are compared next.
        sleep(1)
    }

    // MARK: Before the first step

    struct RestartEffects {
        /// The settings and users that the plan's restarts would lose.
        var losses: [Objection]
        var runtimeOnly: [String]
        /// The new files only add what the servers run already, so the old ones are not worth keeping.
        var filesOnlyCatchUp: Bool
        var isComplete: Bool
    }

    /// Nil if the plan does not show the servers' files.
    func restartEffects(on names: [String]) throws(CallFailure) -> RestartEffects? {
        guard let startup = plan.startup else { return nil }
        let profiles = try names.map(servers.profile)
        guard let version = profiles.first?.version else { return nil }
        let changes = RuntimeChanges(of: profiles.map(\.report), startingWith: startup, version: version)
        let running = changes.settings.filter(\.isOnAllServers).map(\.name) + changes.users.map { "user:\($0)" }
        let filesOnlyCatchUp = !planned.isEmpty && planned.isSubset(of: running)
        let restartsWithOldFiles = !plan.pinnedConfigMaps.isEmpty && !filesOnlyCatchUp
        // A pod that restarts with a copy of the old ConfigMap gets back only the values that the plan sets by CONFIG
        // SET.
        let kept = restartsWithOldFiles ? configured : planned
        var losses = changes.objections.filter { !kept.contains($0.name) }
        for user in changes.users {
            guard let index = losses.firstIndex(where: { $0.name == "user:\(user)" }) else { continue }
            losses[index].line = profiles.compactMap { $0.line(ofUser: user) }.first
        }
        let isComplete = startup.users != nil && profiles.allSatisfy { $0.settings != nil && $0.users != nil }
        return RestartEffects(
            losses: losses, runtimeOnly: changes.objections.map(\.name), filesOnlyCatchUp: filesOnlyCatchUp,
            isComplete: isComplete)
    }
}

import Glibc
import ModelFile
import RedisCluster
import RedisText
import Rollouts

/// Reads and compares the profiles of a plan's servers.
final class ServerInspector {
    private let servers: any ServerConnection
    private let plan: RolloutPlan
    /// The directives that the plan changes with CONFIG SET.
    private let runtimeDirectives: Set<String>
    /// All directives and users (`user:NAME`) in which the plan allows servers to differ.
    private let plannedDifferences: Set<String>
    /// Comparisons that passed, by the two servers' run IDs. This avoids rereading two masters for each batch of slots.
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
        runtimeDirectives = Set(directives)
        plannedDifferences = Set(directives + (folder.plan.plannedDifferences ?? Self.directives(namedIn: folder)))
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

    /// Compares two servers' profiles, and their key counts if the first replicates the second. For any other pair, a
    /// comparison that has passed is reused for 30 s.
    ///
    /// - Parameter kept: the names that must stay as they are, although the plan changes their lines in the files.
    func compare(_ name: String, with other: String, keeping kept: [String]) throws(CallFailure) -> Inspection.Result {
        let ownInfo = try servers.info(of: name)
        let otherInfo = try servers.info(of: other)
        let runIDs = [ownInfo["run_id"], otherInfo["run_id"]]
        let isReplicaOfOther =
            ownInfo["master_link_status"] == "up" && otherInfo["role"] == "master"
            && ownInfo["master_replid"] == otherInfo["master_replid"]
        if !isReplicaOfOther, let cached = recentResults[runIDs], .now < cached.until { return cached.result }
        let profile = try servers.profile(of: name)
        let reference = try servers.profile(of: other)
        let allowed = plannedDifferences.subtracting(kept).union(runtimeDirectives)
        var result = ServerComparison(profile, with: reference) { allowed.contains($0) }.result
        if isReplicaOfOther {
            result.objections += try keyDifferences(of: profile, from: reference)
        } else if result.objections.isEmpty {
            recentResults[runIDs] = (result, .now + .seconds(30))
        }
        return result
    }

    /// After an atomic migration, each server deletes the moved keys in its own time. So only a difference that lasts
    /// for five readings counts.
    private func keyDifferences(of replicaProfile: ServerProfile, from masterProfile: ServerProfile) throws(CallFailure)
        -> [Objection]
    {
        var replica = replicaProfile
        var master = masterProfile
        var differences: [Objection] = []
        for _ in 0..<5 {
            master.info = try servers.info(of: master.name)
            replica.info = try servers.info(of: replica.name)
            guard replica.info["master_link_status"] == "up" else {
                throw CallFailure("\(replica.name) is no longer in sync")
            }
            differences = ServerComparison.keyDifferences(of: replica, from: master)
            if differences.isEmpty { break }
            sleep(1)
        }
        return differences
    }

    func copyFunctions(_ libraries: [String], from source: String, to target: String) throws(CallFailure) {
        let codes = try servers.profile(of: source).libraries ?? [:]
        let commands = libraries.compactMap { codes[$0] }.map { ExactCommand(["FUNCTION", "LOAD"], then: [$0]) }
        for reply in try servers.query(commands, on: target) { try reply.checked(on: target) }
        // Give the functions time to reach the target's replicas, which are compared next.
        sleep(1)
    }

    // MARK: Before the first step

    struct RestartEffects {
        /// The settings and users that the plan's restarts would lose.
        var losses: [Objection]
        /// The settings that exist only at run time, and that the plan writes into the files or sets again.
        var restoredByPlan: [Objection]
        /// The names of the settings and users that the running servers have, but their files lack.
        var runtimeOnly: [String]
        /// The new files only add what the servers run already, so the old ones are not worth keeping.
        var filesOnlyCatchUp: Bool
        /// Whether all settings and users could be read, so that `losses` omits nothing.
        var isComplete: Bool
    }

    /// Compares the running servers with their startup files. Nil if the files or the version are unknown.
    func restartEffects(on names: [String]) throws(CallFailure) -> RestartEffects? {
        guard let startup = plan.startup else { return nil }
        let profiles = try names.map(servers.profile)
        guard let version = profiles.first?.version else { return nil }
        let changes = RuntimeChanges(of: profiles.map(\.report), startingWith: startup, version: version)
        let alreadyInEffect = changes.settings.filter(\.isOnAllServers).map(\.name) + changes.users.map { "user:\($0)" }
        let filesOnlyCatchUp = !plannedDifferences.isEmpty && plannedDifferences.isSubset(of: alreadyInEffect)
        let restartsWithOldFiles = !plan.pinnedConfigMaps.isEmpty && !filesOnlyCatchUp
        // A pod that restarts with a copy of the old ConfigMap gets back only the values that the plan sets by CONFIG
        // SET.
        let restoredByPlan = restartsWithOldFiles ? runtimeDirectives : plannedDifferences
        var losses = changes.objections.filter { !restoredByPlan.contains($0.name) }
        for user in changes.users {
            guard let index = losses.firstIndex(where: { $0.name == "user:\(user)" }) else { continue }
            losses[index].line = profiles.compactMap { $0.line(ofUser: user) }.first
        }
        let isComplete = startup.users != nil && profiles.allSatisfy { $0.settings != nil && $0.users != nil }
        return RestartEffects(
            losses: losses, restoredByPlan: changes.objections.filter { restoredByPlan.contains($0.name) },
            runtimeOnly: changes.objections.map(\.name), filesOnlyCatchUp: filesOnlyCatchUp, isComplete: isComplete)
    }
}

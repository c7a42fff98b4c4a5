import Kubernetes
import Rollouts
package import SystemModel

/// A preStop hook that implements "CLUSTER FAILOVER first": a master fails over to a replica in sync before it gets
/// SIGTERM. It then keeps running for a while, to answer its clients with MOVED.
///
/// Such a planned failover is called a handover. The hook's command is `sh -c SCRIPT`, or `sh -c SCRIPT sh COMMAND...`
/// if the user's own hook runs after it. A marker comment in the script gives its version.
package enum FailoverHook {
    package static let summary = "preStop hook that fails over to a replica first (CLUSTER FAILOVER)"

    /// The versions of the script, as its marker numbers them.
    private enum Version: Int, CaseIterable {
        /// The server stops at once after its handover. The earliest scripts have no marker.
        case withoutPause = 1
        /// The server keeps running after its handover, to redirect its clients.
        case pausing
        /// It also skips replicas that are stopping. Only a shard with several replicas has that choice.
        case choosing

        init(for model: SystemModel) {
            let hasChoice = (0..<model.shape.masters).contains { model.shape.replicas(of: $0).count > 1 }
            self = hasChoice ? .choosing : .pausing
        }

        /// Nil if the command does not run a known version of the hook.
        init?(of command: [String]) {
            guard command.count > 2 else { return nil }
            let script = command[2]
            guard script.contains("hand_over() ("), script.contains("preStop: no handover") else { return nil }
            guard script.contains(HookScript.markerPrefix) else {
                self = .withoutPause
                return
            }
            guard let version = Self.allCases.first(where: { script.contains($0.marker) }) else { return nil }
            self = version
        }

        var marker: String { "handover v\(rawValue)" }
    }

    /// Whether a command runs the first version of the hook, after whose handover the server stops at once.
    package static func isOutdated(_ command: [String]) -> Bool { Version(of: command) == .withoutPause }

    /// Whether the pods' hook could hand over to an old master that is about to stop, although another replica is left.
    package static func mayChooseStoppingReplica(in model: SystemModel) -> Bool {
        commands(in: model).contains { Version(of: $0) == .pausing } && Version(for: model) == .choosing
    }

    /// Whether the pods run the hook with a script other than the one that Rehearse writes for its version.
    package static func isEdited(in model: SystemModel) -> Bool {
        commands(in: model).contains { command in
            guard let version = Version(of: command) else { return false }
            // The first four words are `sh -c SCRIPT sh`.
            let usersCommand = command.dropFirst(4).map(Fragment.string)
            let original = script(version, for: model).command(then: usersCommand)
            guard case .list(let words) = original else { return true }
            return statements(of: command[2]) != statements(of: words[2].text ?? "")
        }
    }

    private static func commands(in model: SystemModel) -> [[String]] {
        (model.kubernetes?.containers ?? []).compactMap { container in
            if case .exec(let command)? = container.preStop { command } else { nil }
        }
    }

    private static func statements(of script: String) -> [Substring] {
        let lines = script.split(separator: "\n").map { $0.drop(while: \.isWhitespace) }
        return lines.filter { !$0.isEmpty && !$0.hasPrefix("#") }
    }

    /// How long the server keeps running after its handover, in seconds.
    package static func pause(for model: SystemModel) -> Int { max(0, min(fullPauseSeconds, spareSeconds(in: model))) }

    /// The grace period minus the handover (at most 5 s), a margin of 3 s, and the time in which the server
    /// saves its data. Negative if it does not even cover those.
    private static func spareSeconds(in model: SystemModel) -> Int {
        let handoverSeconds = 5
        let marginSeconds = 3
        // The cap keeps the conversion from overflowing.
        let saveSeconds = Int(min(model.shardLoad.saveSeconds, 1e6))
        let reserve = handoverSeconds + marginSeconds + saveSeconds
        return availableSeconds(in: model) - reserve
    }

    /// A warning if the grace period makes the pause too short for the Java client Lettuce, which can take 10 s to
    /// refresh its topology.
    package static func shortfall(for model: SystemModel) -> String? {
        let seconds = pause(for: model)
        guard seconds <= 10 else { return nil }
        return
            "An old master redirects its clients for only \(seconds) s. For the full \(fullPauseSeconds) s, "
            + "first raise terminationGracePeriodSeconds by at least \(fullPauseSeconds - spareSeconds(in: model))."
    }

    private static let fullPauseSeconds: Int = Int(RolloutController.defaultRedirectionSeconds)

    /// The part of the grace period that the user's own hook leaves.
    private static func availableSeconds(in model: SystemModel) -> Int {
        let deployment = model.kubernetes
        let grace = deployment?.roster.sets.map(\.template.spec.terminationGraceSeconds).min() ?? 30
        var stops = deployment?.stops ?? []
        if commands(in: model).contains(where: { Version(of: $0) != nil }) {
            // The new script replaces the installed one, so the installed script's pause does not count.
            for index in stops.indices {
                stops[index].hook.removeAll { if case .sleep(_, afterFailover: true) = $0 { true } else { false } }
            }
        }
        return Int(grace) - Int((stops.map(\.longestSleep).max() ?? 0) / 1_000_000_000)
    }

    /// The YAML for the container in the StatefulSet's template, with its prerequisites.
    package static func lines(for model: SystemModel) -> [String] {
        let yaml = change(for: model).lines(template: model.podTemplate)
        return ServerShell(model).passwordHint(for: yaml) + yaml
    }

    package static func change(for model: SystemModel) -> FileChange {
        FileChange([.preStop(script(Version(for: model), for: model))])
    }

    /// The hook ends before the grace period does, even if the replica hangs or never takes over.
    ///
    /// A failure gives the pod a FailedPreStopHook event. Recent kubelets leave the hook's output out of that event,
    /// so the reason also goes to the container's log and to its termination message.
    private static func script(_ version: Version, for model: SystemModel) -> HookScript {
        let cli = RedisCLI(model)
        var body: [String] = [cli.loginLine].compactMap(\.self)
        if version == .choosing {
            body += [
                "# A cluster ignores this setting. It tells the other pods' hooks that this server is stopping.",
                "\(cli.call("CONFIG SET slave-priority 0")) >/dev/null",
            ]
        }
        body += [
            "role=$(role)",
            "[ \"$role\" != slave ] || exit 0",
            "[ \"$role\" = master ] || fail \"ROLE answered: $role\"",
        ]
        body += choiceOfReplica(version, cli)
        body += [
            "[ -n \"$replica\" ] || fail 'no replica is in sync'",
            "reply=$(\(cli.call("CLUSTER FAILOVER", for: .replica, peer: "$replica")))",
            "[ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"",
        ]
        body += waitingLines(version, for: model)
        let head: [String] = [
            "role() { \(cli.call("ROLE")) | head -n 1; }",
            "fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }",
            "hand_over() (",
        ]
        let definition = head + body.map { "  \($0)" } + [")"]
        return HookScript(marker: version.marker, definition: definition, function: "hand_over")
    }

    /// Sets `replica` to the options of redis-cli for a replica in sync. If all are stopping, it takes the first.
    private static func choiceOfReplica(_ version: Version, _ cli: RedisCLI) -> [String] {
        let info = "\(cli.call("INFO replication")) | tr -d '\\r' |"
        let filter = "  sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p'"
        guard version == .choosing else { return ["replica=$(\(info)", "\(filter) | head -n 1)"] }
        return [
            "replicas=$(\(info)",
            "\(filter))",
            "staying=$(echo \"$replicas\" | while read -r peer; do",
            "  \(cli.call("INFO replication", for: .replica, peer: "$peer")) |",
            "    grep -q '^slave_priority:[1-9]' && echo \"$peer\" && break",
            "done)",
            "replica=$(echo \"${staying:-$replicas}\" | head -n 1)",
        ]
    }

    /// Waits for the handover, and then for the clients.
    private static func waitingLines(_ version: Version, for model: SystemModel) -> [String] {
        // One iteration takes 0.1 s plus the time that redis-cli needs, so about 7 fit into a second. The loop leaves 5
        // s of the grace period.
        let maxPolls = min(100, max(5, (availableSeconds(in: model) - 5) * 7))
        let loop = "for turn in $(seq \(maxPolls)); do [ \"$(role)\" != slave ] ||"
        let failure = "fail 'the replica did not take over'"
        guard version != .withoutPause else { return ["\(loop) exit 0; sleep 0.1; done", failure] }
        var lines: [String] = ["\(loop) break; sleep 0.1; done", "[ \"$(role)\" = slave ] || \(failure)"]
        let pause = pause(for: model)
        if pause > 0 { lines += ["# Clients learn of the new master from this server.", "sleep \(pause)"] }
        return lines
    }
}

extension SystemModel {
    /// The location of the pod template in the manifests.
    package var podTemplate: String {
        guard case .kubernetes(let deployment) = deployment else { return "the StatefulSet's spec.template" }
        let sets = deployment.roster.sets
        return "\(sets.count == 1 ? "the" : "each") \(sets[0].controller.rawValue)'s spec.template"
    }
}

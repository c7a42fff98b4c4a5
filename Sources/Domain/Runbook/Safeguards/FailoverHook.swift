import Kubernetes
import Rollouts
package import SystemModel

/// A preStop hook that implements "CLUSTER FAILOVER first": a master fails over to a replica in sync before it gets
/// SIGTERM. It then keeps running for a while, to answer its clients with MOVED.
package enum FailoverHook {
    package static let summary = "preStop hook that fails over to a replica first (CLUSTER FAILOVER)"

    /// Whether a command runs an earlier version of the hook, after whose handover the server stops at once. The first
    /// ones had no marker.
    package static func isOutdated(_ command: [String]) -> Bool {
        guard command.count > 2, command[2].contains("hand_over() ("), command[2].contains("preStop: no handover")
        else {
            return false
        }
        return !command[2].contains(HookScript.markerPrefix) || command[2].contains("handover v1")
    }

    /// How long the server keeps running after its handover, s. The rest of the grace period must cover the handover
    /// (at most 5 s), a margin of 3 s, and the time in which the server saves its data.
    package static func pause(for model: SystemModel) -> Int {
        let reserve = 8 + Int(min(model.shardLoad.saveSeconds, 1e6))
        return max(0, min(fullPause, availableSeconds(in: model) - reserve))
    }

    /// A sentence if the grace period makes the pause too short for Lettuce, whose refresh can take 10 s.
    package static func shortfall(for model: SystemModel) -> String? {
        let seconds = pause(for: model)
        guard seconds <= 10 else { return nil }
        return "An old master redirects its clients for only \(seconds) s. For the full \(fullPause) s, first raise "
            + "terminationGracePeriodSeconds by at least \(fullPause - seconds)."
    }

    private static let fullPause: Int = Int(RolloutController.defaultRedirectionSeconds)

    /// The part of the grace period that the user's own hook leaves.
    private static func availableSeconds(in model: SystemModel) -> Int {
        let deployment = model.kubernetes
        let grace = deployment?.roster.sets.map(\.template.spec.terminationGraceSeconds).min() ?? 30
        return Int(grace) - Int((deployment?.stops.map(\.longestSleep).max() ?? 0) / 1_000_000_000)
    }

    /// The YAML for the container in the StatefulSet's template, with its prerequisites.
    package static func lines(for model: SystemModel) -> [String] {
        let yaml = change(for: model).lines(template: model.podTemplate)
        return ServerShell(model).passwordHint(for: yaml) + yaml
    }

    package static func change(for model: SystemModel) -> FileChange {
        FileChange([.preStop(HookScript(marker: "handover v2", definition: script(for: model), function: "hand_over"))])
    }

    /// The hook ends before the grace period does, even if the replica hangs or never takes over.
    ///
    /// A failure gives the pod a FailedPreStopHook event. Recent kubelets leave the hook's output out of that event,
    /// so the reason also goes to the container's log and to its termination message.
    private static func script(for model: SystemModel) -> [String] {
        let cli = RedisCLI(model)
        let pause = pause(for: model)
        // One iteration takes 0.1 s plus the time that redis-cli needs.
        let turns = min(100, max(5, (availableSeconds(in: model) - 5) * 7))
        let redirecting = ["# Clients learn of the new master from this server.", "sleep \(pause)"]
        let body =
            [
                "role=$(role)",
                "[ \"$role\" != slave ] || exit 0",
                "[ \"$role\" = master ] || fail \"ROLE answered: $role\"",
                "replica=$(\(cli.call("INFO replication")) | tr -d '\\r' |",
                "  sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)",
                "[ -n \"$replica\" ] || fail 'no replica is in sync'",
                "reply=$(\(cli.call("CLUSTER FAILOVER", for: .replica, peer: "$replica")))",
                "[ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"",
                "for turn in $(seq \(turns)); do [ \"$(role)\" != slave ] || break; sleep 0.1; done",
                "[ \"$(role)\" = slave ] || fail 'the replica did not take over'",
            ] + (pause > 0 ? redirecting : [])
        return [
            "role() { \(cli.call("ROLE")) | head -n 1; }",
            "fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }",
            "hand_over() (",
        ] + ([cli.loginLine].compactMap(\.self) + body).map { "  \($0)" } + [")"]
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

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
        /// Like `pausing`, but it finds the replicas in CLUSTER NODES, and tries each.
        case listing
        /// Like `listing`, and it tries stopping replicas last.
        case listingAndChoosing

        init(for model: SystemModel) { self = mostReplicas(in: model) > 1 ? .listingAndChoosing : .listing }

        /// It takes a replica from INFO, which shows the source address of each replication link. That may be a
        /// proxy's address, or that of a tool that only copies the data.
        var asksFirstLink: Bool { rawValue < Self.listing.rawValue }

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
        let versions = commands(in: model).map(Version.init(of:))
        return mostReplicas(in: model) > 1 && (versions.contains(.pausing) || versions.contains(.listing))
    }

    /// Whether the pods' hook is a version that may send CLUSTER FAILOVER to something other than a replica.
    package static func mayAskWrongAddress(in model: SystemModel) -> Bool {
        commands(in: model).contains { Version(of: $0)?.asksFirstLink == true }
    }

    /// Whether the servers' connections pass through the proxy of a service mesh.
    package static func isBehindProxy(in model: SystemModel) -> Bool { FailbackMesh(model).hasProxy }

    private static func mostReplicas(in model: SystemModel) -> Int {
        (0..<model.shape.masters).map { model.shape.replicas(of: $0).count }.max() ?? 0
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
        let saveSeconds = Int(min(model.longestSave, 1e6))
        let reserve = handoverSeconds + marginSeconds + saveSeconds
        return availableSeconds(in: model) - reserve
    }

    /// The conditions under which the hook works in full, as sentences.
    package static func conditions(for model: SystemModel) -> [String] {
        let proxy =
            "The mesh's proxy must run until the hook ends: make it a native sidecar, or delay its exit by "
            + "\(pause(for: model) + 5) s (terminationDrainDuration in Istio)."
        return [shortfall(for: model), isBehindProxy(in: model) ? proxy : nil].compactMap(\.self)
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
        if version == .choosing || version == .listingAndChoosing {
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
        body += version.asksFirstLink ? askingFirstLink(version, cli, model) : askingEachReplica(version, cli, model)
        if version != .withoutPause, pause(for: model) > 0 {
            body += ["# Clients learn of the new master from this server.", "sleep \(pause(for: model))"]
        }
        let head: [String] = [
            "role() { \(cli.call("ROLE")) | head -n 1; }",
            "fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }",
            "hand_over() (",
        ]
        let definition = head + body.map { "  \($0)" } + [")"]
        return HookScript(marker: version.marker, definition: definition, function: "hand_over")
    }

    /// Asks one replica after another, until one has taken over.
    ///
    /// CLUSTER NODES lists the TLS ports or the plain ones, depending on the version and on the caller's connection.
    /// With the same kind of connection as the cluster bus, all versions agree.
    private static func askingEachReplica(_ version: Version, _ cli: RedisCLI, _ model: SystemModel) -> [String] {
        let setPeer = #"  peer=$(echo "$replica" | sed 's/\(.*\):/-h \1 -p /')"#
        let info = cli.call("INFO replication", for: .bus, peer: "$peer")
        var lines: [String] = [
            "nodes=$(\(cli.call("CLUSTER NODES", for: .bus)))",
            #"id=$(echo "$nodes" | grep ' myself,' | cut -d ' ' -f 1)"#,
            #"replicas=$(echo "$nodes" | grep -E " slave(,nofailover)? $id " | cut -d ' ' -f 2 | cut -d @ -f 1)"#,
        ]
        var candidates = "$replicas"
        if version == .listingAndChoosing {
            candidates = "$staying $stopping"
            lines += [
                "staying=; stopping=", "for replica in $replicas; do", setPeer,
                "  if \(info) | grep -q '^slave_priority:[1-9]'",
                #"  then staying="$staying $replica"; else stopping="$stopping $replica"; fi"#, "done",
            ]
        }
        let attempts = version == .listing ? 1 : max(2, mostReplicas(in: model))
        let polls = max(5, maxPolls(for: model) / attempts)
        return lines + [
            "reason='no replica is in sync'", "for replica in \(candidates); do", setPeer,
            "  \(info) | grep -q ^master_link_status:up || continue",
            "  reply=$(\(cli.call("CLUSTER FAILOVER", for: .bus, peer: "$peer")))",
            #"  reason="the replica answered: ${reply:-nothing}""#, #"  [ "$reply" = OK ] || continue"#,
            "  reason='the replica did not take over'",
            #"  for turn in $(seq \#(polls)); do [ "$(role)" != slave ] || break 2; sleep 0.1; done"#, "done",
            #"[ "$(role)" = slave ] || fail "$reason""#,
        ]
    }

    /// How often the hook looks at its role. One look takes 0.1 s plus the time that redis-cli needs, so about 7 fit
    /// into a second. They leave 5 s of the grace period.
    private static func maxPolls(for model: SystemModel) -> Int {
        min(100, max(5, (availableSeconds(in: model) - 5) * 7))
    }

    // MARK: Earlier versions

    /// The handover of versions 1 to 3. It is needed only to tell whether the user has edited such a script.
    private static func askingFirstLink(_ version: Version, _ cli: RedisCLI, _ model: SystemModel) -> [String] {
        let request: [String] =
            choiceOfReplica(version, cli) + [
                "[ -n \"$replica\" ] || fail 'no replica is in sync'",
                "reply=$(\(cli.call("CLUSTER FAILOVER", for: .replica, peer: "$replica")))",
                "[ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"",
            ]
        let loop = "for turn in $(seq \(maxPolls(for: model))); do [ \"$(role)\" != slave ] ||"
        let failure = "fail 'the replica did not take over'"
        guard version != .withoutPause else { return request + ["\(loop) exit 0; sleep 0.1; done", failure] }
        return request + ["\(loop) break; sleep 0.1; done", "[ \"$(role)\" = slave ] || \(failure)"]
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
}

extension SystemModel {
    /// The location of the pod template in the manifests.
    package var podTemplate: String {
        guard case .kubernetes(let deployment) = deployment else { return "the StatefulSet's spec.template" }
        let sets = deployment.roster.sets
        return "\(sets.count == 1 ? "the" : "each") \(sets[0].controller.rawValue)'s spec.template"
    }
}

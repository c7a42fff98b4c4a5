package import Kubernetes
package import SystemModel

/// A command for a liveness or startup probe that passes while the server loads its data, and fails if it hangs.
///
/// A longer startup probe would not do: a replica also answers LOADING in a full resync, long after its start.
package enum AliveProbe {
    /// A replica without a link answers MASTERDOWN if `replica-serve-stale-data` is off.
    package static let replyCheck: String = "grep -Eq 'PONG|LOADING|MASTERDOWN'"

    /// Replaces the command of a probe, and keeps its timings.
    ///
    /// - Parameter field: `livenessProbe` or `startupProbe`.
    package static func edit(of probe: LivenessProbe, at field: String, in model: SystemModel) -> FileChange.Edit {
        let cli = RedisCLI(model)
        // The probe's own timeout did not end a pipeline under containerd 1.6, so the command gets one too. But a probe
        // that tolerates hangs today keeps doing so, or a storage stall would begin to restart every server.
        let detectsHangs: Bool = probe.failsOnTimeout(under: model.kubernetes?.version ?? .current)
        let ping: String = detectsHangs ? cli.call("PING", timeoutSeconds: probe.timeoutSeconds) : cli.call("PING")
        let body: [String] = [cli.loginLine, "\(ping) | \(replyCheck)"].compactMap(\.self)
        let script = HookScript(
            marker: "alive-probe v1", definition: ["alive() ("] + body.map { "  \($0)" } + [")"], function: "alive")
        return .container([.init(field, ["exec": ["command": script.command()]])])
    }
}

extension LivenessProbe {
    /// Whether the probe treats -LOADING as a failure.
    package var requiresDataset: Bool { requirement == .dataset || requirement == .link || requirement == .state }

    /// The minimum time for which a running server can answer with errors before it is stopped, in seconds.
    package var errorWindow: Double { Double(failureThreshold - 1) * Double(periodSeconds) }

    /// Whether it always stops a server that needs this many ns to start and to load its data.
    package func preventsStart(taking time: Double) -> Bool {
        requiresDataset && time / 1e9 > startupWindow + Double(periodSeconds)
    }
}

import DiscreteEvent
import InputFields
import Kubernetes
import Settings
import SystemModel

extension ServerSet {
    /// A probe that checks the reply restarts a server that is only loading its dataset.
    var loadingUnderProbe: [Finding] {
        if let probe = startupProbe, probe.requiresDataset { return loading(under: probe, .startup) }
        if let probe = container.livenessProbe, probe.requiresDataset { return loading(under: probe, .liveness) }
        return []
    }

    private enum ProbeKind: String { case startup, liveness }

    private func loading(under probe: LivenessProbe, _ kind: ProbeKind) -> [Finding] {
        let probeClause =
            "its \(kind.rawValue) probe treats -LOADING as a failure, and stops a container after "
            + "\(Self.text(probe.startupWindow))"
        guard !model.environment.isDatasetUnknown else {
            return [
                Finding(
                    .loadingUnderProbe, .note, object,
                    "\(probeClause): a server that needs longer to load its dataset never comes up",
                    advice: remedy(kind, probe, seconds: nil))
            ]
        }
        let process = model.environment.process
        let slowStartSeconds = (process.startUp.quantile(0.99) + process.loading.quantile(0.99)) / 1e9
        guard slowStartSeconds > probe.startupWindow else { return [] }
        let failsTypicalStart = process.typicalStart / 1e9 > probe.startupWindow + Double(probe.periodSeconds)
        return [
            Finding(
                .loadingUnderProbe, failsTypicalStart ? .problem : .warning, object,
                "\(probeClause), and loading the dataset takes up to \(Self.text(slowStartSeconds)): "
                    + "a restarted server "
                    + (failsTypicalStart ? "never comes up" : "may have to start over several times"),
                advice: remedy(kind, probe, seconds: slowStartSeconds))
        ]
    }

    /// - Parameter seconds: how long a server needs to start; nil if unknown.
    private func remedy(_ kind: ProbeKind, _ probe: LivenessProbe, seconds: Double?) -> String {
        guard let seconds else {
            return "accept LOADING as an answer, or add a startupProbe that outlasts the longest load"
        }
        // Kubernetes 1.17 has no startup probes.
        guard deployment.version != .v117 else { return "set initialDelaySeconds: \(Int(seconds.rounded(.up)))" }
        func threshold(period: Double, delay: Double) -> Int { Int(((seconds - delay) / period).rounded(.up)) + 1 }
        switch kind {
        case .startup:
            let failures = threshold(period: Double(probe.periodSeconds), delay: Double(probe.initialDelaySeconds))
            return "set failureThreshold: \(failures) in the startupProbe"
        case .liveness:
            // A new probe has the defaults of Kubernetes.
            let failures = threshold(period: 10, delay: 0)
            return "add a startupProbe with the same check, with failureThreshold: \(failures)"
        }
    }
}

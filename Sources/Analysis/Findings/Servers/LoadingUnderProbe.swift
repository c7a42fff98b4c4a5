import DiscreteEvent
import InputFields
import Kubernetes
import Runbook
import Settings
import SystemModel

extension ServerSet {
    /// A probe that checks the reply restarts a server that is only loading its dataset.
    var loadingUnderProbe: [Finding] {
        var findings: [Finding] = []
        let liveness: LivenessProbe? = container.livenessProbe.flatMap { $0.requiresDataset ? $0 : nil }
        if let probe = startupProbe, probe.requiresDataset {
            findings = loading(.atStart, under: probe, named: "startup")
        } else if let liveness {
            findings = loading(.atStart, under: liveness, named: "liveness")
        }
        // Neither a startup probe nor an initial delay protects a replica that has been running for a while.
        guard let liveness, model.shape.isReplicated else { return findings }
        findings += loading(.inResync, under: liveness, named: "liveness")
        return [findings.first { $0.severity == .problem } ?? findings.first].compactMap(\.self)
    }

    private enum Load { case atStart, inResync }

    private func loading(_ load: Load, under probe: LivenessProbe, named name: String) -> [Finding] {
        let window: Double = load == .atStart ? probe.startupWindow : probe.errorWindow
        let probeClause: String =
            "its \(name) probe treats -LOADING as a failure, and stops a container after \(Self.text(window))"
        let advice: String =
            "accept LOADING in the \(name)Probe: timeout \(probe.timeoutSeconds) \(RedisCLI(model).program) PING | "
            + "\(AliveProbe.replyCheck) (the plan's step liveness)"
        guard !model.environment.isDatasetUnknown else {
            return [
                Finding(
                    .loadingUnderProbe, .note, object,
                    "\(probeClause): a server that needs longer to load its dataset never comes up", advice: advice)
            ]
        }
        let process = model.environment.process
        func seconds(quantile: Double) -> Double {
            (process.loading.quantile(quantile) + (load == .atStart ? process.startUp.quantile(quantile) : 0)) / 1e9
        }
        guard seconds(quantile: 0.99) > window else { return [] }
        let failsTypicalLoad: Bool = seconds(quantile: 0.5) > window + Double(probe.periodSeconds)
        let server: String = load == .atStart ? "a restarted server" : "a replica in a full resync"
        let neverComesUp: Bool = load == .atStart && probe.preventsStart(taking: process.typicalStart)
        return [
            Finding(
                .loadingUnderProbe, failsTypicalLoad ? .problem : .warning, object,
                "\(probeClause), and loading the dataset takes up to \(Self.text(seconds(quantile: 0.99))): \(server) "
                    + (neverComesUp ? "never comes up" : "may have to start over several times"),
                advice: advice)
        ]
    }
}

import DiscreteEvent
import InputFields
import Kubernetes
import Settings
import SystemModel

extension ServerSet {
    /// A probe that checks the reply restarts a server that is only loading its dataset.
    var loadingUnderProbe: [Finding] {
        let probes = [("startup", startupProbe), ("liveness", container.livenessProbe)]
        guard case (let name, let probe?)? = probes.first(where: { $0.1?.requiresDataset == true }) else { return [] }
        let allowed =
            "its \(name) probe treats -LOADING as a failure, and stops a container after "
            + "\(Self.text(probe.startupWindow))"
        guard !model.environment.isDatasetUnknown else {
            return [
                Finding(
                    .loadingUnderProbe, .note, object,
                    "\(allowed): a server that needs longer to load its dataset never comes up",
                    advice: remedy(name, probe, seconds: nil))
            ]
        }
        let process = model.environment.process
        let rare = (process.startUp.quantile(0.99) + process.loading.quantile(0.99)) / 1e9
        guard rare > probe.startupWindow else { return [] }
        let isUsual = process.typicalStart / 1e9 > probe.startupWindow + Double(probe.periodSeconds)
        return [
            Finding(
                .loadingUnderProbe, isUsual ? .problem : .warning, object,
                "\(allowed), and loading the dataset takes up to \(Self.text(rare)): a restarted server "
                    + (isUsual ? "never comes up" : "may have to start over several times"),
                advice: remedy(name, probe, seconds: rare))
        ]
    }

    /// - Parameter seconds: how long a server needs to start; nil if unknown.
    private func remedy(_ name: String, _ probe: LivenessProbe, seconds: Double?) -> String {
        guard let seconds else {
            return "accept LOADING as an answer, or add a startupProbe that outlasts the longest load"
        }
        guard deployment.version != .v117 else { return "set initialDelaySeconds: \(Int(seconds.rounded(.up)))" }
        let isThere = name == "startup"
        let (period, delay) = isThere ? (probe.periodSeconds, probe.initialDelaySeconds) : (10, 0)
        let failures = Int(((seconds - Double(delay)) / Double(period)).rounded(.up)) + 1
        return isThere
            ? "set failureThreshold: \(failures) in the startupProbe"
            : "add a startupProbe with the same check, with failureThreshold: \(failures)"
    }
}

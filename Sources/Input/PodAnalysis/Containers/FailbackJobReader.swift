import FoundationEssentials
package import InputFields
import Kubernetes
import Manifests
package import SavedText
package import SystemModel

/// Finds the CronJob that `--patch` writes to move master roles back, and checks that it can do its work.
///
/// Each `require` method throws a `Problem` if the job would not work. Such a job gets a warning and is not simulated.
package struct FailbackJobReader {
    package private(set) var job: FailbackJob?
    package private(set) var notes = Notes()

    private let deployment: KubernetesDeployment
    private let port: Int

    /// - Parameters:
    ///   - port: the servers' port for clients.
    ///   - listsLostNodes: whether CLUSTER NODES lists nodes that are gone but were never removed.
    package init(
        _ documents: [YAMLNode], _ deployment: KubernetesDeployment, port: Int, policies: NetworkPolicies,
        listsLostNodes: Bool
    ) {
        // The same job may appear twice, as a manifest and as the live object. Both must be valid.
        var validJobs: [String: FailbackJob] = [:]
        var invalidJobNames: Set<String> = []
        self.deployment = deployment
        self.port = port
        for object in documents.flatMap({ $0["items"]?.elements ?? $0.elements ?? [$0] }) {
            let namespace = object["metadata"]?["namespace"]?.text ?? deployment.roster.namespace
            guard object["kind"]?.text == "CronJob", namespace == deployment.roster.namespace,
                let podSpec = object["spec"]?["jobTemplate"]?["spec"]?["template"]?["spec"],
                let container = podSpec["containers"]?.elements?.first(where: Self.runsScript)
            else { continue }
            let name = PrintableText.line(of: object["metadata"]?["name"]?.text ?? "")
            do throws(Problem) {
                try requireSelector(podSpec)
                try requireAdmission(podSpec, status: object["status"])
                let labels = object["spec"]?["jobTemplate"]?["spec"]?["template"]?["metadata"]?["labels"]
                if let direction = policies.obstacles(toJob: labels.map(Labels.init(node:)) ?? [:], port: port).first {
                    throw Problem(
                        why: "a NetworkPolicy keeps it from the servers or from the API server",
                        instead: "allow its \(direction.rawValue) traffic, as the plan's failback step does")
                }
                if listsLostNodes {
                    throw Problem(
                        why: "it does nothing while CLUSTER NODES lists a lost node",
                        instead: "bring it back, or run CLUSTER FORGET if it has no slots and will not return")
                }
                validJobs[name] = try read(object, container)
            } catch {
                invalidJobNames.insert(name)
                notes.warn(
                    at: object.location, "the failback job \(name) is not simulated", error.why, instead: error.instead)
            }
        }
        guard let name = Set(validJobs.keys).subtracting(invalidJobNames).min() else { return }
        job = validJobs[name]
        notes.assume("cronjob/\(name)", "it is Rehearse's failback job: yearly forecasts include it")
    }

    static func runsScript(_ container: YAMLNode) -> Bool { script(of: container).contains(FailbackJob.marker) }

    private static func script(of container: YAMLNode) -> String {
        ["command", "args"].flatMap { container[$0]?.elements ?? [] }.compactMap(\.text).joined(separator: "\n")
    }

    private struct Problem: Error {
        var why: String
        var instead: String
    }

    private func variable(_ name: String, of container: YAMLNode) -> YAMLNode? {
        container["env"]?.elements?.last { $0["name"]?.text == name }
    }

    private func read(_ object: YAMLNode, _ container: YAMLNode) throws(Problem) -> FailbackJob {
        func value(_ name: String) -> String? { variable(name, of: container).map { $0["value"]?.text ?? "" } }
        if ["true", "yes", "on"].contains(object["spec"]?["suspend"]?.text?.lowercased()) {
            throw Problem(why: "it is suspended", instead: "set suspend: false")
        }
        let arguments = ["command", "args"].flatMap { container[$0]?.elements ?? [] }.compactMap(\.text)
        guard (value("FAILBACK_DRY_RUN") ?? "false") == "false", !arguments.contains("--dry-run") else {
            throw Problem(why: "it is in dry-run mode", instead: "set FAILBACK_DRY_RUN to \"false\"")
        }
        // The default is 30 minutes, and the limit about a year.
        guard let quietSeconds = Int64(value("FAILBACK_QUIET_SECONDS") ?? "1800"),
            (0...31_000_000).contains(quietSeconds)
        else {
            throw Problem(
                why: "its quiet time can't be read", instead: "give FAILBACK_QUIET_SECONDS a value in seconds")
        }
        guard let intervalMinutes = object["spec"]?["schedule"]?.text.flatMap(CronSchedule.longestGap) else {
            throw Problem(why: "its schedule is invalid, or skips months", instead: "write \"*/10 * * * *\"")
        }
        try requireLogin(container)
        try requireSuccess(object, interval: TimeInterval(intervalMinutes * 60))
        var job = FailbackJob(
            quietTime: quietSeconds * 1_000_000_000, interval: Int64(intervalMinutes) * 60_000_000_000)
        // Version 1 of the script ignores this variable.
        job.reassignsReplicas =
            value("FAILBACK_REASSIGN") == "true" && Self.script(of: container).contains("FAILBACK_REASSIGN")
        return job
    }

    private func requireLogin(_ container: YAMLNode) throws(Problem) {
        func value(_ name: String) -> String? { variable(name, of: container)?["value"]?.text }
        guard (value("FAILBACK_PORT") ?? "6379") == "\(port)" else {
            throw Problem(why: "it does not connect to the servers' port", instead: "set FAILBACK_PORT to \(port)")
        }
        let login = deployment.login
        let passesPassword =
            variable("REDISCLI_AUTH", of: container)?["valueFrom"] != nil || value("REDISCLI_AUTH")?.isEmpty == false
            || Self.script(of: container).contains("export REDISCLI_AUTH=")
        if login.password != nil || login.client.lacksPassword, !passesPassword {
            throw Problem(
                why: "the servers require a password, and it has none", instead: "set REDISCLI_AUTH from a Secret")
        }
        let options = value("FAILBACK_CLI_OPTIONS")?.split(separator: " ") ?? []
        if !login.tlsOptions.isEmpty, !options.contains("--tls") {
            throw Problem(why: "the servers only accept TLS", instead: "add --tls to FAILBACK_CLI_OPTIONS")
        }
        let mounts =
            container["volumeMounts"]?.elements?.compactMap { $0["mountPath"]?.text.map(PodManifest.path) } ?? []
        let unmountedPath = options.first { word in
            word.hasPrefix("/") && !mounts.contains { PodManifest.path(String(word)).hasPrefix($0) }
        }
        if let path = unmountedPath {
            throw Problem(
                why: "no volume provides \(PrintableText.line(of: String(path)))", instead: "mount the certificates")
        }
    }

    /// The job does nothing unless its selector finds all servers, and no other pod.
    private func requireSelector(_ podSpec: YAMLNode) throws(Problem) {
        let containers = podSpec["initContainers"]?.elements ?? []
        let text = containers.lazy.compactMap { variable("FAILBACK_SELECTOR", of: $0)?["value"]?.text }.first ?? ""
        let roster = deployment.roster
        let selector = LabelSelector(option: text)
        func matches(_ labels: Labels) -> Bool { selector?.isEmpty == false && selector?.matches(labels) == true }
        guard roster.seats.indices.allSatisfy({ matches(roster.pod($0, version: deployment.version).labels) }) else {
            throw Problem(
                why: "its selector does not match all servers",
                instead: "set FAILBACK_SELECTOR to \(deployment.serverSelector.option)")
        }
        let objects = deployment.objects
        let allPods = objects.pods + objects.statefulSets.map { $0.pod(ordinal: 0, version: deployment.version) }
        let matchingNonServer = allPods.first { pod in
            pod.namespace == roster.namespace && !roster.owns(pod) && matches(pod.labels)
        }
        if let other = matchingNonServer {
            throw Problem(
                why:
                    "its selector also matches \(PrintableText.line(of: other.name)), which is not a server",
                instead: "add a label to FAILBACK_SELECTOR that only the servers have")
        }
    }

    /// OpenShift assigns user IDs itself, so it refuses the fixed ID 65534 (nobody), unless a past success shows
    /// otherwise.
    private func requireAdmission(_ podSpec: YAMLNode, status: YAMLNode?) throws(Problem) {
        guard deployment.login.client.isOnOpenShift, podSpec["securityContext"]?["runAsUser"]?.text == "65534",
            status?["lastSuccessfulTime"] == nil
        else { return }
        throw Problem(why: "OpenShift refuses its user ID", instead: "delete runAsUser, runAsGroup and fsGroup")
    }

    /// A live CronJob must have succeeded within three intervals before its latest run, unless its first run is still
    /// going. A job that was never scheduled passes.
    private func requireSuccess(_ job: YAMLNode, interval: TimeInterval) throws(Problem) {
        func date(_ path: String...) -> Date? {
            job.value(at: path)?.text.flatMap { try? Date($0, strategy: .iso8601) }
        }
        guard let lastScheduled = date("status", "lastScheduleTime") else { return }
        let isRunning = job["status"]?["active"]?.elements?.isEmpty == false
        let isFirstRun = date("metadata", "creationTimestamp").map { lastScheduled.timeIntervalSince($0) <= interval }
        if isRunning, isFirstRun == true { return }
        guard let lastSucceeded = date("status", "lastSuccessfulTime"),
            lastScheduled.timeIntervalSince(lastSucceeded) <= 3 * interval
        else {
            throw Problem(why: "its latest runs have not succeeded", instead: "read the logs of its last Job")
        }
    }
}

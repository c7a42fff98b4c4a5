import FoundationEssentials
package import InputFields
import Kubernetes
import Manifests
package import SavedText
package import SystemModel

/// Finds the CronJob that `--patch` writes to move master roles back, and checks that it can do its work.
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
        var working: [String: FailbackJob] = [:]
        var broken: Set<String> = []
        self.deployment = deployment
        self.port = port
        for object in documents.flatMap({ $0["items"]?.elements ?? $0.elements ?? [$0] }) {
            let namespace = object["metadata"]?["namespace"]?.text ?? deployment.roster.namespace
            guard object["kind"]?.text == "CronJob", namespace == deployment.roster.namespace,
                let pod = object["spec"]?["jobTemplate"]?["spec"]?["template"]?["spec"],
                let container = pod["containers"]?.elements?.first(where: Self.runsScript)
            else { continue }
            let name = PrintableText.line(of: object["metadata"]?["name"]?.text ?? "")
            do throws(Problem) {
                try requireSelector(pod)
                try requireAdmission(pod, status: object["status"])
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
                working[name] = try read(object, container)
            } catch {
                broken.insert(name)
                notes.warn(
                    at: object.location, "the failback job \(name) is not simulated", error.why, instead: error.instead)
            }
        }
        guard let name = Set(working.keys).subtracting(broken).min() else { return }
        job = working[name]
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
        guard let quiet = Int64(value("FAILBACK_QUIET_SECONDS") ?? "1800"), (0...31_000_000).contains(quiet) else {
            throw Problem(
                why: "its quiet time can't be read", instead: "give FAILBACK_QUIET_SECONDS a value in seconds")
        }
        guard let minutes = object["spec"]?["schedule"]?.text.flatMap(CronSchedule.longestGap) else {
            throw Problem(why: "its schedule is invalid, or skips months", instead: "write \"*/10 * * * *\"")
        }
        try requireLogin(container)
        try requireSuccess(object, interval: TimeInterval(minutes * 60))
        var job = FailbackJob(quietTime: quiet * 1_000_000_000, interval: Int64(minutes) * 60_000_000_000)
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
        if let path = options.first(where: { word in
            word.hasPrefix("/") && !mounts.contains { PodManifest.path(String(word)).hasPrefix($0) }
        }) {
            throw Problem(
                why: "no volume provides \(PrintableText.line(of: String(path)))", instead: "mount the certificates")
        }
    }

    /// The job does nothing unless its selector finds all servers, and no other pod.
    private func requireSelector(_ pod: YAMLNode) throws(Problem) {
        let containers = pod["initContainers"]?.elements ?? []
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
        let others = objects.pods + objects.statefulSets.map { $0.pod(ordinal: 0, version: deployment.version) }
        if let other = others.first(where: {
            $0.namespace == roster.namespace && !roster.owns($0) && matches($0.labels)
        }) {
            throw Problem(
                why:
                    "its selector also matches \(PrintableText.line(of: other.name)), which is not a server",
                instead: "add a label to FAILBACK_SELECTOR that only the servers have")
        }
    }

    private func requireAdmission(_ pod: YAMLNode, status: YAMLNode?) throws(Problem) {
        guard deployment.login.client.isOnOpenShift, pod["securityContext"]?["runAsUser"]?.text == "65534",
            status?["lastSuccessfulTime"] == nil
        else { return }
        throw Problem(why: "OpenShift refuses its user ID", instead: "delete runAsUser, runAsGroup and fsGroup")
    }

    /// A dump shows whether the latest runs have succeeded.
    private func requireSuccess(_ job: YAMLNode, interval: TimeInterval) throws(Problem) {
        func date(_ path: String...) -> Date? {
            job.value(at: path)?.text.flatMap { try? Date($0, strategy: .iso8601) }
        }
        guard let started = date("status", "lastScheduleTime") else { return }
        let isRunning = job["status"]?["active"]?.elements?.isEmpty == false
        let isFirstRun = date("metadata", "creationTimestamp").map { started.timeIntervalSince($0) <= interval }
        if isRunning, isFirstRun == true { return }
        guard let succeeded = date("status", "lastSuccessfulTime"), started.timeIntervalSince(succeeded) <= 3 * interval
        else {
            throw Problem(why: "its latest runs have not succeeded", instead: "read the logs of its last Job")
        }
    }
}

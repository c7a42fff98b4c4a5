import Foundation
import Kubernetes
import SavedText
import SystemModel

/// Finds the CronJob that `--patch` writes to move master roles back, and checks that it can do its work.
struct FailbackJobReader {
    private(set) var job: FailbackJob?
    private(set) var notes = Notes()

    private let deployment: KubernetesDeployment

    init(_ documents: [YAMLNode], _ deployment: KubernetesDeployment) {
        self.deployment = deployment
        for object in documents.flatMap({ $0["items"]?.elements ?? $0.elements ?? [$0] }) {
            let namespace = object["metadata"]?["namespace"]?.text ?? deployment.roster.namespace
            guard object["kind"]?.text == "CronJob", namespace == deployment.roster.namespace,
                let pod = object["spec"]?["jobTemplate"]?["spec"]?["template"]?["spec"],
                let container = pod["containers"]?.elements?.first(where: Self.runsScript)
            else { continue }
            let name = PrintableText.line(of: object["metadata"]?["name"]?.text ?? "")
            do throws(Problem) {
                try requireSelector(pod)
                job = try read(object, container)
                notes.assume("cronjob/\(name)", "it is Rehearse's failback job: forecasts over a year include it")
            } catch {
                notes.warn(
                    at: object.place, "the failback job \(name) is not simulated", error.why, instead: error.instead)
            }
        }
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
        guard value("FAILBACK_DRY_RUN") ?? "false" == "false", !arguments.contains("--dry-run") else {
            throw Problem(why: "it only makes dry runs", instead: "set FAILBACK_DRY_RUN to \"false\"")
        }
        guard let quiet = Int64(value("FAILBACK_QUIET_SECONDS") ?? "1800"), (0...31_000_000).contains(quiet) else {
            throw Problem(
                why: "its quiet time can't be read", instead: "give FAILBACK_QUIET_SECONDS a value in seconds")
        }
        guard let minutes = object["spec"]?["schedule"]?.text.flatMap(CronSchedule.longestGap) else {
            throw Problem(why: "its schedule is invalid, or skips months", instead: "write \"*/10 * * * *\"")
        }
        let login = deployment.login
        let passesPassword =
            variable("REDISCLI_AUTH", of: container) != nil
            || Self.script(of: container).contains("export REDISCLI_AUTH=")
        if login.password != nil || login.client.lacksPassword, !passesPassword {
            throw Problem(
                why: "the servers ask for a password, and it has none", instead: "set REDISCLI_AUTH from a Secret")
        }
        if !login.tlsOptions.isEmpty, value("FAILBACK_CLI_OPTIONS")?.contains("--tls") != true {
            throw Problem(why: "the servers only accept TLS", instead: "add --tls to FAILBACK_CLI_OPTIONS")
        }
        try requireSuccess(object["status"], within: TimeInterval(3 * minutes * 60))
        return FailbackJob(quietTime: quiet * 1_000_000_000, interval: Int64(minutes) * 60_000_000_000)
    }

    /// The job does nothing unless its selector finds every server.
    private func requireSelector(_ pod: YAMLNode) throws(Problem) {
        let containers = pod["initContainers"]?.elements ?? []
        let text = containers.lazy.compactMap { variable("FAILBACK_SELECTOR", of: $0)?["value"]?.text }.first ?? ""
        let (roster, expected) = (deployment.roster, deployment.roster.selector.option)
        let pairs = text.split(separator: ",").map { $0.split(separator: "=").map(\.trimmed) }
        let findsAll = roster.seats.indices.allSatisfy { number in
            let labels = roster.pod(number, version: deployment.version).labels
            return pairs.allSatisfy { $0.count == 2 && labels[$0[0]] == $0[1] }
        }
        guard text == expected || !pairs.isEmpty && findsAll else {
            throw Problem(
                why: "its selector does not match all servers", instead: "set FAILBACK_SELECTOR to \(expected)")
        }
    }

    /// A dump shows whether the latest runs have succeeded.
    private func requireSuccess(_ status: YAMLNode?, within time: TimeInterval) throws(Problem) {
        func date(_ key: String) -> Date? { status?[key]?.text.flatMap { try? Date($0, strategy: .iso8601) } }
        guard let started = date("lastScheduleTime") else { return }
        guard let succeeded = date("lastSuccessfulTime"), started.timeIntervalSince(succeeded) <= time else {
            throw Problem(why: "its latest runs have not succeeded", instead: "read the logs of its last Job")
        }
    }
}

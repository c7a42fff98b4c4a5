import Kubernetes
import Manifests
import ModelFile
import Runbook
import SystemModel

/// The handler of the servers' liveness probe.
enum LivenessCheck: String, WordChoice {
    /// The port is open.
    case tcp
    /// The server gives any reply to PING, even LOADING.
    case ping
    /// The reply is PONG.
    case pong
    case absent = "none"

    var aliases: [String] {
        switch self {
        case .tcp: ["tcpsocket", "socket", "port"]
        case .ping: ["exec", "yes", "on", "true"]
        case .pong: []
        case .absent: ["no", "off", "false", "disabled"]
        }
    }

    /// The name of the cluster's check, or "other" if it has none of these, or several.
    static func text(of model: SystemModel) -> String {
        let checks: [LivenessCheck?] = (model.kubernetes?.containers ?? []).map { container in
            switch container.livenessProbe?.requirement {
            case nil: .absent
            case .connection?: .tcp
            case .answer?: .ping
            case .dataset?: .pong
            case .nothing?, .link?, .state?: nil
            }
        }
        guard Set(checks).count == 1, let check = checks[0] else { return "other" }
        return check.rawValue
    }
}

extension InputDraft {
    /// Replaces the probe's handler, and keeps its timings.
    mutating func setLiveness(_ check: LivenessCheck) throws(SettingError) {
        let deployment: KubernetesDeployment = try deployment(toChange: "the liveness probe")
        let cli = RedisCLI(today.model)
        let handler: Fragment.Entry
        switch check {
        case .absent: return workloads.edits.append(.container([.init("livenessProbe", .null)]))
        case .tcp: handler = .init("tcpSocket", ["port": .plain("\(cli.port())")])
        case .ping, .pong:
            let script: String = cli.call("ping") + (check == .pong ? " | grep -q PONG" : "")
            handler = .init("exec", ["command": ["sh", "-c", .string(cli.afterLogin(script))]])
        }
        // A probe can have only one handler.
        let containers: [Fragment] = today.editable.workloads.flatMap { workload in
            Fragment(workload.node)[at: ["spec", "template", "spec", "containers"]]?.items ?? []
        }
        let replaced: [String] = ["exec", "tcpSocket", "httpGet", "grpc"].filter { key in
            key != handler.key && containers.contains { $0[at: ["livenessProbe", key]] != nil }
        }
        let probe: Fragment = .map([handler] + replaced.map { Fragment.Entry($0, .null) })
        workloads.edits.append(.container([.init("livenessProbe", probe)]))
        let isNew: Bool = deployment.containers.contains { $0.livenessProbe == nil }
        assumptions.append("the liveness probe \(isNew ? "has Kubernetes' default" : "keeps its") timings")
    }
}

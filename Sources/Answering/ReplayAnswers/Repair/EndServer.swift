import Kubernetes
import LogIncidents
import LogLines
import ModelFile
import RedisCluster
import SystemModel

/// A pod, or a server without Kubernetes, when the logs end.
struct EndServer {
    enum Presence: Equatable {
        case running
        /// It runs outside the cluster, because it has lost its nodes.conf.
        case newID
        case onLostWorker
        /// Its pod has no worker, or does not exist.
        case unscheduled
        /// It has stopped or does not answer, for no known reason.
        case silent
        case cannotStart
    }

    let name: String
    /// Its number in the user's model, if that has pods.
    var pod: Int?
    var worker: String?
    /// `IP:PORT`.
    var address: String?
    /// The node ID that it has now.
    var id: String?
    var log: ServerEnding?
    var condition: FinalState.Condition?
    /// It has answered CLUSTER NODES when the dump was made.
    var hasReported: Bool = false
    /// Nil if that is unknown.
    var hasData: Bool?
    /// Its claim is being deleted, so its next pod starts without files.
    var losesVolume: Bool = false
    var presence: Presence = .running

    /// The input has no trace of it, but a cluster has at least three masters.
    var isAssumed: Bool = false

    /// The address for commands, with a placeholder for an unknown host.
    func endpoint(defaultPort: Int) -> String {
        // A long name is a phrase that ends with the name of a file.
        let words: [Substring] = name.uppercased().split(separator: " ")
        let host: String = "ADDRESS-OF-" + words.suffix(words.count > 2 ? 1 : 2).joined(separator: "-")
        return address ?? "\(host):\(log?.port ?? "\(defaultPort)")"
    }

    var isUp: Bool { presence == .running }

    /// Nothing in the input shows that it runs.
    var isUnseen: Bool { log == nil && !hasReported }
}

extension EndServer {
    /// The model's pods, or else the servers that have a log.
    static func all(in logs: ClusterLogs, _ states: [FinalState], _ loaded: LoadedModel?) -> [EndServer] {
        let endings: [ServerEnding] = logs.endings
        var servers: [EndServer] = endings.map { log in
            EndServer(name: log.name, address: log.ip.flatMap { ip in log.port.map { "\(ip):\($0)" } }, log: log)
        }
        if let deployment = loaded?.model.kubernetes,
            endings.contains(where: { deployment.roster.names.contains($0.name) })
        {
            servers = deployment.roster.names.enumerated().map { number, name in
                EndServer(name: name, pod: number, log: endings.first { $0.name == name })
            }
        }
        return servers.compactMap { server in
            var server: EndServer = server
            let state: FinalState? = states.first { $0.name == server.name }
            guard state?.condition != .removed || server.pod != nil else { return nil }
            server.add(state)
            if let loaded, let pod = server.pod { server.add(pod: pod, of: loaded) }
            return server
        }
    }

    private mutating func add(_ state: FinalState?) {
        (id, hasData, condition) = (log?.id, log?.hasData, state?.condition)
        switch state?.condition {
        case .cannotStart, .standalone: presence = .cannotStart
        case .lostID, .notJoined: presence = .newID
        case .stopped, .unreachable:
            worker = state?.event?.worker
            presence = worker == nil ? .silent : .onLostWorker
        default: break
        }
    }

    /// The dump and the server's own answer are at least as new as its log, if they show any trouble.
    private mutating func add(pod number: Int, of loaded: LoadedModel) {
        guard let deployment = loaded.model.kubernetes else { return }
        let objects: [Pod] = deployment.objects.pods.filter(deployment.roster.owns)
        let object: Pod? = objects.first { $0.name == name }
        worker = object?.nodeName ?? worker ?? deployment.placement?[number]
        address = object?.podIP.map { "\($0):\(loaded.model.conf.port)" }
        let claims: [String] = deployment.roster.set(of: number).volumeClaimTemplates.map { "\($0.name)-\(name)" }
        losesVolume = deployment.objects.persistentVolumeClaims.contains {
            $0.isTerminating && $0.namespace == deployment.roster.namespace && claims.contains($0.name)
        }
        let health: Fact<Health> = loaded.model.servers[number].health
        if deployment.objects.nodes.contains(where: { $0.name == object?.nodeName && !$0.ready }) {
            presence = .onLostWorker
        } else if !objects.isEmpty, object?.nodeName == nil {
            presence = .unscheduled
        } else if let report = loaded.listedState.reports[name] {
            hasReported = true
            id = id ?? report.line.id.text
            if let keys = report.keys { hasData = keys > 0 ? true : log?.hasData.map { _ in false } }
        } else if health.value == .down, health.origin == .manifest, presence != .onLostWorker {
            presence = .cannotStart
        }
    }
}

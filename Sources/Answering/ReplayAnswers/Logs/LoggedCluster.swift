import Documents
import InputFields
import Kubernetes
import LogIncidents
import ModelFile
import RedisCluster
import Scenarios
import SystemModel

/// The cluster that wrote the logs: the user's model, or else defaults.
struct LoggedCluster {
    private(set) var model: SystemModel
    let timeoutSource: ReplayedRecording.TimeoutSource
    /// Whether the input has the servers' configuration, which CLUSTER NODES alone does not.
    let isConfigured: Bool
    let isEngineSet: Bool

    init(_ loaded: LoadedModel?, overrides: [String]) {
        let inputs = ReplayInputs([], at: [], loaded, nil, overrides)
        model = inputs.model
        let paths: [String] = loaded?.inputFiles(scenario: nil).map(\.path) ?? []
        isConfigured = model.kubernetes != nil || paths.contains { $0.hasSuffix("environment.yaml") }
        isEngineSet = inputs.held.contains("engine")
        if inputs.held.contains("cluster-node-timeout") {
            timeoutSource = .set
        } else {
            timeoutSource = .assumed
        }
        if loaded == nil { for setting in overrides { _ = LogRequest.apply(setting, to: &model) } }
    }

    /// Nil if it is only the default.
    var nodeTimeout: Int? {
        let isGiven: Bool = timeoutSource == .set || isConfigured || model.conf.nodeTimeout != RedisConf().nodeTimeout
        return isGiven ? Int(model.conf.nodeTimeout) : nil
    }

    var settings: ClusterSettings {
        var settings = ClusterSettings(nodeTimeout: nodeTimeout)
        settings.masters = model.shape.masters
        settings.replicasPerMaster = model.shape.replicasPerMaster
        settings.replicasNeeded = model.conf.replicasNeeded
        settings.maxLag = 1000 * Int(model.conf.minReplicasMaxLagSeconds)
        if isConfigured { settings.stopsWritesOnSaveError = model.conf.stopsWritesOnSaveError }
        settings.hasAOF = isConfigured && model.conf.appendOnly
        settings.hasSnapshots = !isConfigured || model.conf.savePoints
        settings.containers = model.serverContainers
        return settings
    }

    var servers: [KnownServer] {
        let state: InitialClusterState = model.initialState
        return (0..<model.shape.nodes).map { server in
            let endpoint: String? = state.endpoints?.dropFirst(server).first.map { "\($0.ip):\($0.port)" }
            let podAddress: String? = state.addresses?.dropFirst(server).first.map { "\($0):\(model.conf.port)" }
            // If CLUSTER NODES does not fit the pods, those without a matching address got an arbitrary line.
            if let pods = model.kubernetes?.objects.pods, model.evidence.roles.source == .assumed,
                case let name = model.name(ofProcess: server),
                !pods.contains(where: { $0.name == name && $0.podIP == state.endpoints?.dropFirst(server).first?.ip })
            {
                return KnownServer(name: name, id: nil, address: podAddress)
            }
            return KnownServer(
                name: model.kubernetes == nil ? nil : model.name(ofProcess: server),
                id: state.nodeIDs?.dropFirst(server).first?.text, address: endpoint ?? podAddress)
        }
    }

    /// The shard's index. Failovers don't change it, so CLUSTER NODES may be from another time.
    func shard(of outage: Outage) -> Int? {
        let ids: [NodeName] = [outage.victim.id, outage.isAmbiguous ? nil : outage.successor?.id].compactMap {
            NodeName($0 ?? "")
        }
        guard let server = model.initialState.nodeIDs?.firstIndex(where: ids.contains) else { return nil }
        return model.shape.master(of: server) ?? server
    }

    func slots(ofShard shard: Int) -> String? {
        guard let slots = model.initialState.slots, let range = slots[shard] else { return nil }
        return model.initialState.slotText(of: range)
    }

    /// Healthy servers without Kubernetes, which restart only when a scenario says so.
    var forReplay: IncidentReplay.Cluster {
        var plain: SystemModel = model
        plain.initialState = InitialClusterState()
        plain.servers = ServerRecords()
        plain.defect = nil
        plain.conf.clusterEnabled = true
        let servers: [Int] = Array(0..<model.shape.nodes)
        plain.deployment = .processes(
            ProcessDeployment(
                hosts: servers.map { "host-\($0)" }, placement: servers, storage: model.isOnNFS ? .nfs : .local))
        return .init(plain, isConfigured: isConfigured, isEngineSet: isEngineSet, hasNodeTimeout: nodeTimeout != nil)
    }
}

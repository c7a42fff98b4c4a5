import Recording
import RedisCluster
import SystemModel

/// redis.conf and the engine, as the servers reported them.
struct RecordedConfiguration {
    private(set) var conf: RedisConf
    private(set) var engine: Engine
    private(set) var applied: [ObservedServer.Setting] = []
    private(set) var nodeTimeoutSource = NodeTimeoutSource.told
    /// The directives, or `engine`, that the user has fixed with `--set`. The recording does not change them.
    private let held: Set<String>

    init(base: SystemModel, held: Set<String>) {
        conf = base.conf
        engine = base.engine
        self.held = held
    }

    /// All servers should have the same configuration; if they differ, the first one's is used.
    mutating func read(_ servers: [ObservedServer], _ caveats: inout [String]) {
        guard let first = servers.first else {
            caveats.append("it contains no configuration; the model's is used")
            return
        }
        for server in servers.dropFirst() {
            for setting in server.configuration {
                let other = first.configuration.first { $0.name == setting.name }
                guard let other, other.value != setting.value else { continue }
                let sentence = "\(setting.name) is not the same on all servers; \(other.value) is used"
                if !caveats.contains(sentence) { caveats.append(sentence) }
            }
        }
        for setting in first.configuration where !held.contains(setting.name) {
            if conf.take(setting.name, setting.value) { applied.append(setting) }
        }
        conf.clusterEnabled = true
        if !held.contains("engine") { chooseEngine(servers, &caveats) }
    }

    /// Estimates the node timeout if the servers did not report it.
    mutating func estimateTimeout(_ recording: Recording, _ caveats: inout [String]) {
        let name = "cluster-node-timeout"
        if held.contains(name) {
            nodeTimeoutSource = .set
        } else if !applied.contains(where: { $0.name == name }) {
            let inferred = NodeTimeoutEvidence(recording).timeout
            nodeTimeoutSource = inferred == nil ? .assumed : .reckoned
            guard let inferred else { return }
            conf.nodeTimeout = inferred
            caveats.append(
                "the servers do not report \(name); \(inferred) ms was inferred from the PFAIL times: override it "
                    + "with --set \(name)=MS"
            )
        }
    }

    private mutating func chooseEngine(_ servers: [ObservedServer], _ caveats: inout [String]) {
        guard let server = servers.first, !server.version.isEmpty else { return }
        let version = ServerVersion(product: server.product, version: server.version)
        engine = version.map(Engine.nearest) ?? engine
        if version.flatMap({ Engine($0) }) == nil {
            caveats.append(
                "\(server.product) \(server.version) is not modelled separately; the rules of \(engine.rawValue) apply")
        }
        if servers.contains(where: { $0.product != server.product || $0.version != server.version }) {
            caveats.append("the servers run different versions; the rules of \(engine.rawValue) apply to all")
        }
    }
}

extension RedisConf {
    /// Applies a directive as CONFIG GET prints it. False for one that is not modelled, or whose value makes no sense.
    fileprivate mutating func take(_ name: String, _ value: String) -> Bool {
        RedisConf.directives.first { $0.name == name && !$0.isHostSpecific }?.take(&self, value) ?? false
    }
}

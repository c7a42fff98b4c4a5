import InputFields
package import Kubernetes
import RedisText
package import SavedText
package import SystemModel

/// The contents of environment.yaml with `--set` applied, before they are combined with the manifests.
package struct EnvironmentFile {
    /// A number with its source location, so that a later contradiction can be reported there.
    package struct Count {
        package var value: Int
        package var location: InputLocation
    }

    package struct Host {
        package var name: String
        /// The numbers of the host's servers (masters first, from 0); nil if they are placed automatically.
        package var processes: [Int]?
        var zone: String?
        var rack: String?
        package var resources: HostResources
        package var location: InputLocation
    }

    /// A pod and the worker that it runs on.
    package struct Pin {
        package var pod: String
        package var node: String
        package var location: InputLocation
    }

    package struct Directive {
        package var name: String
        package var value: String
        package var location: InputLocation
    }

    /// Whether the addresses in CLUSTER NODES belong to hosts or to pods.
    package enum AddressKind: String, CaseIterable { case hosts, pods }

    package var name: String?
    /// The server version whose behaviour is simulated.
    package var engine = Engine.redis70
    package var engineIsGiven = false
    package var kubernetesVersion: (value: KubernetesVersion, location: InputLocation)?
    /// The release that the file gives as the version. It uses the rules of the nearest supported version.
    package private(set) var kubernetesRelease: KubernetesRelease?
    /// The StatefulSets that run Redis, as NAME or NAMESPACE/NAME, with the places where the file names them.
    package var statefulSets: [(name: String, location: InputLocation)] = []
    /// The pods' workers at the start of a run, if the file pins them.
    package var placement: [Pin] = []
    package var masters: Count?
    package var replicasPerMaster: Count?
    /// The number of zones for bare processes, each on its own host.
    package var zones: Count?
    package var racksPerZone: Count?
    /// The master of each replica, by number; checked against the shape once that is known.
    package var follows: (masters: [Int], location: InputLocation)?
    /// The section `cluster.created`, which is checked against the shape once that is known.
    package var created: InitialClusterStateReader?
    package var addresses: (value: AddressKind, location: InputLocation)?
    package var hosts: [Host] = []
    /// The hosts' servers were matched with CLUSTER NODES by node ID.
    package var hostsFollowNodeIDs = false
    package var storage: (value: ProcessDeployment.Storage, location: InputLocation)?
    /// The entries of `redisConf`.
    package var directives: [Directive] = []
    /// The timings, rates and other numeric settings.
    package var environment = Environment()
    /// The start of the file, or of the directory if there is no file.
    package var location: InputLocation

    /// Whether `--set cluster.…` changes the size that the files were written for, so that per-server lists no longer
    /// fit.
    package var isResized: Bool {
        [masters, replicasPerMaster].contains { count in
            if case .option = count?.location { true } else { false }
        }
    }

    /// Reads the document; problems go to the log.
    package init(_ root: YAMLNode, log: DiagnosticLog) {
        location = root.location
        guard let fields = Fields(root, "environment.yaml", log) else { return }
        FileHeader.check(fields, kind: "Environment")
        name = FileHeader.name(fields)
        let spec = fields.section("spec", "spec")
        fields.finish()
        readSystem(spec, log)
        var settings = SettingsReader(log: log)
        // The settings are read even without a spec, so that the source of each default is recorded.
        let emptySpec = Fields(YAMLNode(content: .mapping([]), location: root.location), "spec", log)
        if let spec = spec ?? emptySpec {
            settings.read(spec)
            environment = settings.environment
            environment.operations = OperationsReader(spec).operations
            spec.finish()
        }
    }

    private mutating func readSystem(_ spec: Fields?, _ log: DiagnosticLog) {
        guard let spec else { return }
        if let engine = spec.choice("engine", Engine.self) {
            self.engine = engine
            engineIsGiven = true
        }
        if let kubernetes = spec.section("kubernetes", "the kubernetes section") {
            kubernetesVersion = kubernetes.choiceWithLocation("version", KubernetesVersion.self)
            kubernetesRelease = kubernetes.take("version")?.text.flatMap { KubernetesRelease($0) }
            readPlacement(kubernetes)
            kubernetes.finish()
        }
        if let redis = spec.section("redis", "the redis section") {
            if let node = redis.take("statefulSet") {
                statefulSets = (node.elements ?? [node]).compactMap { name in
                    Scalars.text(name, "statefulSet", log).map { ($0, name.location) }
                }
                // `--set` passes a list as text.
                if let text = node.text, text.hasPrefix("["), text.contains(",") {
                    statefulSets = text.split { "[], ".contains($0) }.map { (String($0), node.location) }
                }
                if node.elements?.isEmpty ?? false {
                    log.error(
                        at: node.location, "an empty list as statefulSet", "at least one name is needed",
                        instead: "write the names of the StatefulSets that run the cluster, or delete the line")
                }
            }
            redis.finish()
        }
        if let cluster = spec.section("cluster", "the cluster section") {
            masters = count(cluster, "masters", in: 1...ModelLimits.masters)
            replicasPerMaster = count(cluster, "replicasPerMaster", in: 0...20)
            zones = count(cluster, "zones", in: 1...HostLayout.maxZones)
            racksPerZone = count(cluster, "racksPerZone", in: 1...ModelLimits.processes)
            if let node = cluster.take("follows"), let masters = readIndices(node, log) {
                follows = (masters, node.location)
            }
            addresses = cluster.choiceWithLocation("addresses", AddressKind.self)
            created = cluster.section("created", "the created section").map { InitialClusterStateReader($0) }
            cluster.finish()
        }
        storage = spec.choiceWithLocation("storage", ProcessDeployment.Storage.self)
        readHosts(spec, log)
        readDirectives(spec)
    }

    private mutating func readPlacement(_ kubernetes: Fields) {
        let pins = kubernetes.texts(
            "placement", "a mapping from pods to nodes is needed",
            instead: "write redis-app-0: node1 under it, or delete it to let the scheduler place the pods")
        placement = pins.map { Pin(pod: $0.key, node: $0.text, location: $0.location) }
    }

    private func count(_ fields: Fields, _ key: String, in range: ClosedRange<Int>) -> Count? {
        guard let node = fields.take(key), let value = Scalars.count(node, key, in: range, fields.log) else {
            return nil
        }
        return Count(value: value, location: node.location)
    }

    private mutating func readHosts(_ spec: Fields, _ log: DiagnosticLog) {
        guard let node = spec.take("hosts") else { return }
        guard let elements = node.elements, !elements.isEmpty else {
            log.error(
                at: node.location, "\(node.displayName) as hosts", "a list of hosts is needed",
                instead: "write - {name: a, processes: [0, 1, 2]} for each host")
            return
        }
        guard ModelLimits.admit(elements.count, "hosts", at: node.location, log) else { return }
        for element in elements {
            guard let fields = Fields(element, "a host", log) else { continue }
            let name = fields.require("name", "scenarios refer to hosts by name", instead: "add name: a")
                .flatMap { Scalars.text($0, "name", log) }
            let processes = fields.take("processes").flatMap { readIndices($0, log) }
            let zone = fields.text("zone")
            let rack = fields.text("rack")
            let resources = readResources(fields, log)
            fields.finish()
            guard let name else { continue }
            if hosts.contains(where: { $0.name == name }) {
                log.error(at: element.location, "two hosts named \(name)", "names must differ", instead: "rename one")
            }
            hosts.append(
                Host(
                    name: name, processes: processes, zone: zone, rack: rack, resources: resources,
                    location: element.location))
        }
    }

    private func readResources(_ fields: Fields, _ log: DiagnosticLog) -> HostResources {
        var reader = QuantityReader(fields, prefix: "a host's ", log: log)
        return HostResources(
            memoryBytes: reader.optional("memory", UnitText.hostBytes, "a size such as 64GiB"),
            cores: reader.optional("cores", UnitText.number, "a number of cores such as 16"),
            diskBytes: reader.optional("disk", UnitText.hostBytes, "a size such as 500GB"))
    }

    private func readIndices(_ node: YAMLNode, _ log: DiagnosticLog) -> [Int]? {
        guard let elements = node.elements else {
            log.error(
                at: node.location, "\(node.displayName) as processes", "a list of process numbers is needed",
                instead: "write [0, 1, 2]")
            return nil
        }
        return elements.compactMap { Scalars.count($0, "a process number", in: 0...20_999, log) }
    }

    private mutating func readDirectives(_ spec: Fields) {
        let given = spec.texts(
            "redisConf", "a mapping from directives to values is needed",
            instead: "write cluster-node-timeout: 5000 under it")
        directives = given.map { Directive(name: Self.directive($0.key), value: $0.text, location: $0.location) }
    }

    /// The name of a directive as redis.conf spells it, with hyphens between words.
    static func directive(_ written: String) -> String {
        let name = written.trimmed.lowercased()
        // A few directive names contain underscores.
        if Engine.allCases.contains(where: { RedisDirectives.isKnown(name, $0) }) { return name }
        return name.split { " _-".contains($0) }.joined(separator: "-")
    }
}

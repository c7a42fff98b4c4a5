import InputFields
import ModelSources
import PodAnalysis
import RedisCluster
import RedisText
import SavedText
import Settings
import SystemModel

/// Reads a model without manifests: bare processes on hosts.
///
/// The roles and hosts come from the output of CLUSTER NODES (the "listing"), or else from environment.yaml. Along the
/// way, `evidence` records which facts the input shows, and `notes` collects assumptions and warnings.
struct ProcessModelReader {
    private let directory: ModelDirectory
    /// environment.yaml, with `--set` applied.
    private let file: EnvironmentFile
    private let overrides: [Override]
    private let log: DiagnosticLog
    private var notes = Notes()
    private var conf: RedisConfReader
    private var servers = ServerRecords()
    /// How well the roles, the placement and the hosts are known.
    private var evidence = Evidence()
    /// The facts from CLUSTER NODES that `ServerFactsReader` needs next.
    private var structure = ServerFactsReader.Structure()

    /// Nil, with errors logged, if the files don't describe a Redis Cluster.
    static func read(_ input: ReaderInput) -> LoadedModel? {
        var reader = ProcessModelReader(input)
        guard let draft = reader.draft() else { return nil }
        let facts = ServerFactsReader(draft)
        let confNotes = reader.configurationNotes(of: draft.model.shape)
        let account = InputAccount(facts, adding: confNotes)
        let arranged = ArrangedModel(account, input, at: reader.listing?.location ?? reader.file.location)
        return LoadedModel(arranged, directory: input.directory, conf: draft.conf)
    }

    private init(_ input: ReaderInput) {
        directory = input.directory
        file = input.file.yielding(to: input.directory.listing)
        overrides = input.overrides
        log = input.log
        conf = RedisConfReader(
            engine: file.engine, release: file.engineIsGiven ? file.engine.version : nil, log: log)
    }

    /// The output of CLUSTER NODES, unless the environment or `--set` asks for another cluster.
    /// `directory.listing` has it even then, and supplies the default size and hosts.
    private var listing: ClusterListing? {
        let describesAnotherCluster = file.masters != nil || file.replicasPerMaster != nil || file.follows != nil
        return describesAnotherCluster ? nil : directory.listing
    }

    /// `readLayout` comes first, because it also fills `conf`, `servers`, `evidence` and `structure`.
    private mutating func draft() -> ModelDraft? {
        guard let (layout, shape) = readLayout() else { return nil }
        var deployment: ProcessDeployment = layout
        if let names = file.processNames(shape) { deployment.names = names }
        deployment.restartPolicy = directory.compose?.restartPolicy ?? .never
        var environment: Environment = file.environment
        // Servers on one host communicate over loopback.
        environment.setDelayedAcknowledgements(byDefault: true)
        var model = SystemModel(
            name: file.name ?? "cluster", engine: file.engine, conf: conf.conf, shape: shape,
            deployment: .processes(deployment), environment: environment,
            initialState: file.initialState(shape, nodes: nil, observed: listing?.initialState))
        model.servers = servers
        model.evidence = evidence
        return ModelDraft(
            model: model, directory: directory, structure: structure, conf: conf, confOfServer: { [conf] _ in conf },
            notes: notes)
    }

    /// The servers' hosts and roles, from CLUSTER NODES or else from the environment. Nil after an error.
    private mutating func readLayout() -> (deployment: ProcessDeployment, shape: ClusterShape)? {
        refuseKubernetesSettings()
        readConf()
        if let listing { return read(listing) }
        resolveStatedEvidence()
        let masters = file.masters?.value ?? directory.listing?.shape.masters ?? 3
        let replicasPerMaster = file.replicasPerMaster?.value ?? directory.listing?.shape.replicasPerMaster ?? 1
        let shape = file.shapeOfFollows ?? ClusterShape(masters: masters, replicasPerMaster: replicasPerMaster)
        let statesReplicas = file.replicasPerMaster != nil || file.follows != nil
        if file.masters == nil || !statesReplicas {
            notes.assume("cluster", shape.displayName)
        }
        let sizeSetting = file.masters ?? file.replicasPerMaster
        guard ModelLimits.admit(shape, at: sizeSetting?.location ?? file.location, log) else { return nil }
        if !file.engineIsGiven { notes.assume("engine", file.engine.rawValue) }
        if file.storage == nil { notes.assume("storage", "each server has a local disk") }
        if file.hasTopology {
            guard let zonedDeployment = zonedDeployment(shape) else { return nil }
            return file.paired(shape, log).map { (zonedDeployment, $0) }
        }
        if file.hosts.isEmpty, directory.listing == nil {
            notes.assume("hosts", "all servers run on one host, named host")
        }
        guard let placement = placement(shape) else { return nil }
        var deployment = ProcessDeployment(
            hosts: hosts, placement: placement,
            storage: file.storage?.value ?? .local)
        deployment.domains = HostTopology.all(of: file.hosts, log)
        for host in file.hosts { deployment.resources[host.name] = host.resources }
        return file.paired(shape, log).map { (deployment, $0) }
    }

    private mutating func read(_ listing: ClusterListing) -> (deployment: ProcessDeployment, shape: ClusterShape)? {
        var deployment = listing.deployment
        notes.assume("cluster", "\(listing.shape.displayName), according to CLUSTER NODES", at: listing.location)
        notes += listing.notes
        for member in listing.members.indices {
            listing.describe(member, in: &servers[member])
            structure.listed[member] = listing.members[member]
        }
        structure.listing = listing
        evidence.roles = listing.roles
        evidence.placement = .file
        evidence.workers = .file
        warnOfUnknowns(listing)
        if file.hosts.isEmpty {
            resolvePlacement(byAddressesOf: listing)
            let source = listing.pods == nil ? "each address is a separate host" : "the workers in the table of pods"
            notes.assume("hosts", "\(source): \(Self.abbreviatedList(deployment.hosts))")
        }
        for case (let member, let pod?) in (listing.pods ?? []).enumerated() {
            guard let trouble = pod.trouble, !listing.members[member].flags.has(.fail) else { continue }
            let clause: String = "pod \(pod.name) is \(trouble)"
            guard member >= listing.shape.masters else {
                structure.uncertainties.append(.init(servers: [member], clause: clause))
                continue
            }
            servers[member].report(.cannotTakeOver(.outOfSync), from: .server)
            notes.warn(
                at: listing.location, clause, "this replica is assumed to be unable to take over",
                instead: "repair the pod, and save the table of pods again")
        }
        if !file.engineIsGiven { notes.assume("engine", file.engine.rawValue) }
        if let storage = file.storage?.value {
            deployment.storage = storage
        } else {
            notes.assume("storage", "each server has a local disk")
        }
        if !file.hosts.isEmpty {
            deployment.hosts = file.hosts.map(\.name)
            guard let placement = placement(of: listing) else { return nil }
            deployment.placement = placement
            deployment.domains = HostTopology.all(of: file.hosts, log)
        }
        if file.hasTopology {
            guard let zonedDeployment = zonedDeployment(listing.shape) else { return nil }
            deployment.hosts = zonedDeployment.hosts
            deployment.placement = zonedDeployment.placement
            deployment.domains = zonedDeployment.domains
            evidence.placement = .unknown
            notes.warn(
                at: listing.location, "the listed servers are assigned to zones automatically",
                "their real zones are unknown", instead: "list each address under hosts, with its zone")
        }
        for host in file.hosts { deployment.resources[host.name] = host.resources }
        return (deployment, listing.shape)
    }

    private mutating func resolvePlacement(byAddressesOf listing: ClusterListing) {
        switch file.addresses?.value {
        case _ where listing.pods != nil: evidence.placement = .server
        case .hosts: evidence.placement = .file
        case .pods: evidence.placement = .unknown
        case nil: evidence.placement = listing.addresses.placement
        }
        guard evidence.placement == .unknown else { return }
        evidence.workers = .unknown
        notes.warn(
            at: listing.location, "these addresses look like pod IPs",
            "CLUSTER NODES does not show which pods share a worker",
            instead:
                "run kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb,cj,netpol,hpa -n NAMESPACE -o yaml "
                + "> \(UnusedPath.like("cluster.yaml")), "
                + "and pass that file too, or the output of kubectl get pods -o wide; "
                + "if each address is a host, add --set cluster.addresses=hosts"
        )
    }

    /// The evidence for a cluster that environment.yaml, a compose file or `--set` describes.
    private mutating func resolveStatedEvidence() {
        let statesShape = file.masters != nil && (file.replicasPerMaster != nil || file.follows != nil)
        let isStated = file.isResized || (directory.compose?.statesReplicas ?? statesShape)
        evidence.roles = RoleKnowledge(isStated ? .stated : .assumed)
        let statesHosts = !file.hosts.isEmpty || file.hasTopology || directory.compose != nil
        evidence.placement = statesHosts ? .file : .assumed
        evidence.workers = .file
        structure.isHypothetical = file.isResized
        guard let listing = directory.listing else { return }
        if !statesHosts { resolvePlacement(byAddressesOf: listing) }
        structure.isHypothetical = file.describesAnotherCluster(than: listing)
        evidence.roles = RoleKnowledge(structure.isHypothetical ? .stated : .assumed)
        guard !file.isResized else { return }
        notes.warn(
            at: listing.location, "the roles and flags of CLUSTER NODES are not used",
            structure.isHypothetical
                ? "environment.yaml describes a different cluster, which is assumed to be healthy"
                : "environment.yaml contradicts them, so roles and health are unknown",
            instead: "to simulate the cluster as it is, delete the cluster section and the processes under hosts")
        guard !structure.isHypothetical else { return }
        structure.listing = listing
        structure.uncertainties.append(.init(clause: "environment.yaml contradicts CLUSTER NODES"))
        // It is unknown which masters are unresponsive, so mark as many as CLUSTER NODES shows.
        for master in 0..<min(listing.silentMasters.count, file.masters?.value ?? listing.shape.masters) {
            servers[master].report(.down, from: .server)
        }
    }

    /// Warns about important facts that CLUSTER NODES does not show.
    private mutating func warnOfUnknowns(_ listing: ClusterListing) {
        if !file.engineIsGiven {
            notes.warn(
                at: listing.location, "the servers are assumed to be \(file.engine.rawValue)",
                "CLUSTER NODES does not show the version",
                instead: "write --set engine=... with the version from INFO server")
        }
        // If a redis.conf omits the directive, the default applies.
        if directory.redisConf == nil, !conf.given.contains(where: { $0.name == "cluster-node-timeout" }) {
            notes.warn(
                at: listing.location, "cluster-node-timeout is assumed to be \(conf.conf.nodeTimeout) ms",
                "CLUSTER NODES does not show it, and every failover waits for it",
                instead: "write --set cluster-node-timeout=... with the value from CONFIG GET, or add redis.conf")
        }
    }

    /// The host names from the environment, or else from CLUSTER NODES.
    private var hosts: [String] {
        file.hosts.isEmpty ? directory.listing?.deployment.hosts ?? ["host"] : file.hosts.map(\.name)
    }

    /// Lays the servers out in the zones and racks that `cluster` asks for, ignoring the file's hosts.
    private mutating func zonedDeployment(_ shape: ClusterShape) -> ProcessDeployment? {
        guard let layout = file.layout(shape, log) else { return nil }
        if !file.hosts.isEmpty || directory.listing != nil {
            notes.assume(
                "hosts", "the hosts in the files are ignored: each server has its own host in one of the zones")
        }
        return layout.deployment(shape, file.storage?.value ?? .local)
    }

    private static func abbreviatedList(_ names: [String]) -> String {
        names.prefix(6).joined(separator: ", ") + (names.count > 6 ? ", ..." : "")
    }

    private func refuseKubernetesSettings() {
        if let set = file.statefulSets.first {
            log.error(
                at: set.location, "a StatefulSet in a model without manifests", "there is no kubernetes/ to find it in",
                instead: "add the manifests, or delete the redis section")
        }
        if let version = file.kubernetesVersion {
            log.error(
                at: version.location, "a Kubernetes version in a model without manifests",
                "its servers run directly on hosts", instead: "leave it out, or add kubernetes/ with the manifests")
        }
        if let pin = file.placement.first {
            log.error(
                at: pin.location, "a placement of pods in a model without manifests",
                "its servers run directly on hosts",
                instead: "list processes under hosts, or add kubernetes/ with the manifests")
        }
    }

    /// Notes on the directives that are not simulated, and on settings that keep the servers from connecting.
    private func configurationNotes(of shape: ClusterShape) -> Notes {
        // CONFIG GET shows neither ACL users nor renamed commands.
        let isComplete = directory.redisConf?.isConfigGet == false && !conf.hasUnreadDirectives
        // If all servers are listed with the port that they listen on, nothing translates ports.
        let isDirect: Bool = listing?.members.allSatisfy { Int($0.address.port) == conf.conf.port } ?? false
        let links = ServerLinks(
            access: ServerAccess(conf), object: "redis.conf", location: file.location, isComplete: isComplete,
            isDirect: isDirect)
        var notes = DirectiveAccount(conf: conf, object: links.object, isComplete: isComplete).notes
        notes += links.notes(replicating: shape.isReplicated ? [links.access] : [])
        if directory.compose?.statesReplicas == true, !file.isResized,
            let finding = Finding(creating: shape, with: file.engine, by: "cluster")
        {
            notes.findings.append(finding)
        }
        return notes
    }

    private mutating func readConf() {
        conf.enableCluster()
        if let redisConf = directory.redisConf { conf.read(redisConf) }
        // environment.yaml overrides a redis.conf next to it, but not one that the user names.
        conf.source = directory.redisConf?.isNamed == true ? .manifest : .file
        if let compose = directory.compose { readEvidence(of: compose) }
        if directory.compose == nil, file.directives.contains(where: { $0.location.file != nil }) {
            conf.markComplete(.file)
        }
        for directive in file.directives {
            conf.apply(directive.name, value: directive.value, at: directive.location, origin: "environment.yaml")
        }
        conf.read(directory.reports)
        for override in overrides { conf.apply(override) }
        if !conf.conf.clusterEnabled {
            log.error(
                at: conf.given.first { $0.name == "cluster-enabled" }?.location ?? file.location,
                "cluster-enabled is no",
                "without it there is no Redis Cluster", instead: "write cluster-enabled yes, or leave it out")
        }
    }

    private mutating func readEvidence(of compose: ComposeCluster) {
        if compose.simulatedServerCount != compose.serverCount {
            notes.warn(
                at: file.location,
                "the compose file's server count, \(compose.serverCount), does not divide into equal shards",
                "it is read as a cluster of \(compose.simulatedServerCount) servers",
                instead: "pass the output of redis-cli cluster nodes in place of this file")
        }
        conf.markComplete(.manifest)
        guard directory.redisConf?.isNamed != true, let clause = compose.unreadConfiguration else { return }
        conf.markUnread(clause)
        notes.warn(
            at: file.location, clause, "the servers' configuration is unknown",
            instead: "pass their redis.conf, or the output of CONFIG GET '*', on the command line")
    }

    /// The index of each listed server's host among the hosts of environment.yaml.
    ///
    /// A host that is named after a listed address gets the servers at that address, unless it lists other servers.
    /// If the hosts don't fit the addresses, this warns, and may set `evidence.placement` to unknown.
    private mutating func placement(of listing: ClusterListing) -> [Int]? {
        let listed = listing.deployment
        let hostIndicesByAddress = listed.placement.compactMap { host in
            file.hosts.firstIndex { IPAddress.canonical($0.name) == listed.hosts[host] }
        }
        if hostIndicesByAddress.count == listed.placement.count, file.hosts.allSatisfy({ $0.processes == nil }) {
            return hostIndicesByAddress
        }
        guard let placement = placement(listing.shape) else { return nil }
        guard !file.hasTopology else { return placement }
        // If addresses and hosts correspond one to one, there are as many distinct pairs as addresses and as hosts.
        let addressHostPairs = Set(zip(listed.placement, placement).map { address, host in [address, host] })
        let splitsAddress = addressHostPairs.count != listed.hosts.count
        let mergesAddresses = addressHostPairs.count != Set(placement).count
        if file.hosts.count > 1, file.hosts.allSatisfy({ $0.processes == nil }) {
            evidence.placement = .unknown
            notes.warn(
                at: file.hosts[0].location, "the host names don't match the addresses in CLUSTER NODES",
                "each server's host is unknown, so the servers are spread automatically",
                instead: "name the hosts \(Self.abbreviatedList(listed.hosts))")
        } else if splitsAddress || (mergesAddresses && !file.hostsFollowNodeIDs) {
            if splitsAddress, listed.hosts != [ListedAddresses.loopback] { evidence.placement = .unknown }
            notes.warn(
                at: file.hosts[0].location,
                "hosts groups the servers differently from their addresses in CLUSTER NODES",
                "the results are for these hosts, and the process numbers change with each failover",
                instead: "to simulate the cluster as it is, name the hosts \(Self.abbreviatedList(listed.hosts)), "
                    + "without processes")
        }
        return placement
    }

    /// The host index of each server. It comes from the hosts' `processes` lists, unless there are none or `--set` has
    /// resized the cluster, in which case the servers are spread automatically. Nil after an error.
    private mutating func placement(_ shape: ClusterShape) -> [Int]? {
        let hosts = file.hosts
        guard hosts.contains(where: { $0.processes != nil }) else {
            return HostPlacement.byRule(shape, hosts: self.hosts.count)
        }
        let listed = hosts.flatMap { $0.processes ?? [] }
        if file.isResized, listed.sorted() != Array(0..<shape.nodes) {
            notes.assume(
                "hosts",
                "their process lists are for a different cluster size; masters are spread evenly, and replicas avoid "
                    + "their master's host"
            )
            return HostPlacement.byRule(shape, hosts: hosts.count)
        }
        return HostPlacement.listed(hosts, shape, log)
    }
}

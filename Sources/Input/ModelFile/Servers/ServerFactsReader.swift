import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// Completes the servers' records with what the servers themselves report, and with `--set`.
///
/// The initializer does all the work, and leaves the results in `model` and `notes`. Servers are given by number. A
/// "report" holds one server's replies to INFO and CONFIG GET, and a "clause" is a reason worded for a message.
struct ServerFactsReader {
    private(set) var model: SystemModel
    private(set) var notes: Notes
    let directory: ModelDirectory
    /// The configuration that the servers have in common.
    let conf: RedisConfReader
    let lookup: ServerLookup
    /// CLUSTER NODES, if the model describes the listed cluster.
    let listing: ClusterListing?
    /// By server: why its configuration is unknown.
    var unread: [Int: [String]] = [:]
    /// Servers whose health the input may show, but that could not be matched with that input.
    private var uncertainties: [Uncertainty]

    struct Uncertainty {
        /// Nil means all servers.
        var servers: [Int]?
        /// The reason, as a part of a sentence.
        var clause: String
    }

    /// The results of reading the cluster's structure.
    struct Structure {
        /// The indices of the StatefulSets that still have pods of an older revision.
        var setsInRollout: Set<Int> = []
        /// Each server's line of CLUSTER NODES.
        var listed: [Int: ClusterView.Node] = [:]
        var listing: ClusterListing?
        var podAddresses: [String: [String]] = [:]
        var uncertainties: [Uncertainty] = []
        /// The model is not the cluster that the reports describe.
        var isHypothetical = false
    }

    init(_ draft: ModelDraft) {
        let structure: Structure = draft.structure
        model = draft.model
        notes = draft.notes
        directory = draft.directory
        conf = draft.conf
        listing = structure.listing
        uncertainties = structure.uncertainties
        lookup = ServerLookup(model, listed: structure.listed, podAddresses: structure.podAddresses)
        // The order matters. `readReports` clears `unread` for a server that reports its whole configuration, so it
        // follows the files, and precedes the clauses that no report can settle. `recordUnknowns` must be last.
        for server in servers { recordConfiguration(draft.confOfServer(server), for: server) }
        readReports(isHypothetical: structure.isHypothetical)
        model.evidence.clients = directory.clients(ofServers: model.shape.nodes)
        readMigrations()
        dropRedundantDirectives()
        readListingUncertainties()
        readBrokenLinks(structure.listed)
        readChangedCommands(except: structure.setsInRollout)
        recordUnknowns()
    }

    var servers: Range<Int> { 0..<model.shape.nodes }

    mutating func update(_ server: Int, _ change: (inout ServerRecord) -> Void) { change(&model.servers[server]) }

    /// Warns, and has `recordUnknowns` mark the health of these servers as unknown. This is unrelated to `Notes.doubt`,
    /// which records input that is not understood.
    mutating func doubt(_ servers: [Int], _ clause: String, at location: InputLocation, instead: String) {
        guard !servers.isEmpty else { return }
        uncertainties.append(Uncertainty(servers: servers, clause: clause))
        notes.warn(at: location, clause, "the state of \(model.names(of: servers)) is unknown", instead: instead)
    }

    mutating func warn(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        notes.warn(at: location, what, why, instead: instead)
    }

    /// Records the directives in which a server's files differ from the common configuration.
    private mutating func recordConfiguration(_ serverConf: RedisConfReader, for server: Int) {
        model.servers[server].configuration = serverConf.origin
        unread[server] = serverConf.unreadClauses
        guard serverConf.conf != conf.conf else { return }
        for directive in RedisConf.directives
        where !directive.isHostSpecific && directive.differs(serverConf.conf, conf.conf) {
            model.servers[server].set(directive.name, to: Fact(directive.text(serverConf.conf), .manifest))
        }
    }

    /// Finds unfinished slot migrations. In CLUSTER NODES, only the `myself` line shows them. If the lines of both
    /// masters are known, that of the importing master decides.
    private mutating func readMigrations() {
        let lines = (listing?.ownLines ?? []) + directory.reports.compactMap(\.node)
        func master(_ id: NodeName) -> Int? { lookup.server(withID: id).map { model.shape.master(of: $0) ?? $0 } }
        var sourcesByTarget: [Int: Set<Int>] = [:]
        for line in lines {
            guard let server = lookup.server(withID: line.id), server < model.shape.masters else { continue }
            let imports = line.moves.filter { $0.direction == .importingFrom }
            sourcesByTarget[server, default: []].formUnion(imports.compactMap { master($0.node) })
        }
        let mastersWithOwnLine = Set(sourcesByTarget.keys)
        for line in lines {
            for move in line.moves where move.direction == .migratingTo {
                guard let source = master(line.id), let target = lookup.server(withID: move.node),
                    target < model.shape.masters, !mastersWithOwnLine.contains(target)
                else { continue }
                sourcesByTarget[target, default: []].insert(source)
            }
        }
        for (server, shards) in sourcesByTarget {
            model.servers[server].importsFrom = Fact(shards.subtracting([server]).sorted(), .server)
        }
    }

    /// Drops the per-server directives that equal the common configuration, or that `--set` overrides.
    private mutating func dropRedundantDirectives() {
        let overridden = Set(conf.given.filter { $0.source == .option }.map(\.name))
        for server in servers where !model.servers[server].directives.isEmpty {
            let serverConf = model.conf(of: server)
            model.servers[server].directives = model.servers[server].directives.filter { name, _ in
                guard !overridden.contains(name), let directive = RedisDirective.named(name) else { return false }
                return directive.text(serverConf) != directive.text(conf.conf)
            }
        }
    }

    private mutating func readListingUncertainties() {
        guard let listing else { return }
        if let clause = listing.doubt { uncertainties.append(Uncertainty(clause: clause)) }
        if let service = listing.addresses.managedService {
            markUnread("\(service) manages these servers with its own failover logic")
            notes.warn(
                at: listing.location, "these servers seem to be managed by \(service)",
                "the service replaces masters and hosts with its own logic, which is not simulated",
                instead: "don't rely on these results; use the service's own failover test")
        }
        model.initialState.unownedSlots = listing.initialState.unownedSlots
        let coverage = "cluster-require-full-coverage"
        let isCoverageSettingKnown =
            conf.given.contains { $0.name == coverage } || conf.origin.isKnown
            || servers.contains { model.servers[$0].configuration == .server }
        guard model.initialState.unownedSlots > 0, !isCoverageSettingKnown else { return }
        // With the default, yes, the cluster would count as down already. The verdict must be undecided instead.
        model.conf.requireFullCoverage = false
        markUnread("some slots have no master, and the input does not show \(coverage)")
    }

    /// Marks the health of `disconnected` servers as unknown. CLUSTER NODES shows that up to a node timeout before it
    /// shows `fail?`.
    private mutating func readBrokenLinks(_ listed: [Int: ClusterView.Node]) {
        guard let listing, listed.values.contains(where: { $0.isConnected && !$0.flags.has(.myself) }) else { return }
        let disconnected = servers.filter { server in
            listed[server]?.isConnected == false && model.servers[server].health == Fact(.ready, .assumed)
        }
        doubt(
            disconnected, "CLUSTER NODES shows \(model.names(of: disconnected)) as disconnected", at: listing.location,
            instead: "save CLUSTER NODES again, or query every server")
    }

    /// Marks a pod's configuration as unknown if it runs another command than its template, outside of a rollout.
    private mutating func readChangedCommands(except setsInRollout: Set<Int>) {
        guard case .kubernetes(let deployment) = model.deployment else { return }
        let pods = deployment.objects.podsByName(in: deployment.roster.namespace)
        for server in servers where model.servers[server].configuration != .server {
            let set = deployment.roster.set(of: server)
            if setsInRollout.contains(deployment.roster.seats[server].set) { continue }
            // Manifests that are applied on top of a dump describe the pods after their rollout.
            if directory.overlay.replacement(ofWorkload: set.name, in: set.namespace)?.changesTemplate == true {
                continue
            }
            let name = deployment.roster.name(of: server)
            let template = deployment.container(of: server)
            let pod = pods[name]
            guard let running = pod?.spec.containers.first(where: { $0.name == template.name }), !running.words.isEmpty,
                running.words != template.words
            else { continue }
            unread[server, default: []].append("pod \(name) runs a different command from its template")
        }
    }

    private mutating func markUnread(_ clause: String) {
        for server in servers { unread[server, default: []].append(clause) }
    }

    /// Copies the unknowns into the model. If a server's health is unknown, its configuration counts as unknown too,
    /// so that no CI check can pass on it.
    private mutating func recordUnknowns() {
        for uncertainty in uncertainties {
            for server in uncertainty.servers ?? Array(servers) where model.servers[server].health.value == .ready {
                model.servers[server].health.origin = .unknown
                unread[server, default: []].append(uncertainty.clause)
            }
        }
        for server in servers {
            guard let clauses = unread[server], !clauses.isEmpty else { continue }
            model.servers[server].configuration = .unknown
            for clause in clauses where !model.evidence.unreadConfiguration.contains(clause) {
                model.evidence.unreadConfiguration.append(clause)
            }
        }
    }
}

extension SystemModel {
    /// The names of the first few servers, for messages.
    func names(of servers: [Int]) -> String {
        servers.prefix(6).map(name(ofProcess:)).joined(separator: ", ") + (servers.count > 6 ? ", ..." : "")
    }
}

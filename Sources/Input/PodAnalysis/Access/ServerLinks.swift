package import InputFields
import RedisCluster
import RedisText
package import SavedText
import SystemModel

/// Checks that servers with one configuration start, reach each other on the cluster bus, and replicate.
package struct ServerLinks {
    package let access: ServerAccess
    /// The object that findings name.
    package let object: String
    package let location: InputLocation
    /// Whether the whole configuration is known. If not, failures are reported as possible, not as certain.
    package let isComplete: Bool
    /// The servers are reached at their own addresses, so nothing translates the ports that they announce.
    var isDirect: Bool
    /// An operator creates the user with which replicas log in.
    var hasManagedLogin: Bool

    package init(
        access: ServerAccess, object: String, location: InputLocation, isComplete: Bool, isDirect: Bool = false,
        hasManagedLogin: Bool = false
    ) {
        self.access = access
        self.object = object
        self.location = location
        self.isComplete = isComplete
        self.isDirect = isDirect
        self.hasManagedLogin = hasManagedLogin
    }

    private var settings: ServerSettings { access.settings }

    /// Runs the checks, and returns their certain and possible failures.
    ///
    /// - Parameter masters: the configurations that these servers may replicate from; empty if there are no replicas.
    package func notes(replicating masters: [ServerAccess]) -> Notes {
        var notes = Notes()
        /// Records a certain failure as a finding under `rule`, and a possible one as a doubt under `id`. The doubt
        /// points to the first of `directives` that is set. `subject` states the consequence of the failure.
        func add(
            _ result: AccessResult, _ id: String, _ rule: Rule, _ defect: Defect, _ subject: String,
            at directives: [String]
        ) {
            let location = directives.lazy.compactMap { settings[$0]?.location }.first ?? location
            switch isComplete ? result : result.withoutCertainty {
            case .works: break
            case .fails(let reason, let advice):
                notes.findings.append(
                    Finding(rule, .problem, object, "\(subject): \(reason)", advice: advice, causing: defect))
            case .unknown(let reason):
                notes.doubt(
                    id, "it may be that \(subject): \(reason)", of: object, at: location, settledBy: .replicasInSync)
            }
        }
        add(
            startupCheck, "start", .refusedConfiguration, .refusedConfiguration, "no server starts",
            at: ["aclfile", "tls-port"])
        add(
            clusterBusCheck, "bus", .unreachableBus, .closedPort, "the cluster never forms",
            at: ["cluster-announce-bus-port", "tls-cluster"])
        guard !masters.isEmpty else { return notes }
        add(
            .all([replicationPortCheck] + masters.map(replicationLogin)), "replication", .refusedReplicas,
            .refusedReplicas,
            "replicas never sync and are never promoted", at: ["primaryauth", "aclfile", "requirepass", "user"])
        return notes
    }

    private var startupCheck: AccessResult {
        if settings["aclfile"] != nil, settings["user"] != nil {
            return .fails("it has both aclfile and user lines", advice: "move the users into the ACL file")
        }
        if access.repeatsUser, access.version.major >= 7 {
            return .fails("an ACL user is defined twice", advice: "write one line for each user")
        }
        let usesTLSBetweenServers = settings.isOn("tls-cluster") || settings.isOn("tls-replication")
        guard access.tlsPort != nil || usesTLSBetweenServers else {
            let hasNoPort = access.plainPort == 0 && access.knowsPorts
            return hasNoPort ? .fails("it has neither a port nor a tls-port", advice: "write port 6379") : .works
        }
        if let missing = ["tls-cert-file", "tls-key-file"].first(where: { settings[$0] == nil }) {
            return .fails("TLS is on without \(missing)", advice: "set \(missing)")
        }
        let verifiesPeers = usesTLSBetweenServers || settings["tls-auth-clients"]?.value.lowercased() != "no"
        guard verifiesPeers, settings["tls-ca-cert-file"] == nil, settings["tls-ca-cert-dir"] == nil else {
            return .works
        }
        return .fails("TLS is on without a CA certificate", advice: "set tls-ca-cert-file")
    }

    private var clusterBusCheck: AccessResult {
        if let name = ["tls-cluster", "tls-replication"].first(where: { settings[$0]?.isKnown == false }) {
            return .unknown("only the pod knows the value of \(name)")
        }
        guard access.knowsPorts else { return .works }
        guard (access.clusterClientPort ?? 0) > 0, let port = access.busPort else {
            return settings.isOn("tls-cluster")
                ? .fails("tls-cluster is on without a tls-port", advice: "set tls-port, or write tls-cluster no")
                : .fails(
                    "with port 0 and without tls-cluster, servers announce port 0", advice: "write tls-cluster yes")
        }
        guard port <= 65_535 else {
            return .fails("the bus port \(port) is too high", advice: "use a port below 55536")
        }
        return checkAnnouncedPort("cluster-announce-bus-port", of: port)
    }

    private var announcedBusPort: Int? { announcedPort(["cluster-announce-bus-port"], default: access.busPort) }

    private var announcedClientPort: Int? {
        announcedPort(["cluster-announce-tls-port", "cluster-announce-port"], default: access.clusterClientPort)
    }

    /// The value of the first of these directives that is set; nil if only the pod knows it.
    private func announcedPort(_ names: [String], default port: Int?) -> Int? {
        guard let line = names.compactMap({ settings[$0] }).first(where: { $0.value != "0" }) else { return port }
        return Int(line.value)
    }

    /// Checks that the directive `name`, if it is set, announces the port that the server listens on.
    private func checkAnnouncedPort(_ name: String, of port: Int) -> AccessResult {
        guard let line = settings[name], line.value != "0", line.value != "\(port)" else { return .works }
        // No port mapping can lead one port to both the clients' listener and the bus.
        let otherPort: Int? = name == "cluster-announce-bus-port" ? announcedClientPort : announcedBusPort
        if let otherPort, line.value == "\(otherPort)" {
            return .fails(
                "with \(name) \(otherPort), the servers announce one port for both clients and the cluster bus",
                advice: "write \(name) \(port), or delete it")
        }
        guard isDirect else { return .works }
        guard line.isKnown else { return .unknown("only the pod knows the value of \(name)") }
        return .fails(
            "\(name) is \(YAMLNode.shortened(line.value)), but at their own addresses the servers listen on \(port)",
            advice: "delete \(name)")
    }

    private var replicationPortCheck: AccessResult {
        guard access.knowsPorts, settings["tls-replication"]?.isKnown ?? true else { return .works }
        let usesTLS = settings.isOn("tls-replication")
        guard let port = access.replicationPort, port > 0 else {
            return usesTLS
                ? .fails(
                    "tls-replication is on without a tls-port", advice: "set tls-port, or write tls-replication no")
                : .fails("without tls-replication, they connect to port 0", advice: "write tls-replication yes")
        }
        // Before 7.2, a replica connects to the port that tls-cluster selects (clusterSetMaster).
        if access.version.isOlder(than: ServerVersion(.redis, 7, 2, upTo: 0)), usesTLS != settings.isOn("tls-cluster") {
            return .fails(
                "tls-replication differs from tls-cluster, so they connect to the wrong port",
                advice: "give tls-replication and tls-cluster the same value")
        }
        // deriveAnnouncedPorts: with tls-cluster, cluster-announce-port is the TLS port unless that is set.
        if settings.port("cluster-announce-tls-port") != nil {
            return checkAnnouncedPort(usesTLS ? "cluster-announce-tls-port" : "cluster-announce-port", of: port)
        }
        let announced = checkAnnouncedPort("cluster-announce-port", of: port)
        return access.tlsPort == nil ? announced : announced.withoutCertainty
    }

    /// The handshake of replication.c, syncWithMaster: PING, AUTH, REPLCONF and PSYNC.
    private func replicationLogin(to master: ServerAccess) -> AccessResult {
        var ping = master.availability(of: "ping")
        // A replica goes on after NOAUTH, which Valkey 9.1 answers even to a command that it does not have.
        if master.version.product == .valkey, master.isOpen != true { ping = ping.withoutCertainty }
        let password = settings["primaryauth"]
        if hasManagedLogin { return .all([ping] + ["auth", "replconf", "psync"].map(master.availability)) }
        guard password != nil || master.isOpen != false else {
            return .fails(
                "the servers require a password, but masterauth is not set",
                advice: "write masterauth with the same password")
        }
        let user = password == nil ? nil : settings["primaryuser"]?.value
        var login = master.login(user: user, password: password.map { access.credential($0.value) })
        if case .fails(let reason, let advice) = login {
            login = .fails("masterauth is refused: \(reason)", advice: "in masteruser and masterauth, \(advice)")
        }
        // A replica falls back to SYNC, and goes on without REPLCONF, but then its master can't track it.
        var sync = master.running("psync", as: user)
        if case .fails(let reason, _) = sync, !master.availability(of: "psync").isFailure {
            sync = .fails(reason, advice: "set masteruser and masterauth to a user with +psync +replconf +ping")
        }
        if !master.running("sync", as: user).isFailure { sync = sync.withoutCertainty }
        return .all([ping, login, sync, master.running("replconf", as: user).withoutCertainty])
    }
}

import Dataset
import FoundationEssentials
import Glibc
import LiveCapacity
import LiveCluster
import ModelFile
package import RedisClient
import RedisCluster
import RedisText
import SavedText
import Settings
package import SystemModel

/// The options for querying a live cluster.
package struct ImportOptions: Sendable {
    /// The time between the two readings of each server. Round trips are measured meanwhile.
    package var watch: Duration = .seconds(5)
    /// The number of connections to each node, whose handshakes measure the round trip.
    package var probes = 100
    /// The number of random keys to sample from each master.
    package var sample = 200

    package init() {}
}

/// A live cluster as the files of a model. Reading it does not change the cluster.
package struct LiveModel: Sendable {
    package struct File: Sendable, Equatable {
        package var name: String
        package var text: String

        package init(name: String, text: String) {
            self.name = name
            self.text = text
        }
    }

    package private(set) var files: [File] = []
    /// Settings of the environment that were measured, with their sources.
    package private(set) var measured: [Environment.Provenance] = []
    /// Describes what could not be read, and what was assumed.
    package private(set) var remarks: [String] = []

    /// - Parameters:
    ///   - objects: the Kubernetes objects, if the servers are pods.
    ///   - name: the model's name.
    /// - Throws: LiveClusterError if no node lists the members, ModelError if the cluster is not a valid starting
    ///   state.
    package static func read(
        _ seeds: [ServerAddress], as name: String, objects: KubernetesObjects? = nil, options: ImportOptions,
        connection: ConnectionOptions
    ) async throws -> LiveModel {
        let contact = try await ClusterContact.make(seeds, connection)
        let members = contact.members
        async let trips = RoundTrips.measure(
            members, probes: options.probes, over: options.watch, options: connection)
        var servers: [ServerReading] = []
        var problems = contact.problems
        do {
            let reading = try await ClusterReading.read(
                of: contact, directives: ServerReport.directiveNames, options: connection,
                watch: options.watch, sample: options.sample)
            servers = reading.servers
            problems += reading.problems
            if let shortfall = reading.shortfall(of: contact.view) { problems.append(shortfall) }
        } catch ClusterReading.Failure.noAnswer(let reasons) {
            problems += reasons
        }
        var model = LiveModel()
        model.remarks = problems
        // The probes must have ended, or their connections would count as clients.
        let roundTrips = await trips
        let clients = await ClientLists.read(members, connection)
        let asked = ServerReplies(
            contact: contact, servers: servers, trips: roundTrips, clients: clients,
            slow: await SlowWrites.read(members, connection), objects: objects,
            password: connection.credentials?.password,
            host: ProcessInfo.processInfo.hostName, day: CivilDate(days: Int(Date().timeIntervalSince1970 / 86_400)))
        try model.write(asked, name)
        return model
    }

    /// Everything that the servers reported.
    struct ServerReplies {
        var contact: ClusterContact
        var servers: [ServerReading]
        var trips: RoundTrips
        var clients: ClientLists
        var slow: SlowWrites
        var objects: KubernetesObjects?
        var password: Password?
        /// Where and when the import runs.
        var host: String
        var day: CivilDate
    }

    private mutating func write(_ asked: ServerReplies, _ name: String) throws(ModelError) {
        let (engine, version) = engine(of: asked)
        var found = DiscoveredCluster(
            name: name, engine: engine, view: asked.contact.view, observer: asked.contact.observer.description)
        let members = Set(asked.contact.members.map(\.ip))
        let objectsFile = asked.objects?.text(members: members, password: asked.password?.secret)
        found.isOfPods = objectsFile != nil
        if let objects = asked.objects, !found.isOfPods { found.hosts = hosts(objects, asked.contact) }
        let demand = demand(asked, name)
        var settings = MeasuredSettings()
        settings.add(asked.trips, from: asked.host, on: asked.day)
        settings.addForks(asked.servers)
        if let demand {
            let masters = asked.servers.filter(\.isMaster)
            settings.addLoad(demand.writes, masters: masters.count, seconds: masters.first?.seconds ?? 0)
        }
        found.environment = settings.environment
        measured = settings.environment.provenance
        var heading = [
            "The cluster of \(asked.contact.observer), as rehearse import found it on \(asked.day). \(version)",
            "Settings that are missing here use estimates. To list them, run rehearse check --verbose.",
        ]
        if let slow = asked.slow.text {
            let text = "LATENCY LATEST: \(slow); it records only slow events, so disk.sync remains an estimate"
            heading.append(text)
            remarks.append(text)
        }
        let environment = try found.file(heading: heading)
        files.append(File(name: "environment.yaml", text: environment.text))
        remarks += environment.remarks
        if let demand { files.append(File(name: "demand.yaml", text: demand.text)) }
        if let objects = asked.objects, let objectsFile {
            files.append(File(name: KubernetesObjects.fileName, text: objectsFile))
            write(objects, asked.contact)
            writeReports(asked, differingFrom: nil)
        } else {
            files.append(File(name: ModelFolder.listing, text: asked.contact.view.text))
            writeReports(asked, differingFrom: writeConfiguration(asked, engine))
        }
    }

    /// Writes a report for each member, including those that did not respond.
    ///
    /// - Parameter common: the model's redis.conf. Reports leave out its values, so that editing it has an effect.
    private mutating func writeReports(_ asked: ServerReplies, differingFrom common: MajorityConfiguration?) {
        let reports = asked.contact.members.map { member in
            var report = ServerReport()
            report.id = member.id
            report.address = member.address.description
            guard let server = asked.servers.first(where: { $0.address == member.address }) else {
                report.error = "no answer to INFO"
                return report
            }
            guard server.ownLine?.id ?? member.id == member.id else {
                report.error = "another node answers at its address"
                return report
            }
            report.node = server.ownLine
            report.clients = asked.clients.byServer[member.id]
            // demand.yaml has the rates of the commands.
            report.setInfo(server.after.names.filter { !$0.hasPrefix("cmdstat_") }.map { ($0, server.after[$0] ?? "") })
            guard !server.configuration.isEmpty else { return report }
            report.setConfig(server.configuration.map { ($0.key, $0.value) })
            if let common, let values = report.config {
                report.config = common.differences(in: values)
                report.listsDifferences = true
            }
            return report
        }
        let heading = "# Each server's answers to INFO, CONFIG GET, CLUSTER NODES and CLIENT LIST on \(asked.day).\n"
        files.append(File(name: ModelFolder.reports, text: heading + reports.map(\.text).joined()))
    }

    /// The engine whose rules apply, and a sentence that describes the servers.
    private mutating func engine(of asked: ServerReplies) -> (Engine, sentence: String) {
        let told = asked.servers.map { ServerIdentity($0.after) }.map { "\($0.product) \($0.version)" }
        let greeting = asked.contact.greeting
        let greeted = [greeting.server, greeting.version].compactMap { $0 }.joined(separator: " ")
        guard let phrase = told.first ?? (greeted.isEmpty ? nil : greeted),
            let version = Self.version(phrase)
        else {
            remarks.append("no server reports its version: the rules of \(Engine.redis70.rawValue) apply")
            return (.redis70, "Its servers did not report their version.")
        }
        let engine = Engine.nearest(to: version)
        if Engine(version) == nil {
            remarks.append("\(phrase) is not modelled separately; the rules of \(engine.rawValue) apply")
        }
        if let other = told.first(where: { $0 != phrase }) {
            remarks.append(
                "the servers run different versions: \(phrase), \(other); using \(engine.rawValue) for all")
        }
        return (engine, "Its servers are \(phrase) (\(told.isEmpty ? "HELLO" : "INFO server")).")
    }

    private static func version(_ phrase: String) -> ServerVersion? {
        let parts = phrase.split(separator: " ").map(String.init)
        return parts.count == 2 ? ServerVersion(product: parts[0], version: parts[1]) : nil
    }

    /// The workers of pods that no StatefulSet or Deployment created.
    private mutating func hosts(_ objects: KubernetesObjects, _ contact: ClusterContact) -> [NodeName: String] {
        remarks.append(
            "kubectl lists no StatefulSet and no Deployment: the pods are modelled as processes that never restart")
        var hosts: [NodeName: String] = [:]
        let workers = objects.workers
        for member in contact.members {
            hosts[member.id] = workers[member.ip]
            guard hosts[member.id] == nil else { continue }
            remarks.append("\(member.address) is not among the pods that kubectl lists: using its address as its host")
        }
        return hosts
    }

    /// Writes the pods' identities in the cluster.
    private mutating func write(_ objects: KubernetesObjects, _ contact: ClusterContact) {
        files.append(File(name: KubernetesObjects.listingName, text: contact.view.text))
        remarks += objects.problems
        let addresses = objects.addresses
        for member in contact.members where !addresses.contains(member.ip) {
            remarks.append("\(member.address) is not among the pods that kubectl lists")
        }
    }

    /// Nil if there is nothing to write.
    private mutating func writeConfiguration(_ asked: ServerReplies, _ engine: Engine) -> MajorityConfiguration? {
        guard !asked.servers.isEmpty else { return nil }
        let configuration = MajorityConfiguration(asked.servers, engine: engine)
        remarks += configuration.remarks
        guard !configuration.lines.isEmpty else { return nil }
        var heading = [
            "# \(configuration.source) of \(asked.servers.count) servers on \(asked.day): the most common values.",
            "# A server's own values are in \(ModelFolder.reports), and override these.",
        ]
        if asked.password != nil { heading.append("# The servers require a password. It is not saved or needed here.") }
        files.append(
            File(name: "redis.conf", text: (heading + configuration.lines).joined(separator: "\n") + "\n"))
        return configuration
    }

    /// The masters' data and load as demand.yaml, and their writes per second.
    private mutating func demand(_ asked: ServerReplies, _ name: String) -> (text: String, writes: Double)? {
        guard asked.servers.contains(where: \.isMaster), let base = try? DemandReader.read(overrides: []) else {
            return nil
        }
        var demand = LiveDemand(ClusterReading(servers: asked.servers, problems: [])).replacing(base)
        demand.asOf = asked.day
        remarks += [demand.unexplainedClause].compactMap(\.self)
        let heading = [
            "The cluster's data and traffic on \(asked.day). Add the expected growth for rehearse capacity."
        ]
        return (StarterDemand.text(of: demand, unlike: base, name: name, heading: heading), demand.writes.value)
    }
}

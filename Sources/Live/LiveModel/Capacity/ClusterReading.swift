import Dataset
package import LiveCluster
import RESP
package import RedisClient
package import RedisCluster
import RedisText
import SystemModel

/// The replies of a live cluster's servers. Collecting them does not change the cluster.
package struct ClusterReading: Sendable {
    package var servers: [ServerReading]
    /// Describes what could not be read.
    package var problems: [String]
    /// The servers that refused the connection, because they have reached `maxclients`.
    package var fullServers: [ServerAddress] = []
    /// Some masters with slots did not answer.
    package var missesMasters: Bool = false

    package init(servers: [ServerReading], problems: [String]) {
        self.servers = servers
        self.problems = problems
    }

    /// Describes what is missing if some masters with slots did not answer.
    package func shortfall(of view: ClusterView) -> String? {
        let masterCount = view.nodes.count { $0.flags.has(.master) && !$0.slots.isEmpty }
        guard masters.count < masterCount else { return nil }
        return "only \(masters.count) of \(masterCount) masters answered: keys, reads and writes cover only these"
    }

    package var masters: [ServerReading] { servers.filter(\.isMaster) }

    /// The version of the first server.
    var version: ServerVersion? {
        servers.first.flatMap { ServerVersion(product: $0.after.program.name, version: $0.after.program.version) }
    }

    package enum Failure: Error, CustomStringConvertible {
        case noAnswer([String])

        package var description: String {
            switch self {
            case .noAnswer(let reasons): "no server answers: \(reasons.joined(separator: "; "))"
            }
        }
    }

    /// Queries every server known to the first seed that responds, queries them again after `watch`, and samples the
    /// masters' keys.
    ///
    /// - Parameter sample: the number of random keys per master, bounded by the caller.
    package static func read(
        _ seeds: [ServerAddress], options: ConnectionOptions, watch: Duration, sample: Int
    ) async throws -> ClusterReading {
        var reading = ClusterReading(servers: [], problems: [])
        let (nodes, contact) = try await reading.discoverServers(seeds, options)
        try await reading.readServers(
            nodes, contact?.owners, ServerQueries.directives, options: options, watch: watch, sample: sample)
        if let shortfall = contact.flatMap({ reading.shortfall(of: $0.view) }) {
            reading.problems.append(shortfall)
            reading.missesMasters = true
        }
        return reading
    }

    /// Reads servers that are already known, with the given directives and each server's own line of CLUSTER NODES.
    package static func read(
        of contact: ClusterContact, directives: [String], options: ConnectionOptions, watch: Duration, sample: Int
    ) async throws -> ClusterReading {
        var reading = ClusterReading(servers: [], problems: [])
        try await reading.readServers(
            contact.members.map(\.address), contact.owners, directives, options: options, watch: watch, sample: sample)
        reading.missesMasters = reading.shortfall(of: contact.view) != nil
        return reading
    }

    /// Reads INFO from every server twice, `watch` apart, and then its directives and a sample of its keys. A server
    /// that fails is added to `problems`. `slotOwners` is nil for a standalone server.
    private mutating func readServers(
        _ addresses: [ServerAddress], _ slotOwners: Set<ServerAddress>?, _ directives: [String],
        options: ConnectionOptions,
        watch: Duration, sample: Int
    ) async throws {
        var openServers: [OpenServer] = []
        for address in addresses {
            do {
                let queries = ServerQueries(
                    connection: try await RedisConnection.connect(to: address, options: options))
                openServers.append(
                    OpenServer(address: address, queries: queries, before: try await queries.info(), start: .now))
            } catch {
                problems.append("\(address): \(error)")
                if "\(error)".contains(WorkloadMeasurement.tooManyClients) { fullServers.append(address) }
            }
        }
        guard !openServers.isEmpty else { throw Failure.noAnswer(problems) }
        try await Task.sleep(for: watch)
        // All counters are read before any sample is taken, so that the servers are watched over the same time.
        var secondReadings: [(openServer: OpenServer, after: InfoReply, seconds: Double)] = []
        for openServer in openServers {
            do {
                let info = try await openServer.queries.info()
                let seconds: Double = (ContinuousClock.now - openServer.start) / .seconds(1)
                secondReadings.append((openServer, info, seconds))
            } catch {
                problems.append("\(openServer.address): \(error)")
                await openServer.queries.connection.close()
            }
        }
        for (openServer, after, seconds) in secondReadings {
            do {
                var server = ServerReading(
                    address: openServer.address, before: openServer.before, after: after, seconds: seconds,
                    configuration: try await openServer.queries.configuration(directives + ["io-threads"]), keys: [])
                if server.configuration.isEmpty {
                    problems.append("\(openServer.address): CONFIG GET is not allowed")
                }
                server.ownLine = try await openServer.queries.ownLine()
                server.ownsSlots = slotOwners?.contains(openServer.address)
                if server.isMaster {
                    try await sampleKeys(into: &server, openServer.queries, sample, masterCount: slotOwners?.count ?? 1)
                }
                // Only the first server is asked, because all are assumed to be the same build.
                if servers.isEmpty { server.hasBundledAllocator = try await openServer.queries.hasBundledAllocator() }
                servers.append(server)
            } catch {
                problems.append("\(openServer.address): \(error)")
            }
            await openServer.queries.connection.close()
        }
        guard !servers.isEmpty else { throw Failure.noAnswer(problems) }
        await inspectBusiestMaster(options, for: watch)
    }

    /// Reads its clients' libraries, and times its fsyncs. Both are optional. They come after the counters have been
    /// read, so that these requests don't count as load.
    private mutating func inspectBusiestMaster(_ options: ConnectionOptions, for time: Duration) async {
        let indices: [Int] = servers.indices.filter { servers[$0].isMaster }
        guard let index = indices.max(by: { servers[$0].commands < servers[$1].commands }),
            let connection = try? await RedisConnection.connect(to: servers[index].address, options: options)
        else { return }
        let list: String? = try? await connection.send(["CLIENT", "LIST"]).text
        await connection.close()
        servers[index].clients = ConnectedClients(clientList: list ?? "")
        guard servers[index].sample.syncsEveryWrite else { return }
        servers[index].fsyncs = await FsyncSampler.sample(servers[index].address, options: options, for: time)
    }

    /// Adds random keys to a master's reading, unless the master is still loading its data.
    private mutating func sampleKeys(
        into server: inout ServerReading, _ queries: ServerQueries, _ keyCount: Int, masterCount: Int
    ) async throws(RedisError) {
        if server.after["loading"] == "1" {
            let progress = server.after["loading_loaded_perc"].map { ", \($0) % done" } ?? ""
            problems.append(
                "\(server.address) is loading its data\(progress): only the keys loaded so far are counted; try again "
                    + "when it has finished")
            return
        }
        guard keyCount > 0 else { return }
        // Idle times come first, because reading a value resets its idle time on older servers.
        if let sampler = IdleSampler(queries.connection, info: server.after) {
            try await sampler.stopTouchingKeys()
            let (idleKeys, refusal) = try await sampler.sample(masterCount: masterCount)
            server.idleKeys = idleKeys
            if let refusal { problems.append("\(server.address): \(refusal)") }
        }
        let (keys, refusal) = try await queries.sample(keyCount, of: server.after.databases)
        server.keys = keys
        if let refusal { problems.append("\(server.address): \(refusal)") }
    }

    /// A server after the first reading.
    private struct OpenServer {
        var address: ServerAddress
        var queries: ServerQueries
        var before: InfoReply
        var start: ContinuousClock.Instant
    }

    /// The addresses of all current nodes, and their view of the cluster. A standalone server gives only its own
    /// address, and no view.
    private mutating func discoverServers(
        _ seeds: [ServerAddress], _ options: ConnectionOptions
    ) async throws -> (addresses: [ServerAddress], contact: ClusterContact?) {
        do {
            let contact = try await ClusterContact.make(seeds, options, asksEpoch: false)
            problems += contact.problems
            return (contact.members.map(\.address), contact)
        } catch {
            switch error {
            case .noCluster(let server, let phrase):
                problems.append("\(server): CLUSTER NODES: \(phrase); only this server was queried")
                return ([server], nil)
            case .noAnswer(let reasons): throw Failure.noAnswer(reasons)
            case .stopped: throw error
            }
        }
    }
}

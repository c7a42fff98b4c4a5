import Glibc
import OperatingSystem
import RESP
package import Randomness
package import RedisClient
package import RedisCluster
package import SystemModel

/// A real cluster run by the lab: its servers, their addresses and the commands sent to them.
///
/// `Trial` turns a `Scenario` into signals, commands and the nftables rules of a `LabNetwork`. `TrialProgress` finds
/// the milestones in the servers' logs, and `WriteProbe` measures stalls.
///
/// `close` must be called. If this process exits without it, `LabDirectory` still ends the servers.
package actor LabCluster {
    package let binary: ServerBinary
    package let conf: RedisConf
    package let shape: ClusterShape
    let directory: LabDirectory
    /// Every `index` in this actor is a position in this list.
    var servers: [LabServer]
    /// The network in which the servers run. It hands out their addresses.
    private var site: LabSite
    /// Nil unless the servers' disk access is slowed down.
    private let storage: SlowStorageSettings?
    private var directives: ServerDirectives
    /// Whether the server binary knows `bind-source-addr`.
    private var bindsSource = false
    /// The lab's connection to each server; nil until it is needed.
    private var connections: [RedisConnection?]
    /// How long each server waits before its first start, ns.
    private let startDelays: [Int64]

    /// Prepares directories and addresses; nothing runs yet.
    package init(
        _ binary: ServerBinary, _ model: SystemModel, hosts: Int = 1, _ storage: SlowStorageSettings? = nil,
        rng: inout RandomStream
    ) async throws(LabError) {
        let directory = try LabDirectory(for: binary)
        do {
            (site, servers, rng) = try await LabCluster.prepare(model, hosts: hosts, directory, rng).get()
        } catch {
            await directory.close()
            throw error
        }
        self.directory = directory
        self.binary = binary
        self.storage = storage
        conf = model.conf
        shape = model.shape
        // A placeholder, until `start` has found out which directives the binary knows.
        directives = ServerDirectives(model.conf) { _ in false }
        connections = Array(repeating: nil, count: model.shape.nodes)
        startDelays = (0..<model.shape.nodes).map { _ in Int64(rng.uniform() * LabCluster.pingCycle) }
    }

    /// Setting up a network can take seconds on a busy host. It therefore runs on a queue, where it delays no other
    /// trial's steps.
    private static func prepare(
        _ model: SystemModel, hosts: Int, _ directory: LabDirectory, _ rng: RandomStream
    ) async -> Result<(LabSite, [LabServer], RandomStream), LabError> {
        await withCheckedContinuation { continuation in
            EventQueue().execute {
                var rng = rng
                do throws(LabError) {
                    var site = try LabSite(model, hosts: hosts, directory, &rng)
                    let servers = try place(model, in: &site, directory)
                    continuation.resume(returning: .success((site, servers, rng)))
                } catch {
                    continuation.resume(returning: .failure(error))
                }
            }
        }
    }

    private static func place(
        _ model: SystemModel, in site: inout LabSite, _ directory: LabDirectory
    ) throws(LabError) -> [LabServer] {
        var servers: [LabServer] = []
        for index in 0..<model.shape.nodes {
            let home = try directory.make("\(index)")
            let server = LabServer(
                index: index, directory: home, logPath: "\(directory.path)/\(index).log",
                address: try site.newAddress(of: index))
            servers.append(server)
        }
        return servers
    }

    /// The servers' starts are spread randomly over this time, in ns. Each server pings a random peer once a second,
    /// counted from its start. Servers that started together would ping at the same moments, unlike those of a
    /// long-running cluster.
    private static let pingCycle = 1e9

    package var port: Int { site.port }

    /// The address prefixes of the servers and of their `RequestTap` proxies; nil on several hosts.
    var tapPrefix: (server: String, tap: String)? { site.tapPrefix }

    package var addresses: [ServerAddress] { servers.map { ServerAddress(host: $0.address, port: site.port) } }

    /// Where each server keeps its files.
    package var homes: [String] { servers.map(\.directory) }

    // MARK: Processes

    /// Starts every server and waits until all answer.
    package func start() async throws {
        let supportedDirectives = try await knownDirectives()
        directives = ServerDirectives(conf) { supportedDirectives.contains($0) }
        bindsSource = supportedDirectives.contains("bind-source-addr")
        let startTime = ContinuousClock.now
        for index in servers.indices.sorted(by: { startDelays[$0] < startDelays[$1] }) {
            try await Task.sleep(until: startTime + .nanoseconds(startDelays[index]), tolerance: .zero)
            try launch(index)
        }
        for index in servers.indices { try await awaitAnswer(index) }
        for index in servers.indices {
            servers[index].name = NodeName(try await text(index, "CLUSTER", "MYID"))
        }
    }

    /// The supported directive names. To read them, this starts server 0, kills it, and deletes its nodes.conf.
    private func knownDirectives() async throws -> Set<String> {
        var minimalDirectives = ServerDirectives(conf) { _ in false }
        minimalDirectives.place(
            at: servers[0].address, port: site.port, directory: servers[0].directory, logLevel: "notice",
            bindsSource: false)
        let process = try spawn(0, minimalDirectives)
        servers[0].process = process
        try await awaitAnswer(0)
        let reply = try await ask(0, ["CONFIG", "GET", "*"])
        await disconnect(0)
        kill(process.pid, SIGKILL)
        await process.awaitEnd()
        servers[0].process = nil
        unlink("\(servers[0].directory)/nodes.conf")
        return Set((reply.pairs ?? []).compactMap { $0.key.text })
    }

    func launch(_ index: Int) throws(LabError) {
        var serverDirectives = directives
        serverDirectives.place(
            at: servers[index].address, port: site.port, directory: servers[index].directory,
            logLevel: binary.logLevel, bindsSource: bindsSource)
        servers[index].process = try spawn(index, serverDirectives)
        servers[index].isFrozen = false
    }

    private func spawn(_ index: Int, _ directives: ServerDirectives) throws(LabError) -> ChildProcess {
        let server = servers[index]
        let command = site.prefix(of: index) + [binary.path] + directives.arguments
        var invocation = Invocation.inLab(command, directory: server.directory)
        if let storage { invocation.environment += storage.environment(root: server.directory, seed: UInt64(index)) }
        let process = try invocation.start(loggingTo: server.logPath)
        process.inheritPriority()
        return process
    }

    /// Restarts a server, optionally at a previously unused address.
    func restart(_ index: Int, newAddress: Bool) async throws {
        await disconnect(index)
        if newAddress { servers[index].address = try site.newAddress(of: index) }
        try launch(index)
    }

    /// Reaps the processes that have exited.
    func reap() {
        for index in servers.indices where servers[index].process?.reap() == true {
            servers[index].process = nil
            servers[index].isFrozen = false
        }
    }

    /// The network between the hosts. Throws if there is only one host.
    func network() throws(LabError) -> LabNetwork { try site.network() }

    /// The hosts with their servers, if there is more than one host.
    var hosts: [(name: String, processes: [Int])] { site.hosts }

    /// Kills all servers and removes the cluster's resources. The cluster can't be used afterwards.
    package func close() async {
        await disconnect()
        for server in servers { if let process = server.process { kill(process.pid, SIGKILL) } }
        for index in servers.indices {
            await servers[index].process?.awaitEnd()
            servers[index].process = nil
        }
        await directory.close()
    }

    // MARK: Commands

    /// Sends a command and returns the reply. Connects if needed, and reconnects once if the connection was lost.
    func ask(_ index: Int, _ command: [String]) async throws -> RESPValue {
        if let connection = connections[index] {
            do {
                return try await connection.send(command)
            } catch {
                await disconnect(index)
                // An error reply is not a lost connection, so the command is not repeated.
                if case .server = error { throw error }
            }
        }
        return try await connect(to: index).send(command)
    }

    /// Pipelines commands to one server. Error replies do not throw.
    func sendCommands(_ index: Int, _ commands: [[String]]) async throws {
        if let connection = connections[index] {
            do {
                _ = try await connection.pipeline(commands)
                return
            } catch { await disconnect(index) }
        }
        _ = try await connect(to: index).pipeline(commands)
    }

    private func connect(to index: Int) async throws -> RedisConnection {
        let options = ConnectionOptions(connectTimeout: .seconds(1), replyTimeout: .seconds(2))
        let address = ServerAddress(host: servers[index].address, port: site.port)
        let connection = try await RedisConnection.connect(to: address, options: options)
        connections[index] = connection
        return connection
    }

    /// Sends a command and returns its reply as text; empty if the reply has another type.
    func text(_ index: Int, _ command: String...) async throws -> String {
        try await ask(index, command).text ?? ""
    }

    func view(of index: Int) async throws -> ClusterView {
        try ClusterView(parsing: try await text(index, "CLUSTER", "NODES"))
    }

    /// Closes the lab's own connections. They are reopened on demand.
    package func disconnect() async { for index in servers.indices { await disconnect(index) } }

    func disconnect(_ index: Int) async {
        await connections[index]?.close()
        connections[index] = nil
    }

    private func awaitAnswer(_ index: Int) async throws {
        var retries = RetryLimit(.seconds(30))
        while true {
            if (try? await text(index, "PING")) == "PONG" { return }
            let hasExited = servers[index].process?.reap() ?? true
            if hasExited { throw startFailure(index, "exited immediately") }
            if retries.isOver() { throw startFailure(index, "did not answer within 30 s") }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    private func startFailure(_ index: Int, _ symptom: String) -> LabError {
        servers[index].process = nil
        let lastOutput = LogTail.lastLines(of: servers[index].logPath, 3)
        return LabError(
            "\(binary.displayName) on \(servers[index].address):\(site.port) \(symptom)",
            "its last output was \"\(lastOutput)\"",
            instead: "try it by hand: \(binary.path) --port \(site.port)")
    }
}

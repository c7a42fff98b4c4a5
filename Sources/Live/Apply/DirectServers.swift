import Dispatch
import FoundationEssentials
import LiveCluster
import RESP
import RedisClient
import RedisCluster
import Rollouts
import Synchronization

/// Servers without Kubernetes, reached with our own client.
final class DirectServers: ServerConnection {
    private let request: ApplyRequest
    let prompts: Prompts
    private var connections: [String: RedisConnection] = [:]
    private var holdsLock: Bool = false

    private static let clientName = "rehearse-apply"

    init(_ request: ApplyRequest, _ prompts: Prompts) {
        self.request = request
        self.prompts = prompts
    }

    /// The server's name if that is HOST:PORT; otherwise the value of ADDRESS_OF_NAME, which the user supplies.
    func address(of server: String) throws(CallFailure) -> ServerAddress {
        if server.contains(":"), let address = ServerAddress(server) { return address }
        let variableSuffix = server.uppercased().map { character -> Character in
            let isAllowed = character.isASCII && (character.isLetter || character.isNumber)
            return isAllowed ? character : "_"
        }
        let answer = try prompts.value(
            of: "ADDRESS_OF_\(String(variableSuffix))", "the address of \(server), as IP:PORT")
        guard let address = ServerAddress(answer) else {
            throw CallFailure("the address of \(server) must be IP:PORT", isFinal: true)
        }
        return address
    }

    func send(_ commands: [[String]], to servers: [String]) -> [Result<[String], CallFailure>] {
        servers.map { server in Result { () throws(CallFailure) in try send(commands, to: server) } }
    }

    private func send(_ commands: [[String]], to server: String) throws(CallFailure) -> [String] {
        let lockCommands = holdsLock ? [["CLIENT", "SETNAME", Self.clientName]] : []
        let replies = try withConnection(server) { try await $0.pipeline(lockCommands + commands) }
        return replies.dropFirst(lockCommands.count).map(Self.text)
    }

    func query(_ commands: [ExactCommand], on server: String) throws(CallFailure) -> [ExactReply] {
        var replies: [RESPValue] = []
        // Each command's timeout runs from the moment when it is sent, so a long list goes in batches.
        let batchSize = 500
        for batchStart in stride(from: 0, to: commands.count, by: batchSize) {
            let batch = commands[batchStart...].prefix(batchSize).map { RESPCommand(binary: $0.arguments) }
            replies += try withConnection(server) { try await $0.pipeline(encoded: batch) }
        }
        return replies.map { ExactReply($0) }
    }

    func password(on server: String) -> String? { request.connection.credentials?.password.secret }

    /// Runs `work` on the server's cached connection, or on a new one. The connection is dropped if the work fails.
    private func withConnection(
        _ server: String, _ work: @escaping @Sendable (RedisConnection) async throws -> [RESPValue]
    )
        throws(CallFailure) -> [RESPValue]
    {
        let address = try address(of: server)
        let cached = connections.removeValue(forKey: server)
        if cached == nil, request.connection.sendsPasswordByAddress { try checkLogin(at: address) }
        let connection = try Self.wait { [options = request.connection] in
            if let cached { cached } else { try await RedisConnection.connect(to: address, options: options) }
        }
        let replies = try Self.wait { try await work(connection) }
        connections[server] = connection
        return replies
    }

    /// Throws if the password must not go to an address. The servers that are connected already know whether it has
    /// failed. They may be missing or lack a quorum, so the peer must also answer like Redis.
    private func checkLogin(at address: ServerAddress) throws(CallFailure) {
        let witnesses: [RedisConnection] = connections.sorted { $0.key < $1.key }.map(\.value)
        let isBarred: Bool = try Self.wait { [options = request.connection] in
            var views: [ClusterView] = []
            for witness in witnesses where views.count < 3 {
                guard let text = try? await witness.send(["CLUSTER", "NODES"]).text else { continue }
                if let view = try? ClusterView(parsing: text) { views.append(view) }
            }
            if FailedAddresses(in: views).contains(address) { return true }
            try await RedisConnection.probe(address, options: options)
            return false
        }
        if isBarred { throw CallFailure(FailedAddresses.reason) }
    }

    private static func text(of reply: RESPValue) -> String {
        if let failure = reply.failure { return "\(failure.code) \(failure.message)" }
        return reply.text ?? (reply.pairs ?? []).flatMap { [$0.key, $0.value] }.map(text).joined(separator: "\n")
    }

    /// Blocks until asynchronous work has ended. The Redis client's own timeouts limit the wait.
    private static func wait<Value: Sendable>(for work: @escaping @Sendable () async throws -> Value)
        throws(CallFailure) -> Value
    {
        let result = Mutex<Result<Value, CallFailure>>(.failure(CallFailure("no answer")))
        let done = DispatchSemaphore(value: 0)
        Task {
            do {
                let value = try await work()
                result.withLock { $0 = .success(value) }
            } catch {
                result.withLock { $0 = .failure(CallFailure("\(error)")) }
            }
            done.signal()
        }
        done.wait()
        return try result.withLock { $0 }.get()
    }

    /// Runs `redis-cli --cluster` with these arguments on this machine, or valkey-cli if only that is installed.
    func manage(_ arguments: [String], from server: String) throws(CallFailure) {
        let script = #"exec "$(command -v redis-cli || command -v valkey-cli || echo redis-cli)" "$@""#
        let command = ["sh", "-c", script, "sh"] + request.clientOptions + ["--cluster"] + arguments
        try Subprocess(command, variables: request.passwordVariables, timeout: request.patience).output()
    }

    /// Takes the lock by giving this run's connections the name `clientName`. A second connection with that name
    /// belongs to another run. The lock disappears with the connections, even after a crash.
    ///
    /// - Returns: false if the servers refuse CLIENT SETNAME or CLIENT LIST.
    @discardableResult
    func lock() throws(CallFailure) -> Bool {
        // Only servers with an open connection are checked, so the cluster must have been observed first.
        holdsLock = true
        var seesOwnName = false
        for server in connections.keys.sorted() {
            let clients = try send([["CLIENT", "LIST"]], to: server)[0]
            let namedConnections = clients.components(separatedBy: " name=\(Self.clientName) ").count - 1
            if namedConnections > 1 {
                throw CallFailure("another rehearse apply is connected to \(server); wait until it has ended")
            }
            seesOwnName = seesOwnName || namedConnections == 1
        }
        return seesOwnName
    }

    func unlock() {
        holdsLock = false
        _ = send([["CLIENT", "SETNAME", ""]], to: connections.keys.sorted())
    }
}

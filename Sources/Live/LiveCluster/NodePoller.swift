import RESP
import Recording
import RedisClient
import RedisCluster

/// Polls one address on its own connection, at fixed instants that do not drift, independently of other pollers. Use
/// only on its queue.
///
/// Each tick sends CLUSTER NODES, and the less frequent queries that are due. Replies and failures go to
/// `RecorderCore`. Callbacks capture the poller in a `Bound`, which confines it to the queue.
final class NodePoller {
    private let addressID: ClusterFollower.AddressID
    private unowned let core: RecorderCore
    private let queue: EventQueue
    private var connection: RedisConnection?
    /// When the current connection attempt started; nil if there is none.
    private var connectingSince: Instant?
    /// When the outstanding poll was sent.
    private var pollSentAt: Instant?
    private var pollTimer: QueueTimer?
    private var clusterInfoDue = Instant.distantPast
    private var roleAndInfoDue = Instant.distantPast
    private var configurationDue = Instant.distantPast
    /// The phase of its ticks, as a fraction of the interval.
    private let phase: Double
    private var reconnectDelay: Duration
    private var isStopped = false
    /// The server has been loading since its start. Valkey 8 and later still answers CLUSTER NODES, with its view from
    /// before the restart.
    private var isLoading = false
    /// Derives from INFO and the settings whether the server would refuse writes.
    private var writeCheck = WriteCheck()
    /// CONFIG GET has been answered or refused on this connection.
    private var hasSettings = false
    /// When the wait for a reply began, in the core's running time. It lasts through connecting, and ends with a reply
    /// to CLUSTER NODES or with a failure that is reported to the core.
    private var awaitedSince: Duration?
    /// Before Redis 7.0, CONFIG GET takes only one directive.
    private var asksDirectivesSingly = false
    /// By its last INFO.
    private var isMaster = false
    private var tunnelEvidence = TunnelEvidence()
    /// While the password is withheld from an address at which a server answers: when to look there again.
    private var probeDue = Instant.distantPast

    init(addressID: ClusterFollower.AddressID, core: RecorderCore) {
        self.addressID = addressID
        self.core = core
        queue = core.queue
        // The golden ratio spreads any number of nodes evenly over the interval.
        phase = (Double(addressID) * 0.618_033_988_75).truncatingRemainder(dividingBy: 1)
        reconnectDelay = .zero
    }

    func start() {
        connect()
        applyInterval()
    }

    /// Polls at the core's interval from now on.
    func applyInterval() {
        guard !isStopped else { return }
        pollTimer?.cancel()
        clusterInfoDue = .distantPast
        let bound = Bound(self, to: queue)
        pollTimer = queue.execute(from: .now + core.interval * phase, every: core.interval) { bound.value.tick() }
    }

    func stop() {
        isStopped = true
        pollTimer?.cancel()
        pollTimer = nil
        disconnect()
    }

    private func disconnect() {
        pollSentAt = nil
        guard let connection else { return }
        self.connection = nil
        Task { await connection.close() }
    }

    // MARK: The connection

    private func connect() {
        guard !isStopped, let address = core.address(of: addressID) else { return }
        let start = Instant.now
        let permission: LoginGuard.Permission = core.loginPermission(at: addressID)
        if permission == .withheld, start < probeDue { return awaitPermission() }
        probeDue = .distantPast
        connectingSince = start
        beginWaiting()
        let bound = Bound(self, to: queue)
        Task { [queue, options = core.connectionOptions] in
            do throws(RedisError) {
                // Even without the password, an attempt shows whether the port is closed or the host is silent.
                if permission != .granted { try await RedisConnection.probe(address, options: options) }
                guard permission != .withheld else { return queue.execute { bound.value.probed() } }
                let connection = try await RedisConnection.connect(to: address, options: options, on: queue)
                queue.execute { bound.value.connected(connection, since: start) }
            } catch {
                queue.execute { bound.value.failed(error, asked: start) }
            }
        }
    }

    private func probed() {
        connectingSince = nil
        awaitedSince = nil
        probeDue = .now + NodePoller.delayAfterRejection
        connect()
    }

    private func awaitPermission() {
        let bound = Bound(self, to: queue)
        queue.execute(at: .now + .milliseconds(50)) { bound.value.connect() }
    }

    private func connected(_ connection: RedisConnection, since start: Instant) {
        connectingSince = nil
        guard !isStopped else {
            Task { await connection.close() }
            return
        }
        self.connection = connection
        if let report = tunnelEvidence.connected(at: .now) {
            core.failed(addressID, report.failure, .reset, asked: report.asked, at: report.failed)
        }
        isLoading = false
        hasSettings = false
        asksDirectivesSingly = false
        reconnectDelay = .zero
        let bound = Bound(self, to: queue)
        // Otherwise a connection that closes while no reply is pending would go unnoticed.
        connection.onClose {
            guard let current = bound.value.connection, current === connection else { return }
            bound.value.failed(.reset, asked: .now)
        }
        // The order matters: INFO is interpreted with the configuration, and CLUSTER NODES with the run ID in INFO.
        let now = Instant.now
        roleAndInfoDue = now + core.statusInterval
        askConfiguration()
        ask([.info])
        poll(now)
    }

    private static let delayAfterRejection = Duration.seconds(2)

    private func failed(_ error: RedisError, asked: Instant) {
        guard !isStopped else { return }
        disconnect()
        connectingSince = nil
        // The recorder itself did not run for much of the time limit, so the timeout is no evidence about the server.
        if case .timeout(_, let limit) = error, waited < min(limit, core.silenceAfter) / 2 { return connect() }
        awaitedSince = nil
        guard let tunnel = core.connectionOptions.tunnel, let address = core.address(of: addressID) else {
            core.failed(addressID, PollFailure(error), error, asked: asked)
            return reconnect(after: PollFailure(error))
        }
        let bound = Bound(self, to: queue)
        Task { [queue] in
            let isBroken: Bool = await tunnel.hasBroken(to: address)
            if case .timeout = error { tunnel.discard(to: address) }
            queue.execute { bound.value.failedInTunnel(error, isBroken: isBroken, asked: asked) }
        }
    }

    private func failedInTunnel(_ error: RedisError, isBroken: Bool, asked: Instant) {
        guard !isStopped else { return }
        if let report = tunnelEvidence.failed(error, isTunnelBroken: isBroken, asked: asked, now: .now) {
            core.failed(addressID, report.failure, error, asked: report.asked, at: report.failed)
        }
        reconnect(after: PollFailure(error))
    }

    private func reconnect(after failure: PollFailure) {
        // The core may have stopped this poller in response.
        guard !isStopped else { return }
        let bound = Bound(self, to: queue)
        // A server logs every rejected attempt, so retry slowly.
        let delay =
            if case .unusable = failure { NodePoller.delayAfterRejection } else { max(core.interval, reconnectDelay) }
        queue.execute(at: .now + delay) { bound.value.connect() }
        reconnectDelay = min(delay * 2, RecordingOptions.slowestReconnect)
    }

    // MARK: Ticks

    private func beginWaiting() { if awaitedSince == nil { awaitedSince = core.runningTime } }

    /// How long the recorder has been running while it awaited the current reply.
    private var waited: Duration { awaitedSince.map { core.runningTime - $0 } ?? .zero }

    private func tick() {
        guard !isStopped else { return }
        let now = Instant.now
        if let pendingSince = pollSentAt ?? connectingSince {
            // A delay in a tunnel is judged when it times out.
            if waited > core.silenceAfter, core.connectionOptions.tunnel == nil {
                core.overdue(addressID, asked: pendingSince)
            }
        } else if connection != nil {
            poll(now)
            if now >= configurationDue { askConfiguration() }
        }
    }

    // MARK: Queries

    /// CLUSTER INFO costs a server as much as CLUSTER NODES does, because it iterates over all slots.
    private static let shortestClusterInfoInterval = Duration.milliseconds(20)

    private func poll(_ now: Instant) {
        pollSentAt = now
        beginWaiting()
        if core.isAtRest { watchForLateAnswer(to: now) }
        // INFO goes first, because it shows whether the view that follows is still the stale one.
        guard !isLoading else { return ask([.info, .nodes]) }
        var queries = [PollQuery.nodes]
        if now >= clusterInfoDue {
            // Subtract half an interval, so that a tick that comes slightly early still sends the query.
            clusterInfoDue = now + (max(core.interval, NodePoller.shortestClusterInfoInterval) - core.interval / 2)
            queries.append(.clusterInfo)
            if core.watchesShutdowns, isMaster { queries.append(.shutdown) }
        }
        if now >= roleAndInfoDue {
            roleAndInfoDue = now + core.statusInterval
            queries += [.role, .info]
        }
        ask(queries)
    }

    /// At the slow polling rate, switches to the fast rate if this poll is not answered within `lateAfter`.
    private func watchForLateAnswer(to sentAt: Instant) {
        let bound = Bound(self, to: queue)
        queue.execute(at: sentAt + NodePoller.lateAfter) {
            let poller = bound.value
            // Blame the server only if the recorder itself was running for at least 80 % of the wait.
            guard !poller.isStopped, poller.pollSentAt == sentAt, poller.waited > NodePoller.lateAfter * 0.8 else {
                return
            }
            poller.core.noteActivity(isCertain: false)
        }
    }

    private static let lateAfter = Duration.milliseconds(250)

    private func ask(_ queries: [PollQuery]) {
        let bound = Bound(self, to: queue)
        connection?.request(
            queries.map { query in (query.command, { bound.value.handle($0, to: query) }) })
    }

    private func askConfiguration() {
        guard let connection else { return }
        configurationDue = .now + core.configurationInterval
        let commands = asksDirectivesSingly ? PollQuery.singleDirectives : [PollQuery.allDirectives]
        let bound = Bound(self, to: queue)
        let answers = Bound(ConfigurationAnswers(awaited: commands.count), to: queue)
        let requests = commands.map { command in
            (
                command,
                { @Sendable (result: Result<TimedReply, RedisError>) in
                    guard case .success(let reply) = result else { return }
                    answers.value.add(reply.value)
                    guard answers.value.isComplete else { return }
                    bound.value.handle(answers.value.settings, reply)
                }
            )
        }
        connection.request(requests)
    }

    private func handle(_ settings: [ObservedServer.Setting], _ reply: TimedReply) {
        guard !isStopped else { return }
        if reply.value.failure != nil, !asksDirectivesSingly {
            asksDirectivesSingly = true
            return askConfiguration()
        }
        writeCheck.settings = settings
        hasSettings = true
        core.answered(addressID, .configuration(settings), reply)
    }

    private func handle(_ result: Result<TimedReply, RedisError>, to query: PollQuery) {
        guard !isStopped else { return }
        switch result {
        case .success(let reply):
            if query == .nodes {
                tunnelEvidence.noteReply(after: reply.receivedAt - reply.sentAt)
                pollSentAt = nil
                awaitedSince = nil
            }
            handle(reply, to: query)
        case .failure(let error):
            // All pending queries fail together. Only the first counts, because `failed` clears the connection.
            if connection != nil, error != .closed { failed(error, asked: pollSentAt ?? .now) }
        }
    }

    private func handle(_ reply: TimedReply, to query: PollQuery) {
        if let (code, message) = reply.value.failure {
            refused(query, code, message, reply)
            return
        }
        switch query {
        case .nodes where isLoading: core.answered(addressID, .loading(reply.value.bytes), reply)
        case .clusterInfo where isLoading, .role where isLoading: break
        case .nodes:
            guard let bytes = reply.value.bytes else { return }
            let isNews = core.answered(addressID, .nodes(bytes), reply)
            if isNews { ask([.clusterInfo, .role, .info]) }
        case .clusterInfo:
            let info = InfoReply(bytes: reply.value.bytes ?? [])
            core.answered(addressID, .status(.clusterInfo, info.fields(StatusFields.clusterInfo)), reply)
        case .info:
            let info = InfoReply(bytes: reply.value.bytes ?? [], keeping: StatusFields.usedInfoFields)
            isLoading = info.isStarting
            isMaster = info["role"] == "master"
            core.answered(addressID, .identity(ServerIdentity(info)), reply)
            var fields = info.fields(StatusFields.info)
            if hasSettings, let error = writeCheck.field(info, at: reply.receivedAt) { fields.append(error) }
            core.answered(addressID, .status(.info, fields), reply)
        case .role:
            core.answered(addressID, .status(.role, RoleReply.fields(reply.value)), reply)
        case .shutdown:
            let isShuttingDown: Bool = InfoReply(bytes: reply.value.bytes ?? [])["shutdown_in_milliseconds"] != nil
            let field = ObservedServer.Setting(name: ObservedStatus.shuttingDown, value: isShuttingDown ? "1" : "0")
            core.answered(addressID, .status(.shutdown, [field]), reply)
        }
    }

    /// Only CLUSTER NODES is required; other queries may be refused.
    private func refused(_ query: PollQuery, _ code: String, _ message: String, _ reply: TimedReply) {
        switch query {
        case .nodes where code == "LOADING": core.answered(addressID, .loading(nil), reply)
        case .nodes:
            failed(.server(code: code, message: message), asked: reply.sentAt)
        case .info:
            core.answered(addressID, .identity(ServerIdentity(InfoReply(""))), reply)
            // The result of an earlier INFO is no longer valid.
            if writeCheck.hasChecked { core.answered(addressID, .status(.info, [WriteCheck.unknown]), reply) }
        case .shutdown: isMaster = false
        case .clusterInfo, .role: break
        }
    }
}

/// Collects the answers to CONFIG GET.
private final class ConfigurationAnswers {
    /// The number of replies that are still missing.
    private var awaited: Int
    private var values: [String: String] = [:]

    /// The settings in a fixed order, because servers don't return them in one.
    var settings: [ObservedServer.Setting] {
        StatusFields.directives.compactMap { name in values[name].map { .init(name: name, value: $0) } }
    }

    init(awaited: Int) { self.awaited = awaited }

    var isComplete: Bool { awaited == 0 }

    func add(_ reply: RESPValue) {
        awaited -= 1
        if reply.failure == nil, let pairs = reply.pairs {
            for pair in pairs {
                if let name = pair.key.text { values[name] = pair.value.text }
            }
        }
    }
}

extension TimedReply {
    var sentAt: Instant { Instant(nanoseconds: Int64(sent)) }
    var receivedAt: Instant { Instant(nanoseconds: Int64(received)) }
}

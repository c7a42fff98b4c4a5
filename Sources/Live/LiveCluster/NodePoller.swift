import RESP
import Recording
import RedisClient

/// Polls one address on its own connection, at fixed instants that do not drift, independently of other pollers. Use
/// only on its queue.
final class NodePoller {
    private let place: ClusterFollower.PlaceID
    private unowned let core: RecorderCore
    private let queue: EventQueue
    private var connection: RedisConnection?
    /// When the connection began to be made.
    private var connecting: Instant?
    /// When the poll was sent that is not answered yet.
    private var asked: Instant?
    private var ticks: QueueTimer?
    private var stateDue = Instant.distantPast
    private var statusDue = Instant.distantPast
    private var configurationDue = Instant.distantPast
    /// The phase of its ticks, as a share of the interval.
    private let phase: Double
    private var reconnectDelay: Duration
    private var isStopped = false
    /// The server has been loading since its start. Valkey 8 and later still answers CLUSTER NODES, with its view from
    /// before the restart.
    private var isLoading = false

    init(place: ClusterFollower.PlaceID, core: RecorderCore) {
        self.place = place
        self.core = core
        queue = core.queue
        // The golden ratio spreads any number of nodes evenly over the interval.
        phase = (Double(place) * 0.618_033_988_75).truncatingRemainder(dividingBy: 1)
        reconnectDelay = .zero
    }

    func start() {
        connect()
        keepPace()
    }

    /// Asks at the core's interval from now on.
    func keepPace() {
        guard !isStopped else { return }
        ticks?.cancel()
        stateDue = .distantPast
        let bound = Bound(self, to: queue)
        ticks = queue.execute(from: .now + core.interval * phase, every: core.interval) { bound.value.tick() }
    }

    func stop() {
        isStopped = true
        ticks?.cancel()
        ticks = nil
        drop()
    }

    private func drop() {
        asked = nil
        guard let connection else { return }
        self.connection = nil
        Task { await connection.close() }
    }

    // MARK: The connection

    private func connect() {
        guard !isStopped, let address = core.address(of: place) else { return }
        let start = Instant.now
        connecting = start
        let bound = Bound(self, to: queue)
        Task { [queue, options = core.connectionOptions] in
            do throws(RedisError) {
                let connection = try await RedisConnection.connect(to: address, options: options, on: queue)
                queue.execute { bound.value.connected(connection, since: start) }
            } catch {
                queue.execute { bound.value.failed(error, asked: start) }
            }
        }
    }

    private func connected(_ connection: RedisConnection, since start: Instant) {
        connecting = nil
        guard !isStopped else {
            Task { await connection.close() }
            return
        }
        self.connection = connection
        isLoading = false
        reconnectDelay = .zero
        let bound = Bound(self, to: queue)
        // A connection that ends while nothing waits for an answer ends unnoticed otherwise.
        connection.onClose {
            guard let current = bound.value.connection, current === connection else { return }
            bound.value.failed(.reset, asked: .now)
        }
        // The identity is requested first, and everything else after its reply.
        let now = Instant.now
        statusDue = now + core.statusInterval
        ask([.info])
        askConfiguration()
        poll(now)
    }

    private static let unwelcomeDelay = Duration.seconds(2)

    private func failed(_ error: RedisError, asked: Instant) {
        guard !isStopped else { return }
        drop()
        connecting = nil
        let failure = PollFailure(error)
        core.failed(place, failure, error, asked: asked)
        guard !isStopped else { return }
        let bound = Bound(self, to: queue)
        // A server logs every rejected attempt, so retry slowly.
        let delay =
            if case .unusable = failure { NodePoller.unwelcomeDelay } else { max(core.interval, reconnectDelay) }
        queue.execute(at: .now + delay) { bound.value.connect() }
        reconnectDelay = min(delay * 2, RecordingOptions.slowestReconnect)
    }

    // MARK: Ticks

    private func tick() {
        guard !isStopped else { return }
        let now = Instant.now
        if let waiting = asked ?? connecting {
            if now - waiting > core.silenceAfter { core.overdue(place, asked: waiting) }
        } else if connection != nil {
            poll(now)
            if now >= configurationDue { askConfiguration() }
        }
    }

    // MARK: Questions

    /// CLUSTER INFO costs a server as much as CLUSTER NODES does: it goes through all slots.
    private static let shortestStateInterval = Duration.milliseconds(20)

    private func poll(_ now: Instant) {
        asked = now
        if core.isAtRest { expectAnswer(to: now) }
        guard !isLoading else { return ask([.info, .nodes]) }
        var questions = [Question.nodes]
        if now >= stateDue {
            stateDue = now + (max(core.interval, NodePoller.shortestStateInterval) - core.interval / 2)
            questions.append(.clusterInfo)
        }
        if now >= statusDue {
            statusDue = now + core.statusInterval
            questions += [.role, .info]
        }
        ask(questions)
    }

    /// The next poll is far off, so a late answer is treated as an early sign of trouble.
    private func expectAnswer(to question: Instant) {
        let bound = Bound(self, to: queue)
        queue.execute(at: question + NodePoller.lateAfter) {
            if !bound.value.isStopped, bound.value.asked == question { bound.value.core.stir() }
        }
    }

    private static let lateAfter = Duration.milliseconds(250)

    private func ask(_ questions: [Question]) {
        let bound = Bound(self, to: queue)
        connection?.request(
            questions.map { question in (question.command, { bound.value.take($0, to: question) }) })
    }

    private func askConfiguration() {
        guard let connection else { return }
        configurationDue = .now + core.configurationInterval
        let collected = ConfigurationAnswers(awaited: Question.directives.count)
        let bound = Bound(self, to: queue)
        let answers = Bound(collected, to: queue)
        let requests = Question.directives.map { command in
            (
                command,
                { @Sendable (result: Result<TimedReply, RedisError>) in
                    guard case .success(let reply) = result, answers.value.isComplete(with: reply.value),
                        !bound.value.isStopped
                    else { return }
                    bound.value.core.answered(bound.value.place, .configuration(answers.value.settings), reply)
                }
            )
        }
        connection.request(requests)
    }

    private func take(_ result: Result<TimedReply, RedisError>, to question: Question) {
        guard !isStopped else { return }
        switch result {
        case .success(let reply):
            if question == .nodes { asked = nil }
            take(reply, to: question)
        case .failure(let error):
            // The other questions of this connection fail with it.
            if connection != nil, error != .closed { failed(error, asked: asked ?? .now) }
        }
    }

    private func take(_ reply: TimedReply, to question: Question) {
        if let (code, message) = reply.value.failure {
            refused(question, code, message, reply)
            return
        }
        switch question {
        case .nodes where isLoading: core.answered(place, .loading(reply.value.bytes), reply)
        case .clusterInfo where isLoading, .role where isLoading: break
        case .nodes:
            guard let bytes = reply.value.bytes else { return }
            let isNews = core.answered(place, .nodes(bytes), reply)
            if isNews { ask([.clusterInfo, .role, .info]) }
        case .clusterInfo:
            let info = InfoReply(reply.value.text ?? "")
            core.answered(place, .status(.clusterInfo, info.fields(StatusFields.clusterInfo)), reply)
        case .info:
            let info = InfoReply(reply.value.text ?? "")
            isLoading = info.isStarting
            core.answered(place, .identity(ServerIdentity(info)), reply)
            core.answered(place, .status(.info, info.fields(StatusFields.info)), reply)
        case .role:
            core.answered(place, .status(.role, RoleReply.fields(reply.value)), reply)
        }
    }

    /// Only the view is indispensable.
    private func refused(_ question: Question, _ code: String, _ message: String, _ reply: TimedReply) {
        switch question {
        case .nodes where code == "LOADING": core.answered(place, .loading(nil), reply)
        case .nodes:
            failed(.server(code: code, message: message), asked: reply.sentAt)
        case .info: core.answered(place, .identity(ServerIdentity(InfoReply(""))), reply)
        case .clusterInfo, .role: break
        }
    }
}

/// The repeated commands, which are encoded only once.
private enum Question {
    case nodes, clusterInfo, info, role

    var command: RESPCommand {
        switch self {
        case .nodes: Question.nodesCommand
        case .clusterInfo: Question.clusterInfoCommand
        case .info: Question.infoCommand
        case .role: Question.roleCommand
        }
    }

    private static let nodesCommand = RESPCommand("CLUSTER", "NODES")
    private static let clusterInfoCommand = RESPCommand("CLUSTER", "INFO")
    private static let infoCommand = RESPCommand("INFO")
    private static let roleCommand = RESPCommand("ROLE")
    /// One by one: before Redis 7.0 CONFIG GET takes one.
    static let directives = StatusFields.directives.map { RESPCommand("CONFIG", "GET", $0) }
}

/// The answers to CONFIG GET, one for each directive.
private final class ConfigurationAnswers {
    private var awaited: Int
    private(set) var settings: [ObservedServer.Setting] = []

    init(awaited: Int) { self.awaited = awaited }

    /// Takes the next one; true if it was the last.
    func isComplete(with reply: RESPValue) -> Bool {
        awaited -= 1
        for pair in reply.failure == nil ? reply.pairs ?? [] : [] {
            if let name = pair.key.text, let value = pair.value.text {
                settings.append(.init(name: name, value: value))
            }
        }
        return awaited == 0
    }
}

extension TimedReply {
    var sentAt: Instant { Instant(nanoseconds: Int64(sent)) }
    var receivedAt: Instant { Instant(nanoseconds: Int64(received)) }
}

extension PollFailure {
    init(_ error: RedisError) {
        switch error {
        case .refused, .reset, .closed: self = .refused
        case .timeout: self = .timeout
        case .unreachable: self = .unreachable
        case .tls, .auth, .stranger, .protocol, .server: self = .unusable(error.description)
        }
    }
}

import FlightRecorder
import Foundation
import LiveCluster
import RedisClient
import StatusServer
import Synchronization

/// One run of `watch`, from its first question to SIGTERM.
struct WatchSession: Sendable {
    private let seeds: [ServerAddress]
    private let options: RecordingOptions
    private let connect: @Sendable () throws -> ConnectionOptions
    private let web: WebConfiguration?
    private let access: StatusAccess
    private let renewal: Renewal
    private let textfile: Textfile?
    private let isWanted = SignalFlag(SIGUSR1)
    private let addresses: [StatusServer.Address]
    private let pods: KubernetesPods?
    private let log: WatchLog
    private let store: IncidentStore
    private let desk: FlightDesk
    private let questions: ClusterQuestions
    private let seat: RecorderSeat

    /// The polling interval while the cluster is quiet.
    private static let rest = Duration.seconds(1)
    /// Between two moments at which a recording could begin, seconds.
    private static let wholeInterval = 30
    /// Seconds until every server has answered once; before that, an incident can't be distinguished from startup.
    private static let gathering = 5
    /// An incident that was cut short goes on if its recorder is back so soon, seconds.
    private static let shortBreak: Int64 = 600

    init(_ command: WatchCommand) throws {
        seeds = command.nodes
        var options = RecordingOptions()
        options.restInterval = WatchSession.rest
        options.calmAfter = .nanoseconds(command.calm.nanoseconds)
        self.options = options
        let connection = command.connection
        connect = { try connection.options() }
        web = command.webConfiguration.map { WebConfiguration(path: $0) }
        access = try web?.read() ?? StatusAccess()
        renewal = Renewal(connection.files + access.files + [command.webConfiguration].compactMap(\.self))
        textfile = command.textfile.map { Textfile(path: $0) }
        addresses = try command.addresses()
        pods = command.kubernetes.map { KubernetesPods(selector: $0, namespace: command.namespace) }
        let log = WatchLog(level: command.logLevel, format: command.logFormat)
        self.log = log
        let origin = Instant.now
        let relay = QuestionRelay()
        store = try IncidentStore(
            folder: command.output,
            retention: Retention(
                longest: command.keepFor.nanoseconds / 1_000_000_000, largest: Int64(command.keepSize) * 1_000_000),
            interval: Int64(options.interval / .microseconds(1)), log: log,
            isComplete: { relay.questions?.add(recording: $0) })
        var facts = RecorderFacts()
        facts.version = Rehearse.version
        facts.namespace = command.namespace
        facts.startSeconds = Date().timeIntervalSince1970
        let desk = FlightDesk(store: store, facts: facts, calm: options.calmAfter, origin: origin)
        self.desk = desk
        questions = ClusterQuestions(
            folder: command.output, access: command.importWords, niceness: command.nice, log: log, origin: origin,
            listener: ClusterQuestions.Listener(
                verdict: { desk.show($0, isNew: true) },
                forecast: { forecast in desk.learn { $0.forecast = forecast } }))
        relay.questions = questions
        let observer = LiveObserver(
            entries: { desk.take($0) }, problem: { log.say(.warn, $0) }, whole: { desk.takeWhole($0) })
        seat = RecorderSeat(
            seeds: seeds, options: options, observer: observer, origin: origin, log: log, connect: connect)
    }

    /// Until the task is cancelled.
    func run() async throws {
        let server = try StatusServer(addresses, access: access, answer: { [desk] in desk.answer($0) })
        defer { server.stop() }
        for address in server.addresses { log.say(.info, "listening", ("address", "\(address)")) }
        for verdict in ClusterQuestions.judged(in: store.folder) { desk.show(verdict, isNew: false) }
        store.tidy()
        pods?.watch(
            isDue: { [seat, desk] in seat.wantsPods(isCalm: !desk.isRecording) }, pods: { [seat] in seat.show($0) },
            problem: { [seat, log] in seat.recorder?.report($0) ?? log.say(.warn, $0) })
        var seconds = 0
        if await seat.begin(wait: wait) {
            while !Task.isCancelled {
                seconds += 1
                turn(seconds)
                if seconds % WatchSession.renewalInterval == 0, renewal.isDue() { renew(server) }
                try? await Task.sleep(for: .seconds(1))
                let servers = desk.history.standing.servers.values
                await seat.replaceIfDeaf(isHeard: servers.contains(where: \.answers), wait: wait)
            }
        }
        questions.stop()
        pods?.stop()
        await seat.stop()
        desk.finish()
        saveCounts(isLast: true)
        log.say(.info, "ended")
    }

    /// Between two tries to find the cluster.
    private func wait() async {
        desk.tick()
        try? await Task.sleep(for: .seconds(2))
    }

    private static let renewalInterval = 5
    private static let questionInterval = 3
    private static let textfileInterval = 15
    private static let countsInterval = 60

    private func saveCounts(isLast: Bool) {
        CountsFile(folder: store.folder, log: log).add(desk.takeCounts(isLast: isLast))
    }

    /// Reloads certificates and passwords; keeps the old ones if the new files can't be read.
    private func renew(_ server: StatusServer) {
        do {
            seat.recorder?.connect(with: try connect())
            if let web { try server.renew(try web.read()) }
            log.say(.info, "certificates and passwords reloaded")
        } catch {
            log.say(.error, "reload failed; keeping the old certificates and passwords", ("reason", "\(error)"))
        }
    }

    /// One look at the cluster, and what would be fatal: the text for node_exporter.
    func once() async throws -> String {
        let recorder = try await LiveRecorder.start(
            seeds: seeds, options: options, connection: try connect(),
            observer: LiveObserver(entries: { [desk] in desk.take($0) }, problem: { [log] in log.say(.warn, $0) }),
            from: desk.origin)
        pods?.watch(pods: { recorder.show($0) }, problem: { recorder.report($0) })
        try? await Task.sleep(for: .seconds(WatchSession.gathering))
        pods?.stop()
        _ = try? await recorder.stop()
        try Task.checkCancellation()
        let standing = desk.history.standing
        let addresses = contacts(standing)
        // Simulations may take minutes on a busy machine, so cancellation does not wait for them.
        await withTaskCancellationHandler {
            questions.know(standing, addresses: addresses)
        } onCancel: { [questions] in
            questions.stop()
        }
        try Task.checkCancellation()
        store.tidy()
        desk.finish()
        desk.tick()
        return desk.textfile(isOnce: true)
    }

    /// Once a second.
    private func turn(_ seconds: Int) {
        desk.tick()
        if seconds == WatchSession.gathering || seconds % WatchSession.wholeInterval == 0 {
            seat.recorder?.tellWhole()
        }
        if seconds == WatchSession.gathering + 1 { takeUp() }
        if seconds % WatchSession.wholeInterval == 0 { store.tidy() }
        if seconds % WatchSession.countsInterval == 0 { saveCounts(isLast: false) }
        if isWanted.take() { desk.save("somebody asked for it") }
        if seconds % WatchSession.textfileInterval == 0 { _ = textfile?.write(desk.textfile(isOnce: false)) }
        if seconds > WatchSession.gathering, seconds % WatchSession.questionInterval == 0 {
            let standing = desk.history.standing
            questions.look(standing, addresses: contacts(standing), isCalm: !desk.isRecording)
        }
    }

    /// What an earlier recorder left unfinished.
    private func takeUp() {
        var left = IncidentStore.unjudged(in: store.folder).filter { $0.name != store.current.growing }
        if !desk.isRecording, let last = left.last,
            Int64(Date().timeIntervalSince1970) - last.time < WatchSession.shortBreak
        {
            left.removeLast()
            store.resume(last.name)
            desk.save("the recorder was started again")
        }
        for incident in left { questions.add(recording: "\(store.folder)/\(incident.name).jsonl") }
    }

    /// Addresses from which to import a model: the given ones, and some that answer now.
    private func contacts(_ standing: ClusterStanding) -> [String] {
        let answering = standing.servers.keys.sorted().filter { standing.servers[$0]?.answers == true }
            .prefix(3).compactMap { standing.address(of: $0) }
        let given = seeds.map(\.description)
        return given + answering.filter { !given.contains($0) }
    }
}

/// Connects the store to `ClusterQuestions`, which is created after it.
private final class QuestionRelay: Sendable {
    private let state = Mutex<ClusterQuestions?>(nil)

    var questions: ClusterQuestions? {
        get { state.withLock { $0 } }
        set { state.withLock { $0 = newValue } }
    }
}

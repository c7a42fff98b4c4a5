import FlightRecorder
import Foundation
import LiveCluster
import RedisClient
import StatusServer
import Synchronization

/// One run of `watch`, from its first query to SIGTERM.
struct WatchSession: Sendable {
    private let seeds: [ServerAddress]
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
    private let members: MembersFile
    private let seat: RecorderSeat

    /// The polling interval while the cluster is quiet.
    private static let rest = Duration.seconds(1)
    /// The interval between the points at which a recording can begin, in seconds.
    private static let wholeInterval = 30
    /// Seconds until every server has answered once; before that, an incident can't be distinguished from startup.
    private static let gathering = 5
    /// An interrupted incident is continued if the recorder restarts within this many seconds.
    private static let shortBreak: Int64 = 600

    init(_ command: WatchCommand) throws {
        seeds = command.nodes
        var options = RecordingOptions()
        options.restInterval = WatchSession.rest
        options.calmAfter = .nanoseconds(command.calm.nanoseconds)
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
            log: log,
            isComplete: { relay.questions?.add(recording: $0) })
        var facts = RecorderFacts()
        facts.version = Rehearse.version
        facts.namespace = command.namespace
        facts.startSeconds = Date().timeIntervalSince1970
        if pods != nil { facts.podProblem = "kubectl has not answered yet" }
        let desk = FlightDesk(store: store, facts: facts, options: options, hasPods: pods != nil, origin: origin)
        self.desk = desk
        questions = ClusterQuestions(
            folder: command.output, access: command.importWords, niceness: command.nice, log: log, origin: origin,
            listener: ClusterQuestions.Listener(
                verdict: { desk.show($0, isNew: true) },
                forecast: { forecast in desk.learn { $0.forecast = forecast } }, imported: { desk.noteImport($0) }))
        relay.questions = questions
        let observer = LiveObserver(
            entries: { desk.take($0) }, problem: { log.say(.warn, $0) }, whole: { desk.takeWhole($0) })
        members = MembersFile(folder: command.output, seeds: seeds, log: log)
        seat = RecorderSeat(
            seeds: seeds, options: options, observer: observer, members: members, origin: origin, log: log,
            connect: connect)
    }

    /// Runs until the task is cancelled.
    func run() async throws {
        let server = try StatusServer(addresses, access: access, answer: { [desk] in desk.answer($0) })
        defer { server.stop() }
        for address in server.addresses { log.say(.info, "listening", ("address", "\(address)")) }
        for verdict in ClusterQuestions.judged(in: store.folder) { desk.show(verdict, isNew: false) }
        store.tidy()
        listPods(isOnce: false)
        async let contact: Void = seat.keepContact(
            isHeard: { desk.history.standing.servers.values.contains(where: \.answers) },
            problem: { problem in desk.learn { $0.contactProblem = problem } })
        var (seconds, secondsInContact) = (0, 0)
        var isResuming = false
        while !Task.isCancelled {
            seconds += 1
            turn(seconds)
            if seat.recorder != nil {
                secondsInContact += 1
                record(secondsInContact, isResuming: &isResuming)
            }
            if seconds % WatchSession.renewalInterval == 0, renewal.isDue() { renew(server) }
            try? await Task.sleep(for: .seconds(1))
        }
        questions.stop()
        pods?.stop()
        await contact
        desk.finish()
        saveCounts(isLast: true)
        log.say(.info, "ended")
    }

    private func listPods(isOnce: Bool) {
        let reported = ReportedProblem()
        let fail: @Sendable (String) -> Void = { [desk, log] problem in
            if reported.isNew(problem) { log.say(.warn, problem) }
            desk.notePods(problem: problem)
        }
        pods?.watch(
            isDue: { [seat, desk] in isOnce || seat.wantsPods(isCalm: !desk.isRecording) },
            pods: { [seat, desk] pods in
                seat.show(pods)
                guard !pods.isEmpty else { return fail("no pod matches the selector") }
                _ = reported.isNew("")
                desk.notePods(problem: nil)
            }, problem: fail)
    }

    private static let renewalInterval = 5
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

    /// Observes the cluster once, and returns the text for node_exporter.
    func once() async throws -> String {
        listPods(isOnce: true)
        defer { pods?.stop() }
        do {
            try await seat.start()
        } catch {
            // The file of an earlier run must not go on reporting health.
            desk.finish()
            _ = textfile?.write(desk.textfile(isOnce: true))
            throw error
        }
        try? await Task.sleep(for: .seconds(WatchSession.gathering))
        pods?.stop()
        await seat.stop()
        try Task.checkCancellation()
        desk.judgeSurvival()
        let standing = desk.history.standing
        members.save(standing.members)
        // Simulations may take minutes on a busy machine, so cancellation does not wait for them.
        await withTaskCancellationHandler {
            if let cluster = desk.importableCluster { questions.know(cluster, addresses: contacts(standing)) }
        } onCancel: { [questions] in
            questions.stop()
        }
        try Task.checkCancellation()
        desk.judgeSurvival()
        store.tidy()
        desk.finish()
        desk.tick()
        return desk.textfile(isOnce: true)
    }

    /// Called once a second, whether or not any server responds.
    private func turn(_ seconds: Int) {
        if desk.judgeSurvival() { members.save(desk.history.standing.members) }
        desk.tick()
        if seconds % WatchSession.wholeInterval == 0 { store.tidy() }
        if seconds % WatchSession.countsInterval == 0 { saveCounts(isLast: false) }
        if seconds % WatchSession.textfileInterval == 0 { _ = textfile?.write(desk.textfile(isOnce: false)) }
        questions.look(desk.importableCluster) { contacts(desk.history.standing) }
    }

    /// Called once a second while there is a recorder.
    ///
    /// - Parameter isResuming: whether an earlier recorder's recording must be continued.
    private func record(_ seconds: Int, isResuming: inout Bool) {
        // Signs of an incident count from the first full view on, so their recording must be chosen before that.
        if seconds == WatchSession.gathering { isResuming = takeUp() }
        if seconds == WatchSession.gathering || seconds % WatchSession.wholeInterval == 0 {
            seat.recorder?.tellWhole()
        }
        if seconds == WatchSession.gathering + 1 {
            log.say(.info, "recording incidents")
            if isResuming { desk.save("the recorder was started again") }
            if let shard = desk.history.standing.shards.first(where: \.isDown) {
                desk.save("shard \(shard.number) takes no writes")
            }
        }
        if isWanted.take() { desk.save("somebody asked for it") }
    }

    /// Queues the recordings that an earlier recorder did not evaluate. Returns whether the last is continued instead.
    private func takeUp() -> Bool {
        var left = IncidentStore.unjudged(in: store.folder).filter { $0.name != store.current.growing }
        var isResuming = false
        if !desk.isRecording, let last = left.last,
            Int64(Date().timeIntervalSince1970) - last.time < WatchSession.shortBreak
        {
            left.removeLast()
            isResuming = true
            store.resume(last.name)
        }
        for incident in left { questions.add(recording: "\(store.folder)/\(incident.name).jsonl") }
        return isResuming
    }

    /// Addresses from which to import a model: the given ones, and some that answer now.
    private func contacts(_ standing: ClusterStanding) -> [String] {
        let answering = standing.servers.keys.sorted().filter { standing.servers[$0]?.answers == true }
            .prefix(3).compactMap { standing.address(of: $0) }
        let given = seeds.map(\.description)
        return given + answering.filter { !given.contains($0) }
    }
}

/// Keeps a problem that repeats every second out of the log.
private final class ReportedProblem: Sendable {
    private let last = Mutex("")

    func isNew(_ problem: String) -> Bool {
        last.withLock { last in
            defer { last = problem }
            return last != problem
        }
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

import Recording
import RedisClient
import RedisCluster

/// The mutable state of a `LiveRecorder`. It passes each `NodePoller`'s replies to the `ClusterFollower`, writes the
/// resulting entries to the file, and starts and stops pollers as the follower requests. Use only on its queue.
final class RecorderCore {
    let queue: EventQueue
    private(set) var connectionOptions: ConnectionOptions
    private var pollingRate: PollingRate
    /// The interval of ROLE and INFO.
    let statusInterval: Duration
    /// The interval of CONFIG GET.
    let configurationInterval: Duration
    /// A server counts as silent once a reply has taken this long.
    let silenceAfter: Duration
    /// Whether masters are asked at each poll if they are shutting down. A recorder that runs for months saves that.
    let watchesShutdowns: Bool
    private let origin: Instant
    /// The number of addresses that are tried first. They have the lowest address IDs.
    private var seedCount = 0
    private let formerMembers: [NodeName: ServerAddress]
    private var clock: RunningTime
    private var clockTimer: QueueTimer?
    private var follower: ClusterFollower
    private var loginGuard = LoginGuard()
    private var pollers: [ClusterFollower.AddressID: NodePoller] = [:]
    private var redactor: Redactor?
    private var writer: RecordingWriter?
    /// Entries that wait for the file to be opened; nil after `open`.
    private var entriesBeforeOpen: [Recording.Entry]? = []
    private let observer: LiveObserver
    private var reportedProblems: Set<String> = []
    /// The latest failure of each seed, by address.
    private var seedFailures: [ClusterFollower.AddressID: String] = [:]
    /// The latest error of each address that has failed, and the time of its first failure.
    private var failedAddresses: [ClusterFollower.AddressID: (since: Instant, error: RedisError)] = [:]
    /// The addresses that were reported as never having answered.
    private var reportedMissing: Set<ClusterFollower.AddressID> = []
    /// Addresses whose certificate was not accepted.
    private var addressesWithTLSFailure: Set<ClusterFollower.AddressID> = []
    /// Succeeds with the first view, and fails if no seed gives one. It is nil once it has been settled.
    private var contact: Promise?
    /// Succeeds on `close`, and fails when the file can't be written.
    private let end: Promise
    private var isClosed = false
    /// Writing the file has failed.
    private var hasFailed = false
    private var summary = RecordingSummary()

    init(
        queue: EventQueue, origin: Instant, options: RecordingOptions,
        connection: ConnectionOptions, observer: LiveObserver, contact: Promise,
        end: Promise
    ) {
        self.queue = queue
        self.origin = origin
        formerMembers = options.formerMembers
        clock = RunningTime(at: .now)
        self.observer = observer
        self.contact = contact
        self.end = end
        connectionOptions = connection
        pollingRate = PollingRate(options, at: .now)
        statusInterval = options.statusInterval
        configurationInterval = options.configurationInterval
        silenceAfter = options.silenceAfter
        watchesShutdowns = options.idleInterval == nil
        follower = ClusterFollower(interval: options.interval.microseconds)
        redactor = options.redacts ? Redactor() : nil
    }

    /// The interval between two polls of a node.
    var interval: Duration { pollingRate.interval }

    /// Whether the cluster is quiet, so that it is polled at the slow rate.
    var isAtRest: Bool { pollingRate.isAtRest }

    /// Switches all pollers to the fast rate, after activity or a late answer.
    func noteActivity(isCertain: Bool = true) {
        if pollingRate.noteActivity(at: .now, isCertain: isCertain) { applyInterval() }
    }

    /// The time for which the recorder has actually been running. Reading it advances `clock`.
    var runningTime: Duration { clock.read(at: .now) }

    private func applyInterval() { for addressID in pollers.keys.sorted() { pollers[addressID]?.applyInterval() } }

    /// Sets the TLS options and the credentials for new connections. The recorder's timeouts stay.
    func connect(with options: ConnectionOptions) {
        connectionOptions.tls = options.tls
        connectionOptions.credentials = options.credentials
    }

    /// Sends every node's current view to the observer.
    func sendSnapshot() { observer.whole(follower.snapshotViews(at: time(.now))) }

    func begin(_ seeds: [ServerAddress]) {
        let bound = Bound(self, to: queue)
        // `RunningTime` advances only if it is read regularly.
        clockTimer = queue.execute(from: .now, every: RunningTime.beat) { _ = bound.value.runningTime }
        let output = follower.begin(seeds: seeds, formerMembers: formerMembers)
        seedCount = output.actions.count
        handle(output, from: nil)
    }

    /// Starts writing entries, beginning with the pending ones. Throws RecordingError.
    func open(_ destination: LiveRecorder.Destination?, _ header: Recording.Header) throws(RecordingError) {
        if let destination {
            writer = try RecordingWriter(path: destination.path, mode: destination.mode, header: header)
        }
        let entries = entriesBeforeOpen ?? []
        entriesBeforeOpen = nil
        try writer?.append(entries)
    }

    /// Ends the recording. A final heartbeat for each node shows how long it stayed unchanged.
    func close() -> RecordingSummary {
        guard !isClosed else { return summary }
        record(follower.heartbeats())
        if !summary.nodes.isEmpty {
            failedAddresses.keys.sorted().forEach(reportMissing)
            summary.missing = reportedMissing.count(where: follower.isMissing)
        }
        isClosed = true
        clockTimer?.cancel()
        for addressID in pollers.keys.sorted() { pollers[addressID]?.stop() }
        pollers.removeAll()
        writer = nil
        contact?.settle(.failure(LiveClusterError.stopped))
        contact = nil
        if !hasFailed { end.settle() }
        return summary
    }

    // MARK: Poll results

    /// Returns whether there was anything new.
    @discardableResult
    func answered(_ addressID: ClusterFollower.AddressID, _ answer: PollAnswer, _ reply: TimedReply) -> Bool {
        let output = follower.answered(
            addressID, answer, sent: time(reply.sentAt), received: time(reply.receivedAt))
        if case .loading = answer { loginGuard.noteResult(at: addressID) }
        if case .nodes = answer {
            if contact != nil { loginGuard.noteResult(at: addressID) }
            summary.polls += 1
            if output.problem == nil {
                contact?.settle()
                contact = nil
            } else if follower.addresses[addressID]?.isFormer == true {
                noteFailureOfSeed(addressID, output.problem ?? "")
            }
        }
        // Wait a second before reporting: other nodes may answer right away.
        if case .loading = answer, contact != nil, .now - origin > .seconds(1), let address = address(of: addressID) {
            report("\(address) is loading its data; recording starts once a server that is not loading answers")
        }
        handle(output, from: addressID)
        return output.isNews
    }

    func failed(
        _ addressID: ClusterFollower.AddressID, _ failure: PollFailure, _ error: RedisError, asked: Instant,
        at failed: Instant = .now
    ) {
        let address = address(of: addressID)
        loginGuard.noteResult(at: addressID)
        // The first TLS failure is not reported: a joining node's host name may still arrive and match its certificate.
        let isFirstTLSFailure =
            if case .tls = error { addressesWithTLSFailure.insert(addressID).inserted } else { false }
        // Until the first contact, failures are reported through `contact` instead.
        if contact == nil, !isFirstTLSFailure, case .unusable(let phrase) = failure, let address {
            report("\(address): \(phrase)")
        }
        let mayStillAnswer = if case .timeout = error { .now - origin < Self.seedPatience } else { false }
        if !mayStillAnswer { noteFailureOfSeed(addressID, error.description) }
        handle(follower.failed(addressID, failure, asked: time(asked), failed: time(failed)), from: addressID)
        let since = failedAddresses[addressID]?.since ?? asked
        failedAddresses[addressID] = (since, error)
        if !summary.nodes.isEmpty, .now - since >= RecorderCore.missingAfter { reportMissing(addressID) }
    }

    /// A seed that times out is tried again for this long after the start. The connect timeout is so short that one
    /// lost packet, or a pause of this process, would otherwise end the command.
    private static let seedPatience: Duration = .seconds(5)

    /// Remembers why a seed failed, and fails `contact` once every seed has failed.
    private func noteFailureOfSeed(_ addressID: ClusterFollower.AddressID, _ reason: String) {
        guard contact != nil, addressID < seedCount, let address = address(of: addressID) else { return }
        seedFailures[addressID] = "\(address): \(reason)"
        guard seedFailures.count == seedCount else { return }
        let userSeeds = seedFailures.keys.sorted().filter { follower.addresses[$0]?.isSeed == true }
        var reasons = userSeeds.compactMap { seedFailures[$0] }
        let formerMemberCount = seedCount - userSeeds.count
        if formerMemberCount > 0 { reasons.append("none of \(formerMemberCount) former members answers") }
        contact?.settle(.failure(LiveClusterError.noAnswer(reasons)))
        contact = nil
    }

    /// How long an address may fail before that is reported. A joining node is announced before it can be reached.
    private static let missingAfter = Duration.seconds(2)

    /// Reports that a node's view is not recorded because it never answered.
    private func reportMissing(_ addressID: ClusterFollower.AddressID) {
        guard reportedMissing.insert(addressID).inserted else { return }
        guard follower.isMissing(addressID), let error = failedAddresses[addressID]?.error,
            let address = address(of: addressID)
        else {
            reportedMissing.remove(addressID)
            failedAddresses[addressID] = nil
            return
        }
        if case .unusable(let phrase) = PollFailure(error) { return report("\(address): \(phrase)") }
        report("\(address): \(error); this server's view is not recorded")
    }

    func overdue(_ addressID: ClusterFollower.AddressID, asked: Instant) {
        handle(follower.overdue(addressID, asked: time(asked), at: time(.now)), from: addressID)
    }

    /// The address, with the name that its server currently announces.
    func address(of addressID: ClusterFollower.AddressID) -> ServerAddress? { follower.addresses[addressID]?.address }

    /// Whether a new connection to the address may log in.
    func loginPermission(at addressID: ClusterFollower.AddressID) -> LoginGuard.Permission {
        guard connectionOptions.sendsPasswordByAddress else { return .granted }
        return loginGuard.permission(at: addressID, of: follower, now: time(.now))
    }

    func show(_ pods: [PodObservation]) {
        loginGuard.podsListedAt = time(.now)
        handle(follower.show(pods, at: time(.now)), from: nil)
    }

    func report(_ problem: String) {
        guard reportedProblems.count < RecorderCore.maxProblems, reportedProblems.insert(problem).inserted else {
            return
        }
        observer.problem(problem)
    }

    /// Problems are deduplicated by their text; this bounds the memory for that.
    private static let maxProblems = 1000

    /// - Parameter instant: on CLOCK_MONOTONIC in ns; now if not given.
    func note(_ note: Note, at instant: UInt64?) {
        var note = note
        note.at = time(instant.map { Instant(nanoseconds: Int64($0)) } ?? .now)
        record([.note(note)])
    }

    /// Converts an instant to µs after the start.
    private func time(_ instant: Instant) -> Int64 { (instant - origin).nanoseconds / 1000 }

    // MARK: Requests from the follower

    private func handle(_ output: ClusterFollower.Output, from addressID: ClusterFollower.AddressID?) {
        record(output.entries)
        if !output.actions.isEmpty, pollingRate.resize(servers: follower.addresses.count) { applyInterval() }
        if output.isUnusualActivity { noteActivity() } else if pollingRate.observe(at: .now) { applyInterval() }
        if let problem = output.problem, let addressID, let address = address(of: addressID) {
            report("\(address): \(problem)")
        }
        for action in output.actions {
            switch action {
            case .start(let addressID, _):
                let poller = NodePoller(addressID: addressID, core: self)
                pollers[addressID] = poller
                poller.start()
            case .stop(let addressID):
                pollers.removeValue(forKey: addressID)?.stop()
                loginGuard.forget(addressID)
            }
        }
    }

    private func record(_ entries: [Recording.Entry]) {
        guard !entries.isEmpty, !isClosed else { return }
        summary.count(entries)
        observer.entries(entries)
        let redacted = entries.map { redactor?.redact($0) ?? $0 }
        if entriesBeforeOpen != nil {
            entriesBeforeOpen?.append(contentsOf: redacted)
            return
        }
        do {
            try writer?.append(redacted)
            summary.bytes = writer?.byteCount ?? 0
        } catch {
            writer = nil
            if !hasFailed { end.settle(.failure(error)) }
            hasFailed = true
        }
    }
}

import LogLines

/// The facts about one stretch of time, while they are being collected for an `Incident`. It stores no cause.
struct Episode {
    /// The observation that opens an episode.
    indirect enum Lead {
        case failure(Failure)
        /// A master refused writes. The fault is the first one at the same time.
        case refusal(Refusal, during: LoggedFault?)
        case unloggedStop(PodEvent)
        /// A server is in trouble when the logs end, and no outage has led to that.
        case trouble(FinalState)
        /// Lines that name a problem themselves, such as a slow disk.
        case symptom(LoggedCause)
        case unexplained
    }

    var lead: Lead = .unexplained
    // These become the properties of `Incident`, which describes them.
    var span: ClosedRange<Int>
    var faults: [LoggedFault] = []
    var periods: [DownPeriod] = []
    var evidence: [LogEntry] = []
    var obstacle: Incident.Obstacle?
    var states: [FailedState] = []
    var refusals: [Refusal] = []
    var events: [ClusterEvent] = []
    var unlogged: [PodEvent] = []
    var losses: [LoggedLoss] = []
    /// Whether all servers restarted with new addresses, and then missed each other.
    var hasNewAddresses: Bool = false
    /// The troubles that it has left when the logs end.
    var aftermath: [FinalState] = []

    /// Decides the cause of an incident. The first rule that applies wins: the way in which the logs end explains more
    /// than an event that hits several servers, and such an event explains more than a single fault.
    var cause: LoggedCause {
        if aftermath.contains(where: { $0.condition == .oldAddresses }) { return .newAddresses }
        if failedStart != nil { return .cannotStart }
        if hasNewAddresses { return .newAddresses }
        if hasLostWorker { return .workerLost }
        return switch lead {
        case .failure(let failure) where failure.hasLostQuorum: .lostQuorum
        case .failure(let failure) where failure.isOnlyMinority: .minority
        case .failure(let failure) where failure.hasSharedCut: .cut
        case .failure(let failure): failure.firstFault?.cause ?? .unknown
        // A lack of replicas is only the effect of a fault.
        case .refusal(let refusal, let fault?) where refusal.cause == .tooFewReplicas: fault.cause
        case .refusal(let refusal, _): refusal.cause
        case .unloggedStop(let event): event.kind == .stopped ? .shutdown : .processEnded
        case .trouble(let state): state.condition.cause ?? .unknown
        case .symptom(let cause): cause
        case .unexplained: .unknown
        }
    }

    var hasLostWorker: Bool { events.contains { $0.kind == .lostWorker } }

    /// The trouble that is the whole episode.
    var trouble: FinalState? {
        guard case .trouble(let state) = lead else { return failedStart }
        return state
    }

    /// A server that can't start, if the logs show nothing but its failed starts.
    private var failedStart: FinalState? {
        guard faults.count == 1, faults[0].start.basis == .unknown else { return nil }
        return aftermath.last { $0.condition == .cannotStart }
    }

    /// Adds a later part of the same event. The first part with downtime explains the whole.
    mutating func add(_ other: Episode) {
        if periods.isEmpty, !other.periods.isEmpty {
            (lead, hasNewAddresses, evidence, obstacle) = (other.lead, other.hasNewAddresses, [], other.obstacle)
        }
        span = min(span.lowerBound, other.span.lowerBound)...max(span.upperBound, other.span.upperBound)
        faults += other.faults
        periods += other.periods
        states += other.states
        refusals += other.refusals
        evidence += other.evidence
        events += other.events
        unlogged += other.unlogged
    }
}

extension Episode {
    /// Lines that name a problem, in order of time.
    init(_ symptom: LoggedCause, shownBy lines: [LogEntry]) {
        self.init(lead: .symptom(symptom), span: lines[0].time...lines[lines.count - 1].time, evidence: lines)
    }

    init(_ refusal: Refusal) {
        self.init(
            lead: .refusal(refusal, during: nil),
            span: refusal.line.time...max(refusal.line.time, refusal.period.end.latest), periods: [refusal.period],
            evidence: [refusal.line], refusals: [refusal])
    }

    init?(unlogged stop: PodEvent) {
        guard let time = stop.time else { return nil }
        self.init(lead: .unloggedStop(stop), span: time...time, periods: [DownPeriod(around: time)], unlogged: [stop])
    }

    init(_ trouble: FinalState, shownBy line: LogEntry) {
        self.init(lead: .trouble(trouble), span: line.time...line.time, evidence: [line])
        // Any server but a replica may have slots that nobody serves. So may a replica's master that is missed.
        if trouble.role != .replica || trouble.condition == .notJoined || trouble.mayFailOver {
            let time = Moment(line.time, .unknown)
            periods = [DownPeriod(start: time, end: time, isCertain: false)]
        }
    }
}

extension DownPeriod {
    /// Writes may have stopped for any length of time around this one.
    init(around time: Int) {
        self.init(start: Moment(time, .unknown), end: Moment(time, .inferred), isCertain: false)
    }
}

extension FinalState.Condition {
    /// The cause of an incident that consists of this trouble; nil if it is no trouble.
    var cause: LoggedCause? {
        switch self {
        case .cannotStart: .cannotStart
        case .neverFormed, .lostID: .notJoined
        case .oldAddresses: .newAddresses
        case .failedSaves: .failedSaves
        case .authFails, .masterUnreachable, .syncFails: .replicationFails
        case .tooFewReplicas: .tooFewReplicas
        case .resyncLoop: .resyncLoop
        case .notJoined, .standalone, .stopped, .unreachable, .clusterDown, .noMaster: .unknown
        case .starting, .syncing, .removed, .unknown, .well: nil
        }
    }
}

extension [Episode] {
    /// Joins those that are at most `gap` ms apart.
    func joined(within gap: Int) -> [Episode] {
        var groups: [Episode] = []
        for part in sorted(by: { $0.span.lowerBound < $1.span.lowerBound }) {
            if let span = groups.last?.span, part.span.lowerBound <= span.upperBound + gap {
                groups[groups.count - 1].add(part)
            } else {
                groups.append(part)
            }
        }
        return groups
    }
}

import Recording
import RedisCluster

/// A transition that the protocol can't produce in any order of events, or that no run produced.
package struct Violation: Sendable, Equatable {
    /// By when it was seen, ns after the fault.
    package let time: Int64
    /// The observed event.
    package let seen: String
    package let expected: String
}

/// Checks a recording against the rules that Redis Cluster guarantees at any latency. The checks allow for gaps in
/// polling: a state too short to be polled counts as possible.
///
/// The observer of a CLUSTER NODES line is the server that printed it, and the subject is the node that it describes.
/// Both are indices into `names`. A change happened between `interval.after` and `interval.before`.
struct ProtocolOrder {
    /// The first violation in the recording; nil if there is none.
    private(set) var first: Violation?
    private let names: [NodeName]
    private let numbers: [NodeName: Int]
    /// The nodes that are masters when the recording begins.
    private let masters: Set<Int>
    /// Someone ran CLUSTER FAILOVER.
    private let isOrdered: Bool
    /// The recorder polls often enough to see each FAIL flag before the election that follows it.
    private let seesEveryFailure: Bool
    private let fault: ObservedInterval
    /// The master that each node was last shown to follow.
    private var masterOfReplica: [Int: Int] = [:]
    /// By node and observer: the earliest time at which the observer can have first shown `fail?` or `fail`, µs.
    private var earliestFlag: [Int: [Int: Int64]] = [:]
    /// The earliest time at which any observer can have marked each node as FAIL.
    private var earliestFail: [Int: Int64] = [:]
    /// The earliest time at which each node can have claimed to be a master.
    private var masterSince: [Int: Int64] = [:]
    /// The last line of CLUSTER NODES that each observer showed for each subject.
    private var lastLines: [[ClusterView.Node?]]
    /// The node first shown as the owner of a slot range in an epoch.
    private var owners: [Claim: Int] = [:]
    private let observers: Set<Int>
    /// Nodes that failed to answer at some time.
    private var silentNodes: Set<Int> = []

    private struct Claim: Hashable {
        var epoch: UInt64
        var slot: Int
    }

    /// `isOrdered`: a failover was ordered, which needs no failure.
    init(_ recording: Recording, names: [NodeName], masters: Int, fault: ObservedInterval, isOrdered: Bool) {
        self.names = names
        self.masters = Set(0..<masters)
        // An election waits at least half a second, so a recorder that polls less often may miss every FAIL before it.
        seesEveryFailure = recording.header.interval <= 500_000
        self.isOrdered = isOrdered
        self.fault = fault
        numbers = names.numbersByName
        lastLines = Array(repeating: Array(repeating: nil, count: names.count), count: names.count)
        observers = Set(recording.entries.compactMap(\.observer).compactMap { [numbers] in numbers[$0] })
        for case .silence(let silence) in recording.entries {
            if let node = numbers[silence.observer] { silentNodes.insert(node) }
        }
        let observedLines = recording.shownLines.compactMap { name, interval, line -> ObservedLine? in
            guard let observer = numbers[name], let subject = numbers[line.id], !line.flags.has(.handshake) else {
                return nil
            }
            return ObservedLine(observer: observer, subject: subject, interval: interval, line: line)
        }
        // A later poll may show an earlier event, so all causes are gathered before effects are checked.
        for observed in observedLines { recordEarliestTimes(observed) }
        for observed in observedLines where first == nil {
            check(observed)
            lastLines[observed.observer][observed.subject] = observed.line
            if observed.line.flags.has(.replica), let master = observed.line.master.flatMap({ numbers[$0] }) {
                masterOfReplica[observed.subject] = master
            }
        }
    }

    private struct ObservedLine {
        let observer: Int
        let subject: Int
        let interval: ObservedInterval
        let line: ClusterView.Node
    }

    private mutating func recordEarliestTimes(_ observed: ObservedLine) {
        let since = observed.interval.after
        if observed.line.flags.has(.failing) {
            let known = earliestFlag[observed.subject]?[observed.observer]
            earliestFlag[observed.subject, default: [:]][observed.observer] = min(known ?? since, since)
        }
        if observed.line.flags.has(.fail) {
            earliestFail[observed.subject] = min(earliestFail[observed.subject] ?? since, since)
        }
        if observed.observer == observed.subject, observed.line.flags.has(.master) {
            masterSince[observed.subject] = min(masterSince[observed.subject] ?? since, since)
        }
    }

    private mutating func check(_ observed: ObservedLine) {
        let line = observed.line
        let subject = observed.subject
        let observer = observed.observer
        let interval = observed.interval
        if let earlier = lastLines[observer][subject] {
            checkEpoch(line, earlier, subject, observer, interval)
            if line.flags.has(.fail), !earlier.flags.has(.fail), masters.contains(subject) {
                checkMajority(subject, observer, interval)
            }
            if earlier.flags.has(.replica), line.flags.has(.master), !isStaleClaim(observed, after: earlier) {
                checkPromotion(subject, observer, interval)
            }
        }
        checkOwners(line, subject, observer, interval)
    }

    private mutating func reportViolation(_ interval: ObservedInterval, _ seen: String, expected: String) {
        let time = interval.before.microsecondsLater(than: fault.after) * 1000
        first = Violation(time: time, seen: seen, expected: expected)
    }

    private func shortName(_ node: Int) -> String { names[node].shortText }

    /// No observer may see a master's config epoch decrease.
    private mutating func checkEpoch(
        _ line: ClusterView.Node, _ earlier: ClusterView.Node, _ subject: Int, _ observer: Int,
        _ interval: ObservedInterval
    ) {
        guard line.flags.has(.master), earlier.flags.has(.master), line.configEpoch < earlier.configEpoch else {
            return
        }
        reportViolation(
            interval,
            "\(shortName(observer)) shows the config epoch of \(shortName(subject)) "
                + "fall from \(earlier.configEpoch) to \(line.configEpoch)",
            expected: "a master's config epoch only grows")
    }

    /// FAIL needs PFAIL from a majority of the masters that own slots. A master that was not polled may have flagged
    /// it.
    private mutating func checkMajority(_ subject: Int, _ observer: Int, _ interval: ObservedInterval) {
        let possibleReporters = masters.filter { master in
            if master == subject { return false }
            if !observers.contains(master) || silentNodes.contains(master) { return true }
            return earliestFlag[subject]?[master].map { $0 <= interval.before } ?? false
        }
        let quorum = masters.count / 2 + 1
        guard possibleReporters.count < quorum else { return }
        reportViolation(
            interval,
            "\(shortName(observer)) shows \(shortName(subject)) as fail "
                + "while \(possibleReporters.count) of \(masters.count) masters can have flagged it PFAIL",
            expected: "a quorum of \(quorum) flags it PFAIL before any server marks it as fail")
    }

    /// Whether an apparent promotion is only a delayed packet from the time when the node was a master.
    private func isStaleClaim(_ observed: ObservedLine, after earlier: ClusterView.Node) -> Bool {
        guard observed.observer != observed.subject, let firstClaim = masterSince[observed.subject] else {
            return false
        }
        return firstClaim <= observed.interval.before && observed.line.isStaleClaim(after: earlier)
    }

    /// A replica becomes a master when its master has failed, or when it is ordered to.
    private mutating func checkPromotion(_ subject: Int, _ observer: Int, _ interval: ObservedInterval) {
        guard !isOrdered, seesEveryFailure, let master = masterOfReplica[subject] else { return }
        if let since = earliestFail[master], since <= interval.before { return }
        // A node that was never polled may have shown the failure.
        guard observers.count == names.count else { return }
        reportViolation(
            interval,
            "\(shortName(observer)) shows \(shortName(subject)) as master "
                + "while no server shows its master \(shortName(master)) as fail",
            expected: "fail, then an election, then a promotion; or a manual failover")
    }

    /// In one epoch a slot has one owner.
    private mutating func checkOwners(
        _ line: ClusterView.Node, _ subject: Int, _ observer: Int, _ interval: ObservedInterval
    ) {
        guard line.flags.has(.master), line.configEpoch > 0 else { return }
        for range in line.slots {
            let claim = Claim(epoch: line.configEpoch, slot: range.lowerBound)
            let owner = owners[claim, default: subject]
            guard owner == subject else {
                reportViolation(
                    interval,
                    "\(shortName(observer)) shows \(shortName(subject)) as the owner of slot \(range.lowerBound) "
                        + "in config epoch \(line.configEpoch), which was \(shortName(owner))'s",
                    expected: "in one epoch a slot has one owner")
                return
            }
            owners[claim] = subject
        }
    }
}

import RedisCluster

/// A change in the CLUSTER NODES or CLUSTER INFO reply of one server (the observer) about one node (the subject).
/// `ViewChangeCollector` detects it in the same way in recordings of real clusters and in simulated runs, so that the
/// two can be compared. Nodes are numbered like the simulation's processes.
package struct ViewChange: Sendable, Hashable, Comparable {
    package var kind: Kind
    package var observer: Int
    /// The observer itself for `stateDown` and `stateUp`.
    package var subject: Int
    /// How often this observer had already shown the same change for this subject; from 0.
    package var occurrence: Int

    package enum Kind: Int, Sendable, CaseIterable {
        /// `fail?`
        case suspected
        /// `fail`
        case failed
        /// Neither flag is set any more.
        case cleared
        /// A replica has become a master.
        case promoted
        /// A master has become a replica.
        case demoted
        /// A replica follows another master.
        case follows
        /// The node's address has changed.
        case moved
        /// The observer's cluster_state turned fail, or ok again.
        case stateDown, stateUp

        package var name: String { String(describing: self) }

        /// The change as a phrase, with the observer as its subject.
        package var phrase: String {
            switch self {
            case .suspected: "suspects (fail?)"
            case .failed: "marks as failed (fail)"
            case .cleared: "no longer suspects"
            case .promoted: "sees as master"
            case .demoted: "sees as replica"
            case .follows: "sees following another master"
            case .moved: "knows a new address of"
            case .stateDown: "changes to cluster_state:fail"
            case .stateUp: "changes to cluster_state:ok"
            }
        }
    }

    /// The change in words. `names` are the node IDs by number.
    func sentence(_ names: [NodeName]) -> String {
        let observer = names[observer].shortText
        let subject = names[subject].shortText
        return switch kind {
        case .stateDown, .stateUp: "\(observer) \(kind.phrase)"
        case .follows: "\(observer) sees \(subject) follow another master"
        case .failed: "\(observer) marks \(subject) as failed"
        case .suspected: "\(observer) suspects \(subject)"
        case .promoted: "\(observer) sees \(subject) as a master"
        case .demoted: "\(observer) sees \(subject) as a replica"
        case .cleared, .moved: "\(observer) \(kind.phrase) \(subject)"
        }
    }

    package static func < (a: ViewChange, b: ViewChange) -> Bool {
        (a.kind.rawValue, a.subject, a.observer, a.occurrence) < (b.kind.rawValue, b.subject, b.observer, b.occurrence)
    }
}

/// A view change and its time: after `after` and no later than `before`, both ns after the fault. A simulated run knows
/// the exact time, so both are equal.
package struct Seen: Sendable, Equatable {
    package var viewChange: ViewChange
    package var after: Int64
    package var before: Int64
    /// Bounds on when an ideal recorder would get the first answer that shows it, ns after the fault. It is a range
    /// because the real recorder may have been late, and the fault's time may be uncertain. Always later than `after`.
    package var shownAfter: Int64
    package var shownBefore: Int64

    package var middle: Int64 { after + (before - after) / 2 }
}

/// The lower and the upper bound of a moment, ns after the fault.
typealias ViewChangeTime = (after: Int64, before: Int64)

/// The parts of a line that a view change can concern.
enum Aspect: CaseIterable {
    case failure, role, master, address

    /// The kind of view change that a change between two lines of CLUSTER NODES gives.
    func kind(from earlier: ClusterView.Node, to later: ClusterView.Node) -> ViewChange.Kind? {
        switch self {
        case .failure:
            let oldFlags = earlier.flags.intersection(.failing)
            let newFlags = later.flags.intersection(.failing)
            if oldFlags == newFlags { return nil }
            if newFlags.has(.fail) { return oldFlags.has(.fail) ? nil : .failed }
            if newFlags.has(.pfail) { return oldFlags.isEmpty ? .suspected : nil }
            return .cleared
        case .role:
            if earlier.flags.has(.replica), later.flags.has(.master) { return .promoted }
            return earlier.flags.has(.master) && later.flags.has(.replica) ? .demoted : nil
        case .master:
            guard earlier.flags.has(.replica), later.flags.has(.replica), let oldMaster = earlier.master,
                let newMaster = later.master
            else { return nil }
            return oldMaster == newMaster ? nil : .follows
        case .address:
            guard !earlier.address.ip.isEmpty, !later.address.ip.isEmpty else { return nil }
            let isSame = earlier.address.ip == later.address.ip && earlier.address.port == later.address.port
            return isSame ? nil : .moved
        }
    }

    /// Whether two lines say the same in this respect.
    func isSame(_ one: ClusterView.Node, _ other: ClusterView.Node) -> Bool {
        switch self {
        case .failure: one.flags.intersection(.failing) == other.flags.intersection(.failing)
        case .role:
            one.flags.intersection([.master, .replica]) == other.flags.intersection([.master, .replica])
        case .master: one.master == other.master
        case .address: one.address.ip == other.address.ip && one.address.port == other.address.port
        }
    }
}

/// Turns the lines that observers showed, one after another, into view changes.
struct ViewChangeCollector {
    private(set) var seen: [Seen] = []
    /// The last line that each observer showed for each subject, at `observer * count + subject`.
    private var lastLines: [ClusterView.Node?]
    /// How often each change has occurred. The keys have `occurrence` 0.
    private var occurrenceCounts: [ViewChange: Int] = [:]
    private let numbers: [NodeName: Int]
    private let count: Int

    /// `names` are the nodes' ids by number.
    init(names: [NodeName]) {
        count = names.count
        lastLines = Array(repeating: nil, count: count * count)
        numbers = names.numbersByName
    }

    func number(of name: NodeName) -> Int? { numbers[name] }

    /// Compares a line with the observer's previous one for that node, and records each difference.
    ///
    /// - Parameter time: when the given aspect changed.
    /// - Parameter shown: when a poll showed the change.
    mutating func take(
        _ line: ClusterView.Node, by observer: Int, at time: (Aspect) -> ViewChangeTime,
        shown: (ViewChange.Kind) -> ViewChangeTime
    ) {
        guard let subject = numbers[line.id], !line.flags.has(.handshake) else { return }
        guard let earlier = lastLines[observer * count + subject] else {
            lastLines[observer * count + subject] = line
            return
        }
        var line = line
        if observer != subject, line.isStaleClaim(after: earlier) { line.keepRole(of: earlier) }
        lastLines[observer * count + subject] = line
        // A server lists itself at a new address only if it announces it or gets a MEET. Its peers don't use that line.
        for aspect in Aspect.allCases where aspect != .address || observer != subject {
            guard let kind = aspect.kind(from: earlier, to: line) else { continue }
            add(kind, observer, subject, time(aspect), shown: shown(kind))
        }
    }

    /// Takes an observer's first line for a node, as its initial state.
    mutating func begin(with line: ClusterView.Node, by observer: Int) {
        guard let subject = numbers[line.id], !line.flags.has(.handshake) else { return }
        lastLines[observer * count + subject] = line
    }

    mutating func add(
        _ kind: ViewChange.Kind, _ observer: Int, _ subject: Int, _ time: ViewChangeTime, shown: ViewChangeTime
    ) {
        var viewChange = ViewChange(kind: kind, observer: observer, subject: subject, occurrence: 0)
        let occurrence = occurrenceCounts[viewChange, default: 0]
        occurrenceCounts[viewChange] = occurrence + 1
        viewChange.occurrence = occurrence
        seen.append(
            Seen(
                viewChange: viewChange, after: time.after, before: time.before, shownAfter: shown.after,
                shownBefore: shown.before))
    }
}

extension [NodeName] {
    /// The position of each node ID, which is the node's number in the simulation.
    var numbersByName: [NodeName: Int] {
        Dictionary(enumerated().map { ($0.element, $0.offset) }) { first, _ in first }
    }
}

extension ClusterView.Node {
    /// Whether a replica is shown as a master because of a delayed packet from when it still was one.
    ///
    /// clusterProcessPacket treats a node that claims to be a master as one until its next packet, which may come half
    /// a node timeout later. A packet sent first may also be read last, on another connection or because a partition
    /// delayed it. But the slots that it claims belong to others in a later epoch, and its own epoch is unchanged,
    /// whereas a promoted node has new slots and a new epoch.
    func isStaleClaim(after earlier: ClusterView.Node) -> Bool {
        earlier.flags.has(.replica) && flags.has(.master) && slots.isEmpty && configEpoch <= earlier.configEpoch
    }

    fileprivate mutating func keepRole(of earlier: ClusterView.Node) {
        flags.remove(.master)
        flags.insert(.replica)
        master = earlier.master
        configEpoch = earlier.configEpoch
    }
}

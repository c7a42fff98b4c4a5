import Recording
import RedisCluster

/// When other nodes first showed a server at a new address.
///
/// A server that restarts at a new address announces it as soon as it runs. The recorder polls the old address until it
/// learns the new one, and each poll may run into its timeout. So the recorder's own polls say little about when the
/// server was back.
struct AddressChanges {
    /// For each server, the intervals in which some other node first showed a new address for it.
    private var changes: [[ObservedInterval]]
    /// For each server, all addresses that other nodes showed for it.
    private var listed: [Set<String>]

    init(_ recording: Recording, numbers: [NodeName: Int]) {
        changes = Array(repeating: [], count: numbers.count)
        listed = Array(repeating: [], count: numbers.count)
        // The last address that each observer showed for each subject.
        var last: [[String?]] = Array(
            repeating: Array(repeating: nil, count: numbers.count), count: numbers.count)
        for (name, interval, line) in recording.shownLines {
            guard let observer = numbers[name], let subject = numbers[line.id], observer != subject,
                !line.address.ip.isEmpty
            else { continue }
            let address = "\(line.address.ip):\(line.address.port)"
            if let known = last[observer][subject], known != address { changes[subject].append(interval) }
            last[observer][subject] = address
            listed[subject].insert(address)
        }
    }

    func isListed(_ subject: Int, at address: NodeAddress) -> Bool {
        listed[subject].contains("\(address.ip):\(address.port)")
    }

    /// When a server announced its new address after a silence that began at `start` and had ended by `end`; nil if no
    /// observer showed one. All nodes learn it almost at once, so each observer narrows the interval.
    func first(of subject: Int, from start: Int64, to end: Int64) -> ObservedInterval? {
        let duringSilence = changes[subject].filter { $0.before > start && $0.after < end }
        guard let before = duringSilence.map(\.before).min() else { return nil }
        let after = duringSilence.map(\.after).filter { $0 < before }.max() ?? start
        return ObservedInterval(after: max(after, start), before: before)
    }
}

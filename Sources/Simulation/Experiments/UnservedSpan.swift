package import ClusterModel

/// A period in which some slots had no master that accepted writes, attributed to the last server of the slots that
/// waited longest.
///
/// The spans of a run never overlap: together they are its `anySlotUnserved`, and each instant is attributed to one
/// server. A master that was not hit refuses writes only because others are missing (`cluster-require-full-coverage`),
/// so its waiting slots are attributed to those.
package struct UnservedSpan: Sendable, Equatable {
    /// ns after the fault.
    package let from: Int64
    package let until: Int64
    /// Process index; -1 if no server had served them.
    package let server: Int

    package init(from: Int64, until: Int64, server: Int) {
        self.from = from
        self.until = until
        self.server = server
    }

    /// The spans of each slot range on its own, attributed to its last server. Those of different ranges may overlap.
    package static func ofEachRange(_ changes: [ServingChange], until end: Int64) -> [UnservedSpan] {
        Dictionary(grouping: changes, by: \.part).sorted { $0.key < $1.key }.flatMap {
            all($0.value, victims: [], until: end)
        }
    }

    /// In order of time.
    ///
    /// - Parameters:
    ///   - changes: the changes of one run, in order.
    ///   - victims: process indices of the servers that were hit.
    ///   - end: ns after the fault; spans that have not ended by then are truncated.
    package static func all(_ changes: [ServingChange], victims: [Int], until end: Int64) -> [UnservedSpan] {
        let parts = (changes.map(\.part).max() ?? -1) + 1
        var servers = [Int](repeating: -1, count: parts)
        var blamed = servers
        var waitingSince = [Int64?](repeating: nil, count: parts)
        var spans: [UnservedSpan] = []
        var now: Int64 = 0
        func longestWaiting() -> Int? {
            waitingSince.indices.filter { waitingSince[$0] != nil }
                .min { (waitingSince[$0] ?? 0, $0) < (waitingSince[$1] ?? 0, $1) }
        }
        func advance(to time: Int64) {
            let next = min(time, end)
            guard next > now else { return }
            defer { now = next }
            guard let longest = longestWaiting() else { return }
            let server = blamed[longest]
            if let last = spans.last, last.until == now, last.server == server {
                spans[spans.count - 1] = UnservedSpan(from: last.from, until: next, server: server)
            } else {
                spans.append(UnservedSpan(from: now, until: next, server: server))
            }
        }
        for change in changes {
            advance(to: change.time)
            if change.process >= 0 {
                servers[change.part] = change.process
                waitingSince[change.part] = nil
            } else if waitingSince[change.part] == nil {
                let server = servers[change.part]
                let cause = victims.contains(server) ? nil : longestWaiting().map { blamed[$0] }
                blamed[change.part] = cause ?? server
                waitingSince[change.part] = change.time
            }
        }
        advance(to: end)
        return spans
    }
}

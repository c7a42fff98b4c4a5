package import ClusterModel

/// A period in which some slots had no master that accepted writes, and the server that is blamed for it.
///
/// If several slot ranges are down, the one that has been down longest decides, and its last master is blamed. So the
/// spans of a run never overlap, and they add up to its `anySlotUnserved`.
///
/// With `cluster-require-full-coverage`, a healthy master refuses writes because another one is missing. Its slots are
/// then blamed on the missing master.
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

    /// In order of time.
    ///
    /// - Parameters:
    ///   - changes: the changes of one run, in order.
    ///   - victims: process indices of the servers that were hit.
    ///   - end: ns after the fault; spans that have not ended by then are truncated.
    package static func all(_ changes: [ServingChange], victims: [Int], until end: Int64) -> [UnservedSpan] {
        // A part is a range of slots. The three arrays are indexed by part.
        let parts = (changes.map(\.part).max() ?? -1) + 1
        var lastMasters = [Int](repeating: -1, count: parts)
        var blamed = lastMasters
        var downSince = [Int64?](repeating: nil, count: parts)
        var spans: [UnservedSpan] = []
        var now: Int64 = 0
        func longestDownPart() -> Int? {
            downSince.indices.filter { downSince[$0] != nil }
                .min { (downSince[$0] ?? 0, $0) < (downSince[$1] ?? 0, $1) }
        }
        /// Adds the time from `now` to `time` to the spans, if some part is down.
        func advance(to time: Int64) {
            let next = min(time, end)
            guard next > now else { return }
            defer { now = next }
            guard let longest = longestDownPart() else { return }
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
                lastMasters[change.part] = change.process
                downSince[change.part] = nil
            } else if downSince[change.part] == nil {
                let server = lastMasters[change.part]
                let cause = victims.contains(server) ? nil : longestDownPart().map { blamed[$0] }
                blamed[change.part] = cause ?? server
                downSince[change.part] = change.time
            }
        }
        advance(to: end)
        return spans
    }
}

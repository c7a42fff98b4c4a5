/// Failure reports about all peers of one node (clusterNodeAddFailureReport and related functions). A report is a
/// master's claim that a peer is PFAIL or FAIL; it expires 2 x node-timeout after its last refresh.
///
/// Redis keeps a list for each peer. Here each reported peer has a block of timestamps, one for each possible reporter,
/// and the caller keeps the block's index. When hundreds of nodes have failed, each ping carries all of them, so
/// finding a report must be fast.
package struct FailureReports: ~Copyable, Sendable {
    /// All blocks in a row, indexed by `block * width + reporter`.
    private var stamps = FlatArray<Stamp>()
    private var reportBlocks = FlatArray<ReportBlock>()
    private var freeBlocks = FlatArray<Int16>()
    /// Stamps per block: more than the highest reporter index.
    private var width = 8

    /// The summary of one peer's reports. It can't be private, because other modules destroy values that contain it.
    package struct ReportBlock: Sendable, BitwiseCopyable {
        var count: Int32 = 0
        /// A lower bound on the times of the block's reports.
        var oldest = Stamp.none
    }

    /// When a report was last refreshed, in 32 bits. The lowest bit marks that a report exists; the others are
    /// milliseconds, which wrap around after 24 days.
    package struct Stamp: Sendable, BitwiseCopyable {
        private var bits: UInt32

        static let none = Stamp(bits: 0)

        private init(bits: UInt32) { self.bits = bits }

        @inline(__always)
        init(_ time: Milliseconds) { bits = UInt32(truncatingIfNeeded: time) << 1 | 1 }

        mutating func postpone(by time: Milliseconds) { if isReport { bits &+= UInt32(truncatingIfNeeded: time) << 1 } }

        var isReport: Bool { @inline(__always) get { bits != 0 } }

        /// The difference from another stamp, ms. Negative if this one is earlier, by at most a day.
        @inline(__always)
        func later(than other: Stamp) -> Milliseconds {
            // Times are stored shifted left by one bit, and the marker bits cancel out.
            let doubledDifference = bits &- other.bits
            let isEarlier = doubledDifference > UInt32.max - Stamp.maxNegativeDifference
            return isEarlier ? -Milliseconds((0 &- doubledDifference) / 2) : Milliseconds(doubledDifference / 2)
        }

        /// A wrapped difference within this bound, about 28 hours in the shifted form, counts as negative. Reports can
        /// be dated up to 1 s in the future (`EngineRules.roundsReportTimes`).
        private static var maxNegativeDifference: UInt32 { @inline(__always) get { 200_000_000 } }
    }

    package mutating func removeAll() {
        stamps.removeAll()
        reportBlocks.removeAll()
        freeBlocks.removeAll()
    }

    /// True if the report is new, false if an existing one was refreshed.
    ///
    /// - Parameter reportBlock: the index of the reported peer's block, or -1 while it has no reports.
    package mutating func add(_ reportBlock: inout Int16, from reporter: PeerIndex, at now: Milliseconds) -> Bool {
        if Int(reporter) >= width { widen(to: Int(reporter) + 1) }
        if reportBlock < 0 { reportBlock = allocateBlock() }
        let index = Int(reportBlock) &* width &+ Int(reporter)
        let isNew = !stamps[index].isReport
        let stamp = Stamp(now)
        stamps[index] = stamp
        let block = reportBlocks.start + Int(reportBlock)
        if block.pointee.count == 0 || (isNew && stamp.later(than: block.pointee.oldest) < 0) {
            block.pointee.oldest = stamp
        }
        if isNew { block.pointee.count += 1 }
        return isNew
    }

    /// Returns true if there was a report to remove.
    package mutating func remove(_ reportBlock: inout Int16, from reporter: PeerIndex) -> Bool {
        guard reportBlock >= 0, Int(reporter) < width else { return false }
        let index = Int(reportBlock) * width + Int(reporter)
        guard stamps[index].isReport else { return false }
        stamps[index] = .none
        reportBlocks[Int(reportBlock)].count -= 1
        freeIfEmpty(&reportBlock)
        return true
    }

    /// Makes every report younger, as if its reporter had kept repeating it.
    mutating func postpone(by time: Milliseconds) {
        for index in stamps.indices { stamps[index].postpone(by: time) }
        for index in reportBlocks.indices { reportBlocks[index].oldest.postpone(by: time) }
    }

    /// Drops all reports about a removed peer.
    package mutating func drop(_ reportBlock: inout Int16) {
        guard reportBlock >= 0 else { return }
        for index in stampIndices(of: reportBlock) { stamps[index] = .none }
        reportBlocks[Int(reportBlock)].count = 0
        freeIfEmpty(&reportBlock)
    }

    /// Removes the reports that are older than `validity` ms, and returns the number of remaining ones.
    package mutating func count(_ reportBlock: inout Int16, at now: Milliseconds, validity: Milliseconds) -> Int {
        guard reportBlock >= 0 else { return 0 }
        let nowStamp = Stamp(now)
        let block = reportBlocks.start + Int(reportBlock)
        if nowStamp.later(than: block.pointee.oldest) <= validity { return Int(block.pointee.count) }
        var oldest = nowStamp
        for index in stampIndices(of: reportBlock) where stamps[index].isReport {
            if nowStamp.later(than: stamps[index]) > validity {
                stamps[index] = .none
                block.pointee.count -= 1
            } else if oldest.later(than: stamps[index]) > 0 {
                oldest = stamps[index]
            }
        }
        block.pointee.oldest = oldest
        let remaining = Int(block.pointee.count)
        freeIfEmpty(&reportBlock)
        return remaining
    }

    /// The number of reports that are at most `validity` ms old. Unlike `count`, it removes nothing.
    package func valid(_ reportBlock: Int16, at now: Milliseconds, validity: Milliseconds) -> Int {
        guard reportBlock >= 0 else { return 0 }
        let nowStamp = Stamp(now)
        return stampIndices(of: reportBlock).count { index in
            stamps[index].isReport && nowStamp.later(than: stamps[index]) <= validity
        }
    }

    @inline(__always)
    private func stampIndices(of reportBlock: Int16) -> Range<Int> {
        let first = Int(reportBlock) * width
        return first..<first + width
    }

    private mutating func allocateBlock() -> Int16 {
        if let reportBlock = freeBlocks.popLast() { return reportBlock }
        reportBlocks.append(ReportBlock())
        for _ in 0..<width { stamps.append(.none) }
        return Int16(reportBlocks.count - 1)
    }

    private mutating func freeIfEmpty(_ reportBlock: inout Int16) {
        guard reportBlocks[Int(reportBlock)].count == 0 else { return }
        freeBlocks.append(reportBlock)
        reportBlock = -1
    }

    /// Enlarges every block to at least `needed` stamps. Block indices stay valid.
    private mutating func widen(to needed: Int) {
        var newWidth = width
        while newWidth < needed { newWidth *= 2 }
        var newStamps = FlatArray<Stamp>(minimumCapacity: max(1, reportBlocks.count) * newWidth)
        for reportBlock in reportBlocks.indices {
            for index in 0..<newWidth { newStamps.append(index < width ? stamps[reportBlock * width + index] : .none) }
        }
        stamps = newStamps
        width = newWidth
    }
}

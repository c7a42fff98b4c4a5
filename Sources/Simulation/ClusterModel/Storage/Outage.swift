import SystemModel

extension Storage {
    /// A period in which the NFS server, the path to it from some mounts, or a local disk is degraded or down.
    ///
    /// Its end is known when it begins, so the reply time of an affected request is known too.
    struct Outage {
        var kind: NFSFault
        var from: Int64
        var until: Int64
        /// Processes whose mount it hits.
        var hits: [Bool]
        /// The host of these processes is cut off: a process that restarts elsewhere is no longer affected.
        var isHostWide: Bool
        /// When the server works again: `until` plus the recovery time of its file system or service.
        var resumes: Int64
        /// When opens and locks are granted again; later than `resumes` if a client never reclaims.
        var opensResume: Int64
        /// Per process, while packets are dropped: when the connection's first lost packet was sent; -1 if none is
        /// lost.
        var firstLost: [Int64]

        init(kind: NFSFault, from: Int64, until: Int64, hits: [Bool], isHostWide: Bool = false) {
            self.kind = kind
            self.from = from
            self.until = until
            self.hits = hits
            self.isHostWide = isHostWide
            resumes = until
            opensResume = until
            firstLost = Array(repeating: -1, count: kind == .drop ? hits.count : 0)
        }

        /// True if requests of `p` get no answer at `time`; a slow server still answers.
        func holds(_ p: Int, at time: Int64) -> Bool {
            guard hits[p], from <= time, time < until else { return false }
            if case .slow = kind { return false }
            return true
        }

        /// When the packets of `p` that left at `sent` get through: with TCP's next retransmission, for which all
        /// packets of the connection wait.
        mutating func retransmission(of p: Int, sent: Int64) -> Int64 {
            let lost = max(sent, from)
            if firstLost[p] < 0 || lost < firstLost[p] { firstLost[p] = lost }
            return Retransmission.requests(after: until, since: firstLost[p])
        }
    }
}

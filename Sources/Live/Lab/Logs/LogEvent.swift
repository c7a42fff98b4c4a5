package import RedisCluster

/// A cluster-related line of a server's log, with its time.
package struct LogEvent: Sendable, Equatable {
    /// Unix time in µs. Servers truncate to whole ms; this is the middle of that ms, so that differences are unbiased.
    package var time: Int64
    package var kind: Kind

    /// The messages are those of Redis 6.2 to 7.4 and Valkey 7.2 to 9.1, taken from their binaries and their logs.
    package enum Kind: Sendable, Equatable {
        /// PFAIL: this node's own ping went unanswered. Redis logs it at debug, Valkey 8 and later at notice.
        case suspected(NodeName)
        /// FAIL by this node's own count of reports.
        case failed(NodeName)
        /// FAIL learnt from another node's message.
        case failReceived(NodeName)
        case cleared(NodeName)
        case stateOk, stateFail
        case electionScheduled, electionStarted, electionWon
        /// CLUSTER FAILOVER TAKEOVER.
        case takenOver
        /// The node replicates another master from now on. A master that logs this has been demoted.
        case follows(NodeName)
        /// A full or partial resync with the master is complete.
        case synchronised
        /// The server serves clients.
        case ready
    }

    package init(time: Int64, kind: Kind) {
        self.time = time
        self.kind = kind
    }
}

extension LogEvent {
    /// Parses a line in the default (`legacy`) format from a server whose time zone is UTC; nil for lines that are not
    /// about the cluster.
    package init?(line: Substring) {
        // `123:M 22 Nov 2026 18:47:12.345 * Cluster state changed: ok`
        let words = line.split(separator: " ", maxSplits: 6, omittingEmptySubsequences: false)
        guard words.count == 7, let kind = Kind(message: words[6]), let time = LogEvent.instant(words[1...4]) else {
            return nil
        }
        self.init(time: time, kind: kind)
    }

    private static let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]

    /// Unix µs of `22 Nov 2026 18:47:12.345`.
    private static func instant(_ words: ArraySlice<Substring>) -> Int64? {
        let words = Array(words)
        let clock = words[3].split(whereSeparator: { $0 == ":" || $0 == "." })
        guard let day = Int64(words[0]), let month = months.firstIndex(of: String(words[1])),
            let year = Int64(words[2]), (1...31).contains(day), (1970...9999).contains(year)
        else { return nil }
        // The clock has hours, minutes, seconds (60 in a leap second) and three digits of milliseconds.
        guard clock.count == 4, clock[3].utf8.count == 3,
            let hour = Int64(clock[0]), let minute = Int64(clock[1]), let second = Int64(clock[2]),
            let millisecond = Int64(clock[3]), (0...23).contains(hour), (0...59).contains(minute),
            (0...60).contains(second), millisecond >= 0
        else { return nil }
        let days = daysSinceEpoch(year: year, month: Int64(month) + 1, day: day)
        let seconds = ((days * 24 + hour) * 60 + minute) * 60 + second
        let halfMillisecond: Int64 = 500
        return (seconds * 1000 + millisecond) * 1000 + halfMillisecond
    }

    /// Days since 1 January 1970 in the Gregorian calendar. Years are counted from March, so that leap days come last.
    private static func daysSinceEpoch(year: Int64, month: Int64, day: Int64) -> Int64 {
        let yearFromMarch = month > 2 ? year : year - 1
        let monthFromMarch = (month + 9) % 12
        // From March on, every five months have 153 days.
        let dayOfYear = (153 * monthFromMarch + 2) / 5 + day - 1
        let leapDays = yearFromMarch / 4 - yearFromMarch / 100 + yearFromMarch / 400
        let daysFromYearZeroToEpoch: Int64 = 719_468
        return 365 * yearFromMarch + leapDays + dayOfYear - daysFromYearZeroToEpoch
    }
}

extension LogEvent.Kind {
    /// Parses a log message of any server version.
    init?(message: Substring) {
        let text = message.hasPrefix("*** ") ? message.dropFirst(4) : message
        if let kind = Self.nodeEvent(text) ?? Self.serverEvent(text) { self = kind } else { return nil }
    }

    /// Parses the messages that name another node.
    private static func nodeEvent(_ text: Substring) -> Self? {
        if text.hasPrefix("NODE "), text.contains(" possibly failing") { return name(in: text).map { .suspected($0) } }
        if text.hasPrefix("Marking node "), text.contains(" as failing") { return name(in: text).map { .failed($0) } }
        if text.hasPrefix("FAIL message received from ") { return name(in: text, last: true).map { .failReceived($0) } }
        if text.hasPrefix("Clear FAIL state for node ") { return name(in: text).map { .cleared($0) } }
        // The first letter is left out, so that it matches in upper and lower case.
        if text.contains("econfiguring myself as a replica of ") { return name(in: text).map { .follows($0) } }
        return nil
    }

    /// Parses the messages about the logging server itself.
    private static func serverEvent(_ text: Substring) -> Self? {
        switch true {
        case text.hasPrefix("Cluster state changed: ok"): .stateOk
        case text.hasPrefix("Cluster state changed: fail"): .stateFail
        case text.hasPrefix("Start of election delayed for "): .electionScheduled
        case text.hasPrefix("Starting a failover election for epoch "): .electionStarted
        case text.hasPrefix("Failover election won: "): .electionWon
        case text.hasPrefix("Taking over the "): .takenOver
        case text.contains(" <-> REPLICA sync: Finished with success"), text.hasPrefix("Successful partial resync"):
            .synchronised
        case text.hasPrefix("Ready to accept connections"): .ready
        default: nil
        }
    }

    /// The first or last node ID before any semicolon in a message: a word of 40 hex digits, which may be followed by a
    /// colon or a full stop. Human-readable node names never match, because they are in parentheses.
    private static func name(in text: Substring, last: Bool = false) -> NodeName? {
        let ids = text.prefix { $0 != ";" }.split(separator: " ")
            .compactMap { NodeName($0.prefix { $0 != ":" && $0 != "." }) }
        return last ? ids.last : ids.first
    }
}

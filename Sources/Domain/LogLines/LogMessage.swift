/// A message of a server's log that Rehearse recognises.
package struct LogMessage: Sendable, Hashable {
    package enum Kind: Sendable {
        // The life of a process.
        case started, port, standalone, newID, loadedID, ownAddress, ready
        case shutdown, shutdownFailed, exit, crash, slowDisk, writeError, slowScript
        // Files.
        case aofError, aofRecovered, saved, finalSave, loadedSnapshot, loadedAOF, snapshotAge, loadedKeys
        // The errors with which a start ends.
        case badAOF, badSnapshot, newerSnapshot, badNodesConf, lockedNodesConf, noAccess, badConfig, noPort
        // Creation and resharding.
        case created, slotsImported, gaveSlotsAway, reset, forgotten
        /// Slots have moved, but not to this server.
        case slotsMoved
        /// It has given its last slot away, and stays a master.
        case emptied
        // Failure detection.
        case stillDown
        /// The server could not read a peer's address from its socket, and logs the same address again as new.
        case addressUnknown
        case suspected, failed, failReceived, cleared, clearedReplica, clearedMaster, moved, stateOk, stateFail
        // Failover.
        case electionScheduled, electionStarted, electionExpired, vote, electionWon, tooStale, follows
        case manualAccepted, manualRequested, manualTimedOut, forced, takenOver
        // Replication.
        case masterLost, masterTimeout, connecting, refused, masterReplied, fullResync, synchronised
        case unreachable, authFailed, syncFailed, flushed, migrates
        // Replication, in the master's log.
        case replicaLost, unnamedReplicaLost, replicaCopied, replicaResumed, resumeRefused, bufferOverflow
        case replicaTimedOut
        /// Its text is not kept, because it may hold secrets.
        case unknownWarning

        package var endsStart: Bool {
            switch self {
            case .badAOF, .badSnapshot, .newerSnapshot, .badNodesConf, .lockedNodesConf, .noAccess, .badConfig, .noPort:
                true
            default: false
            }
        }
    }

    package let kind: Kind
    /// The last node ID that the pattern captures.
    package private(set) var node: String?
    /// The address, epoch, port or version that the pattern captures.
    package private(set) var value: String?
    /// The recognised part of the message, with short node IDs. It has no text of the user's, such as keys.
    package private(set) var text: String = ""

    private static let names: [[UInt8]] = ["master", "primary", "replica", "slave", "redis", "valkey"].map {
        Array($0.utf8)
    }

    private final class Pattern: Sendable {
        let bytes: [UInt8]
        /// Nil for a routine warning.
        let message: LogMessage?
        /// The number of bytes before the first one that can match other text.
        let literalCount: Int

        init(_ text: String, _ kind: Kind?) {
            bytes = Array(text.utf8)
            message = kind.map { LogMessage(kind: $0, text: text) }
            literalCount = text.utf8.prefix { !"@%#~^".utf8.contains($0) }.count
        }

        /// Compares from the end, because messages with the same key often begin with the same words.
        func hasLiteralStart(at cursor: ByteCursor) -> Bool {
            guard cursor.position + literalCount <= cursor.bytes.count else { return false }
            return (0..<literalCount).reversed().allSatisfy { bytes[$0] == cursor.bytes[cursor.position + $0] }
        }
    }

    /// The patterns that can match a message, by `key`.
    private static func index(of patterns: [Pattern]) -> [[Pattern]] {
        var index = [[Pattern]](repeating: [], count: keyCount)
        for pattern in patterns {
            let starts: [[UInt8]] = pattern.bytes[0] == UInt8(ascii: "~") ? names : [pattern.bytes]
            for key in Set(starts.map { key(of: $0) }) { index[key].append(pattern) }
        }
        return index
    }

    private static let keyCount: Int = 1024

    /// A hash of the first four bytes, in either case. No pattern has a wildcard there, except for a leading `~`.
    private static func key(of bytes: some Collection<UInt8>) -> Int {
        bytes.prefix(4).reduce(0) { $0 * 31 + Int($1 | 0x20) } % keyCount
    }

    /// Valkey capitalises some messages that Redis does not.
    private static func spellings(of text: String, _ kind: Kind?) -> [Pattern] {
        let capitalised: String = text.prefix(1).uppercased() + text.dropFirst()
        return (capitalised == text ? [text] : [text, capitalised]).map { Pattern($0, kind) }
    }

    private static let patterns: [Pattern] = table.flatMap { spellings(of: $0.pattern, $0.kind) }
    private static let noticeIndex: [[Pattern]] = index(of: patterns)
    private static let warningIndex: [[Pattern]] = index(
        of: routineWarnings.flatMap { spellings(of: $0, nil) } + patterns)
    private static let unknown = LogMessage(kind: .unknownWarning, text: "(an unknown warning)")

    /// Nil for a routine message.
    static func recognise(_ cursor: ByteCursor, isWarning: Bool) -> LogMessage? {
        let key: Int = key(of: UnsafeBufferPointer(rebasing: cursor.bytes[min(cursor.position, cursor.bytes.count)...]))
        for pattern in (isWarning ? warningIndex : noticeIndex)[key] where pattern.hasLiteralStart(at: cursor) {
            if pattern.literalCount == pattern.bytes.count { return pattern.message }
            guard matches(pattern.bytes[...], at: cursor) else { continue }
            return pattern.message?.capturing(pattern.bytes[...], at: cursor)
        }
        return isWarning ? unknown : nil
    }

    /// The message with the values and the text of a line that matches its pattern.
    private func capturing(_ pattern: ArraySlice<UInt8>, at start: ByteCursor) -> LogMessage {
        var message: LogMessage = self
        var shown: [UInt8] = []
        shown.reserveCapacity(128)
        _ = Self.matches(pattern, at: start) { symbol, begin, cursor in
            switch symbol {
            case UInt8(ascii: "^"):
                if cursor.position > begin, kind == .clearedReplica { shown += ": ".utf8 }
                if kind == .bufferOverflow { shown += "...".utf8 }
            case UInt8(ascii: "@"):
                message.node = cursor.text(from: begin)
                shown += cursor.bytes[begin..<begin + 8]
            case UInt8(ascii: "%"), UInt8(ascii: "#"):
                message.value = cursor.text(from: begin)
                shown += cursor.bytes[begin..<cursor.position]
            case UInt8(ascii: "~"): shown += cursor.bytes[begin..<cursor.position]
            default: shown.append(symbol)
            }
        }
        message.text = String(decoding: shown, as: UTF8.self)
        return message
    }

    /// Whether a line has the form of a pattern. It allocates nothing.
    ///
    /// - Parameter visit: gets each symbol of the pattern, the position at which its bytes begin, and a cursor at their
    ///   end.
    private static func matches(
        _ pattern: ArraySlice<UInt8>, at start: ByteCursor, visit: (UInt8, Int, ByteCursor) -> Void = { _, _, _ in }
    ) -> Bool {
        var cursor: ByteCursor = start
        for position in pattern.indices {
            let begin: Int = cursor.position
            switch pattern[position] {
            case UInt8(ascii: "^"):
                let part = pattern[(position + 1)...].prefix { $0 != UInt8(ascii: "^") }
                while !cursor.isAtEnd, !matches(part, at: cursor) { cursor.position += 1 }
            case UInt8(ascii: "@"):
                guard cursor.skip(while: { $0.isHexDigit }) == 40 else { return false }
            case UInt8(ascii: "%"), UInt8(ascii: "#"):
                guard cursor.skipValue(isAddress: pattern[position] == UInt8(ascii: "%")) else { return false }
            case UInt8(ascii: "~"):
                let count: Int = cursor.skip { $0.isLetter }
                let word = cursor.bytes[begin..<cursor.position]
                let isName: Bool = names.contains { $0.count == count && $0.elementsEqual(word) { $0 == $1 | 0x20 } }
                guard isName else { return false }
            case let byte:
                guard cursor.take(character: byte) else { return false }
            }
            visit(pattern[position], begin, cursor)
        }
        return true
    }
}

/// A message of a server's log that Rehearse recognises.
package struct LogMessage: Sendable, Hashable {
    package enum Kind: Sendable {
        // The life of a process.
        case started, port, standalone, newID, loadedID, ownAddress, ready
        case shutdown, shutdownFailed, exit, crash, slowDisk, writeError, slowScript
        // Failure detection.
        case suspected, failed, failReceived, cleared, clearedReplica, clearedMaster, moved, stateOk, stateFail
        // Failover.
        case electionScheduled, electionStarted, electionExpired, vote, electionWon, tooStale, follows
        case manualAccepted, manualRequested, manualTimedOut, forced, takenOver
        // Replication.
        case masterLost, masterTimeout, connecting, refused, masterReplied, fullResync, synchronised
        case replicaLost, bufferOverflow
    }

    package let kind: Kind
    /// The last node ID that the pattern captures.
    package private(set) var node: String?
    /// The address, epoch, port or version that the pattern captures.
    package private(set) var value: String?
    /// The recognised part of the message, with short node IDs. It has no text of the user's, such as keys.
    package private(set) var text: String = ""

    /// The beginnings of the messages of Redis 6.2 to 8.8 and Valkey 7.2 to 9.1. The first match counts.
    ///
    /// `@` is a node ID, `%` an address, `#` a number or version, `~` a role or product, and `^` any text.
    package static let table: [(pattern: String, kind: Kind)] = [
        // server.c, debug.c, aof.c and script.c
        ("~ version=#", .started),
        ("Running mode=cluster, port=#", .port),
        ("Running mode=standalone", .standalone),
        ("Ready to accept connections", .ready),
        ("User requested shutdown", .shutdown),
        ("Errors trying to shut down the server", .shutdownFailed),
        ("SIGTERM received but errors trying to shut down", .shutdownFailed),
        ("Error trying to save the DB, can't exit", .shutdownFailed),
        ("Shutdown manually aborted", .shutdownFailed),
        ("~ is now ready to exit", .exit),
        ("~ # crashed by signal: #", .crash),
        ("=== ASSERTION FAILED", .crash),
        ("!!! Software Failure", .crash),
        ("Out Of Memory allocating # bytes", .crash),
        ("Fatal: can't update cluster config file", .crash),
        ("Can't recover from AOF write error", .crash),
        ("Asynchronous AOF fsync is taking too long (disk is busy?)", .slowDisk),
        ("Error writing to the AOF file", .writeError),
        ("Background saving error", .writeError),
        ("Slow script detected", .slowScript),
        ("Lua slow script detected", .slowScript),
        // cluster.c, later cluster_legacy.c
        ("No cluster configuration found, I'm @", .newID),
        ("Node configuration loaded, I'm @", .loadedID),
        ("IP address for this node updated to %", .ownAddress),
        ("*** NODE @ possibly failing", .suspected),
        ("NODE @^ possibly failing", .suspected),
        ("Marking node @ (%) as failing", .failed),
        ("Marking node @^ as failing", .failed),
        ("FAIL message received from @^ about @ (%)", .failReceived),
        ("FAIL message received from @^ about @", .failReceived),
        ("Clear FAIL state for node @^ is reachable again and nobody is serving its slots", .clearedMaster),
        ("Clear FAIL state for node @^replica is reachable again", .clearedReplica),
        ("Clear FAIL state for node @", .cleared),
        ("Address updated for node @^, now %", .moved),
        ("Cluster state changed: ok", .stateOk),
        ("Cluster state changed: fail", .stateFail),
        ("Start of election delayed for # milliseconds", .electionScheduled),
        ("Starting a failover election for epoch #", .electionStarted),
        ("Currently unable to failover: Failover attempt expired", .electionExpired),
        ("Currently unable to failover: Disconnected from ~ for longer than allowed", .tooStale),
        ("Failover auth granted to @^ for epoch #", .vote),
        ("Failover election won", .electionWon),
        ("Configuration change detected. Reconfiguring myself as a replica of ^@", .follows),
        ("I'm a sub-replica! Reconfiguring myself as a replica of ^@", .follows),
        ("Lost my last slot during slot migration. Reconfiguring myself as a replica of @", .follows),
        ("Manual failover user request accepted", .manualAccepted),
        ("Manual failover requested by ~ @", .manualRequested),
        ("Manual failover timed out", .manualTimedOut),
        ("Forced failover ^request accepted", .forced),
        ("Taking over the ~", .takenOver),
        // replication.c and networking.c
        ("Connection with ~ lost", .masterLost),
        ("Connection with ~ % lost", .replicaLost),
        ("~ timeout: no data nor PING received", .masterTimeout),
        ("Connecting to ~ %", .connecting),
        ("Reconnecting to ~ %", .connecting),
        ("Error condition on socket for SYNC: Connection refused", .refused),
        ("~ replied to PING", .masterReplied),
        ("Full resync from ~", .fullResync),
        ("PSYNC is not possible, initialize RDB channel", .fullResync),
        ("Dual channel replication: PSYNC is not possible", .fullResync),
        ("~ <-> ~ sync: Finished with success", .synchronised),
        ("Successful partial resynchronization", .synchronised),
        ("Client ^ flags=S^ for overcoming of output buffer limits", .bufferOverflow),
    ]

    private static let names: [[UInt8]] = ["master", "primary", "replica", "slave", "redis", "valkey"].map {
        Array($0.utf8)
    }

    /// The patterns that can match a message, by its first byte.
    private static let index: [[(pattern: [UInt8], kind: Kind)]] = (0...UInt8.max).map { byte in
        let beginsName: Bool = names.contains { $0[0] == byte | 0x20 }
        return table.map { (pattern: Array($0.pattern.utf8), kind: $0.kind) }.filter {
            $0.pattern[0] == byte || (beginsName && $0.pattern[0] == UInt8(ascii: "~"))
        }
    }

    private init(_ kind: Kind) { self.kind = kind }

    static func recognise(_ cursor: ByteCursor) -> LogMessage? {
        for (pattern, kind) in index[Int(cursor.next)] {
            var message = LogMessage(kind)
            var shown: [UInt8]?
            guard message.match(pattern[...], cursor, &shown) else { continue }
            shown = []
            shown?.reserveCapacity(128)
            _ = message.match(pattern[...], cursor, &shown)
            message.text = String(decoding: shown ?? [], as: UTF8.self)
            return message
        }
        return nil
    }

    /// Captures values only if `shown` is not nil, so that a mismatch allocates nothing.
    private mutating func match(_ pattern: ArraySlice<UInt8>, _ start: ByteCursor, _ shown: inout [UInt8]?) -> Bool {
        var cursor: ByteCursor = start
        for position in pattern.indices {
            let begin: Int = cursor.position
            switch pattern[position] {
            case UInt8(ascii: "^"):
                let part = pattern[(position + 1)...].prefix { $0 != UInt8(ascii: "^") }
                var nothing: [UInt8]?
                while !cursor.isAtEnd, !match(part, cursor, &nothing) { cursor.position += 1 }
                if cursor.position > begin, kind == .clearedReplica { shown?.append(contentsOf: ": ".utf8) }
                if kind == .bufferOverflow { shown?.append(contentsOf: "...".utf8) }
            case UInt8(ascii: "@"):
                guard cursor.skip(while: { $0.isHexDigit }) == 40 else { return false }
                if shown != nil { node = cursor.text(from: begin) }
                shown?.append(contentsOf: cursor.bytes[begin..<begin + 8])
            case UInt8(ascii: "%"), UInt8(ascii: "#"):
                guard cursor.skipValue(isAddress: pattern[position] == UInt8(ascii: "%")) else { return false }
                if shown != nil { value = cursor.text(from: begin) }
                shown?.append(contentsOf: cursor.bytes[begin..<cursor.position])
            case UInt8(ascii: "~"):
                let count: Int = cursor.skip { $0.isLetter }
                let word = cursor.bytes[begin..<cursor.position]
                let isName: Bool = Self.names.contains {
                    $0.count == count && $0.elementsEqual(word) { $0 == $1 | 0x20 }
                }
                guard isName else { return false }
                shown?.append(contentsOf: word)
            case let byte:
                guard cursor.next == byte else { return false }
                cursor.position += 1
                shown?.append(byte)
            }
        }
        return true
    }
}

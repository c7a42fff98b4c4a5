/// One line that a server wrote, in the legacy, logfmt or JSON format, after any prefix of the program that saved it.
package struct LogLine: Sendable {
    /// A child is a fork, or a server that is still starting.
    package enum Role: Sendable { case master, replica, child }

    package var time: LogTime
    package let pid: Int
    package let role: Role
    /// Nil if it is not recognised.
    package let message: LogMessage?
    /// The pod, container, host or file that the prefix names.
    package private(set) var label: String = ""
    /// Whether the label names one server, as a pod's name does.
    package private(set) var isLabelUnique: Bool = false

    private static let longestPrefix: Int = 512

    /// Nil for the lines of other programs. `now` is in ms since 1970, and dates lines without a year.
    package static func parse(_ bytes: UnsafeBufferPointer<UInt8>, now: Int) -> LogLine? {
        var cursor = ByteCursor(bytes: bytes)
        while cursor.position < min(bytes.count, longestPrefix) {
            let start: ByteCursor = cursor
            var line: LogLine?
            if cursor.skip(while: { $0.isDigit }) > 0 {
                if cursor.next == UInt8(ascii: ":") { line = legacy(start, now: now) }
            } else if cursor.take("pid") {
                line = structured(cursor, now: now)
            } else {
                cursor.position += 1
            }
            guard var line else { continue }
            line.readPrefix(UnsafeBufferPointer(rebasing: bytes[..<start.position]))
            return line
        }
        return nil
    }

    /// `123:M 22 Nov 2026 18:47:12.345 * Cluster state changed: ok`
    private static func legacy(_ start: ByteCursor, now: Int) -> LogLine? {
        var cursor: ByteCursor = start
        guard let pid = cursor.number(in: 0...Int.max), cursor.take(":"), let role = role(&cursor), cursor.skipBlanks(),
            let time = LogTime.read(&cursor, now: now), cursor.skipBlanks(),
            cursor.take("*") || cursor.take("#") || cursor.take("-") || cursor.take(".")
        else { return nil }
        cursor.skipBlanks()
        return LogLine(time: time, pid: pid, role: role, message: LogMessage.recognise(cursor))
    }

    /// logfmt and JSON have the same fields in the same order, and differ only in their punctuation.
    private static func structured(_ start: ByteCursor, now: Int) -> LogLine? {
        var cursor: ByteCursor = start
        func field(_ name: StaticString) -> Bool {
            cursor.skip { !$0.isInName }
            return cursor.take(name) && cursor.skip { !$0.isInName } > 0
        }
        guard cursor.skip(while: { !$0.isInName }) < 5, let pid = cursor.number(in: 0...Int.max), field("role"),
            let role = role(&cursor), field("timestamp"), let time = LogTime.read(&cursor, now: now), field("level")
        else { return nil }
        cursor.skip { $0.isLetter }
        cursor.skip { !$0.isLetter }
        guard cursor.take("message") else { return nil }
        cursor.take("=")
        while cursor.take("\"") || cursor.take("\\") || cursor.take(":") || cursor.skipBlanks() {}
        return LogLine(time: time, pid: pid, role: role, message: LogMessage.recognise(cursor))
    }

    private static func role(_ cursor: inout ByteCursor) -> Role? {
        if cursor.take("M") || cursor.take("primary") || cursor.take("master") { return .master }
        if cursor.take("S") || cursor.take("replica") { return .replica }
        if cursor.take("C") || cursor.take("RDB/AOF") { return .child }
        return nil
    }

    private mutating func readPrefix(_ prefix: UnsafeBufferPointer<UInt8>) {
        var cursor = ByteCursor(bytes: prefix)
        while !cursor.isAtEnd, !cursor.take("{") {
            var ahead: ByteCursor = cursor
            if cursor.take("\u{1B}[") {
                cursor.skip { !$0.isLetter }
                cursor.position += 1
            } else if cursor.take("[pod/") || cursor.take("|") {
                isLabelUnique = true
            } else if let outer = LogTime.iso(&ahead) {
                cursor = ahead
                adoptZone(of: outer)
            } else if cursor.next.isInName {
                readWord(&cursor)
            } else {
                cursor.position += 1
            }
        }
        if label.isEmpty { isLabelUnique = false }
    }

    /// The label is the first name after any date of journald or syslog.
    private mutating func readWord(_ cursor: inout ByteCursor) {
        if cursor.take("stdout ") || cursor.take("stderr ") {
            cursor.position += 1
            return
        }
        let start: Int = cursor.position
        let isName: Bool = cursor.next.isLetter
        let count: Int = cursor.skip { $0.isInName }
        if !isName, count == 2, cursor.take(":"), !isLabelUnique { label = "" }
        if isName, label.isEmpty, count <= 253 { label = cursor.text(from: start) }
    }

    /// The server's time is the more exact one, but only the collector's has a zone.
    private mutating func adoptZone(of outer: LogTime) {
        guard outer.hasZone, !time.hasZone else { return }
        let difference: Int = outer.milliseconds - time.milliseconds
        let offset: Int = LogTime.zoneOffset(near: difference)
        if abs(difference - offset) < 60_000 { time = LogTime(milliseconds: time.milliseconds + offset, hasZone: true) }
    }
}

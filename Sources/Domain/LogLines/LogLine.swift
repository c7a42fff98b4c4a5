/// One line that a server wrote, in the legacy, logfmt or JSON format, after any prefix of the program that saved it.
package struct LogLine: Sendable {
    /// A child is a fork, or a server that is still starting.
    package enum Role: Sendable { case master, replica, child }

    package var time: LogTime
    package let pid: Int
    package let role: Role
    package let isWarning: Bool
    /// Nil if it is routine.
    package let message: LogMessage?
    package private(set) var label = LogLabel()

    /// The error about redis.conf has neither a PID nor a time.
    package var hasTime: Bool { pid >= 0 }

    private static let longestPrefix: Int = 512

    private init(_ time: LogTime, pid: Int, role: Role, isWarning: Bool, _ text: ByteCursor) {
        self.time = time
        self.pid = pid
        self.role = role
        self.isWarning = isWarning
        message = LogMessage.recognise(text, isWarning: isWarning)
    }

    /// Nil for the lines of other programs. `now` is in ms since 1970, and dates lines without a year.
    package static func parse(_ bytes: UnsafeBufferPointer<UInt8>, now: Int) -> LogLine? {
        guard let plain = PlainCharacters.restored(in: bytes) else { return parse(plain: bytes, now: now) }
        return plain.withUnsafeBufferPointer { parse(plain: $0, now: now) }
    }

    private static func parse(plain bytes: UnsafeBufferPointer<UInt8>, now: Int) -> LogLine? {
        var cursor = ByteCursor(bytes: bytes)
        let isRecord: Bool = cursor.next == UInt8(ascii: "{")
        while cursor.position < (isRecord ? bytes.count : min(bytes.count, longestPrefix)) {
            let start: ByteCursor = cursor
            var line: LogLine?
            if cursor.skip(while: { $0.isDigit }) > 0 {
                if cursor.next == UInt8(ascii: ":") { line = legacy(start, now: now) }
            } else if cursor.take("pid") {
                line = structured(cursor, now: now)
            } else if cursor.take("*** FATAL CONFIG") {
                line = LogLine(LogTime(milliseconds: 0), pid: -1, role: .child, isWarning: true, start)
            } else {
                cursor.position += 1
            }
            guard var line else { continue }
            guard start.position > 0 else { return line }
            let prefix = LogPrefix(UnsafeBufferPointer(rebasing: bytes[..<start.position]), of: bytes)
            line.label = prefix.label
            if let outer = prefix.time { line.adoptZone(of: outer) }
            return line
        }
        return nil
    }

    /// `123:M 22 Nov 2026 18:47:12.345 * Cluster state changed: ok`
    private static func legacy(_ start: ByteCursor, now: Int) -> LogLine? {
        var cursor: ByteCursor = start
        guard let pid = cursor.number(in: 0...Int.max), cursor.take(":"), let role = role(&cursor), cursor.skipBlanks(),
            let time = LogTime.read(&cursor, now: now), cursor.skipBlanks()
        else { return nil }
        // Markdown escapes the level.
        cursor.take("\\")
        let isWarning: Bool = cursor.take("#")
        guard isWarning || cursor.take("*") || cursor.take("-") || cursor.take(".") else { return nil }
        cursor.skipBlanks()
        return LogLine(time, pid: pid, role: role, isWarning: isWarning, cursor)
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
        let isWarning: Bool = cursor.take("warning")
        cursor.skip { $0.isLetter }
        cursor.skip { !$0.isLetter }
        guard cursor.take("message") else { return nil }
        cursor.take("=")
        while cursor.take("\"") || cursor.take("\\") || cursor.take(":") || cursor.skipBlanks() {}
        return LogLine(time, pid: pid, role: role, isWarning: isWarning, cursor)
    }

    private static func role(_ cursor: inout ByteCursor) -> Role? {
        if cursor.take("M") || cursor.take("primary") || cursor.take("master") { return .master }
        if cursor.take("S") || cursor.take("replica") { return .replica }
        if cursor.take("C") || cursor.take("RDB/AOF") { return .child }
        return nil
    }

    /// The server's time is the more exact one, but only the collector's has a zone.
    private mutating func adoptZone(of outer: LogTime) {
        guard outer.hasZone, !time.hasZone else { return }
        let difference: Int = outer.milliseconds - time.milliseconds
        let offset: Int = LogTime.zoneOffset(near: difference)
        if abs(difference - offset) < 60_000 { time = LogTime(milliseconds: time.milliseconds + offset, hasZone: true) }
    }
}

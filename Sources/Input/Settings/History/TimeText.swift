import SystemModel

/// A time as Grafana and spreadsheets write it: Unix seconds or milliseconds, or a date with an optional time and zone.
struct TimeText {
    /// The days since 1970 if the day precedes the month, and if it follows it. They are equal if the text shows the
    /// order, and nil if there is no such date.
    private(set) var dayFirst: Int?
    private(set) var monthFirst: Int?
    /// The seconds to add to midnight, with the zone's offset taken out.
    private(set) var seconds: Int = 0
    /// It has a time of day, but no zone.
    private(set) var isLocal: Bool = false

    static let secondsPerDay: Int = 86_400
    private static let months = "jan feb mar apr may jun jul aug sep oct nov dec".split(separator: " ").map(String.init)
    /// The years 2001 to 2099. They tell the units of a number apart.
    private static let unixSeconds: Range<Int> = 1_000_000_000..<4_100_000_000
    private static let spreadsheetDays: Range<Double> = 37_000..<73_000
    /// A spreadsheet's number for 1970-01-01.
    private static let spreadsheetEpoch: Double = 25_569

    /// A run of digits or of letters, and the last character before it that is no space.
    private struct Token {
        var text: String
        var number: Int?
        var separator: Character?
    }

    init?(_ text: String) {
        if let instant = Self.instant(number: text) {
            dayFirst = instant.seconds / Self.secondsPerDay
            monthFirst = dayFirst
            seconds = instant.seconds % Self.secondsPerDay
            isLocal = instant.isLocal
            return
        }
        var tokens = Self.tokens(of: text)[...]
        guard readDate(&tokens), readTime(&tokens), tokens.isEmpty else { return nil }
    }

    private static func instant(number text: String) -> (seconds: Int, isLocal: Bool)? {
        // With an exponent, a spreadsheet has rounded the time to weeks.
        guard let number = Double(text), !text.lowercased().contains("e"), number > 0, number < 1e15 else { return nil }
        if let seconds = [Int(number), Int(number / 1000)].first(where: unixSeconds.contains) {
            return (seconds, false)
        }
        guard spreadsheetDays.contains(number) else { return nil }
        return (Int(((number - spreadsheetEpoch) * Double(secondsPerDay)).rounded()), number != number.rounded())
    }

    private static func tokens(of text: String) -> [Token] {
        var tokens: [Token] = []
        var run: [UInt8] = []
        var separator: Character?
        func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }
        for byte in (text.lowercased() + " ").utf8 {
            let isLetter = byte >= 0x61 && byte <= 0x7A
            let isPart = isLetter || isDigit(byte)
            if let last = run.last, !isPart || isDigit(last) != isDigit(byte) {
                let word = String(decoding: run, as: UTF8.self)
                tokens.append(Token(text: word, number: run.count < 10 ? Int(word) : nil, separator: separator))
                (run, separator) = ([], nil)
            }
            if isPart { run.append(byte) } else if byte > 0x20, byte < 0x80 { separator = Character(.init(byte)) }
        }
        return tokens
    }

    private mutating func readDate(_ tokens: inout ArraySlice<Token>) -> Bool {
        func month(_ token: Token) -> Int? { Self.months.firstIndex(where: token.text.hasPrefix).map { $0 + 1 } }
        // A weekday.
        if let first = tokens.first, first.number == nil, month(first) == nil { tokens.removeFirst() }
        if let first = tokens.first, first.text.count == 8, let number = first.number {
            tokens.removeFirst()
            return set(Self.days(number / 10_000, number / 100 % 100, number % 100))
        }
        guard tokens.count >= 3 else { return false }
        let (first, second, third) = (tokens.removeFirst(), tokens.removeFirst(), tokens.removeFirst())
        guard let last = third.number else { return false }
        if first.text.count == 4, let year = first.number {
            return set(Self.days(year, second.number ?? month(second), last))
        }
        let year = third.text.count == 2 ? 2000 + last : last
        if let month = month(first) { return set(Self.days(year, month, second.number)) }
        if let month = month(second) { return set(Self.days(year, month, first.number)) }
        dayFirst = Self.days(year, second.number, first.number)
        monthFirst = Self.days(year, first.number, second.number)
        return dayFirst != nil || monthFirst != nil
    }

    private mutating func set(_ days: Int?) -> Bool {
        (dayFirst, monthFirst) = (days, days)
        return days != nil
    }

    private static func days(_ year: Int, _ month: Int?, _ day: Int?) -> Int? {
        guard let month, let day, (2000..<2100).contains(year) else { return nil }
        return CivilDate("\(year)-\(month < 10 ? "0" : "")\(month)-\(day < 10 ? "0" : "")\(day)")?.days
    }

    private mutating func readTime(_ tokens: inout ArraySlice<Token>) -> Bool {
        func take(after separators: String) -> Token? {
            guard let next = tokens.first, next.number != nil, next.separator.map(separators.contains) == true
            else { return nil }
            return tokens.removeFirst()
        }
        func take(word words: String...) -> String? {
            tokens.first.map { words.contains($0.text) } == true ? tokens.removeFirst().text : nil
        }
        if tokens.isEmpty { return true }
        _ = take(word: "t", "at")
        guard var hour = tokens.popFirst()?.number, let minute = take(after: ":")?.number else { return false }
        let second = take(after: ":")?.number ?? 0
        _ = take(after: ".,")
        if let half = take(word: "am", "pm") { hour = hour % 12 + (half == "pm" ? 12 : 0) }
        guard hour <= 24, minute < 60, second <= 60 else { return false }
        seconds = hour * 3600 + minute * 60 + second
        isLocal = take(word: "z", "utc", "gmt") == nil
        if let offset = take(after: "+-"), let number = offset.number {
            let minutes = offset.text.count > 2 ? number / 100 * 60 + number % 100 : number * 60
            seconds -= (offset.separator == "-" ? -60 : 60) * (minutes + (take(after: ":")?.number ?? 0))
            isLocal = false
        } else if isLocal, tokens.count == 1, tokens.first?.number == nil {
            // The name of a zone, such as CET.
            tokens.removeFirst()
        }
        return true
    }
}

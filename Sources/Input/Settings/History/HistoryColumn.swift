import SavedText
import SystemModel

/// The meaning of a column of a history file, from its heading.
enum HistoryColumn: Hashable {
    case time, shard, hour, hourlyRequests
    /// Samples, or a day's peak.
    case values(LoadHistory.Metric)
    case usual(LoadHistory.Metric)

    /// The heading in a saved history.
    var heading: String {
        switch self {
        case .time: "date"
        case .shard: "shard"
        case .hour: "hour"
        case .hourlyRequests: "hourly_requests"
        case .values(let metric): metric.rawValue
        case .usual(let metric): "\(metric.rawValue)_usual"
        }
    }

    static let saved: [HistoryColumn] =
        [.time, .shard] + LoadHistory.Metric.allCases.flatMap { [.values($0), .usual($0)] } + [.hour, .hourlyRequests]

    /// The metrics whose meaning is clear in an export. Its connections or CPU may be a sum, a mean or a maximum.
    private static let exported: [LoadHistory.Metric] = [.memory, .keys, .reads, .writes, .evictions, .maxMemory]
    private static let unrelatedWords: Set<String> = [
        "rss", "fragmentation", "hit", "hits", "miss", "misses", "latency", "duration", "ratio", "percent", "expiring",
        "expired", "expires", "free", "freeable", "available", "errors",
    ]

    /// - Parameter isSaved: whether the file has a column `shard`, as a saved history does.
    init?(heading: String, isSaved: Bool) {
        let words = Self.words(of: heading)
        let joined = words.joined()
        if let column = Self.saved.first(where: { $0.heading.lowercased().filter(\.isLetter) == joined }) {
            if case .values(let metric) = column, !isSaved, !Self.exported.contains(metric) { return nil }
            self = column
        } else if let metric = Self.metric(Set(words)), !heading.contains("%") {
            self = .values(metric)
        } else if ["time", "timestamp", "date", "datetime", "day"].contains(words.first ?? "") {
            self = .time
        } else {
            return nil
        }
    }

    /// The problem with a heading whose values would be misread; nil if it has none.
    static func problem(ofHeading heading: String) -> (why: String, instead: String)? {
        let words: [String] = words(of: heading)
        let name: String = heading.replacing(/\{[^}]*\}/, with: "")
        let namesServer: Bool = name.contains(/[A-Za-z0-9]-\d{1,4}(?![\w-])|\d+\.\d+\.\d+\.\d+|\w:\d{4}/)
        let isSum: Bool = words.contains("sum") || words.contains("total")
        if ["pod=\"", "instance=\""].contains(where: heading.contains) || (namesServer && !isSum) {
            return ("it is the series of one server", oneSeries)
        }
        if heading.contains("redis_"), heading.contains("_total"), !heading.contains("rate(") {
            return ("it is a counter", "export its rate()")
        }
        let isCount: Bool = words.contains("cmds") || heading.contains("increase(")
        guard isCount, !heading.lowercased().contains(/(\/|per )(s|sec|second|min|minute|hour|day)$/) else {
            return nil
        }
        return (
            "it counts the commands of a period that the file does not state",
            "end the heading with \"per second\", \"per minute\" or \"per hour\""
        )
    }

    static let oneSeries: String =
        "export one series for the whole cluster, the sum of its masters, with a heading such as memory; see rehearse "
        + "man measuring"

    private static func metric(_ words: Set<String>) -> LoadHistory.Metric? {
        func has(_ any: String...) -> Bool { !words.isDisjoint(with: any) }
        guard words.isDisjoint(with: unrelatedWords) else { return nil }
        if has("evicted", "evictions") { return .evictions }
        if has("memory", "mem", "maxmemory") || words.isSuperset(of: ["bytes", "used"]) {
            return has("max", "maxmemory", "limit") && !has("used") ? .maxMemory : .memory
        }
        if has("bytes") { return nil }
        switch (has("read", "reads", "get", "gets"), has("write", "writes", "set", "sets")) {
        case (true, false): return .reads
        case (false, true): return .writes
        case (true, true): return nil
        case (false, false): return has("keys", "key", "items") ? .keys : nil
        }
    }

    /// The words of `redis_db_keys`, `Used memory (MiB)` or `CurrItems`, in lower case.
    static func words(of heading: String) -> [String] {
        var heading = heading
        if heading.contains("{") {
            // A label's value may be any word. Only the metric's name and the command say what a series is.
            let kept = heading.matches(of: /(?:__name__|\bcmd)=~?"([^"]*)"/).map { " \($0.1)" }
            heading = heading.replacing(/\{[^}]*\}/, with: "") + kept.joined()
        }
        var spaced = ""
        for (previous, character) in zip(" " + heading, heading) {
            // The B of MiB begins no word.
            if previous.isLowercase, character.isUppercase, !(character == "B" && "ik".contains(previous)) {
                spaced.append(" ")
            }
            spaced.append(character)
        }
        return spaced.lowercased().split { !$0.isLetter }.map(String.init)
    }
}

/// Reads the numbers of a history file, with the units that Grafana adds: `1.5 GiB`, `2.3 Mil`, `4.1K ops/s`.
struct HistoryNumbers {
    /// Nil if no number of the file shows it.
    private let decimalSeparator: Character?
    private let hasSemicolons: Bool

    private static let blanks: Set<String> = [
        "", "-", "--", "\u{2013}", "\u{2014}", "null", "nan", "n/a", "#n/a", "na", "none", "undefined", "no data",
    ]
    private static let bytes: [String: Double] = [
        "b": 1, "bytes": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "kib": 0x1p10, "mib": 0x1p20, "gib": 0x1p30,
        "tib": 0x1p40,
    ]
    private static let multiples: [String: Double] = [
        "": 1, "k": 1e3, "K": 1e3, "M": 1e6, "Mil": 1e6, "G": 1e9, "B": 1e9, "Bil": 1e9,
    ]
    private static let rates: [(suffix: String, seconds: Double)] =
        ["ops", "req", "reads", "writes", "rd", "wr", "c", ""].flatMap {
            [("\($0)/s", 1), ("\($0)/sec", 1), ("\($0)/m", 60), ("\($0)/min", 60)]
        } + [("ops", 1), ("rps", 1), ("qps", 1)]

    init(of texts: some Sequence<String>, hasSemicolons: Bool) {
        self.hasSemicolons = hasSemicolons
        decimalSeparator = texts.lazy.compactMap(Self.decimalSeparator).first
    }

    static func isBlank(_ text: String) -> Bool { text.first?.isNumber != true && blanks.contains(text.lowercased()) }

    private static func split(_ text: String) -> (number: String, unit: String) {
        let number = Double(text) != nil ? text[...] : text.prefix { !$0.isLetter && $0 != "/" }
        return (number.trimmed, text[number.endIndex...].trimmed)
    }

    /// The decimal separator, if this number leaves no doubt about it.
    private static func decimalSeparator(of text: String) -> Character? {
        guard Int(text) == nil else { return nil }
        let number = split(text).number
        let separators = number.filter { $0 == "." || $0 == "," }
        guard let last = separators.last else { return nil }
        if separators.count > 1 { return separators.first == last ? (last == "." ? "," : ".") : last }
        let parts = number.split(separator: last, omittingEmptySubsequences: false)
        return parts[1].count == 3 && (1...3).contains(parts[0].count) && parts[0] != "0" ? nil : last
    }

    /// The factor of a unit in a heading, such as `memory (MiB)` or `writes per minute`.
    static func scale(ofHeading heading: String) -> Double {
        let words = HistoryColumn.words(of: heading)
        let counts: [String: Double] = ["thousands": 1e3, "millions": 1e6]
        let factor = words.compactMap { bytes[$0] ?? counts[$0] }.max() ?? 1
        let periods: [String: Double] = ["min": 60, "minute": 60, "hour": 3600, "day": 86_400]
        let period = periods.first {
            heading.lowercased().hasSuffix("/\($0.key)") || words.suffix(2) == ["per", $0.key]
        }
        return factor / (period?.value ?? 1)
    }

    /// - Parameter scale: the factor for a number without a unit.
    func value(_ text: String, isBytes: Bool, scale: Double, at location: InputLocation) throws(Diagnostic) -> Double {
        if let whole = Int(text), whole >= 0 { return Double(whole) * scale }
        if decimalSeparator == ".", let plain = Double(text), plain >= 0, plain < 1e18 { return plain * scale }
        func refusal(_ why: String, _ instead: String) -> Diagnostic {
            Diagnostic(at: location, "the value \(YAMLNode.shortened(text))", why, instead: instead)
        }
        let raw = "export the data again with \"Formatted data\" turned off"
        var (number, unit) = Self.split(text)
        let ownSeparator = Self.decimalSeparator(of: number)
        if let separator = decimalSeparator {
            guard ownSeparator ?? separator == separator else {
                throw refusal("other numbers have \"\(separator)\" as their decimal separator", raw)
            }
            number = String(number.filter { $0 != (separator == "." ? "," : ".") }.map { $0 == "," ? "." : $0 })
        } else if number.contains(",") || (hasSemicolons && number.contains(".")) {
            throw refusal("its separator may be a thousands or a decimal separator", raw)
        }
        guard let value = try? NumberText.value(number), (0..<1e18).contains(value) else {
            throw refusal("expected a number of at least 0", "correct it, or leave the cell empty")
        }
        if unit.isEmpty { return value * scale }
        let rate = Self.rates.first { unit.hasSuffix($0.suffix) }
        unit = unit.dropLast(rate?.suffix.count ?? 0).trimmed
        guard let factor = isBytes ? Self.bytes[unit.lowercased()] : Self.multiples[unit] else {
            throw refusal("its unit is unknown, or does not fit the column", raw)
        }
        return value * factor / (rate?.seconds ?? 1)
    }
}

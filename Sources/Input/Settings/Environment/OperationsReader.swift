import DiscreteEvent
import InputFields
import SavedText
import SystemModel

/// Reads the `rates` and `operations` sections of an environment, which only forecasts over a year and upgrades use.
struct OperationsReader {
    private(set) var operations = Operations()
    private let log: DiagnosticLog

    /// One event an hour, in events per year. A higher rate leaves a worker no time to recover in between.
    private static let highestRate = 8766.0
    /// Two hours, in nanoseconds. The steps of an upgrade are simulated second by second, so they can't be longer.
    private static let maxStepDuration: Int64 = 7_200_000_000_000
    private static let periodsPerYear: [String: Double] = [
        "year": 1, "yr": 1, "y": 1, "quarter": 4, "month": 12, "mo": 12, "week": 365.25 / 7, "day": 365.25,
        "d": 365.25, "hour": 8766, "h": 8766,
    ]

    init(_ spec: Fields) {
        log = spec.log
        if let rates = spec.section("rates", "the rates section") {
            for cause in EventRate.Cause.allCases {
                operations.rates[cause] = rates.take(cause.rawValue).flatMap { rate($0, "rates.\(cause.rawValue)") }
            }
            rates.finish()
        }
        if let fields = spec.section("operations", "the operations section") {
            read(fields)
            fields.finish()
        }
    }

    private mutating func read(_ fields: Fields) {
        let distributions: [(String, WritableKeyPath<Operations, Distribution>)] = [
            ("repairTime", \.repairTime), ("zoneRepairTime", \.zoneRepairTime), ("responseTime", \.responseTime),
        ]
        for (key, setting) in distributions {
            let reader = DistributionReader(noun: "operations.\(key)", log: log)
            guard let reading = fields.take(key).flatMap(reader.read) else { continue }
            operations[keyPath: setting] = reading.distribution
            operations.stated.insert(key)
        }
        if let time = duration(fields, "upgradeTime") { operations.upgradeTime = time }
        if let time = duration(fields, "upgradePause") { operations.upgradePause = time }
        operations.upgradeAtOnce = fields.count("upgradeAtOnce", in: 1...5000)
        operations.spotNotice = duration(fields, "spotNotice")
        operations.upgradeStrategy = fields.choice("upgradeStrategy", UpgradeStrategy.self)
        operations.failoverFirst = fields.boolean("failoverFirst") ?? false
        operations.stated.formUnion(
            ["upgradeStrategy", "upgradeAtOnce", "failoverFirst"].filter { fields.take($0) != nil })
        operations.failback = duration(fields, "failbackAfter", upTo: .max).map {
            FailbackJob(quietTime: $0, interval: FailbackJob.advised.interval)
        }
    }

    /// Reads a duration in nanoseconds, and records that the file states it. Nil if it is omitted or invalid.
    private mutating func duration(
        _ fields: Fields, _ key: String, upTo limit: Int64 = OperationsReader.maxStepDuration
    ) -> Int64? {
        guard let node = fields.take(key), let time = Scalars.duration(node, "operations.\(key)", log) else {
            return nil
        }
        guard time <= limit else {
            log.error(
                at: node.location, "\(node.displayName) as operations.\(key)",
                "the longest that can be simulated is 2h",
                instead: "write 2h or less")
            return nil
        }
        operations.stated.insert(key)
        return time
    }

    /// `0.76/year`, or `{value: 0.76/year, low: 0.2/year, high: 3/year, source: ...}`.
    private func rate(_ node: YAMLNode, _ path: String) -> EventRate? {
        var origin = node.location.fileAndLine
        if case .option = node.location { origin = "--set" }
        guard node.entries != nil else {
            return perYear(node, path).map { EventRate($0, low: $0, high: $0, .stated, source: origin) }
        }
        guard let fields = Fields(node, path, log) else { return nil }
        let value = fields.require("value", "a value is required", instead: "add value: 1/year")
            .flatMap { perYear($0, path) }
        let low = fields.take("low").flatMap { perYear($0, "\(path).low") }
        let high = fields.take("high").flatMap { perYear($0, "\(path).high") }
        let source = fields.text("source")
        fields.finish()
        guard let value else { return nil }
        guard (low ?? value) <= value, value <= (high ?? value) else {
            log.error(
                at: node.location, "\(path) is outside its range", "the value must lie between low and high",
                instead: "change one of the three")
            return nil
        }
        return EventRate(value, low: low ?? value, high: high ?? value, .stated, source: source ?? origin)
    }

    private func perYear(_ node: YAMLNode, _ path: String) -> Double? {
        guard let rate = node.text.flatMap(Self.perYear) else {
            log.error(
                at: node.location, "\(node.displayName) as \(path)",
                "a rate is a number of events per year, month, week or day",
                instead: "write 0.76/year, 1/month or 0")
            return nil
        }
        guard rate <= Self.highestRate else {
            log.error(
                at: node.location, "\(node.displayName) as \(path)", "more than one event an hour can't be simulated",
                instead: "write 24/day or less")
            return nil
        }
        return rate
    }

    /// `1/month`, `1 per month`, `1/21d`; only zero needs no period.
    private static func perYear(_ text: String) -> Double? {
        let normalized = text.lowercased().replacing(" per ", with: "/")
        let parts = normalized.split(separator: "/", omittingEmptySubsequences: false).map { $0.trimmed }
        if parts == ["never"] { return 0 }
        guard let eventCount = try? NumberText.value(parts[0]), eventCount >= 0 else { return nil }
        if parts.count == 1, eventCount == 0 { return 0 }
        guard parts.count == 2 else { return nil }
        let periodLengthText = parts[1].prefix { !$0.isLetter }.trimmed
        let unit = String(parts[1].drop { !$0.isLetter })
        let singular = unit.hasSuffix("s") ? String(unit.dropLast()) : unit
        guard let unitsPerYear = periodsPerYear[unit] ?? periodsPerYear[singular],
            let periodLength = periodLengthText.isEmpty ? 1 : try? NumberText.value(periodLengthText), periodLength > 0
        else { return nil }
        return eventCount * unitsPerYear / periodLength
    }
}

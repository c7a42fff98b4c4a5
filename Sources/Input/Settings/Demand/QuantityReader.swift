import InputFields
import SavedText
import SystemModel

/// Reads the settings of one section of a workload, and records the source of each. A setting is a single value or
/// `{value: ..., source: ...}`; a setting that grows also has `growth`.
package struct QuantityReader {
    /// Nil if the file omits the section, so that every setting has its default.
    let fields: Fields?
    /// The prefix of a setting's name in listings: `server.`, or empty.
    let prefix: String
    let log: DiagnosticLog
    private(set) var provenance: [Environment.Provenance] = []

    init(_ fields: Fields?, prefix: String, log: DiagnosticLog) {
        self.fields = fields
        self.prefix = prefix
        self.log = log
    }

    /// Reads a number. An omitted setting gets the default `standard`, whose source is `origin`.
    ///
    /// `expected` describes a valid value, for error messages.
    mutating func quantity(
        _ key: String, _ parse: (String) -> Double?, _ expected: String, standard: Double, origin: String,
        in unit: QuantityUnit = .plain
    ) -> Double {
        if let value = optional(key, parse, expected) { return value }
        provenance.append(.init(path: prefix + key, value: unit.text(standard), source: origin))
        return standard
    }

    /// Reads a number without a default; nil if it is omitted, or invalid, which is logged.
    mutating func optional(_ key: String, _ parse: (String) -> Double?, _ expected: String) -> Double? {
        guard let node = fields?.take(key) else { return nil }
        guard let parts = parts(of: node, key) else { return nil }
        return parsed(parts, key, parse, expected)
    }

    /// Reads a number that may have a `growth`. An omitted one is 0.
    mutating func amount(
        _ key: String, _ parse: (String) -> Double?, isRequired: Bool = false,
        _ expected: String = "a number from 0 to 10^12, such as 200000 or 1.5M"
    ) -> Demand.Amount {
        guard let node = fields?.take(key) else {
            if isRequired, let fields {
                log.error(
                    at: fields.node.location, "no \"\(key)\" in \(fields.noun)", "it is required for sizing",
                    instead: "add \(key): {value: 100000, source: guess}")
            }
            provenance.append(.init(path: prefix + key, value: "0", source: "default"))
            return Demand.Amount(0)
        }
        guard let parts = parts(of: node, key, allowsGrowth: true),
            let value = parsed(parts, key, parse, expected)
        else { return Demand.Amount(0) }
        guard let growth = parts.growth else { return Demand.Amount(value) }
        guard let rate = growth.text.flatMap(UnitText.growth) else {
            log.error(
                at: growth.location, "\(growth.displayName) as a growth",
                "it must be a percentage or a number per day, week, month or year",
                instead: "write 5%/month, 40%/year or 2000/month")
            return Demand.Amount(value)
        }
        return Demand.Amount(value, growth: rate)
    }

    /// A size, or a distribution of sizes.
    mutating func sizes(_ key: String, standard: ByteSizes) -> ByteSizes {
        guard let node = fields?.take(key) else {
            provenance.append(.init(path: prefix + key, value: standard.text, source: "default"))
            return standard
        }
        guard let reading = ByteSizesReader(noun: prefix + key, log: log).read(node) else { return standard }
        let source = Self.source(of: node["value"] ?? node, stated: reading.source)
        provenance.append(.init(path: prefix + key, value: reading.sizes.text, source: source))
        return reading.sizes
    }

    mutating func flag(_ key: String, standard: Bool, origin: String) -> Bool {
        guard let node = fields?.take(key) else {
            provenance.append(.init(path: prefix + key, value: "\(standard)", source: origin))
            return standard
        }
        guard let parts = parts(of: node, key), let value = Scalars.boolean(parts.value, key, log) else {
            return standard
        }
        provenance.append(.init(path: prefix + key, value: "\(value)", source: parts.source))
        return value
    }

    /// Reports the section's unknown keys, and returns the sources of its settings.
    mutating func finish() -> [Environment.Provenance] {
        fields?.finish()
        return provenance
    }

    // MARK: Parts

    package static let missingSource = "guess (the file names no source)"

    private struct Parts {
        var value: YAMLNode
        var source: String
        var growth: YAMLNode?
    }

    private static func source(of value: YAMLNode, stated: String?) -> String {
        if case .option = value.location { return "--set" }
        return stated ?? missingSource
    }

    private func parts(of node: YAMLNode, _ key: String, allowsGrowth: Bool = false) -> Parts? {
        guard node.entries != nil else {
            return Parts(value: node, source: Self.source(of: node, stated: nil))
        }
        guard let settingFields = Fields(node, prefix + key, log) else { return nil }
        let source = settingFields.text("source")
        let growth = allowsGrowth ? settingFields.take("growth") : nil
        let value = settingFields.require("value", "a value is required", instead: "add value: ...")
        settingFields.finish()
        return value.map {
            Parts(value: $0, source: Self.source(of: $0, stated: source), growth: growth)
        }
    }

    private mutating func parsed(
        _ parts: Parts, _ key: String, _ parse: (String) -> Double?, _ expected: String
    ) -> Double? {
        guard let text = parts.value.text, let value = parse(text) else {
            if let text = parts.value.text, let (asThousands, asDecimal) = UnitText.thousandsOrDecimals(text) {
                log.error(
                    at: parts.value.location, "\(parts.value.displayName) as \(prefix)\(key)",
                    "the point may be a thousands or a decimal separator",
                    instead: "write \(asThousands) or \(asDecimal)")
                return nil
            }
            // If the number would be valid with a unit of size, then only the unit is missing.
            if let text = parts.value.text, let number = NumberText.whole(text), number > 0,
                parse("\(number)GiB") != nil
            {
                log.error(
                    at: parts.value.location, "\(parts.value.displayName) as \(prefix)\(key)", "a size needs its unit",
                    instead: "write \(number)GiB, or use another unit")
                return nil
            }
            log.error(
                at: parts.value.location, "\(parts.value.displayName) as \(prefix)\(key)", "\(expected) is needed",
                instead: "use that format")
            return nil
        }
        let growth = parts.growth?.text.map { ", growing \($0)" } ?? ""
        provenance.append(.init(path: prefix + key, value: text + growth, source: parts.source))
        return value
    }
}

import ModelFile
import RedisCluster
import SavedText
import SystemModel
import Wording

/// Turns the value of a directive or another key of `--set` into one that `ModelReader` takes. It resolves relative
/// amounts (`maxmemory=2x`) and units that the key lacks (`repl-timeout=2min`).
struct KeySetting {
    let key: String
    /// The cluster before the change, to which relative amounts refer.
    let today: LoadedModel

    /// The directives that count seconds.
    private static let directivesInSeconds: Set<String> = [
        "repl-timeout", "repl-ping-replica-period", "repl-backlog-ttl", "repl-diskless-sync-delay", "shutdown-timeout",
        "min-replicas-max-lag", "tcp-keepalive",
    ]

    /// Whether `ModelReader` would not take a value as it is. A number such as `+5` and a growth such as `+5%` only
    /// look relative, and need no translation.
    static func needsTranslation(_ key: String, _ value: String) -> Bool {
        if key.hasPrefix("scenario.") || Double(value) != nil { return false }
        guard let directive = RedisDirective.named(key) else {
            if RelativeAmount(value) != nil, !["demand.growth", "demand.peak"].contains(key) { return true }
            // The files write minutes as `min`, not `m`.
            return value.hasSuffix("m") && key.hasPrefix("environment.") && AmountUnit.duration.parse(value) != nil
        }
        let isAccepted = Engine.allCases.contains { (try? directive.value(of: [value], for: $0.version)) != nil }
        let unit: AmountUnit = directivesInSeconds.contains(key) || key == "cluster-node-timeout" ? .duration : .bytes
        let hasUnit = value.last?.isLetter == true && unit.parse(value) != nil
        return !isAccepted && (hasUnit || RelativeAmount(value) != nil)
    }

    /// Translates the value that the user typed.
    func setting(_ written: String) throws(SettingError) -> Setting {
        if let directive = RedisDirective.named(key) { return try setting(of: directive, written) }
        if let amount = demandAmount {
            let value = try number(written, today: amount.value > 0 ? amount.value : nil, parse: amount.unit.parse)
            return makeSetting(
                amount.unit.text(value), before: amount.unit.phrase(amount.value), amount.unit.phrase(value))
        }
        let before = statedValue
        var value = written
        if key == "demand.growth" {
            value = written.trimmingPrefix("+") + (written.contains("/") ? "" : "/month")
        } else if key == "demand.peak" {
            // The peak is a multiple of the normal load, not of an earlier peak.
            if case .factor(let factor) = RelativeAmount(written) { value = "\(Digits.shortest(factor, 4))x" }
        } else if let relative = RelativeAmount(written) {
            value = try scaled(before, by: relative)
        } else if key.hasPrefix("environment.") || ["demand.lifetime", "demand.peakFor"].contains(key),
            written.hasSuffix("m")
        {
            value = AmountUnit.duration.parse(written).map(AmountUnit.duration.text) ?? written
        } else if Int(written) != nil, before?.wholeMatch(of: /\d+s/) != nil {
            // The current value is in seconds, so a bare number is too.
            value += "s"
        }
        return makeSetting(value, before: before, value)
    }

    /// `value` is for `ModelReader`. `before` and `after` are the old and the new value for display.
    private func makeSetting(_ value: String, before: String?, _ after: String) -> Setting {
        Setting(name: .key(key), value: value, label: key, before: before, after: after)
    }

    /// Parses an absolute amount, or applies a relative one to `today`, which is nil if the input has no value.
    private func number(_ written: String, today: Double?, parse: (String) -> Double?) throws(SettingError) -> Double {
        let example = key == "maxmemory" ? "1gb" : Digits.fixed(2 * (today ?? 500), 0)
        let correction = ["\(key)=\(example)"]
        var value = parse(written)
        if let relative = RelativeAmount(written) {
            guard let today else {
                throw SettingError("the input does not set \(key), so give an amount", correction: correction)
            }
            value = relative.applied(to: today, parse: parse)
        }
        guard let value else { throw SettingError("\(key) takes an amount of 0 or more", correction: correction) }
        return value
    }

    // MARK: Directives

    private func setting(of directive: RedisDirective, _ written: String) throws(SettingError) -> Setting {
        guard !directive.isSecret else {
            throw SettingError("passwords are not simulated, and don't belong on a command line")
        }
        let version = today.model.engine.version
        // The directive's canonical form of a value; nil if this version rejects the value.
        func normalised(_ text: String) -> String? { try? directive.value(of: [text], for: version) }
        let before = today.value(of: directive)
        let isSize = normalised("1gb") == "\(1 << 30)"
        var value = written
        // A minus sign is a decrease unless the directive takes negative values.
        let isStep = written.hasPrefix("+") || (written.hasPrefix("-") && normalised(written) == nil)
        if Self.needsTranslation(key, written) || isStep {
            let current = before.flatMap(normalised).flatMap { Double($0) }
            // A size of 0 means no limit, which can't be scaled.
            let amount = try number(written, today: isSize && current == 0 ? nil : current) { text in
                if let accepted = normalised(text) { return Double(accepted) }
                if Self.directivesInSeconds.contains(key) { return AmountUnit.duration.parse(text).map { $0 / 1e9 } }
                return isSize ? AmountUnit.bytes.parse(text) : nil
            }
            value = Digits.fixed(amount, 0)
        } else if normalised(written) == nil, let isOn = Names.boolean(written) {
            // Some directives, such as `save`, are turned off with an empty value.
            let spellings = isOn ? ["yes"] : ["no", ""]
            value = spellings.first { normalised($0) != nil } ?? written
        }
        func phrase(_ text: String) -> String {
            guard isSize, let bytes = normalised(text).flatMap({ Double($0) }) else {
                return text.isEmpty ? "\"\"" : text
            }
            return bytes == 0 ? "0" : AmountUnit.bytes.phrase(bytes)
        }
        return makeSetting(value, before: before.map(phrase), phrase(value))
    }

    // MARK: The workload and the environment

    /// The current value of a key that is a workload count or rate; nil for other keys.
    private var demandAmount: (value: Double, unit: AmountUnit)? {
        let demand = today.model.workload?.demand.atNormalLoad ?? Demand()
        return switch key {
        case "demand.keys": (demand.keys.value, .count)
        case "demand.connections": (demand.connections.value, .count)
        case "demand.reads": (demand.reads.value, .rate)
        case "demand.writes": (demand.writes.value, .rate)
        case "demand.newKeys": (demand.newKeys.value, .rate)
        default: nil
        }
    }

    /// The current value of a workload or environment key, as text; nil if the input has none.
    private var statedValue: String? {
        let path = String(key.drop { $0 != "." }.dropFirst())
        if let cause = EventRate.Cause.allCases.first(where: { path == "rates.\($0.rawValue)" }) {
            return "\(Digits.shortest(today.model.rate(of: cause).value, 4))/year"
        }
        if key == "demand.growth", case .compound(let perMonth) = today.demand?.keys.growth {
            return "\(Digits.shortest(perMonth * 100, 2))%/month"
        }
        let lines = key.hasPrefix("demand.") ? today.demand?.provenance : today.model.environment.provenance
        return lines?.first { $0.path == path }?.value
    }

    /// Changes each duration of a distribution, or else the leading number.
    private func scaled(_ text: String?, by relative: RelativeAmount) throws(SettingError) -> String {
        guard let text else { throw SettingError("the input does not set \(key), so give an amount") }
        let failure = SettingError("that can't be applied to \(text)", correction: ["\(key)=\(text)"])
        let durations = text.matches(of: /[\d.]+ ?(?:ns|us|ms|s|min|h|d)\b/)
        let unit: AmountUnit = durations.isEmpty ? .count : .duration
        let parts = durations.isEmpty ? text.matches(of: /^[\d.]+/) : durations
        guard !parts.isEmpty else { throw failure }
        var result = text
        for part in parts.reversed() {
            guard let old = unit.parse(String(part.output)), let new = relative.applied(to: old, parse: unit.parse)
            else {
                throw failure
            }
            result.replaceSubrange(part.range, with: unit == .duration ? unit.text(new) : Digits.shortest(new, 4))
        }
        return result
    }
}

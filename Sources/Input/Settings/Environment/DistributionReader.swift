package import DiscreteEvent
import InputFields
package import SavedText

/// Reads a distribution of durations, with its source.
///
/// As a mapping (`{lognormal: {p50: 4ms, p99: 90ms}, source: ...}`), as text (`lognormal(p50 4ms, p99 90ms)`, which
/// `--set` takes too), or as one duration, which is a constant.
package struct DistributionReader {
    /// The kinds of distribution and their argument names, in positional order.
    private static let kinds: [(name: String, arguments: [String])] = [
        ("constant", ["value"]), ("uniform", ["min", "max"]), ("exponential", ["mean"]), ("lognormal", ["p50", "p99"]),
        ("gamma", ["mean", "cv"]), ("weibull", ["shape", "mean"]), ("quantiles", []),
    ]
    private static let example =
        "write 4ms, or lognormal(p50 4ms, p99 90ms), or {lognormal: {p50: 4ms, p99: 90ms}, source: guess}"

    struct Argument {
        var name: String
        var value: YAMLNode
    }

    package struct Reading {
        package var distribution: Distribution
        /// Nil if the file names no source.
        var source: String?
    }

    /// The longest duration that an environment may state, in ns: one day. No step of a failover takes that long, and
    /// sums of such durations are far from overflowing Int64.
    static let longest: Int64 = 86_400_000_000_000
    /// The limit for all but one sample in a million, in ns: 30 days.
    static let maxSample = 30.0 * 86_400e9

    /// The setting's name, for error messages.
    package let noun: String
    package let log: DiagnosticLog

    package init(noun: String, log: DiagnosticLog) {
        self.noun = noun
        self.log = log
    }

    package func read(_ node: YAMLNode) -> Reading? {
        if let text = node.text { return readText(text, node).map { Reading(distribution: $0) } }
        guard let fields = Fields(node, "\(noun), a distribution", log) else { return nil }
        let source = fields.text("source")
        let entry = fields.firstKey(among: Self.kinds.map(\.name))
        fields.finish()
        guard let entry else {
            if fields.keys.allSatisfy({ $0 == "source" }) { refuse(node, "it names no distribution") }
            return nil
        }
        guard fields.keys.filter({ $0 != "source" }).count == 1 else {
            refuse(node, "it names several distributions")
            return nil
        }
        guard let distribution = distribution(entry.key, arguments(of: entry), at: entry.value) else { return nil }
        return Reading(distribution: distribution, source: source)
    }

    private func arguments(of entry: YAMLNode.Entry) -> [Argument]? {
        if entry.key == "constant" { return [Argument(name: "value", value: entry.value)] }
        guard let entries = entry.value.entries else {
            refuse(entry.value, "\(entry.key) needs named arguments")
            return nil
        }
        return entries.map { Argument(name: $0.key.trimmed.lowercased(), value: $0.value) }
    }

    private func readText(_ text: String, _ node: YAMLNode) -> Distribution? {
        let text = text.trimmed
        guard let openParenthesis = text.firstIndex(of: "("), text.hasSuffix(")") else {
            return duration(node, noun).flatMap { validated(.constant($0), at: node) }
        }
        let kind = text[..<openParenthesis].trimmed.lowercased()
        let argumentsText = text[text.index(after: openParenthesis)...].dropLast()
        let positionalNames = Self.kinds.first { $0.name == kind }?.arguments ?? []
        let arguments = argumentsText.split(separator: ",").enumerated().map { index, part in
            let words = part.split { $0.isWhitespace || $0 == "=" || $0 == ":" }.map(String.init)
            // An argument name begins with a letter, so `4 ms` is unnamed.
            let isNamed = words.count > 1 && words[0].first?.isLetter == true
            let name = isNamed ? words[0].lowercased() : positionalNames.dropFirst(index).first ?? ""
            let value = YAMLNode(
                content: .scalar(words.dropFirst(isNamed ? 1 : 0).joined(separator: " "), .plain),
                location: node.location)
            return Argument(name: name, value: value)
        }
        return distribution(kind, arguments, at: node)
    }

    private func distribution(_ kind: String, _ given: [Argument]?, at node: YAMLNode) -> Distribution? {
        guard let given else { return nil }
        guard let signature = Self.kinds.first(where: { $0.name == kind }) else {
            refuse(
                node, "there is no distribution \"\(YAMLNode.shortened(kind))\"",
                Suggestion.sentence(for: kind, among: Self.kinds.map(\.name), noun: "distribution"))
            return nil
        }
        if kind == "quantiles" { return quantiles(given, at: node) }
        for (index, argument) in given.enumerated()
        where given[..<index].contains(where: { $0.name == argument.name }) {
            refuse(argument.value, "\(kind) has \(argument.name) twice", "write each argument once")
            return nil
        }
        for argument in given where !signature.arguments.contains(argument.name) {
            refuse(
                argument.value, "\(kind) has no argument \"\(YAMLNode.shortened(argument.name))\"",
                "use these arguments: \(signature.arguments.joined(separator: ", "))")
            return nil
        }
        var values: [Double] = []
        for name in signature.arguments {
            guard let argument = given.first(where: { $0.name == name }) else {
                refuse(node, "\(kind) needs \(signature.arguments.joined(separator: " and "))")
                return nil
            }
            guard let value = value(of: argument) else { return nil }
            values.append(value)
        }
        return form(kind, values).flatMap { validated($0, at: node) }
    }

    /// - Parameter values: the arguments, in the order that `kinds` lists them.
    private func form(_ kind: String, _ values: [Double]) -> Distribution.Form? {
        switch (kind, values.count) {
        case ("constant", 1): .constant(values[0])
        case ("uniform", 2): .uniform(low: values[0], high: values[1])
        case ("exponential", 1): .exponential(mean: values[0])
        case ("lognormal", 2): .lognormal(p50: values[0], p99: values[1])
        case ("gamma", 2): .gamma(mean: values[0], cv: values[1])
        case ("weibull", 2): .weibull(shape: values[0], mean: values[1])
        default: nil
        }
    }

    private func quantiles(_ given: [Argument], at node: YAMLNode) -> Distribution? {
        var points: [Distribution.Quantile] = []
        for argument in given {
            guard argument.name.first == "p", let percent = Double(argument.name.dropFirst()),
                (0...100).contains(percent)
            else {
                refuse(
                    argument.value, "\"\(YAMLNode.shortened(argument.name))\" is not a quantile",
                    "name quantiles from p0 to p100, such as p50 or p99.9")
                return nil
            }
            guard let value = duration(argument.value, "\(noun) \(argument.name)") else { return nil }
            points.append(Distribution.Quantile(p: percent / 100, value: value))
        }
        return validated(.quantiles(points), at: node)
    }

    /// Nanoseconds, or a plain number if the argument is a ratio.
    private func value(of argument: Argument) -> Double? {
        guard ["cv", "shape"].contains(argument.name) else {
            return duration(argument.value, "\(noun) \(argument.name)")
        }
        if let text = argument.value.text, let value = try? NumberText.value(text) { return value }
        refuse(argument.value, "\(argument.name) is a number without a unit", "write a number such as 1.5")
        return nil
    }

    /// Nanoseconds, at most a day.
    private func duration(_ node: YAMLNode, _ noun: String) -> Double? {
        guard let duration = Scalars.duration(node, noun, log) else { return nil }
        if duration <= Self.longest { return Double(duration) }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)", "a duration in the environment can't exceed 1 day",
            instead: "write 24h or less")
        return nil
    }

    /// Creates the distribution; nil, with an error logged, if its arguments are invalid or its tail is too long.
    private func validated(_ form: Distribution.Form, at node: YAMLNode) -> Distribution? {
        do {
            let distribution = try Distribution(form)
            if distribution.quantile(0.999999) <= Self.maxSample { return distribution }
            log.error(
                at: node.location, "\(noun): \(distribution)", "1 in a million samples would be longer than 30 days",
                instead: "write a distribution with a lighter tail")
            return nil
        } catch {
            log.error(
                at: node.location, "\(noun): \(error.what)", error.why,
                instead: "use arguments that are valid for the distribution")
            return nil
        }
    }

    private func refuse(_ node: YAMLNode, _ why: String, _ instead: String = Self.example) {
        log.error(at: node.location, "\(node.displayName) as \(noun)", why, instead: instead)
    }
}

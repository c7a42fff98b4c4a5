import Manifests
package import SavedText
import SystemModel

/// Finds the keys of a user's values that change nothing in a chart's rendering.
package struct UnusedValues {
    private struct Key {
        let path: [String]
        let location: InputLocation
        /// The chart's own values don't have it.
        let isUnknown: Bool
    }

    private let merged: Fragment
    private let defaults: YAMLNode
    /// The user's keys whose values differ from the chart's defaults.
    private let keys: [Key]

    /// Each key costs one or two runs of Helm, so only this many are tried, the unknown ones first.
    private static let maxKeys = 24

    /// - Parameters:
    ///   - layers: the user's values; later ones win.
    ///   - defaults: the chart's values.yaml.
    package init(_ layers: [YAMLNode], defaults: YAMLNode) {
        self.defaults = defaults
        merged = layers.filter { $0.entries != nil }.reduce(.map([])) { $0.overlaid(with: Fragment($1)) }
        var seen = Set<[String]>()
        let all = layers.reversed().flatMap { Self.keys(of: $0, defaults, below: []) }.filter {
            seen.insert($0.path).inserted
        }
        keys = (all.filter(\.isUnknown) + all.filter { !$0.isUnknown }).filter { [merged] key in
            guard let defaultValue = defaults.value(at: key.path) else { return true }
            return merged[at: key.path]?.isSame(as: Fragment(defaultValue)) == false
        }
    }

    /// Descends as far as the chart's own values have keys.
    private static func keys(of values: YAMLNode, _ defaults: YAMLNode, below parent: [String]) -> [Key] {
        (values.entries ?? []).flatMap { entry -> [Key] in
            let path = parent + [entry.key]
            let defaultValue = defaults[entry.key]
            guard let defaultValue, defaultValue.entries?.isEmpty == false, entry.value.entries != nil else {
                return [Key(path: path, location: entry.keyLocation, isUnknown: defaultValue == nil)]
            }
            return keys(of: entry.value, defaultValue, below: path)
        }
    }

    /// Renders the chart without each key in turn, and with another value. Warns if the result stays the same.
    ///
    /// - Parameter render: the chart with these values alone; nil if Helm refuses them.
    package func warnings(render: (String) -> String?) -> [Diagnostic] {
        func lines(_ values: Fragment) -> [Substring]? { render(Fragment.file(of: [values])).map(SourceFile.lines) }
        guard !keys.isEmpty, let first = lines(merged), let second = lines(merged), first.count == second.count else {
            return []
        }
        // Lines that differ between two renderings of the same values hold random passwords or certificates.
        let stable = first.indices.filter { first[$0] == second[$0] }
        func rendersTheSame(with value: Fragment?, at key: Key) -> Bool {
            var values: Fragment = merged
            values[at: key.path] = value
            guard let other = lines(values), other.count == first.count else { return false }
            return stable.allSatisfy { other[$0] == first[$0] }
        }
        return keys.prefix(Self.maxKeys).compactMap { key in
            guard rendersTheSame(with: nil, at: key) else { return nil }
            // The value may equal the one that a template falls back to.
            if let text = merged[at: key.path]?.text, !rendersTheSame(with: Self.value(unlike: text), at: key) {
                return nil
            }
            return Diagnostic(
                at: key.location,
                "\(YAMLNode.shortened(key.path.joined(separator: "."))) changes nothing in the rendered chart",
                key.isUnknown ? "the chart has no such key" : "the chart ignores it with these values",
                instead: likelyLocation(of: key).map { "did you mean \(PrintableText.line(of: $0))?" }
                    ?? "turn on the feature that uses it, or delete it")
        }
    }

    private static func value(unlike text: String) -> Fragment {
        if let isTrue = Bool(text) { return .plain("\(!isTrue)") }
        return Int32(text).map { .plain("\(Int($0) + 1)") } ?? .string(text + "x")
    }

    /// The chart's first key of the same name, or else a similar one beside it.
    private func likelyLocation(of key: Key) -> String? {
        guard key.isUnknown, let name = key.path.last else { return nil }
        var level: [(path: [String], node: YAMLNode)] = [([], defaults)]
        while !level.isEmpty {
            if let parent = level.first(where: { $0.node[name] != nil }) {
                return (parent.path + [name]).joined(separator: ".")
            }
            level = level.flatMap { path, node in (node.entries ?? []).map { (path + [$0.key], $0.value) } }
        }
        let siblings = defaults.value(at: key.path.dropLast())?.entries?.map(\.key) ?? []
        return Suggestion.nearest(to: name, among: siblings).map { (key.path.dropLast() + [$0]).joined(separator: ".") }
    }
}

extension YAMLNode {
    /// The text of a values file with this content.
    package var valuesText: String { Fragment.file(of: [Fragment(self)]) }
}

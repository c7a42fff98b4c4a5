import InputFields
import Manifests
package import SavedText

/// Applies `--set demand.PATH=VALUE` to the document of a workload.
extension DemandReader {
    /// `demand.growth` is applied last, so that it covers all amounts.
    package static func growthLast(_ overrides: [String]) -> [String] {
        let isGrowth = { (text: String) in text.hasPrefix("\(prefix)growth=") }
        return overrides.filter { !isGrowth($0) } + overrides.filter(isGrowth)
    }

    /// Applies the same growth to these settings, which may be plain values.
    private static func grow(_ names: [String], in root: YAMLNode, by growth: YAMLNode) -> YAMLNode {
        names.reduce(root) { root, name in
            guard let amount = root[alike: "spec"]?[alike: name] else { return root }
            let value = amount["value"] ?? amount
            let location = growth.location
            var entries = [
                YAMLNode.Entry(key: "value", keyLocation: location, value: value),
                YAMLNode.Entry(key: "growth", keyLocation: location, value: growth),
            ]
            if let source = amount["source"] {
                entries.append(YAMLNode.Entry(key: "source", keyLocation: location, value: source))
            }
            let grown = YAMLNode(content: .mapping(entries), location: amount.location)
            return root.replacing(["spec", name][...], by: grown) ?? root
        }
    }

    /// The document with one `--set demand.PATH=VALUE` applied.
    package static func apply(_ text: String, to root: YAMLNode, _ log: DiagnosticLog) -> YAMLNode {
        guard let equals = text.firstIndex(of: "=") else {
            log.error(
                at: .option(text), "no KEY=VALUE", "a key, an equals sign and a value are needed",
                instead: "write --set demand.keys=2M")
            return root
        }
        var path = text[..<equals].trimmed.dropFirst(prefix.count).split(separator: ".").map(String.init)
        let value = YAMLNode(
            content: .scalar(text[text.index(after: equals)...].trimmed, .plain), location: .option(text))
        if path == ["growth"] { return grow(growingAmounts, in: root, by: value) }
        if path.count == 2, path[1] == "growth", growingAmounts.contains(path[0]),
            root[alike: "spec"]?[alike: path[0]]?.text != nil
        {
            return grow([path[0]], in: root, by: value)
        }
        if path == ["valueSize"] {
            let size = YAMLNode.Entry(key: "size", keyLocation: value.location, value: value)
            let strings = YAMLNode(content: .mapping([size]), location: value.location)
            return root.replacing(
                ["spec", "values"], by: YAMLNode(content: .sequence([strings]), location: value.location)) ?? root
        }
        // The value of a setting changes; its growth stays.
        let existingSetting = path.reduce(root[alike: "spec"]) { $0?[alike: $1] }
        if existingSetting?["value"] != nil { path.append("value") }
        if let replaced = root.withoutQuantiles(besides: path).replacing((["spec"] + path)[...], by: value) {
            return replaced
        }
        log.error(
            at: .option(text), "the path \(path.joined(separator: "."))",
            "it goes through a value that is not a mapping",
            instead: "use the path of the value itself")
        return root
    }
}

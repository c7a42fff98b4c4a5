import InputFields
import Manifests
import SavedText

extension YAMLNode {
    /// The workload without its latency target, if `path` is that of another one. A target has only one quantile.
    func withoutQuantiles(besides path: [String]) -> YAMLNode {
        guard path.count == 3, path.starts(with: ["expect", "latency"]), path[2].first == "p",
            let latency = self[alike: "spec"]?[alike: "expect"]?[alike: "latency"], let entries = latency.entries
        else { return self }
        let others = YAMLNode(content: .mapping(entries.filter { $0.key.first != "p" }), location: latency.location)
        return replacing(["spec", "expect", "latency"], by: others) ?? self
    }
}

import InputFields
import Kubernetes
import SavedText
import Settings
import SystemModel

/// Reads a failure domain that a step targets as a whole: all workers of a zone, a rack, or any other topology label.
///
/// The forms are `zone: NAME`, `rack: NAME`, and the kubectl-style selector `topology: LABEL=VALUE`, which may also be
/// written as a mapping with `key` and `value`.
struct DomainReader {
    static let keys = ["zone", "rack", "topology"]

    let names: SystemNames
    let log: DiagnosticLog

    /// The domain's workers; nil, with an error logged, if the model has no such domain.
    func read(_ key: String, _ node: YAMLNode) -> Target? {
        guard key == "topology" else {
            return check(node, as: key).map { name in target(name, in: names.domains(key)) }
        }
        guard let (label, value) = selector(node) else { return nil }
        let domains = names.domains(label.text ?? "")
        if domains.isEmpty, names.isKubernetes {
            log.error(
                at: label.location, "no node has the label \(label.displayName)", "the step would affect no server",
                instead: Suggestion.sentence(for: label.text ?? "", among: names.labels, noun: "label"))
            return nil
        }
        return check(value, as: label.text ?? "").map { target($0, in: domains) }
    }

    /// A fraction of a domain's workers or hosts, in order. Bare hosts are ordered rack by rack.
    func part(of target: Target, _ share: YAMLNode) -> Target? {
        guard let value = share.text.flatMap(UnitText.share), value > 0 else {
            log.error(
                at: share.location, "\(share.displayName) as share", "a percentage of the failure domain is needed",
                instead: "write 50%")
            return nil
        }
        let workers = target.workers
        let count = Int((Double(workers.count) * value).rounded(.up))
        return .union(workers.prefix(count).map { .node($0) })
    }

    private func target(_ name: String, in domains: [SystemNames.TopologyDomain]) -> Target {
        .union(domains.first { $0.name == name }?.nodes.map { .node($0) } ?? [])
    }

    private func selector(_ node: YAMLNode) -> (label: YAMLNode, value: YAMLNode)? {
        if node.entries != nil {
            guard let fields = Fields(node, "topology", log) else { return nil }
            let label = fields.require(
                "key", "a topology needs a node label", instead: "add key: topology.kubernetes.io/zone")
            let value = fields.require("value", "it selects the failure domain", instead: "add value: NAME")
            fields.finish()
            return label.flatMap { label in value.map { (label, $0) } }
        }
        let parts = (node.text ?? "").split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2 else {
            log.error(
                at: node.location, "\(node.displayName) as topology", "a node label and its value are needed",
                instead: "write topology.kubernetes.io/rack=NAME")
            return nil
        }
        let texts = parts.map { YAMLNode(content: .scalar(String($0).trimmed, .plain), location: node.location) }
        return (texts[0], texts[1])
    }

    /// The name of a domain of the given kind: `zone`, `rack` or a label.
    @discardableResult
    func check(_ node: YAMLNode, as kind: String) -> String? {
        guard let name = Scalars.text(node, kind, log) else { return nil }
        let known = names.domains(kind).map(\.name)
        if known.contains(name) { return name }
        let label = kind == "zone" ? KubernetesNode.zoneKeys[0] : kind
        let shown = YAMLNode.shortened(name)
        guard !known.isEmpty else {
            log.error(
                at: node.location, "no \(kind) \(shown)",
                names.isKubernetes ? "no node has a label \(label)" : "the files don't say which \(kind) a host is in",
                instead: names.isKubernetes
                    ? "add it to the Nodes in kubernetes/, or write a step for each node" : HostTopology.advice(kind))
            return nil
        }
        // Users write "a" for a zone that the cloud calls "eu-central-1a".
        let suffixMatches = known.filter { $0.hasSuffix(name) && !name.isEmpty }
        log.error(
            at: node.location, "no \(kind) \(shown)", "the model has \(known.joined(separator: ", "))",
            instead: suffixMatches.count == 1
                ? "did you mean \"\(suffixMatches[0])\"?" : Suggestion.sentence(for: name, among: known, noun: kind))
        return nil
    }
}

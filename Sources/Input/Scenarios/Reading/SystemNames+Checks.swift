import InputFields
import SavedText

/// Checks the names in a scenario against those of the model.
extension SystemNames {
    func isNodeOfMaster(_ node: YAMLNode) -> Bool {
        node.text == Self.nodeOfMaster && !nodes.contains(Self.nodeOfMaster)
    }

    @discardableResult
    func checkPod(_ node: YAMLNode, _ log: DiagnosticLog) -> String? {
        guard let name = Scalars.text(node, "pod", log) else { return nil }
        if pods.contains(name) { return name }
        log.error(
            at: node.location, "no pod \(YAMLNode.shortened(name))",
            isKubernetes
                ? "the model has \(pods.first ?? "none") to \(pods.last ?? "none")"
                : "the model doesn't use Kubernetes",
            instead: isKubernetes
                ? Suggestion.sentence(for: name, among: pods, noun: "pod") : "write process: 0, or role: master")
        return nil
    }

    @discardableResult
    func checkNode(_ node: YAMLNode, _ log: DiagnosticLog) -> String? {
        guard let name = Scalars.text(node, "node", log) else { return nil }
        if nodes.contains(name) { return name }
        log.error(
            at: node.location, "no node \(YAMLNode.shortened(name))", "the model has \(nodes.joined(separator: ", "))",
            instead: Suggestion.sentence(for: name, among: nodes, noun: "node"))
        return nil
    }

    func process(_ node: YAMLNode, _ log: DiagnosticLog) -> Int? {
        Scalars.count(node, "process", in: 0...(processCount - 1), log)
    }
}

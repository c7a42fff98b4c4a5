import Kubernetes
import SavedText
import SystemModel

/// The names in a model that a scenario may use: pods, workers or hosts, and server numbers.
struct SystemNames {
    let pods: [String]
    /// Workers, or hosts of bare processes.
    let nodes: [String]
    /// The workers with their topology labels.
    let labelled: [KubernetesNode]
    /// The zones and racks of bare hosts.
    let hostPlaces: [FaultDomain]
    let processCount: Int
    let isKubernetes: Bool

    init(_ model: SystemModel) {
        processCount = model.shape.nodes
        switch model.deployment {
        case .processes(let deployment):
            pods = []
            nodes = deployment.hosts
            labelled = []
            hostPlaces = deployment.places
            isKubernetes = false
        case .kubernetes(let deployment):
            pods = deployment.roster.names
            nodes = deployment.objects.nodes.map(\.name)
            labelled = deployment.objects.nodes
            hostPlaces = []
            isKubernetes = true
        }
    }

    /// A special worker name that means the worker or host of a master, chosen at random in each run.
    static let nodeOfMaster = "with-master"

    func isNodeOfMaster(_ node: YAMLNode) -> Bool {
        node.text == Self.nodeOfMaster && !nodes.contains(Self.nodeOfMaster)
    }

    /// Workers that are cordoned from the start.
    var cordoned: [String] { labelled.filter(\.unschedulable).map(\.name) }

    @discardableResult
    func checkPod(_ node: YAMLNode, _ log: DiagnosticLog) -> String? {
        guard let name = Scalars.text(node, "pod", log) else { return nil }
        if pods.contains(name) { return name }
        log.error(
            at: node.place, "no pod \(YAMLNode.shortened(name))",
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
            at: node.place, "no node \(YAMLNode.shortened(name))", "the model has \(nodes.joined(separator: ", "))",
            instead: Suggestion.sentence(for: name, among: nodes, noun: "node"))
        return nil
    }

    func process(_ node: YAMLNode, _ log: DiagnosticLog) -> Int? {
        Scalars.count(node, "process", in: 0...(processCount - 1), log)
    }
}

import SavedText
import SystemModel

/// An operator's own pods or Deployment in the input.
struct OperatorInstallation {
    let release: OperatorRelease
    /// The location of its image; nil if the input does not show it.
    let location: InputLocation?
    /// It is assumed to run unless the input shows otherwise.
    let isRunning: Bool
    /// Nil if it is unknown, or if any of several replicas may hold the lease.
    let worker: String?

    /// - Parameter resource: one of its resources, or a reference to one.
    init(_ kind: OperatorResource.Kind, of resource: YAMLNode, among objects: [YAMLNode]) {
        func image(_ object: YAMLNode) -> YAMLNode? {
            let containers = (object["spec"]?["template"] ?? object)["spec"]?["containers"]?.elements ?? []
            return containers.compactMap { $0["image"] }.first {
                Self.nameAndTag($0).first?.hasSuffix(kind.imageName) == true
            }
        }
        func operatorObjects(_ kind: String) -> [YAMLNode] {
            objects.filter { $0["kind"]?.text == kind && image($0) != nil }
        }
        let pods = operatorObjects("Pod")
        let deployments = operatorObjects("Deployment")
        let ready = pods.filter { pod in
            let conditions = pod["status"]?["conditions"]?.elements ?? []
            return conditions.contains { $0["type"]?.text == "Ready" && $0["status"]?.text == "True" }
        }
        // The pods that are Ready show best which version is in charge.
        let images = ((ready.isEmpty ? pods : ready) + deployments).compactMap(image)
        let tags = Set(images.map { String(Self.nameAndTag($0).dropFirst().first ?? "untagged") }).sorted()
        // Several versions are joined as "A or B", which then counts as an unknown release.
        let tag = YAMLNode.shortened(PrintableText.line(of: tags.joined(separator: " or ")))
        release = OperatorRelease(
            kind.controller, tag: tags.isEmpty ? nil : tag, apiVersion: resource["apiVersion"]?.text)
        location = images.first?.location
        if pods.isEmpty {
            isRunning = deployments.first?["spec"]?["replicas"]?.text != "0"
        } else {
            isRunning = !ready.isEmpty
        }
        worker = ready.count == 1 ? ready[0]["spec"]?["nodeName"]?.text : nil
    }

    private static func nameAndTag(_ image: YAMLNode) -> [Substring] {
        let path = (image.text ?? "").prefix { $0 != "@" }
        return path.split(separator: "/").last?.split(separator: ":") ?? []
    }
}

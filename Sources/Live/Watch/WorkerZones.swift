import FoundationEssentials
import Kubernetes
import SystemModel

/// The zone labels of the Node objects in an imported model.
struct WorkerZones: Decodable {
    private struct Item: Decodable {
        struct Metadata: Decodable {
            var name: String?
            var labels: [String: String]?
        }

        var kind: String?
        var metadata: Metadata?
    }

    private var items: [Item]

    /// By worker; empty if the model has no Node objects.
    static func read(model: String) -> [String: String] {
        guard let data = FileManager.default.contents(atPath: model + "/kubernetes/objects.json"),
            let list = try? JSONDecoder().decode(WorkerZones.self, from: data)
        else { return [:] }
        var zones: [String: String] = [:]
        for item in list.items where item.kind == "Node" {
            guard let name = item.metadata?.name, let labels = item.metadata?.labels else { continue }
            zones[name] = KubernetesNode.zoneKeys.compactMap { labels[$0] }.first
        }
        return zones
    }
}

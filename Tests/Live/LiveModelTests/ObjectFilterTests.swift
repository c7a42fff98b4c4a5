import Foundation
import InputFields
import JSON
import Kubernetes
import ModelFile
import Patching
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import TestSupport
import Testing

@testable import LiveModel

@Suite("The allow-list of imported objects")
struct ObjectFilterTests {
    private func filtered(
        _ items: [JSONObject], selected: Set<String> = SharedNamespace.serverPods, members: Set<String> = []
    ) throws -> String {
        try #require(KubernetesObjects(items, selected: selected).text(members: members, password: nil))
    }

    private func model(_ objects: String) throws -> LoadedModel {
        let folder = try ScratchModel()
        try folder.write("apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: a}\n", to: "environment.yaml")
        try folder.write(objects, to: KubernetesObjects.fileName)
        try folder.write(SharedNamespace.clusterNodes, to: KubernetesObjects.listingName)
        return try folder.read()
    }

    @Test("No secret is kept, of the servers or of other workloads")
    func secrets() throws {
        let text = try filtered(SharedNamespace.items())
        #expect(text.matches(of: /leak[\w-]*/).map(\.output) == [])
    }

    @Test("An autoscaler of the servers, and policies that kubectl may not list, leave events undecided")
    func unsimulatedObjects() throws {
        let items = try SharedNamespace.items()
        let name: String = try #require(try model(filtered(items)).model.kubernetes?.roster.sets.first?.name)
        let added: String = """
            [{"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "up"},
              "spec": {"scaleTargetRef": {"name": "\(name)"}}},
             {"apiVersion": "kubectl.rehearse/v1", "kind": "UnlistedObjects", "metadata": {"name": "networkpolicies"}}]
            """
        let objects: [JSONObject] = try #require(try JSONValue(parsing: ArraySlice(added.utf8)).objects)
        let unread: [UnreadItem] = try model(filtered(items + objects)).model.evidence.unread
        #expect(unread.contains { $0.id == "horizontalpodautoscaler/up" && $0.scope == .everything })
        #expect(unread.contains { $0.id == "networkpolicies" && $0.scope == .restarts })
    }

    @Test("The filtered objects give the same model as the whole dump")
    func sameModel() throws {
        let items = try SharedNamespace.items()
        let dump: String = KubernetesObjects.listText(of: items)
        let (whole, kept) = (try model(dump), try model(filtered(items)))
        // Only secrets differ, and the parts of another workload that the scheduler doesn't read.
        let differences = ModelDifference.all(whole, kept).filter { difference in
            let isOfOtherPod = difference.name.contains("web-1") && difference.name.contains(/image|variable/)
            let hasSecret = difference.name.contains(/mountOptions|container exporter, (arguments|variable)/)
            return !isOfOtherPod && !hasSecret && difference.first?.contains("leak") != true
        }
        #expect(differences == [])
        #expect(kept.understood.contains { $0.text.contains("cluster-node-timeout 7000") })
        // The fixture's passwords differ. An import removes them, and asks the replicas whether they are in sync.
        let findings = whole.readersFindings.map(\.sentence).filter { !$0.contains("WRONGPASS") }
        #expect(kept.readersFindings.map(\.sentence) == findings)
        #expect(kept.readersFindings.contains { $0.sentence.contains("healer sends CLUSTER MEET") })
        #expect(kept.assumed.map(\.text) == whole.assumed.map(\.text))
    }

    @Test("NetworkPolicies are kept with their rules")
    func networkPolicies() throws {
        let policy: String = """
            [{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "closed"},
              "spec": {"policyTypes": ["Egress"]}}]
            """
        let text = try filtered(SharedNamespace.items() + SharedNamespace.parse(policy))
        #expect(text.contains("NetworkPolicy") && text.contains("Egress"))
    }

    @Test("A server's pod counts even if the selector misses it")
    func narrowSelector() throws {
        let items = try SharedNamespace.items()
        #expect(try filtered(items, selected: ["cache-0"]) == filtered(items))
        #expect(try filtered(items, selected: [], members: ["10.0.0.4"]) == filtered(items))
    }

    @Test("A second cluster in the namespace is not mistaken for the servers")
    func secondCluster() throws {
        let items = try SharedNamespace.items()
        let sets: String = JSONWriter.text(of: JSONValue(objects: items.filter { $0.kind == "StatefulSet" }))
        let second: [JSONObject] = try SharedNamespace.parse(sets.replacing("cache", with: "queue"))
        #expect(ModelDifference.all(try model(filtered(items)), try model(filtered(items + second))) == [])
    }

    @Test("The shipped Role grants list on the kinds that are imported, and nothing else")
    func shippedRights() throws {
        let package = Checkout.root
        let text = try String(contentsOf: package.appending(path: "packaging/watch/kubernetes.yaml"), encoding: .utf8)
        let granted = text.matches(of: /resources: \[(.*)\]/).flatMap { $0.1.split(separator: ", ") }
        let listed =
            KubernetesObjects.namespacedKinds + KubernetesObjects.clusterKinds + KubernetesObjects.autoscalerKinds
            + ["cronjobs", "networkpolicies"]
        #expect(granted.sorted() == listed.map { $0.prefix { $0 != "." } }.sorted())
        #expect(Set(text.matches(of: /verbs: (.*)/).map(\.1)) == ["[list]"])
    }
}

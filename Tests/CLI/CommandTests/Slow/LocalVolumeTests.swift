import Foundation
import Testing

@testable import CommandTests

@Suite("Local volumes, and the PodDisruptionBudget that they need")
struct LocalVolumeTests {
    private static let local: String = storageClass("local", "rancher.io/local-path")
    private static let nfs: String = storageClass("shared", "nfs.csi.k8s.io")
    private static let budget: String = """
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: mine, labels: {team: shop}}
        spec: {minAvailable: 5, selector: {matchLabels: {app: redis}}}

        """
    private static let released: String = """
        ---
        kind: PersistentVolume
        metadata: {name: old}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          nfs: {server: files, path: /old}
          claimRef: {namespace: default, name: data-redis-0, uid: gone}
        status: {phase: Released}

        """

    private static func storageClass(_ name: String, _ provisioner: String) -> String {
        """
        ---
        kind: StorageClass
        metadata: {name: \(name)}
        provisioner: \(provisioner)
        volumeBindingMode: WaitForFirstConsumer

        """
    }

    /// The class as the default one, created in that year.
    private static func asDefault(_ storageClass: String, since year: Int = 2024) -> String {
        let annotation = #"annotations: {storageclass.kubernetes.io/is-default-class: "true"}"#
        return storageClass.replacing("}", with: ", creationTimestamp: \"\(year)-01-01T00:00:00Z\", \(annotation)}")
    }

    /// Runs a command on six pods on three workers, and returns its output on one line.
    private func output(
        of command: String, with objects: String, roles: String = ClusterDump.roles(), then next: String = "true"
    ) throws -> String {
        let scratch = try Scratch()
        try scratch.write("dump.yaml", ClusterDump(directives: ["appendonly yes"]).text + objects)
        try scratch.write("nodes.txt", roles)
        let result = try Tool.shell("\"$REHEARSE\" \(command) dump.yaml nodes.txt 2>&1; \(next)", in: scratch.url)
        return result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test(arguments: [("rancher.io/local-path", false), ("topolvm.io", true)])
    func aDirectoryHasNoSize(provisioner: String, isEnforced: Bool) throws {
        let objects: String = Self.asDefault(Self.storageClass("local", provisioner))
        let text = try output(of: "capacity --set data=100MB --set traffic=1k -o json", with: objects)
        #expect(text.contains("volume of") && text.contains("nothing enforces the size") != isEnforced, "\(text)")
    }

    @Test("The plan raises a budget that blocks drains, and states the risk")
    func plan() throws {
        let text = try output(
            of: "overview --goal drain --runs 2 --patch fix", with: Self.asDefault(Self.local) + Self.budget,
            then: "cat fix/patches/poddisruptionbudget-mine.yaml")
        #expect(text.contains("Raise the PodDisruptionBudget to maxUnavailable 2"), "\(text)")
        #expect(text.contains("drain one worker at a time") && text.contains("the goal is met"), "\(text)")
        #expect(text.contains("maxUnavailable: 2") && text.contains("minAvailable: null"), "\(text)")
    }

    @Test("A drain that no longer hangs is better, unless the budget allows more than it needs", arguments: [2, 3])
    func whatIf(limit: Int) throws {
        let text = try output(of: "what-if pdb=\(limit) drain --runs 2", with: Self.asDefault(Self.local) + Self.budget)
        #expect(text.contains("better drain") == (limit == 2), "\(text)")
    }

    @Test("A budget for one worker is a warning if a worker has a whole shard")
    func wholeShard() throws {
        let objects = Self.asDefault(Self.local) + Self.budget.replacing("minAvailable: 5", with: "maxUnavailable: 2")
        let warning = "a drain may evict a master and all its replicas"
        #expect(try !output(of: "check", with: objects).contains(warning))
        let together = ClusterDump.roles([(0, 3), (1, 5), (2, 4)])
        #expect(try output(of: "check", with: objects, roles: together).contains(warning))
    }

    @Test("The plan that moves the volumes raises the budget, unless the user sets it", arguments: ["", "pdb=3"])
    func move(word: String) throws {
        let text = try output(
            of: "what-if storage=local \(word) drain --runs 2 --patch move",
            with: Self.asDefault(Self.nfs) + Self.local + Self.budget, then: "cat move/change.yaml")
        #expect(text.contains("maxUnavailable: \(word.isEmpty ? 2 : 3)") && text.contains("team: shop"), "\(text)")
        #expect(!text.contains("minAvailable:") && !text.contains("never ends"), "\(text)")
    }

    @Test("A measured fsync time does not keep the volumes from being moved")
    func moveAfterMeasurement() throws {
        let measured: String = "--set demand.keys=1k --set demand.server.fsyncTime=1ms"
        let text = try output(
            of: "what-if storage=local drain \(measured) --runs 2 --patch move",
            with: Self.asDefault(Self.nfs) + Self.local)
        #expect(text.contains("rehearse apply move"), "\(text)")
    }

    @Test("A Released volume is not the storage of a claim with the same name")
    func releasedVolume() throws {
        let objects = Self.asDefault(Self.local) + Self.nfs + Self.released
        let text = try output(of: "what-if storage=nfs lose-nfs --runs 1 --patch back", with: objects)
        #expect(
            text.contains("storage: local to nfs") && text.contains("rehearse apply back"), "\(text)")
    }

    @Test("Of several default classes, the newest counts", arguments: [2020, 2025])
    func defaultClass(year: Int) throws {
        let objects = Self.asDefault(Self.nfs) + Self.asDefault(Self.local, since: year)
        #expect(try output(of: "check", with: objects).contains("volumes tie pods") == (year == 2025))
    }
}

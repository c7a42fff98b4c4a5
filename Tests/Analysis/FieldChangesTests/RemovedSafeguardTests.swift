import Findings
import Testing

struct RemovedSafeguardTests {
    @Test func optOutOfAMesh() throws {
        let optedOut = try Manifests.editing(
            Manifests.plain, "labels: {app: carts}", "labels: {app: carts, sidecar.istio.io/inject: 'false'}")
        #expect(try Manifests.account(to: optedOut).openIDs.isEmpty)
        #expect(try Manifests.account(from: optedOut, to: Manifests.plain).openIDs.count == 1)
    }

    @Test func keepAfterDelete() throws {
        let keeping = """
            apiVersion: redis.redis.opstreelabs.in/v1beta2
            kind: RedisCluster
            metadata: {name: carts}
            spec:
              clusterSize: 3
              persistenceEnabled: true
              kubernetesConfig: {image: "quay.io/opstree/redis:v7.0.15"}
              storage:
                keepAfterDelete: true
                volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}
            """
        let deleting = try Manifests.editing(keeping, "keepAfterDelete: true", "")
        #expect(try Manifests.account(from: deleting, to: keeping).openIDs.isEmpty)
        #expect(try Manifests.account(from: keeping, to: deleting).openIDs.count == 1)
    }

    @Test(arguments: ["rm", "/bin/rm"])
    func scriptThatRemovesFiles(_ program: String) throws {
        let old = try Manifests.editing(
            Manifests.plain, "# pod", "initContainers: [{name: a, image: busybox, command: [sh, -c, 'ls /srv/a']}]")
        let account = try Manifests.account(from: old, to: Manifests.editing(old, "ls /srv", "\(program) /srv"))
        #expect(account.doubts.contains { $0.contains("a new line has rm") })
    }
}

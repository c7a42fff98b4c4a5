/// Custom resources of operators, and the workers to put them on.
package enum OperatorManifests {
    package static let claim: String = "{spec: {resources: {requests: {storage: 1Gi}}}}"

    /// The fields that keep a RedisCluster's data and nodes.conf on volumes.
    package static let storage: [String] = [
        "persistenceEnabled: true",
        "storage: {volumeClaimTemplate: \(claim), nodeConfVolume: true, nodeConfVolumeClaimTemplate: \(claim)}",
    ]

    /// The first additional field is on line 7.
    package static func redisCluster(
        _ fields: [String] = [], kubernetes: String = "image: 'quay.io/opstree/redis:v7.0.15'"
    ) -> String {
        resource(
            "redis.redis.opstreelabs.in/v1beta2", "RedisCluster",
            ["clusterSize: 3", "kubernetesConfig: {\(kubernetes)}"] + fields)
    }

    /// The first additional field is on line 7.
    package static func valkeyCluster(_ fields: [String] = [], shards: Int = 3, replicas: Int = 1) -> String {
        resource("valkey.io/v1alpha1", "ValkeyCluster", ["shards: \(shards)", "replicas: \(replicas)"] + fields)
    }

    private static func resource(_ version: String, _ kind: String, _ fields: [String]) -> String {
        "apiVersion: \(version)\nkind: \(kind)\nmetadata: {name: cache}\nspec:\n" + fields.map { "  \($0)\n" }.joined()
    }

    /// The pod of an operator.
    package static func operatorPod(image: String, on worker: String, isReady: Bool = true) -> String {
        """
        kind: Pod
        metadata: {name: operator-1, namespace: operators}
        spec: {nodeName: \(worker), containers: [{name: manager, image: '\(image)'}]}
        status: {phase: Running, conditions: [{type: Ready, status: '\(isReady ? "True" : "False")'}]}

        """
    }

    /// A model with the resource in kubernetes/resource.yaml, and the workers w1 to w6 in the zones a, b and c.
    ///
    /// - Parameter environment: the fields of its spec, in flow style.
    package static func model(
        _ resource: String, objects: [String] = [], environment: String? = nil
    ) throws -> ScratchModel {
        let model = try ScratchModel()
        let nodes = (0..<6).map { index in
            "kind: Node\nmetadata: {name: w\(index + 1), labels: {topology.kubernetes.io/zone: "
                + "\(["a", "b", "c"][index % 3])}}\nstatus: {allocatable: {cpu: '4', memory: 8Gi, pods: '110'}}\n"
        }
        try model.write(resource, to: "kubernetes/resource.yaml")
        try model.write((nodes + objects).joined(separator: "\n---\n"), to: "kubernetes/objects.yaml")
        if let environment {
            try model.write(
                "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: x}\nspec: {\(environment)}\n",
                to: "environment.yaml")
        }
        return model
    }
}

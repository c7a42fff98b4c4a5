import Findings
import InputFields
import ModelFile
import ScratchModels
import Testing

/// A small cluster, and versions of it.
enum Manifests {
    static let plain: String = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: carts, namespace: shop}
        data:
          redis.conf: |
            cluster-enabled yes
            appendonly yes
            dir /srv
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: carts, namespace: shop}
        spec: {selector: {app: carts}, ports: [{port: 6379, targetPort: client}]}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {namespace: shop, name: carts}
        spec:
          replicas: 6
          selector: {matchLabels: {app: carts}}
          template:
            metadata:
              labels: {app: carts}
            spec:
              # pod
              containers:
                - name: redis
                  image: redis:7.2.11
                  # container
                  command: [redis-server, /etc/redis/redis.conf, --requirepass, $(KEY), --masterauth, $(KEY)]
                  env: [{name: KEY, valueFrom: {secretKeyRef: {name: login, key: password}}}]
                  ports: [{name: client, containerPort: 6379}]
                  volumeMounts: [{name: conf, mountPath: /etc/redis}, {name: files, mountPath: /srv}]
              volumes: [{name: conf, configMap: {name: carts}}]
          volumeClaimTemplates:
            - metadata: {name: files}
              spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 4Gi}}}
        ---
        # objects
        """

    static func editing(_ text: String = plain, _ old: String, _ new: String) throws -> String {
        try #require(text.contains(old))
        return text.replacing(old, with: new)
    }

    static func read(_ text: String) throws -> LoadedModel {
        let model = try ScratchModel()
        try model.write(text, to: "all.yaml")
        return try model.read()
    }

    static func account(from old: String = plain, to new: String) throws -> FieldAccount {
        try FieldAccount(from: read(old), to: read(new))
    }
}

extension FieldAccount {
    var harms: [Rule] { findings.filter { $0.severity != .note }.map(\.rule) }

    var openIDs: Set<String> {
        Set(entries.filter { if case .notUnderstood = $0.fieldClass { true } else { false } }.map(\.id))
    }
}

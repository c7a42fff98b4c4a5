import Findings
import Foundation
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile

/// Pods as charts and operators write them. Their servers' configuration is found, or the unknown parts are reported.
struct PackagedServerTests {
    private static let data = "volumeMounts: [{name: data, mountPath: /data}, {name: conf, mountPath: /conf}]"
    private static let volumes = "volumes: [{name: conf, configMap: {name: conf}}]"
    private static let conf = SmallManifests.configMap(
        "conf", ("redis.conf", "cluster-enabled yes\ncluster-node-timeout 4000"))

    private func notes(_ model: ScratchModel) throws -> [String] {
        try model.read().findings.map(\.sentence).filter { $0.hasPrefix("the manifests don't show") }
    }

    /// If a script of the image starts the server, the mounted file is the configuration.
    @Test func scriptsOfTheImage() throws {
        let model = try SmallManifests.model(
            container: "command: [/bin/bash, -c, /opt/run.sh], \(Self.data)", pod: Self.volumes, objects: [Self.conf])
        let loaded = try model.read()
        #expect(loaded.model.conf.nodeTimeout == 4000)
        #expect(loaded.understood.contains { $0.text.hasPrefix("ConfigMap conf: cluster-enabled yes") })
        #expect(
            try notes(model) == [
                "the manifests don't show what /opt/run.sh does; its configuration is assumed to be redis.conf "
                    + "of ConfigMap conf, which the pods mount"
            ])
        #expect(!loaded.findings.contains { $0.sentence.hasPrefix("a shell remains PID 1 of the container") })
    }

    /// Manifests are not refused just because nothing in them looks like a redis.conf.
    @Test func nothingIsKnown() throws {
        let script = SmallManifests.configMap("scripts", ("run.sh", "set -e\nport=1\n/opt/x"), ("ca.crt", "-----BEGIN"))
        let model = try SmallManifests.model(container: "command: [/bin/bash, -c, /opt/run.sh]", objects: [script])
        #expect(try model.read().model.conf.clusterEnabled)
        #expect(try notes(model).first?.contains("assumed to be the defaults of redis-server 7.2") == true)
        // A configuration that no pod mounts is better than none.
        let other = try SmallManifests.model(
            container: "command: [/bin/bash, -c, /opt/run.sh]", objects: [script, Self.conf])
        #expect(try other.read().model.conf.nodeTimeout == 4000)
    }

    /// The script is in a ConfigMap, and names a different file than the most likely one.
    @Test func scriptsOfConfigMaps() throws {
        let files = SmallManifests.configMap(
            "conf", ("redis.conf", "cluster-enabled yes"),
            ("six.conf", "cluster-enabled yes\ncluster-node-timeout 6000"),
            ("start.sh", "#!/bin/sh\nexec redis-server /conf/six.conf --appendonly yes --port $PORT"))
        let model = try SmallManifests.model(
            container: "command: [sh, /conf/start.sh], \(Self.data)", pod: Self.volumes, objects: [files])
        let loaded = try model.read()
        #expect(loaded.model.conf.nodeTimeout == 6000 && loaded.model.conf.appendOnly && loaded.model.conf.port == 6379)
        #expect(loaded.assumed.contains { $0.text == "--port $PORT is ignored: its value is known only at run time" })
        #expect(try notes(model) == [])
    }

    /// In Bitnami's chart, the image's variables override the file, and a variable in the script gives the replica
    /// count.
    @Test func bitnami() throws {
        let files = SmallManifests.configMap(
            "conf", ("redis-default.conf", "cluster-enabled yes\nappendonly no\nsave 900 1\ndir /bitnami/redis/data"))
        let script = "export REDIS_CLUSTER_REPLICAS=\\\"2\\\"\\n/opt/bitnami/scripts/redis-cluster/run.sh\\n"
        let model = try SmallManifests.model(
            container: """
                command: [/bin/bash, -c], args: ["\(script)"],
                env: [{name: REDIS_AOF_ENABLED, value: "yes"}, {name: REDIS_PORT_NUMBER, value: "7000"},
                {name: REDIS_RDB_POLICY_DISABLED, value: "yes"}, {name: REDIS_NODES, value: "a b c"}],
                volumeMounts: [{name: data, mountPath: /bitnami/redis/data},
                {name: conf, mountPath: /opt/bitnami/redis/etc/redis-default.conf, subPath: redis-default.conf}]
                """, pod: Self.volumes, objects: [files])
        let loaded = try model.read()
        #expect(loaded.model.conf.appendOnly && !loaded.model.conf.savePoints && loaded.model.conf.port == 7000)
        #expect(loaded.model.shape.masters == 2 && loaded.model.shape.replicasPerMaster == 2)
        #expect(
            loaded.assumed.contains { $0.text.contains("according to REDIS_CLUSTER_REPLICAS") && $0.location != nil })
        #expect(loaded.understood.contains { $0.text == "variable REDIS_AOF_ENABLED=yes: appendonly yes" })
        let findings = loaded.findings.map(\.sentence)
        #expect(findings.contains { $0.hasPrefix("REDIS_NODES lists 3 nodes, and the set has 6 pods") })
        #expect(!findings.contains { $0.contains("holds a server's identity") })
    }

    @Test(arguments: [("6379", 0), ("6380", 6379)])
    func tlsFromVariables(_ tlsPort: String, _ plainPort: Int) throws {
        let model = try SmallManifests.model(
            container: """
                env: [{name: REDIS_TLS_ENABLED, value: "yes"}, {name: REDIS_TLS_PORT_NUMBER, value: "\(tlsPort)"},
                {name: REDIS_TLS_CA_FILE, value: /certs/ca.crt}, {name: REDIS_TLS_AUTH_CLIENTS, value: "no"}],
                \(Self.data)
                """, pod: Self.volumes, objects: [Self.conf])
        let loaded = try model.read()
        #expect(loaded.model.conf.port == plainPort)
        #expect(
            loaded.otherDirectives.map { "\($0.name) \($0.arguments[0])" } == [
                "tls-port \(tlsPort)", "tls-ca-cert-file /certs/ca.crt", "tls-auth-clients no", "tls-cluster yes",
                "tls-replication yes",
            ])
    }

    /// The same variables have no effect on a server that is started without the image's scripts.
    @Test func variablesThatNobodyReads() throws {
        let model = try SmallManifests.model(
            container: "command: [redis-server, /conf/redis.conf], env: [{name: REDIS_AOF_ENABLED, value: 'yes'}], "
                + Self.data, pod: Self.volumes, objects: [Self.conf])
        #expect(try !model.read().model.conf.appendOnly)
    }

    /// The image of the OT-Container-Kit operator writes its own settings before the mounted ones.
    @Test func operatorImage() throws {
        let model = try SmallManifests.model(
            container: """
                env: [{name: SETUP_MODE, value: cluster}, {name: PERSISTENCE_ENABLED, value: "true"}],
                volumeMounts: [{name: data, mountPath: /data}, {name: conf, mountPath: /etc/redis/external.conf.d}]
                """, pod: Self.volumes,
            objects: [SmallManifests.configMap("conf", ("redis-additional.conf", "cluster-node-timeout 8000"))])
        let conf = try model.read().model.conf
        #expect(conf.nodeTimeout == 8000 && !conf.requireFullCoverage && conf.appendOnly && conf.savePoints)
    }

    @Test func aClaimForNodesConfHoldsNoData() throws {
        let model = try ScratchModel()
        let resource: String = OperatorManifests.redisCluster([OperatorManifests.storage[1]])
        try model.write(resource, to: "kubernetes/all.yaml")
        let files: [ServerFiles] = try #require(try model.read().model.kubernetes?.files)
        #expect(files.map(\.identity) == [.volume, .volume] && files.map(\.dataset) == [.container, .container])
    }

    @Test func aFileThatALoopCopies() throws {
        let loop = #"while read -r line; do echo "${line//A/$B}"; done < /conf/redis.conf > /tmp/r.conf"#
        let model = try SmallManifests.model(
            container: "command: [bash, -c, '\(loop); exec redis-server /tmp/r.conf'], \(Self.data)",
            pod: Self.volumes, objects: [Self.conf])
        #expect(try model.read().model.conf.nodeTimeout == 4000)
        #expect(try notes(model).first?.hasPrefix("the manifests don't show the contents of /tmp/r.conf;") == true)
    }

    /// A file that an init container writes into an emptyDir is not in any manifest.
    @Test func filesMadeInThePod() throws {
        let model = try SmallManifests.model(
            container: "command: [redis-server, /made/redis.conf], volumeMounts: [{name: data, mountPath: /data}]",
            pod: Self.volumes, objects: [Self.conf])
        #expect(try model.read().model.conf.nodeTimeout == 4000)
        #expect(try notes(model).first?.hasPrefix("the manifests don't show the contents of /made/redis.conf;") == true)
    }

    /// The start script writes the file. Values that can't be determined are left out.
    @Test func filesOfTheStartScript() throws {
        let script =
            "cat > /data/redis.conf <<EOF\\ncluster-enabled yes\\ncluster-node-timeout 5000\\nport $PORT\\n"
            + "cluster-announce-ip $POD_IP\\nEOF\\nexec redis-server /data/redis.conf"
        let loaded = try SmallManifests.model(container: "command: [sh, -c, \"\(script)\"], \(Self.data)").read()
        #expect(loaded.model.conf.nodeTimeout == 5000)
        #expect(loaded.assumed.contains { $0.text == "port $PORT is ignored: its value is known only at run time" })
        #expect(!loaded.assumed.contains { $0.text.contains("cluster-announce-ip") })
        #expect(!loaded.findings.contains { $0.sentence.hasPrefix("the manifests don't show") })
    }

    /// Forecasts depend on the node timeout, so it is reported if it is not visible.
    @Test func timeoutsThatNobodyShows() throws {
        let model = try SmallManifests.model(container: "command: [/opt/run.sh], \(Self.data)")
        func warnings(_ overrides: [String]) throws -> [Diagnostic] {
            try ModelReader.read(directory: model.path, overrides: overrides).warnings.filter {
                $0.description.contains("cluster-node-timeout is assumed to be the default, 15000 ms")
            }
        }
        #expect(try warnings([]).count == 1)
        #expect(try warnings(["cluster-node-timeout=5000"]).isEmpty)
    }

    /// kubectl lists one namespace, so the advice to list again names it.
    @Test func dumpsOfAnotherNamespace() throws {
        let model = try ScratchModel()
        let node = "kind: Node\nmetadata: {name: w1}\nstatus: {allocatable: {cpu: '2', memory: 4Gi, pods: '110'}}\n"
        try model.write(node, to: "kubernetes/all.yaml")
        let error = #expect(throws: ModelError.self) { try model.read() }
        #expect(error?.description.contains("sts,deploy,pdb -n NAMESPACE -o yaml") == true)
    }

    @Test func includesInConfigMaps() throws {
        let files = SmallManifests.configMap(
            "conf",
            ("redis.conf", "cluster-enabled yes\ninclude /conf/a.conf\ninclude /etc/b.conf\ninclude /gone.conf"),
            ("a.conf", "cluster-node-timeout 3000"), ("b.conf", "appendonly yes"))
        let model = try SmallManifests.model(
            container: "command: [redis-server, /conf/redis.conf], \(Self.data)", pod: Self.volumes, objects: [files])
        let loaded = try model.read()
        #expect(loaded.model.conf.nodeTimeout == 3000 && loaded.model.conf.appendOnly)
        let warnings = loaded.warnings.map(model.relative).filter { $0.contains("include") }
        #expect(warnings.count == 1 && warnings[0].contains("include /gone.conf: the file is not part of the model"))
    }
}

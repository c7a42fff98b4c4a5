import InputFields
import ModelFile
import SavedText
import ScratchModels
import Testing

@testable import Findings

@Suite("Each changed field is simulated, harmless, harmful or not understood")
struct FieldRuleTests {
    private static func directive(_ line: String) -> String { "dir /srv\n    \(line)" }

    private static let harmful: [(String, String, Rule)] = [
        ("namespace: shop", "namespace: other", .movedCluster),
        ("shop, name: carts", "shop, name: baskets", .movedCluster),
        ("4Gi", "8Gi", .immutableField),
        ("# container", "resources: {limits: {ephemeral-storage: 500m}}", .failedStart),
        ("# pod", "initContainers: [{name: a, image: busybox, resources: {limits: {memory: 64m}}}]", .failedStart),
        ("replicas: 6", "replicas: 6\n  podManagementPolicy: Parallel", .immutableField),
        ("[redis-server", "[valkey-server", .missingProgram), ("/srv}", "/srv, subPath: a}", .movedFiles),
        ("name: files", "name: store", .movedFiles),
        ("redis:7.2.11", "redis:7.2.11\"", .missingProgram),
        ("# pod", "initContainers: [{name: a, image: busybox, command: [bash, -c, 'true']}]", .missingProgram),
        ("selector: {app: carts}", "selector: {app: a}", .unreachableServers),
        ("name: client", "name: redis", .unreachableServers),
        ("dir /srv", directive("cluster-preferred-endpoint-type hostname"), .unreachableServers),
        ("dir /srv", directive("maxmemory 1gb maxmemory-policy allkeys-lru"), .refusedDirective),
        ("$(KEY)]", "$(KEY), --cluster-announce-ip, $(IP), hz, '20']", .refusedDirective),
        ("labels: {app: carts}", "labels: {app: carts, tier: 1}", .invalidObject),
        ("labels: {app: carts}", "labels: {app: a}", .invalidObject),
        ("# container", "resources: {requests: {cpu: 2}, limits: {cpu: 1}}", .invalidObject),
        ("v1\nkind: ConfigMap", "apps/v1\nkind: ConfigMap", .invalidObject),
        ("spec: {selector", "spec: {clusterIP: None, selector", .invalidObject),
    ]

    @Test("A harmful change has its finding", arguments: harmful)
    func harms(old: String, new: String, rule: Rule) throws {
        let account = try Manifests.account(to: Manifests.editing(Manifests.plain, old, new))
        #expect(account.harms.contains(rule) && account.entries.first?.fieldClass.severity == 3, "\(account)")
        #expect((account.obstacleToPlan == nil) == [.immutableField, .movedFiles].contains(rule))
    }

    private static let pod: String = "statefulset/carts/spec.template.spec"
    private static let unclear: [(String, String, String)] = [
        ("# pod", "runtimeClassName: gvisor", "\(pod).runtimeClassName"),
        ("# pod", "securityContext: {runAsUser: 999}", "\(pod).securityContext.runAsUser"),
        ("# container", "resources: {requests: {cpu: 500}}", "\(pod).containers[redis].resources"),
        ("# container", "resources: {limits: {memory: 512Gi}}", "\(pod).containers[redis].resources"),
        ("# pod", "serviceAccountName: carts", "serviceaccount/carts"),
        ("volumes: [", "volumes: [{name: a, secret: {secretName: extra}}, ", "secret/extra"),
        ("redis:7.2.11", "example.com/cache:7.2.11", "image/cache"),
        ("dir /srv", directive("appendfilename other.aof"), "directive/appendfilename"),
        (
            "dir /srv", directive("client-output-buffer-limit replica 1mb 1mb 60"),
            "directive/client-output-buffer-limit"
        ),
        ("dir /srv", directive("proto-max-bulk-len 1mb"), "directive/proto-max-bulk-len"),
        ("shop, name: carts", "shop, name: carts, lables: {a: b}", "statefulset/carts/metadata.lables"),
    ]

    @Test("A change that is not understood needs a vouch line", arguments: unclear)
    func doubts(old: String, new: String, id: String) throws {
        var account = try Manifests.account(to: Manifests.editing(Manifests.plain, old, new))
        #expect(account.openIDs == [id] && account.doubts.count == 1 && account.obstacleToPlan != nil)
        account.vouched[id] = "it was tried"
        #expect(account.doubts.isEmpty && account.obstacleToPlan == nil)
    }

    private static let harmless: [(String, String)] = [
        ("/srv", "/var/lib/redis"), ("4Gi", "4096Mi"), ("redis:7.2.11", "example.com/mirror/redis:7.2.11"),
        ("labels: {app: carts}", "labels: {app: carts, team: a}"), ("name: redis\n", "name: server\n"),
        ("KEY", "PASSWORD"),
        ("# container", "resources: {requests: {memory: 1Gi}, limits: {memory: 512Gi}}"),
        ("dir /srv", directive("proto-max-bulk-len 1gb")),
        ("# container", "resources: {limits: {cpu: 4, memory: 8Gi, ephemeral-storage: 2Gi}}"),
        ("# pod", "dnsPolicy: ClusterFirst"), ("# pod", "securityContext: {runAsUser: 999, fsGroup: 999}"),
        ("dir /srv", directive("port 6379")), ("dir /srv", directive("user app on nopass +@read ~*")),
        ("volumes: [", "volumes: [{name: a, secret: {secretName: extra, optional: true}}, "),
    ]

    @Test("A harmless change is listed, and passes", arguments: harmless)
    func passes(old: String, new: String) throws {
        let account = try Manifests.account(to: Manifests.editing(Manifests.plain, old, new))
        #expect(!account.entries.isEmpty && account.findings.isEmpty && account.doubts.isEmpty, "\(account)")
    }

    @Test(
        "A cache of unknown size may be full",
        arguments: ["noeviction", "volatile-lru", "allkeys-lru\n    maxmemory 0", "allkeys-lfu"])
    func eviction(policy: String) throws {
        let cache = try Manifests.editing(
            Manifests.plain, "dir /srv", Self.directive("maxmemory 1gb\n    maxmemory-policy allkeys-lru"))
        let account = try Manifests.account(from: cache, to: cache.replacing("allkeys-lru", with: policy))
        #expect(account.doubts.isEmpty == (policy == "allkeys-lfu"))
    }

    @Test("Other applications' objects stay out of it")
    func others() throws {
        let objects =
            "\n{kind: Secret, metadata: {name: carts}}\n---\n"
            + "{kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}"
        #expect(try Manifests.account(to: Manifests.plain + objects).entries.isEmpty)
    }

    private static func secret(_ value: String) -> String {
        Manifests.plain + "\n{kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: \(value)}}"
    }

    @Test("A new password is noticed wherever it comes from, is never shown, and gets no plan")
    func passwords() throws {
        let plain = Manifests.plain
        let changes: [(String, String)] = [
            (Self.secret("hunter1"), Self.secret("hunter2")),
            (plain, plain.replacing("name: login", with: "name: login-2")),
            (plain, plain.replacing("key: password", with: "key: other")),
            (plain, plain.replacing("$(KEY)", with: "hunter2")),
        ]
        for (old, new) in changes {
            var account = try Manifests.account(from: old, to: new)
            account.vouched = Dictionary(uniqueKeysWithValues: account.openIDs.map { ($0, "it was tried") })
            #expect(
                account.openIDs.contains("password") && account.obstacleToPlan != nil
                    && !"\(account)".contains("hunter"))
        }
        #expect(
            try Manifests.account(
                from: plain.replacing("$(KEY)", with: "a") + Self.secret("a").dropFirst(plain.count),
                to: Self.secret("a")
            ).doubts.isEmpty)
        #expect(try Manifests.account(from: Self.secret("a"), to: plain).harms == [.missingObject])
    }

    @Test(
        "A chart's password counts as generated only if both sides vary",
        arguments: [("c", "d", true), ("a", "b", false), ("c", "b", false)])
    func generated(oldAgain: String, newAgain: String, passes: Bool) throws {
        let models = try ["a", "b", oldAgain, newAgain].map(Self.secret).map(Manifests.read)
        let account = FieldAccount(
            from: models[0], to: models[1], renderings: (models[2].editable.listed, models[3].editable.listed))
        #expect(account.doubts.isEmpty == passes)
    }

    @Test("Bitnami's scripts need their own image, and their password counts")
    func bitnami() throws {
        var manifests = BitnamiManifests()
        let old = try manifests.model().read()
        func account(image: String) throws -> FieldAccount {
            let text = old.modelFiles.map(\.text).joined(separator: "\n---\n")
            return try FieldAccount(
                from: old, to: Manifests.read(Manifests.editing(text, "bitnami/redis-cluster:", image)))
        }
        #expect(try account(image: "bitnami/redis:").harms == [.missingProgram])
        #expect(try account(image: "library/redis:").harms.contains(.missingProgram))
        #expect(try account(image: "bitnamilegacy/redis-cluster:").obstacleToPlan == nil)
        manifests.variables["PASSWORD"] = "a"
        #expect(try FieldAccount(from: old, to: manifests.model().read()).openIDs.contains("password"))
    }

    @Test("An operator can only enlarge volumes", arguments: [("2Gi", true), ("500Mi", false)])
    func operatorStorage(size: String, passes: Bool) throws {
        for old in [
            OperatorManifests.redisCluster(OperatorManifests.storage),
            OperatorManifests.valkeyCluster(["persistence: {size: 1Gi}"]),
        ] {
            let account = try Manifests.account(from: old, to: Manifests.editing(old, "1Gi", size))
            #expect(account.harms == (passes ? [] : [.operatorStorage]) && account.doubts.isEmpty)
        }
    }

    @Test(
        "Mixed versions follow the trials on real servers",
        arguments: [
            ("6.2.6", "7.2.5", [Rule.mixedVersions]), ("6.2.6", "7.4.0", [.mixedVersions]), ("6.2.6", "7.2.7", []),
            ("6.2.6", "7.2", []),
            ("6.2.6", "7.0.12", []), ("7.0.12", "7.2.1", [.mixedVersions]), ("7.0.12", "7.2.5", [.mixedRestart]),
            ("7.2.0", "7.2.7", [.mixedVersions]), ("7.2.0", "7.2.5", []),
        ])
    func versions(old: String, new: String, rules: [Rule]) throws {
        let sides = [old, new].map { Manifests.plain.replacing("7.2.11", with: $0) }
        #expect(try Manifests.account(from: sides[0], to: sides[1]).findings.map(\.rule) == rules)
    }

    @Test("Two findings with the same published ID are not the same finding")
    func sharedID() throws {
        let model = try Manifests.read(Manifests.plain).model
        let findings = [Rule.serverInBackground, .hookNotExecutable].map {
            Finding($0, .problem, "statefulset/carts", $0.rawValue, advice: "")
        }
        #expect(findings.map(\.rule.id) == ["init", "init"] && Rule.appendOnlyOnNFS.id == "append-only-on-n-f-s")
        #expect(FindingChanges(from: (model, [findings[0]]), to: (model, [findings[1]])).added == [findings[1]])
    }

    @Test("The schema defines every type that it uses")
    func schema() {
        let names = ObjectSchema.types.values.flatMap(\.values).compactMap(\.type).filter { !$0.contains("|") }.map {
            $0.filter(\.isLetter)
        }
        #expect(names.filter { ObjectSchema.types[$0] == nil && ValueFormat(rawValue: $0) == nil } == [])
    }
}

import Findings
import Foundation
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile

/// Typical preStop hooks: the parts that are simulated, and the reports about the rest.
struct PreStopTests {
    private func read(_ lifecycle: String, grace: Int = 30) throws -> (stop: ContainerStop, findings: [String]) {
        let container = "command: [redis-server, --cluster-enabled, 'yes'], lifecycle: {preStop: \(lifecycle)}"
        let model = try SmallManifests.model(
            container: container,
            pod: "terminationGracePeriodSeconds: \(grace), volumes: [{name: s, configMap: {name: s}}]",
            objects: [SmallManifests.configMap("s", ("wait.sh", "sleep 3"))])
        let loaded = try model.read()
        let deployment = try #require(loaded.model.kubernetes)
        return (deployment.stops[0], loaded.findings.map(\.sentence))
    }

    @Test(arguments: [
        ("[sh, -c, 'while true; do redis-cli ping; sleep 30; done']", true), ("[sleep, infinity]", true),
        ("[sh, -c, 'trap exit TERM; while true; do sleep 30 & wait; done']", false),
        ("[sh, -c, 'until redis-cli ping; do sleep 1; done; exec redis_exporter']", false),
        ("[redis_exporter]", false), ("[tini, --, sleep, infinity]", false),
    ])
    func sidecars(command: String, lingers: Bool) throws {
        let containers: String =
            "command: [redis-server, --cluster-enabled, 'yes']}, {name: side, image: 'debian:12', command: \(command)"
        let loaded = try SmallManifests.model(container: containers).read()
        #expect(try #require(loaded.model.kubernetes).stops[0].lingeringSidecar == (lingers ? "side" : nil))
        #expect(loaded.findings.contains { $0.sentence.contains("ignores SIGTERM") } == lingers)
    }

    private static let replica = "$(redis-cli cluster replicas $(redis-cli cluster myid) | head -1 | cut -d: -f1)"

    @Test(
        arguments: [
            ("{exec: {command: [sleep, '15']}}", [.sleep(15_000_000_000, afterFailover: false)]),
            ("{sleep: {seconds: 4}}", [.sleep(4_000_000_000, afterFailover: false)]),
            (
                "{exec: {command: [sh, -c, 'redis-cli -h \(replica) cluster failover; sleep 5']}}",
                [.failover(.plain), .sleep(5_000_000_000, afterFailover: false)]
            ),
            (
                "{exec: {command: [bash, -ec, 'if redis-cli role | grep master; then redis-cli -h x CLUSTER "
                    + "FAILOVER FORCE; while redis-cli role | grep master; do sleep 1; done; sleep 0.5s; fi']}}",
                [.failover(.force), .awaitTakeover, .sleep(500_000_000, afterFailover: true)]
            ),
            ("{exec: {command: [/bin/redis-cli, cluster, failover]}}", [.failoverOfItself(.plain)]),
        ] as [(String, [ContainerStop.HookStep])])
    func modelledHooks(lifecycle: String, actions: [ContainerStop.HookStep]) throws {
        let (stop, findings) = try read(lifecycle)
        #expect(stop.hook == actions)
        #expect(!findings.contains { $0.hasPrefix("its preStop hook does") || $0.hasPrefix("no preStop hook") })
        #expect(
            findings.contains { $0.contains("to the pod's own server") } == (actions == [.failoverOfItself(.plain)]))
    }

    @Test(arguments: [
        ("{httpGet: {port: 1}}", "httpGet"),
        ("{exec: {command: [sh, -c, 'until nc x 1; do sleep 1; done']}}", "nc x 1"),
        ("{exec: {command: [sh, -c, 'echo bye; sleep $FOR']}}", "sleep $FOR"),
        ("{exec: {command: [/stop.sh]}}", "/stop.sh"), ("{exec: {command: [sleep, 100h]}}", "sleep 100h"),
    ])
    func otherHooks(lifecycle: String, said: String) throws {
        let (stop, findings) = try read(lifecycle)
        #expect(stop.hook == [])
        let start = "its preStop hook does something that is not modelled (\(said)), so each event that stops"
        #expect(findings.contains { $0.hasPrefix(start) }, "\(findings)")
    }

    // MARK: Scripts

    /// The simulated actions of a script in a ConfigMap, and the messages about it.
    private func hook(
        _ script: String, server: String = "", variables: String = "", conf: String = "", image: String = "redis:7.2"
    ) throws -> (hook: [ContainerStop.HookStep], problem: String?) {
        let container = """
            command: [redis-server, /s/redis.conf\(server)], env: [\(variables)],
            lifecycle: {preStop: {exec: {command: [sh, /s/stop.sh]}}},
            volumeMounts: [{name: s, mountPath: /s}, {name: data, mountPath: /data}]
            """
        let model = try SmallManifests.model(
            container: container, pod: "volumes: [{name: s, configMap: {name: s}}]",
            objects: [
                SmallManifests.configMap(
                    "s", ("redis.conf", "cluster-enabled yes\n" + conf), ("stop.sh", script),
                    ("users.acl", "user default on >x"))
            ])
        let loaded = try model.read()
        guard case .kubernetes(let deployment) = loaded.model.deployment else { return ([], nil) }
        let findings = loaded.findings.filter { $0.sentence.hasPrefix("its preStop hook") }
        return (deployment.stops[0].hook, findings.first.map { "\($0.severity): \($0.sentence); \($0.advice)" })
    }

    @Test(
        "A hook that only mentions CLUSTER FAILOVER does not fail over",
        arguments: [
            "say() { echo \"$(date) $*\" >> /data/log; }\nsay \"a master would run CLUSTER FAILOVER now\"\nsleep 2",
            "# redis-cli -h x cluster failover\nsleep 2", "MESSAGE='redis-cli -h x cluster failover'\nsleep 2",
            "cat <<E\nredis-cli -h x cluster failover\nE\nsleep 2", "f() { redis-cli -h x cluster failover; }\nsleep 2",
            "if false; then redis-cli -h x cluster failover; fi; sleep 1; sleep 1",
            "logger cluster failover; sleep 2; exit 0\nsleep 9",
        ])
    func hooksThatTalk(script: String) throws {
        #expect(try hook(script).hook == [.sleep(2_000_000_000, afterFailover: false)])
    }

    private static let handover: [ContainerStop.HookStep] = [
        .failover(.plain), .sleep(3_000_000_000, afterFailover: true),
    ]

    /// Hooks as users write them.
    @Test(
        "A hook that finds the master's replica fails over to it",
        arguments: [
            "role=$(redis-cli role | head -n 1)\nif [ \"$role\" = master ]; then\nme=$(redis-cli cluster myid)\n"
                + "heir=$(redis-cli cluster nodes | awk -v me=\"$me\" '$4 == me { print $2; exit }')\n"
                + "redis-cli -h \"${heir%%:*}\" cluster failover\nsleep 3\nfi",
            "if redis-cli info replication | grep -q role:slave; then exit 0; fi\n"
                + "r=$(redis-cli info replication | sed -n 's/^slave0:ip=\\([^,]*\\),.*/\\1/p')\n"
                + "[ -n \"$r\" ] && redis-cli -h \"$r\" CLUSTER FAILOVER\nsleep 3",
            "is_master() { [ \"$(redis-cli role | head -1)\" = master ]; }\ncli() { redis-cli -p 6379 \"$@\"; }\n"
                + "is_master && { cli -h $(cli role | sed -n 4p) cluster failover; sleep 3; }",
            "redis-cli cluster nodes | grep \"slave $(redis-cli cluster myid)\" | cut -d' ' -f2 | cut -d: -f1 | "
                + "while read ip; do echo 'CLUSTER FAILOVER' | redis-cli -h $ip; done\n"
                + "[ $(redis-cli role) = x ] || sleep 3",
            "for ip in $(redis-cli cluster replicas $(redis-cli cluster myid) | cut -d' ' -f2); do\n"
                + "redis-cli -h ${ip%:*} cluster failover && break\ndone\n"
                + "if redis-cli role | grep slave; then sleep 3; fi",
        ])
    func hooksThatHandOver(script: String) throws {
        let (hook, problem) = try hook(script)
        #expect(hook == Self.handover && problem == nil)
    }

    /// The hook that the plan proposes.
    @Test func hooksThatWait() throws {
        let script = """
            master() { redis-cli ROLE | head -n 1 | grep -q master; }
            master || exit 0
            replica=$(redis-cli INFO replication | sed -n 's/^slave0:ip=\\(.*\\),port=\\(.*\\),.*/-h \\1 -p \\2/p')
            [ -n "$replica" ] && redis-cli $replica CLUSTER FAILOVER || exit 0
            while master; do sleep 0.1; done
            """
        #expect(try hook(script).hook == ContainerStop.handover)
    }

    private static let secret = "{name: PASS, valueFrom: {secretKeyRef: {name: s, key: p}}}"
    private static let asking = ", --requirepass, $(PASS)"

    @Test(
        "A hook that passes the password fails over",
        arguments: [
            "export REDISCLI_AUTH=\"$PASS\"\nredis-cli -h x cluster failover",
            "redis-cli -a $PASS -h x cluster failover",
            "redis-cli -h x --user default --pass \"$PASS\" cluster failover",
            "REDISCLI_AUTH=$PASS redis-cli -h x cluster failover",
            "redis-cli -u redis://default:$PASS@x:6379 cluster failover",
            "redis-cli -h x ${PASS:+-a $PASS} cluster failover",
            "printf 'AUTH %s\\nCLUSTER FAILOVER\\n' $PASS | redis-cli -h x",
            "O=\"-a $PASS\"; redis-cli $O -h x cluster failover",
        ])
    func passwords(script: String) throws {
        let (hook, problem) = try hook(script, server: Self.asking, variables: Self.secret)
        #expect(hook == [.failover(.plain)] && problem == nil)
    }

    @Test(
        "A hook without the password does nothing, and is reported",
        arguments: [
            "redis-cli -h x cluster failover", "REDISCLI_AUTH=$PASS\nredis-cli -h x cluster failover",
            "redis-cli -h x -a \"$NO_SUCH_VARIABLE\" cluster failover",
            "# export REDISCLI_AUTH=$PASS\nredis-cli -h x cluster failover",
            "if redis-cli role | grep -q master; then redis-cli -a $PASS -h x cluster failover; sleep 3; fi",
            "if redis-cli role | grep -q master; then redis-cli -h x cluster failover; "
                + "while redis-cli role | grep master; do sleep 1; done; fi",
        ])
    func noPassword(script: String) throws {
        let (hook, problem) = try hook(script, server: Self.asking, variables: Self.secret)
        #expect(hook == [])
        #expect(
            problem
                == "problem: its preStop hook can't trigger a failover: the servers require a password, and it has "
                + "none (NOAUTH); in the hook, give it the password; to log in, export REDISCLI_AUTH=\"$PASS\"")
    }

    /// Only whether a Secret's value is empty matters, not its content.
    @Test func secretsAmongTheManifests() throws {
        func problem(_ value: String) throws -> String? {
            let model = try SmallManifests.model(
                container: "command: [redis-server, --cluster-enabled, 'yes'\(Self.asking)], env: [\(Self.secret)], "
                    + "lifecycle: {preStop: {exec: {command: [redis-cli, -h, x, cluster, failover]}}}",
                objects: ["kind: Secret\nmetadata: {name: s}\nstringData: {p: '\(value)'}\n"])
            let report = try model.read().checkReport()
            #expect(!"\(report)".contains("hunter2"))
            return report.findings.map(\.sentence).first { $0.hasPrefix("its preStop hook") }
        }
        #expect(try problem("hunter2")?.contains("NOAUTH") == true)
        #expect(try problem("") == nil)
    }

    @Test(arguments: [
        ("requirepass x", true), ("masterauth x", false), ("user default on >x ~* +@all", true),
        ("aclfile /s/users.acl", true),
        ("requirepass \"\"", false), ("user default on nopass ~* +@all", false), ("# requirepass x", false),
    ])
    func serversThatAsk(conf: String, asks: Bool) throws {
        let found = try hook("redis-cli -h x cluster failover", conf: conf)
        #expect(found.hook.isEmpty == asks && (found.problem?.contains("NOAUTH") ?? false) == asks)
        #expect(found.problem?.contains("export REDISCLI_AUTH") ?? false == asks)
    }

    @Test func encryptedServers() throws {
        let conf = "port 0\ntls-port 6379"
        #expect(
            try hook("redis-cli -h x cluster failover", conf: conf).problem?.contains("accept only TLS")
                == true)
        #expect(try hook("redis-cli --tls -h x cluster failover", conf: conf).hook == [])
        let client = "redis-cli --tls --cacert /ca --cert /crt --key /key"
        #expect(try hook("\(client) -h x cluster failover", conf: conf).hook == [.failover(.plain)])
    }

    @Test(arguments: [
        "redis-cli cluster failover", "redis-cli -h $HOSTNAME.redis cluster failover",
        "redis-cli -h $ME cluster failover",
    ])
    func sentToItself(script: String) throws {
        let me = "{name: ME, valueFrom: {fieldRef: {fieldPath: status.podIP}}}"
        #expect(try hook(script, variables: me).hook == [.failoverOfItself(.plain)])
    }

    @Test func hooksThatLeaveNoTime() throws {
        let found = try read("{sleep: {seconds: 25}}").findings
        #expect(
            found.contains { $0.contains("is 30, of which its preStop hook sleeps 25 s, and shutdown-timeout is 10") })
        #expect(try !read("{sleep: {seconds: 25}}", grace: 60).findings.contains { $0.contains("shutdown-timeout") })
    }

    /// `check` and the simulation use the same rule: the image's `sh` is Debian's, which does not exec its last
    /// command.
    @Test(arguments: [
        ("[sh, -c, 'redis-server /c']", "redis:7.2", false), ("[bash, -c, 'redis-server /c']", "redis:7.2", true),
        ("[sh, -c, 'exec redis-server /c']", "redis:7.2", true),
        ("[sh, -c, 'redis-server /c']", "redis:7-alpine", true),
    ])
    func shells(command: String, image: String, reaches: Bool) throws {
        let model = try SmallManifests.model(container: "command: \(command)")
        try model.replace("redis:7.2", by: image, in: "kubernetes/all.yaml")
        let loaded = try model.read()
        let deployment = try #require(loaded.model.kubernetes)
        #expect(deployment.stops[0].signalReachesServer == reaches)
        let isSaid = loaded.findings.contains { $0.sentence.hasPrefix("a shell remains PID 1 of the container") }
        #expect(isSaid != reaches)
    }
}

import Foundation
import Testing

@testable import CommandTests

/// The plug-in asks a server for the roles. Here a script stands in for kubectl: it prints the objects of six pods on
/// three workers, and replies as a server would.
@Suite("kubectl rehearse asks a server for the roles")
struct KubectlRoleTests {
    private static let objects = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: redis, namespace: prod}
        spec:
          replicas: 6
          selector: {matchLabels: {app: redis}}
          template:
            metadata: {labels: {app: redis}}
            spec: {containers: [{name: redis, image: "redis:7.2", args: [--cluster-enabled, "yes"]}]}
        """

    private static var pods: String {
        (0..<6).map { pod in
            """
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: redis-\(pod), namespace: prod, labels: {app: redis}}
            spec: {nodeName: w\(pod % 3 + 1), containers: [{name: redis, image: "redis:7.2"}]}
            status: {phase: Running, podIP: 10.0.0.\(pod + 1)}

            """
        }.joined()
    }

    /// Two masters are on w1, because redis-3 has taken over from redis-1 on w2.
    private static var nodes: String {
        let masters = [0, 3, 2]
        return [(0, 0), (3, 1), (2, 2), (5, 0), (1, 1), (4, 2)].map { pod, shard in
            let (id, isMaster) = (String(repeating: "\(pod)", count: 40), masters[shard] == pod)
            let master = isMaster ? "-" : String(repeating: "\(masters[shard])", count: 40)
            let slots = isMaster ? [" 0-5460", " 5461-10922", " 10923-16383"][shard] : ""
            return
                "\(id) 10.0.0.\(pod + 1):6379@16379 \(isMaster ? "master" : "slave") \(master) 0 1 1 connected\(slots)"
        }.joined(separator: "\n") + "\n"
    }

    /// - Parameter answer: the output of `kubectl exec`.
    private func ask(_ words: String, answer: String, objects: String? = nil) throws -> Tool.Result {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let folder = scratch.url.path
        _ = try scratch.write("objects", objects ?? Self.objects + "\n" + Self.pods)
        _ = try scratch.write("answer", answer)
        _ = try scratch.write(
            "kubectl",
            "#!/bin/sh\ncase \" $* \" in *\" exec \"*) cat \(folder)/answer ;; *) cat \(folder)/objects ;; esac\n")
        return try Tool.shell(
            """
            chmod +x \(folder)/kubectl; ln -s "$REHEARSE" \(folder)/rehearse
            PATH=\(folder):$PATH packaging/kubectl-rehearse \(words)
            """)
    }

    @Test("An operator's resource and pod are added to its objects")
    func operatorObjects() throws {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let folder = scratch.url.path
        _ = try scratch.write(
            "kubectl",
            """
            #!/bin/sh
            case "$*" in
            *valkeyclusters.valkey.io*) echo 'kind: ValkeyCluster' ;;
            *--all-namespaces*valkey-operator*) echo 'kind: Pod' ;;
            *sts*) echo 'apiVersion: valkey.io/v1alpha1' ;;
            *cronjobs*) ;;
            *) echo "unexpected: $*" ;;
            esac

            """)
        _ = try scratch.write("rehearse", "#!/bin/sh\ncat\n")
        let result = try Tool.shell(
            "chmod +x \(folder)/*; PATH=\(folder):$PATH packaging/kubectl-rehearse check -n prod --no-exec")
        #expect(result.output == "apiVersion: valkey.io/v1alpha1\n---\nkind: ValkeyCluster\n---\nkind: Pod\n")
    }

    /// Runs the plug-in with a kubectl that logs its arguments, and a rehearse that prints its own.
    private func arguments(_ words: String, kubectl: String = "echo 'kind: Pod'") throws -> Tool.Result {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let folder = scratch.url.path
        _ = try scratch.write("kubectl", "#!/bin/sh\nprintf '[%s]' \"$@\" >>\(folder)/log\n\(kubectl)\n")
        _ = try scratch.write("rehearse", "#!/bin/sh\necho \"$@\"; cat \(folder)/log\n")
        return try Tool.shell("chmod +x \(folder)/*; PATH=\(folder):$PATH packaging/kubectl-rehearse \(words)")
    }

    @Test("kubectl's options may come before the command, and include impersonation")
    func options() throws {
        let result = try arguments("-n prod --as jane --as-group 'on call' --as-group=sre check --verbose")
        let expected = "check - --verbose\n[--as][jane][--as-group][sre][--as-group][on call][--namespace][prod][get]"
        #expect(result.output.hasPrefix(expected), "\(result.output) \(result.errors)")
        #expect(try arguments("-n prod --quiet").output.hasPrefix("overview - --quiet\n"))
    }

    @Test("Without the right to list anything it exits with 69")
    func noRights() throws {
        let result = try arguments("check", kubectl: "printf 'apiVersion: v1\\nitems: []\\nkind: List\\n'; exit 1")
        #expect(result.status == 69 && result.errors.contains("could not list any object"), "\(result.errors)")
    }

    @Test("The servers' version counts if the image has no tag, and no release candidate is recommended")
    func version() throws {
        let untagged = (Self.objects + "\n" + Self.pods).replacing("redis:7.2", with: "redis")
        let answer = Self.nodes + "== info\nredis_version:8.8.0\n== config\n== end\n"
        let asked = try ask("check -n prod", answer: answer, objects: untagged)
        #expect(asked.output.contains("pin a tag, such as redis:8.8"), "\(asked.output)")
        let unasked = try ask("check -n prod --no-exec", answer: answer, objects: untagged)
        #expect(unasked.output.contains("has no fixed tag") && !unasked.output.contains("-rc"), "\(unasked.output)")
    }

    @Test("valkey-cli is used if the image has no redis-cli")
    func valkeyClient() throws {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let folder = scratch.url.path
        _ = try scratch.write("objects", Self.objects + "\n" + Self.pods)
        let nodes = Self.nodes.replacing(" master ", with: " myself,master ", maxReplacements: 1)
        _ = try scratch.write("pod/valkey-cli", "#!/bin/sh\n[ \"$*\" != 'CLUSTER NODES' ] || echo '\(nodes)'\n")
        _ = try scratch.write(
            "kubectl",
            """
            #!/bin/sh
            case " $* " in *" exec "*) ;; *) exec cat \(folder)/objects ;; esac
            while [ "$1" != -- ]; do shift; done; shift 2
            PATH=\(folder)/pod exec /bin/sh "$@"

            """)
        let result = try Tool.shell(
            """
            chmod +x \(folder)/kubectl \(folder)/pod/*; ln -s "$REHEARSE" \(folder)/rehearse
            PATH=\(folder):$PATH packaging/kubectl-rehearse check -n prod
            """)
        #expect(!result.output.isEmpty && !result.output.contains("Roles are assumed"), "\(result.errors)")
    }

    /// Runs the plug-in on one pod. It prints the input that rehearse gets, and then every file that it has written.
    ///
    /// - Parameter path: the PATH in the pod, after the folder of its redis-cli.
    private func clients(_ list: String, path: String) throws -> String {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let folder = scratch.url.path
        let nodes = Self.nodes.replacing(" master ", with: " myself,master ", maxReplacements: 1)
        _ = try scratch.write("pod/sleep", "#!/bin/sh\n")
        _ = try scratch.write(
            "pod/redis-cli",
            "#!/bin/sh\ncase \"$*\" in 'CLUSTER NODES') echo '\(nodes)' ;; 'CLIENT LIST') echo '\(list)' ;; esac\n")
        _ = try scratch.write(
            "kubectl",
            """
            #!/bin/sh
            case " $* " in *" exec "*) ;; *) exec echo 'nodeName: w1' ;; esac
            while [ "$1" != -- ]; do shift; done; shift 2
            (PATH=\(folder)/pod\(path) exec /bin/sh "$@") | tee \(folder)/sent

            """)
        _ = try scratch.write(
            "rehearse",
            """
            #!/bin/sh
            case "$*" in *--servers-to-ask*) exec printf 'prod\\n\\n:\\nrole\\nhz\\nredis-0\\n' ;; esac
            cat - \(folder)/work/*/*; echo "sent: $(grep -c private \(folder)/sent)"

            """)
        let result = try Tool.shell(
            """
            chmod +x \(folder)/kubectl \(folder)/rehearse \(folder)/pod/*; mkdir \(folder)/work
            TMPDIR=\(folder)/work PATH=\(folder):$PATH packaging/kubectl-rehearse check -n prod
            """)
        return result.output
    }

    @Test(
        "Only the libraries of CLIENT LIST are kept, and with awk nothing else leaves the pod",
        arguments: [true, false])
    func clientList(hasAwk: Bool) throws {
        let connections: [String] = [
            "flags=N cmd=get lib-name=Lettuce(private) lib-ver=7.7.0.RELEASE/private",
            "flags=N cmd=set lib-name=Lettuce lib-ver=7.7.0.RELEASE", "flags=P cmd=subscribe lib-name=jedis lib-ver=",
            "flags=N cmd=ping lib-name= lib-ver=", "flags=S cmd=replconf", "flags=O cmd=monitor",
            "flags=N cmd=client|list lib-name= lib-ver=",
        ]
        let lines: [String] = connections.map { "id=7 addr=192.0.2.77:4000 name=private user=private \($0)" }
        let output = try clients(lines.joined(separator: "\n"), path: hasAwk ? ":$PATH" : "")
        #expect(output.contains("clients:\n  unidentified: 1\n  libraries:\n"), "\(output)")
        #expect(output.contains("    - {name: \"lettuce\", version: \"7.7.0\", connections: 2}\n"))
        #expect(output.contains("    - {name: \"jedis\", connections: 1}\n"))
        #expect(!output.contains("private") && !output.contains("192.0.2.77"))
        #expect(output.hasSuffix(hasAwk ? "sent: 0\n" : "sent: 7\n"))
    }

    @Test("A server that refuses CLIENT LIST has a report without clients, and without an error")
    func refusedClientList() throws {
        let output = try clients("NOPERM User private has no permissions", path: "")
        #expect(output.contains("kind: ServerReport") && !output.contains("clients:"), "\(output)")
        #expect(!output.contains("error:") && !output.contains("private"))
    }

    @Test("The roles come from CLUSTER NODES")
    func asked() throws {
        let result = try ask("overview -n prod --runs 2 --no-advice --quiet", answer: Self.nodes)
        #expect(result.status == 0, "\(result.errors)")
        #expect(result.output.contains("w1 runs 2 of 3 masters"), "\(result.output.prefix(600))")
        #expect(!result.output.contains("Roles are assumed"))
    }

    @Test(
        "A real server's answers are used, without its password", .enabled(if: SingleServer.canRun, SingleServer.advice)
    )
    func realServer() throws {
        let login = "env: [{name: REDISCLI_AUTH, valueFrom: {secretKeyRef: {name: a, key: b}}}], args:"
        let set = Self.objects.replacing("replicas: 6", with: "replicas: 1").replacing("args:", with: login)
        let result = try Tool.shell("pwd")
        let plugin = result.output.trimmingCharacters(in: .newlines) + "/packaging/kubectl-rehearse"
        let answer = try SingleServer.shell(
            """
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            redis-cli -h $HOST config set maxmemory 1kb cluster-node-timeout 4321 requirepass s3cret >/dev/null
            cat >objects <<'END'
            \(set)
            ---\(Self.pods.components(separatedBy: "---")[1])
            END
            mkdir pod; printf '#!/bin/sh\\nexec %s -h %s "$@"\\n' $(command -v redis-cli) $HOST >pod/redis-cli
            cat >kubectl <<END
            #!/bin/sh
            case " \\$* " in *" exec "*) ;; *) exec cat $DIR/objects ;; esac
            while [ "\\$1" != -- ]; do shift; done; shift
            REDISCLI_AUTH=s3cret PATH=$DIR/pod:$PATH "\\$@" | tee $DIR/sent
            END
            chmod +x kubectl pod/redis-cli; ln -s "$REHEARSE" rehearse
            PATH=$DIR:$PATH \(plugin) check -n prod 2>&1; grep -c s3cret sent
            """)
        #expect(answer.output.contains("redis-0: above maxmemory"), "\(answer.output) \(answer.errors)")
        #expect(answer.output.contains("cluster-node-timeout 4321") && answer.output.hasSuffix("\n0\n"))
    }

    @Test("With --no-exec, or without an answer, the output says that roles are assumed")
    func refused() throws {
        let left = try ask("check -n prod --no-exec", answer: Self.nodes)
        #expect(left.output.hasPrefix("Roles are assumed"), "\(left.output.prefix(300))")
        let closed = try ask("check -n prod", answer: "NOAUTH Authentication required.\n")
        #expect(
            closed.output.hasPrefix("Roles are assumed") && closed.errors.contains("REDISCLI_AUTH"), "\(closed.errors)")
        let broken = try ask("check -n prod", answer: "error: client disconnected\n")
        #expect(broken.output.hasPrefix("Roles are assumed"), "\(broken.errors)")
        let forbidden = try ask(
            "check -n prod", answer: "Error from server (Forbidden): pods \"redis-0\" is forbidden\n")
        #expect(forbidden.errors.contains("you may not use kubectl exec there"), "\(forbidden.errors)")
    }
}

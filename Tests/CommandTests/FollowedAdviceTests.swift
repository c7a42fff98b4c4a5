import Foundation
import Rollouts
import TestTraits
import Testing

@Suite("Advice holds when it is followed", .verySlow)
struct FollowedAdviceTests {
    private static let few = ["--replications", "12", "--quiet"]

    private func files(_ dump: ClusterDump, in scratch: borrowing Scratch) throws -> [String] {
        [try scratch.write("dump.yaml", dump.text), try scratch.write("roles.nodes", ClusterDump.roles())]
    }

    /// The lines of the most helpful change for the deletion of a master's pod.
    private func hook(_ dump: ClusterDump) throws -> [String] {
        let scratch = try Scratch()
        let answer = try Tool.run(["run"] + files(dump, in: scratch) + ["delete-master", "-o", "json"] + Self.few)
        return try #require((try answer.object()["bestChange"] as? [String: Any])?["apply"] as? [String])
    }

    @Test("Claims are written as a patch, and the patched cluster answers as promised")
    func claims() throws {
        let scratch = try Scratch()
        let (paths, folder) = (try files(ClusterDump(hasClaims: false), in: scratch), scratch.url.path + "/better")
        let before = try Tool.run(["run"] + paths + ["delete-master", "--patch", folder, "-o", "json"] + Self.few)
        #expect(try before.object()[number: "probabilities.recovered.value"] == 0, "\(before.errors)")
        let after = try Tool.run(["run"] + paths + [folder, "delete-master", "--replications", "4", "-o", "json"])
            .object()
        #expect(after[number: "probabilities.recovered.value"] == 1)
        #expect((after["roles"] as? [String: Any])?["source"] as? String == "observed")
        let plan = try RolloutPlan(inFolder: folder)
        #expect(plan.change?.recreated == ["statefulset/redis"] && plan.irreversible != nil)
        #expect(plan.steps.contains(.replacePods(newVolumes: true)) && plan.cost?.losesKeys == false)
        #expect(try Tool.shell("sh -n \(folder)/commands.sh").status == 0)
    }

    @Test("A hook does not carry the cluster through a restart of all pods, because the replicas stop first")
    func hookAlone() throws {
        let scratch = try Scratch()
        let text = ClusterDump().text.replacing(
            "  replicas: 6\n", with: "  replicas: 6\n  podManagementPolicy: Parallel\n")
        try #require(text.contains("Parallel"))
        let paths = [try scratch.write("dump.yaml", text), try scratch.write("roles.nodes", ClusterDump.roles())]
        let folder = scratch.url.path + "/fix"
        try #require(try Tool.run(["run"] + paths + ["delete-master", "--patch", folder] + Self.few).status == 0)
        let story = try Tool.run(["timeline"] + paths + [folder, "restart-all", "--verbose"]).output
        #expect(story.contains("preStop: there is no") && !story.contains("CLUSTER FAILOVER is sent"), "\(story)")
    }

    @Test("Piped objects with the roles among them, as from kubectl rehearse, give only a patch")
    func piped() throws {
        let scratch = try Scratch()
        let roles = ClusterDump.roles().split(separator: "\n").map { "  \($0)\n" }.joined()
        let text = ClusterDump().text + "---\napiVersion: rehearse/v1\nkind: ClusterNodes\ntext: |\n" + roles
        try scratch.write("input", text)
        let result = try Tool.shell(
            """
            "$REHEARSE" run - delete-master --replications 12 --patch better <input >/dev/null
            LC_ALL=C ls better; ls better/patches/stateful*
            "$REHEARSE" check - better -o json <input | grep -c '"source": "observed"'
            """, in: scratch.url)
        #expect(
            result.output
                == "README.md\ncommands.sh\npatches\nrehearse.patch\nrehearse.plan\n"
                + "better/patches/statefulset-redis.yaml\n1\n",
            "\(result)")
    }

    @Test("A hook for servers with TLS has their port and certificates")
    func tls() throws {
        let directives = [
            "port 0", "tls-port 6380", "tls-cluster yes", "tls-replication yes", "tls-cert-file /tls/tls.crt",
            "tls-key-file /tls/tls.key", "tls-ca-cert-file /tls/ca.crt",
        ]
        let client = "redis-cli --tls --cacert /tls/ca.crt --cert /tls/tls.crt --key /tls/tls.key"
        let lines = try hook(ClusterDump(directives: directives))
        #expect(lines.contains { $0.contains("\(client) -p 6380 ROLE") }, "\(lines)")
        #expect(lines.contains { $0.contains("timeout 2 \(client) $replica CLUSTER FAILOVER") }, "\(lines)")
    }

    @Test("A hook finds the password in redis.conf, and does not print it", .enabled(if: SingleServer.canRun))
    func password() throws {
        let lines = try hook(ClusterDump(directives: ["requirepass \"s3 cret\"", "masterauth \"s3 cret\""]))
        #expect(!lines.joined().contains("s3 cret"))
        let login = try #require(lines.first { $0.contains("export REDISCLI_AUTH=") })
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST CONFIG SET requirepass 's3 cret' >/dev/null; echo 'requirepass "s3 cret"' >redis.conf
            \(login.replacing("/conf/redis.conf", with: "redis.conf"))
            redis-cli -h $HOST ROLE | head -n 1
            """)
        #expect(result.output == "master\n", "\(result.errors)")
    }

    @Test("Only features that the release supports are advised", arguments: [("v1.20.4", false), ("v1.31.4", true)])
    func release(kubelet: String, isNew: Bool) throws {
        let scratch = try Scratch()
        let paths = try files(ClusterDump(kubelet: kubelet), in: scratch)
        let answer = try Tool.run(["advise"] + paths + ["--replications", "1", "--with", "pdb", "-o", "json"]).object()
        let lines = try #require(answer["proposals"] as? [[String: Any]]).flatMap { $0["apply"] as? [String] ?? [] }
        #expect(lines.contains("apiVersion: policy/\(isNew ? "v1" : "v1beta1")"), "\(lines)")
    }

    @Test("A later step is shown with the earlier steps applied")
    func steps() throws {
        let answer = try Tool.run("advise", Tool.twoNodes, "--runs", "6", "--quiet", "-o", "json").object()
        let proposals = try #require(answer["proposals"] as? [[String: Any]])
        let third = try #require(proposals.first { $0["step"] as? Int == 3 })
        // Alone, it leaves both workers dangerous. Together with the earlier steps, it leaves none.
        #expect((third["dangerous"] as? [String])?.count == 2)
        #expect((third["afterEarlierSteps"] as? [String: Any])?["dangerous"] as? [String] == [])
    }
}

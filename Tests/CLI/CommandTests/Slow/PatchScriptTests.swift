import Foundation
import Testing

@testable import CommandTests

@Suite("The plan of a patch matches its input")
struct PatchScriptTests {
    private static let masters = [" 0-5460", " 5461-10922", " 10923-16383"]

    /// CLUSTER NODES for masters on their own hosts. The first three have slots.
    private static func listing(of count: Int) -> String {
        (0..<count).map { number in
            "\(String(repeating: "\(number + 1)", count: 40)) 192.0.2.\(number + 1):6379@16379 master - 0 1 "
                + "\(number + 1) connected\(number < 3 ? masters[number] : "")\n"
        }.joined()
    }

    @Test("For bare hosts the plan names the hosts, and does not use kubectl")
    func bareHosts() throws {
        let scratch = try Scratch()
        try scratch.write("nodes.txt", Self.listing(of: 3))
        try scratch.write("redis.conf", "cluster-enabled yes\n")
        let result = try Tool.shell(
            """
            "$REHEARSE" run nodes.txt redis.conf lose-host --runs 14 --patch fix >/dev/null 2>&1
            "$REHEARSE" check nodes.txt redis.conf --fail-on problem >/dev/null 2>&1; echo "before $?"
            "$REHEARSE" check nodes.txt redis.conf fix --fail-on problem >/dev/null 2>&1; echo "after $?"
            cat fix/rehearse.plan; cat fix/* | grep -c kube
            """, in: scratch.url)
        #expect(result.output.hasPrefix("before 2\nafter 0\n") && result.output.hasSuffix("}\n0\n"), "\(result)")
        #expect(result.output.contains("start a new, empty server (process 3) on host 192.0.2.2"))
    }

    @Test("New workers and roles appear when the patch is applied to the input")
    func outcome() throws {
        let scratch = try Scratch()
        try scratch.write("dump.yaml", ClusterDump(workers: 2).text)
        try scratch.write("nodes.txt", ClusterDump.roles([(0, 3), (1, 4), (2, 5)]))
        let result = try Tool.shell(
            """
            gate() { "$REHEARSE" "$@" --fail-on lose-worker --no-advice --replications 4 >/dev/null 2>&1; echo $?; }
            "$REHEARSE" dump.yaml nodes.txt --runs 4 --patch fix >/dev/null 2>&1
            gate dump.yaml nodes.txt; gate dump.yaml nodes.txt fix; gate fix; grep -rl "kind: Pod$" fix
            """, in: scratch.url)
        #expect(result.output == "2\n0\n1\n", "\(result)")
    }

    @Test("An edited copy keeps CRLF")
    func lineEndings() throws {
        let scratch = try Scratch()
        try scratch.write("all.yaml", ClusterDump(hasPods: false).text.replacing("\n", with: "\r\n"))
        let result = try Tool.shell(
            """
            "$REHEARSE" run all.yaml delete-master --replications 12 --patch fix >/dev/null 2>&1
            diff all.yaml fix/all.yaml | grep -c '^<'; grep -c preStop: fix/all.yaml
            grep -c 'apply -f .*all.yaml' fix/README.md
            """, in: scratch.url)
        // The file has Nodes, so it is not applied whole.
        #expect(result.output == "0\n2\n0\n", "\(result)")
    }
}

import Foundation
import Testing

@Suite("commands.sh works as it is written")
struct PatchScriptTests {
    private static let masters = [" 0-5460", " 5461-10922", " 10923-16383"]

    /// CLUSTER NODES for masters on their own hosts. The first three have slots.
    private static func listing(of count: Int) -> String {
        (0..<count).map { number in
            "\(String(repeating: "\(number + 1)", count: 40)) 192.0.2.\(number + 1):6379@16379 master - 0 1 "
                + "\(number + 1) connected\(number < 3 ? masters[number] : "")\n"
        }.joined()
    }

    @Test("For bare hosts the script names the hosts, looks up addresses, and does not use kubectl")
    func bareHosts() throws {
        let scratch = try Scratch()
        try scratch.write("nodes.txt", Self.listing(of: 3))
        let result = try Tool.shell(
            """
            "$REHEARSE" run nodes.txt lose-host --replications 14 --patch fix >/dev/null 2>&1
            "$REHEARSE" check nodes.txt --fail-on problem >/dev/null 2>&1; echo "before $?"
            "$REHEARSE" check nodes.txt fix --fail-on problem >/dev/null 2>&1; echo "after $?"
            sh fix/commands.sh </dev/null; echo "script $?"; grep -c kube fix/commands.sh
            """, in: scratch.url)
        #expect(result.output.hasPrefix("before 2\nafter 0\n") && result.output.hasSuffix("script 1\n0\n"), "\(result)")
        #expect(result.output.contains("MANUAL STEP: start a new, empty server (process 3) on host 192.0.2.2"))
    }

    @Test("The script stops at NOAUTH and at ERR", .enabled(if: SingleServer.canRun))
    func stops() throws {
        let result = try SingleServer.shell(
            """
            {
              echo "\(String(repeating: "a", count: 40)) $HOST:6379@16379 master - 0 1 1 connected 0-16383"
              echo "\(String(repeating: "b", count: 40)) $HOST:1@2 master - 0 1 2 connected"
            } >nodes.txt
            "$REHEARSE" advise nodes.txt --replications 2 --patch fix >/dev/null 2>&1
            sed '/^status=0/,$d' fix/commands.sh >functions.sh
            redis-cli -h $HOST CONFIG SET requirepass secret >/dev/null
            sh -c '. ./functions.sh; send "$0" CLUSTER SAVECONFIG; echo went on' $HOST:6379 2>&1
            export REDISCLI_AUTH=secret
            sh -c '. ./functions.sh; send "$0" CLUSTER SAVECONFIG; echo saved
              send "$0" CLUSTER REPLICATE 0000; echo went on' $HOST:6379 2>&1
            """)
        #expect(result.output.contains("NOAUTH") && result.output.contains("saved\n"), "\(result)")
        #expect(result.output.contains("ERR Unknown node") && !result.output.contains("went on"))
    }

    @Test("New workers and roles appear when the patch is applied to the input")
    func outcome() throws {
        let scratch = try Scratch()
        try scratch.write("dump.yaml", ClusterDump(workers: 2).text)
        try scratch.write("nodes.txt", ClusterDump.roles([(0, 3), (1, 4), (2, 5)]))
        let result = try Tool.shell(
            """
            gate() { "$REHEARSE" "$@" --fail-on lose-worker --no-advice --replications 4 >/dev/null 2>&1; echo $?; }
            "$REHEARSE" advise dump.yaml nodes.txt --replications 4 --patch fix >/dev/null 2>&1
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
            grep -c 'apply -f' fix/commands.sh
            """, in: scratch.url)
        // The file has Nodes, so it is not applied whole.
        #expect(result.output == "0\n2\n0\n", "\(result)")
    }
}

import Foundation
import Testing

@testable import CommandTests

/// Runs the commands of the guides that need a chart, a pull request or servers. `ReadmeTests` runs the others.
@Suite("The how-to guides")
struct GuideTests {
    private func commands(of guide: String) throws -> [String] {
        try MarkdownFile.at("docs/\(guide).md").plainCommands
    }

    /// - Returns: the exit status of each command.
    private func run(_ commands: [String], after setup: String, in scratch: borrowing Scratch) throws -> [Int] {
        let steps = commands.map { "\($0) >&2; echo $?" }
        let script = (["rehearse() { \"$REHEARSE\" \"$@\"; }", setup] + steps).joined(separator: "\n")
        let result = try Tool.shell(script, in: scratch.url)
        let statuses = result.output.split(separator: "\n").compactMap { Int($0) }
        // A gate or a replay may end with 2 or 3. Any other status means that the command is wrong.
        #expect(Set(statuses).isSubset(of: [0, 2, 3]), "\(result.errors)")
        #expect(statuses.count == commands.count, "\(result.errors.suffix(2000))")
        return statuses
    }

    @Test(
        "The commands for charts and pull requests run",
        arguments: [("your-cluster", "--chart"), ("pull-requests", "diff")])
    func files(guide: String, word: String) throws {
        let scratch = try Scratch()
        let objects = ClusterDump(hasPods: false).text.components(separatedBy: "\n---\n")
        let (nodes, manifests) = (objects.prefix(3), objects.dropFirst(3))
        try scratch.write("nodes.yaml", nodes.joined(separator: "\n---\n"))
        for name in ["values", "main", "pr"] {
            try scratch.write("\(name).yaml", manifests.joined(separator: "\n---\n"))
        }
        try scratch.write("dump.yaml", ClusterDump().text)
        try scratch.write("nodes.txt", ClusterDump.roles())
        try scratch.write("bin/helm", ChartTests.helm)
        try scratch.write("charts/redis/Chart.yaml", "apiVersion: v2\nname: redis\nversion: 1.0.0\n")
        let setup = "chmod +x bin/helm; PATH=$PWD/bin:$PATH; git() { cat values.yaml; }"
        let commands = try commands(of: guide).filter { $0.contains(word) }.map {
            $0.hasPrefix("rehearse check") ? $0 : "\($0) --runs 2"
        }
        let statuses = try run(commands, after: setup, in: scratch)
        #expect(statuses.count >= 2 && statuses.first == 0)
    }

    /// Three masters with a replica each, at `$NET.1` to `$NET.6`. A busy machine can cause a failover by itself, so
    /// nothing here assumes which servers are the masters.
    private static let cluster = """
        NET=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1))
        trap 'kill -9 $(cat server-*/pid) $(jobs -p)' EXIT
        await() {
          local deadline=$((SECONDS + 120))
          until "$@" >/dev/null 2>&1; do
            [ $SECONDS -lt $deadline ] || { echo "timed out: $*" >&2; exit 1; }
            sleep 0.2
          done
        }
        start() {
          mkdir -p server-$1
          redis-server --bind $NET.$1 --bind-source-addr $NET.$1 --cluster-enabled yes --cluster-node-timeout 3000 \\
            --save '' --protected-mode no --repl-diskless-sync-delay 0 --cluster-allow-replica-migration no \\
            --dir $PWD/server-$1 --pidfile $PWD/server-$1/pid --daemonize yes >&2
          await redis-cli -h $NET.$1 ping
        }
        ask_all() { local N; for N in 1 2 3 4 5 6; do redis-cli -h $NET.$N "$@"; done; }
        # Three replicas are in sync, and all six servers know them and suspect no server.
        is_healthy() {
          [ $(ask_all role | grep -cx connected) = 3 ] && [ $(ask_all cluster nodes | grep -c 'slave ') = 18 ] &&
            ! ask_all cluster nodes | grep -qE 'fail|slave -'
        }
        # fault RECORDING kills a master other than the seed after the recording has begun, and sets VICTIM.
        fault() {
          await test -s $1
          sleep 2
          for VICTIM in 2 3 4 5 6; do redis-cli -h $NET.$VICTIM role | grep -qx master && break; done
          kill -9 $(cat server-$VICTIM/pid)
        }
        # Runs `compare` through a failover until it ends by itself, and restores the cluster's health.
        compare() {
          rm -f compare.jsonl
          timeout -s KILL 180 "$REHEARSE" compare "$@" &
          local comparing=$!
          fault compare.jsonl
          wait $comparing
          local status=$?
          start $VICTIM; await is_healthy
          return $status
        }
        for N in 1 2 3 4 5 6; do start $N; done
        redis-cli --cluster create $NET.{1..6}:6379 --cluster-replicas 1 --cluster-yes >&2
        await is_healthy
        """

    private static func usesLab(_ command: String) -> Bool { command.split(separator: " ").contains("lab") }

    @Test("The commands that validate a model run on real servers", .enabled(if: SingleServer.canRun))
    func validation() throws {
        let scratch = try Scratch()
        let commands = try commands(of: "compare").filter { !Self.usesLab($0) }.map { command in
            let local = command.replacing("10.0.0.7", with: "$NET.1")
            if command.hasPrefix("rehearse compare") { return local.replacing("rehearse compare", with: "compare") }
            if command.hasPrefix("rehearse record") { return "fault kill.jsonl & \(local) --duration 12s" }
            if command.hasPrefix("rehearse replay") { return "\(local) --runs 100" }
            return command.hasPrefix("rehearse run") ? "\(local) --runs 10" : local
        }
        let statuses = try run(commands, after: Self.cluster, in: scratch)
        for (command, status) in zip(commands, statuses) where !command.starts(with: /compare|rehearse replay/) {
            #expect(status == 0, "\(command)")
        }
    }

    @Test("The commands that validate a model without a cluster run", .enabled(if: SingleServer.canRun))
    func validationInLab() throws {
        let scratch = try Scratch()
        let commands = try commands(of: "compare").filter(Self.usesLab).map { command in
            if command.hasPrefix("rehearse replay") { return "\(command) --runs 100" }
            return command.replacing("--trials 5", with: "--trials 1 --settle 5s")
        }
        let statuses = try run(commands, after: "", in: scratch)
        #expect(statuses.count == 2 && statuses.first == 0)
    }
}

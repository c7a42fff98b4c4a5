import Foundation
import TestTraits
import Testing

/// Runs the commands of the guides that need a chart, a pull request or servers. `ReadmeTests` runs the others.
@Suite("The how-to guides", .slow)
struct GuideTests {
    private func commands(of guide: String) throws -> [String] {
        let page = try #require(ReadmeTests.pages.first { $0.path == "docs/\(guide).md" })
        let lines = page.code.joined(separator: "\n").replacing(/\\\n +/, with: "").split(separator: "\n")
        return lines.filter { $0.hasPrefix("rehearse ") }.map { String($0.prefix { $0 != "#" }) }
    }

    /// - Returns: the exit status of each command.
    private func run(_ commands: [String], after setup: String, in scratch: borrowing Scratch) throws -> [Int] {
        let steps = commands.map { "\($0) >&2; echo $?" }
        let script = (["rehearse() { \"$REHEARSE\" \"$@\"; }", setup] + steps).joined(separator: "\n")
        let result = try Tool.shell(script, in: scratch.url)
        let statuses = result.output.split(separator: "\n").compactMap { Int($0) }
        // A gate or a replay may end with 2 or 3. Any other status means that the command is wrong.
        #expect(statuses.count == commands.count && statuses.allSatisfy([0, 2, 3].contains), "\(result.errors)")
        return statuses
    }

    @Test("The commands for charts and pull requests run", arguments: ["helm", "pull-requests"])
    func files(guide: String) throws {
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
        let commands = try commands(of: guide).map { $0.hasPrefix("rehearse check") ? $0 : "\($0) --runs 2" }
        let statuses = try run(commands, after: setup, in: scratch)
        #expect(statuses.count >= 2 && statuses.first == 0)
    }

    /// Three masters with a replica each, at `$NET.1` to `$NET.6`.
    private static let cluster = """
        NET=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1))
        trap 'kill -9 $(cat server-*/pid)' EXIT
        start() {
          local N=$1
          mkdir -p server-$N
          redis-server --bind $NET.$N --bind-source-addr $NET.$N --cluster-enabled yes --cluster-node-timeout 2000 \\
            --save '' --protected-mode no --repl-diskless-sync-delay 0 --dir $PWD/server-$N \\
            --pidfile $PWD/server-$N/pid --daemonize yes >&2
          until redis-cli -h $NET.$N ping >&2; do sleep 0.05; done
        }
        await_sync() { until redis-cli -h $NET.$1 role | grep -q connected; do sleep 0.1; done; }
        for N in 1 2 3 4 5 6; do start $N; done
        redis-cli --cluster create $NET.{1..6}:6379 --cluster-replicas 1 --cluster-yes >&2
        for N in 4 5 6; do await_sync $N; done
        # fault RECORDING N kills master N after the recording has begun.
        fault() { until test -s $1; do sleep 0.1; done; sleep 2; kill -9 $(cat server-$2/pid); }
        # Runs `compare` through a failover, ends it as Ctrl-C does, and restores the cluster's health.
        compare() {
          "$REHEARSE" compare "$@" &
          local comparing=$!
          fault compare.jsonl 3
          until redis-cli -h $NET.1 cluster nodes | grep -q 'master,fail .*connected$'; do sleep 0.1; done
          sleep 1; kill -INT $comparing; wait $comparing
          local status=$?
          start 3; await_sync 3
          while redis-cli --cluster call $NET.1:6379 cluster nodes | grep -qE "fail|$NET.3:.*master"; do
            sleep 0.1
          done
          return $status
        }
        """

    @Test("The commands that validate a model run on real servers", .enabled(if: SingleServer.canRun))
    func validation() throws {
        let scratch = try Scratch()
        let commands = try commands(of: "validate").map { command in
            let local = command.replacing("10.0.0.7", with: "$NET.1").replacing("--trials 5", with: "--trials 1")
            if command.hasPrefix("rehearse compare") { return local.replacing("rehearse compare", with: "compare") }
            if command.hasPrefix("rehearse record") { return "fault kill.jsonl 2 & \(local) --duration 10s" }
            return command.hasPrefix("rehearse run") ? "\(local) --runs 10" : local
        }
        let statuses = try run(commands, after: Self.cluster, in: scratch)
        for (command, status) in zip(commands, statuses) where !command.starts(with: /rehearse (compare|replay)/) {
            #expect(status == 0, "\(command)")
        }
    }
}

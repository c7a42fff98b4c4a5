import Foundation
import Randomness
import SystemModel
import Testing

@testable import CommandTests

@Suite("The failback script on real servers", .enabled(if: SingleServer.canRun, SingleServer.advice))
struct FailbackScriptTests {
    /// Six servers with a password, of which the masters 1 and 2 share host a.
    static let cluster = #"""
        DIR=$(mktemp -d); NET=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1)); PIDS=()
        trap 'kill -9 "${PIDS[@]}"; rm -rf $DIR' EXIT
        export REDISCLI_AUTH=secret
        cli() { n=$1; shift; redis-cli -h $NET.$n "$@"; }
        for n in 1 2 3 4 5 6; do
            mkdir $DIR/$n
            redis-server --bind $NET.$n --bind-source-addr $NET.$n --dir $DIR/$n --save '' --cluster-enabled yes \
                --requirepass secret --masterauth secret --repl-diskless-sync-delay 0 --repl-ping-replica-period 1 \
                >$DIR/$n/log & PIDS+=($!)
            until cli $n ping >/dev/null 2>&1; do sleep 0.05; done
            cli $n cluster set-config-epoch $n >/dev/null
        done
        { cli 1 cluster addslotsrange 0 5460; cli 2 cluster addslotsrange 5461 10922
          cli 3 cluster addslotsrange 10923 16383
          for n in 2 3 4 5 6; do cli 1 cluster meet $NET.$n 6379; done; } >/dev/null
        for n in 1 2 3; do
            until [ "$(cli $((n + 3)) cluster replicate $(cli $n cluster myid))" = OK ]; do sleep 0.2; done
        done
        printf "$NET.%s %s -\n" 1 a 2 a 3 b 4 b 5 c 6 c >$DIR/places
        run() {
            env FAILBACK_PLACES=$DIR/places FAILBACK_QUIET_SECONDS=0 "$@" \
                sh Sources/Domain/Runbook/Scripts/failback.sh 2>&1
        }
        masters() { for n in 1 2 3 4 5 6; do [ "$(cli $n role | head -n 1)" != master ] || printf $n; done; }
        until run FAILBACK_DRY_RUN=true | grep -q '^dry run'; do sleep 0.3; done
        """#

    @Test("The script waits while the state is uncertain, and then spreads the masters")
    func failback() throws {
        let result = try Tool.shell(
            Self.cluster + "\n" + #"""
                run FAILBACK_QUIET_SECONDS=1800 | grep -o 'the quiet time is 1800'
                run REDISCLI_AUTH=wrong | grep -o WRONGPASS
                cli 1 cluster setslot 0 migrating $(cli 2 cluster myid) >/dev/null
                run | grep -o 'open slot migration'
                echo waiting-since=$(($(date +%s) - 90000)) >$DIR/places.state
                run | grep -o 'error: no run has been able to act'
                cli 1 cluster setslot 0 stable >/dev/null
                echo "before $(masters)"
                until run | grep -q '^done'; do sleep 0.3; done
                echo "after $(masters)"
                run | grep -o 'nothing to do'
                run FAILBACK_QUIET_SECONDS=1800 | grep -o '^waiting'
                sed -i 6d $DIR/places
                run | grep -o '^error: node'
                """#)
        let expected = [
            "the quiet time is 1800", "WRONGPASS", "open slot migration", "error: no run has been able to act",
            "before 123", "after 135", "nothing to do", "waiting", "error: node",
        ]
        #expect(result.output.split(separator: "\n").map(String.init) == expected, "\(result.errors)")
    }

    @Test("It separates a shard that is on one host, and a later run ends the bans of one that was killed")
    func exchange() throws {
        let result = try Tool.shell(
            Self.cluster + "\n" + #"""
                printf "$NET.%s %s -\n" 1 a 2 b 3 c 4 a 5 c 6 b >$DIR/places
                banned() { for n in 4 5 6; do cli $n config get cluster-slave-no-failover; done | grep -c yes; }
                run | grep -o 'nothing to do'
                export FAILBACK_REASSIGN=true
                cli 4 config set min-replicas-to-write 1 >/dev/null
                run | grep -o 'would stop writes'
                cli 4 config set min-replicas-to-write 0 >/dev/null
                for n in 1 2 3; do cli $n config set repl-diskless-sync-delay 600 >/dev/null; done
                FAILBACK_PLACES=$DIR/places FAILBACK_QUIET_SECONDS=0 \
                    sh Sources/Domain/Runbook/Scripts/failback.sh >/dev/null & job=$!
                until cli 5 role | grep -qx $NET.1; do sleep 0.1; done
                kill -9 $job
                run >/dev/null
                echo "banned $(banned)"
                for n in 1 2 3; do cli $n config set repl-diskless-sync-delay 0 >/dev/null; done
                until run | grep -q 'nothing to do'; do sleep 0.3; done
                run >/dev/null
                echo "banned $(banned)"
                cli 4 role | grep -cx $NET.2
                cli 4 config get slave-priority | tail -n 1
                """#)
        let expected = ["nothing to do", "would stop writes", "banned 2", "banned 0", "1", "100"]
        #expect(result.output.split(separator: "\n").map(String.init) == expected, "\(result.errors)")
    }
}

@Suite("The failback script follows the rule in Swift")
struct FailbackRuleTests {
    @Test("It promotes the same replicas as FailbackPlan, in the same order")
    func sameChoice() throws {
        var promotions = 0
        for seed in 1...60 {
            var random = RandomStream(key: UInt64(seed))
            let (count, size, workers, zones) = (
                3 + random.below(4), 2 + random.below(2), 2 + random.below(6), random.below(4)
            )
            let shards = (0..<count).map { Array($0 * size..<($0 + 1) * size) }
            let masters = shards.map { $0[random.below(size)] }
            let placement = (0..<count * size).map { _ in random.below(workers) }
            let zoneOfWorker = (0..<workers).map { zones == 0 ? -1 : $0 % zones }
            let places = placement.enumerated().map { server, worker in
                "s\(server) w\(worker) \(zones == 0 ? "-" : "z\(zoneOfWorker[worker])")\n"
            }
            let expected = FailbackPlan(
                shards: shards, masters: masters, workerOfServer: placement, zoneOfWorker: zoneOfWorker)
            let output = try dryRun(
                masterOfServer: placement.indices.map { masters[$0 / size] }, places: places.joined())
            let promoted = output.matches(of: /dry run: s(\d+)/).compactMap { Int($0.1) }
            #expect(
                promoted == expected.promotions && promoted.isEmpty == output.hasPrefix("nothing to do"), "seed \(seed)"
            )
            promotions += promoted.count
        }
        #expect(promotions > 40)
    }

    /// A stand-in for redis-cli prints the file with its host's name.
    private func dryRun(masterOfServer masters: [Int], places: String) throws -> String {
        let scratch = try Scratch()
        func id(_ server: Int) -> String { String(repeating: "a", count: 38) + "\(server + 10)" }
        for own in masters.indices {
            let lines = masters.enumerated().map { server, master in
                let role =
                    server == master ? "master - 0 0 1 connected \(server)" : "slave \(id(master)) 0 0 1 connected"
                return "\(id(server)) s\(server):6379@16379 \(server == own ? "myself," : "")\(role)\n"
            }
            let info = "cluster_state:ok\nuptime_in_seconds:9\nmaster_link_status:up\nmaster_repl_offset:1\n"
            try scratch.write("s\(own)", lines.joined() + info)
        }
        try scratch.write("places", places)
        try scratch.write("bin/redis-cli", "#!/bin/sh\nexec cat \"$2\"\n")
        return try Tool.shell(
            """
            chmod +x bin/*; PATH=$PWD/bin:$PATH FAILBACK_PLACES=places FAILBACK_QUIET_SECONDS=0 \
            sh "\(Tool.package.path)/Sources/Domain/Runbook/Scripts/failback.sh" --dry-run
            """, in: scratch.url
        ).output
    }
}

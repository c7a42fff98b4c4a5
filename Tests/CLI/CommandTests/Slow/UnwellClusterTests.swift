import Foundation
import Testing

@testable import CommandTests

/// The output of commands for live clusters that are unhealthy, or are not clusters.
@Suite("Unhealthy clusters", .enabled(if: SingleServer.canRun, SingleServer.advice))
struct UnwellClusterTests {
    /// A master with all slots and a key at `$HOST`, and its replica at port 6380, which announces another port if
    /// `$ANNOUNCED` is set. `serve PORT` restarts a server.
    private static let pair = """
        echo "$SERVER" >6379.pid; trap 'kill -9 $(cat *.pid); rm -rf $DIR' EXIT
        redis-cli -h $HOST config set bind-source-addr $HOST protected-mode no cluster-node-timeout 1000 >/dev/null
        redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
        until redis-cli -h $HOST set key value | grep -q OK; do sleep 0.05; done
        serve() {
          redis-server --bind $HOST --bind-source-addr $HOST --port $1 --cluster-enabled yes --protected-mode no \\
            --cluster-config-file $1.conf --save '' --repl-diskless-sync-delay 0 --dir $DIR \\
            --cluster-node-timeout 1000 $ANNOUNCED >>log2 & echo $! >$1.pid
          until redis-cli -h $HOST -p $1 ping >/dev/null 2>&1; do sleep 0.01; done
        }
        serve 6380; redis-cli -h $HOST -p 6380 cluster meet $HOST 6379 >/dev/null
        MASTER=$(redis-cli -h $HOST cluster myid)
        until redis-cli -h $HOST -p 6380 cluster replicate $MASTER | grep -q OK; do sleep 0.05; done
        until redis-cli -h $HOST -p 6380 info | grep -q master_link_status:up &&
            redis-cli -h $HOST cluster nodes | grep -q slave; do sleep 0.05; done

        """

    @Test("A partitioned master's view is ignored, and its keys are not added to its successor's")
    func cutOff() throws {
        let model = Tool.package.appending(path: Tool.sixProcesses).path
        let result = try SingleServer.shell(
            Self.pair + """
                kill -9 $SERVER; redis-cli -h $HOST -p 6380 cluster failover takeover >/dev/null
                until redis-cli -h $HOST -p 6380 cluster nodes | grep -q 'myself,master'; do sleep 0.02; done
                # It comes back where the other does not look for it, and with no way to the other.
                sed 's/@16380/@1/' nodes.conf >6381.conf; serve 6381
                until redis-cli -h $HOST -p 6381 set key old | grep -q OK; do sleep 0.05; done
                redis-cli -h $HOST -p 6381 cluster nodes | grep -c 'myself,master.* 0-16383'
                "$REHEARSE" import $HOST:6381 -o mine --watch 1s >/dev/null; echo "import $?"
                grep -c "addresses: .\\"$HOST:6380\\"" mine/environment.yaml; grep 'keys:' mine/demand.yaml
                "$REHEARSE" capacity '\(model)' --replications 2 --from $HOST:6381 --watch 1s -o json |
                  grep -m 1 '"keys"'
                """)
        #expect(
            result.output.hasPrefix("1\nimport 0\n1\n  keys: {value: 1,") && result.output.hasSuffix("\"keys\": 1,\n"),
            "\(result.output) \(result.errors)")
        let told = result.errors.split(separator: "\n").filter { $0.contains("it is cut off from the others") }
        #expect(told.count == 2 && told[0].contains(":6380 is used"), "\(result.errors)")
    }

    @Test("Unreachable nodes are reported as soon as that is certain, and in the recording's summary")
    func unreachable() throws {
        let result = try SingleServer.shell(
            "ANNOUNCED='--cluster-announce-port 7'\n" + Self.pair + """
                "$REHEARSE" record $HOST -o r.jsonl --duration 1s </dev/null; echo "record $?"
                """)
        #expect(result.output.hasSuffix("record 0\n"))
        #expect(
            result.errors.contains(":7: connection refused; this server's view is not recorded"), "\(result.errors)")
        #expect(result.errors.contains("r.jsonl: 1 of 2 servers, "), "\(result.errors)")
    }

    @Test(
        "If commands on keys are denied, the values are estimated and marked as estimates",
        arguments: ["strlen", "type", "memory|usage"])
    func missingRights(command: String) throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            until redis-cli -h $HOST set key value | grep -q OK; do sleep 0.05; done
            redis-cli -h $HOST acl setuser few on '>pw' '~*' +@all '-\(command)' >/dev/null; export REDIS_PASSWORD=pw
            "$REHEARSE" import $HOST -o mine --watch 1s --user few >/dev/null; echo "import $?"
            grep -c 'random keys' mine/demand.yaml
            """)
        #expect(result.output == "import 0\n0\n", "\(result.output) \(result.errors)")
        #expect(result.errors.contains("key and value sizes are estimated"), "\(result.errors)")
    }

    @Test("record, import and capacity reject a Sentinel")
    func sentinel() throws {
        let model = Tool.package.appending(path: Tool.sixProcesses).path
        let result = try SingleServer.shell(
            """
            echo >s.conf; redis-server s.conf --sentinel --bind $HOST --port 26379 >log2 & echo $! >s.pid
            trap 'kill -9 $SERVER $(cat s.pid); rm -rf $DIR' EXIT
            until redis-cli -h $HOST -p 26379 ping >/dev/null 2>&1; do sleep 0.01; done
            "$REHEARSE" record $HOST:26379 -o r.jsonl; echo "$?"
            "$REHEARSE" import $HOST:26379 -o mine; echo "$?"
            "$REHEARSE" capacity '\(model)' --from $HOST:26379; echo "$?"
            """)
        #expect(result.output == "69\n69\n69\n", "\(result.output) \(result.errors)")
        #expect(result.errors.ranges(of: "this is a Sentinel, which has no data").count == 3, "\(result.errors)")
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse import")
struct ImportTests {
    /// A master with all slots at `$HOST`, and its replica at port 6380.
    private static let pair = """
        redis-cli -h $HOST config set bind-source-addr $HOST protected-mode no >/dev/null
        redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
        redis-server --bind $HOST --bind-source-addr $HOST --port 6380 --cluster-enabled yes --protected-mode no \\
            --cluster-config-file b.conf --save '' --repl-diskless-sync-delay 0 --dir $DIR >log2 &
        OTHER=$!; trap 'kill -9 $SERVER $OTHER; rm -rf $DIR' EXIT
        until redis-cli -h $HOST -p 6380 ping >/dev/null 2>&1; do sleep 0.01; done
        redis-cli -h $HOST -p 6380 cluster meet $HOST 6379 >/dev/null
        MASTER=$(redis-cli -h $HOST cluster myid)
        until redis-cli -h $HOST -p 6380 cluster replicate $MASTER | grep -q OK; do sleep 0.05; done
        until redis-cli -h $HOST -p 6380 info | grep -q master_link_status:up &&
            redis-cli -h $HOST cluster nodes | grep -q slave; do sleep 0.05; done

        """

    @Test(
        "Invalid command lines are rejected with a reason",
        arguments: [
            (["127.0.0.1:1"], "Missing expected argument '--output"),
            (["-o", "x"], "host:port"),
            (["127.0.0.1:1", "-o", "x", "--watch", "5ms"], "--watch is out of range: use 1s to 1h"),
            (["127.0.0.1:1", "-o", "x", "--probes", "1001"], "--probes 1001 is out of range: use 0 to 1000"),
            (["127.0.0.1:1", "-o", "x", "--namespace", "n"], "--namespace needs --kubernetes"),
        ])
    func usage(arguments: [String], words: String) throws {
        let result = try Tool.run(["import"] + arguments)
        #expect(result.status == 64)
        #expect(result.errors.contains(words), "\(result.errors)")
    }

    @Test("No answer exits with 69 and writes nothing, and a nonempty directory exits with 1 before connecting")
    func nothing() throws {
        let scratch = try Scratch()
        let mine = scratch.url.appending(path: "mine").path
        let result = try Tool.run("import", "127.0.0.1:1", "-o", mine)
        #expect(result.status == 69 && result.errors.contains("127.0.0.1:1: connection refused"))
        #expect(!FileManager.default.fileExists(atPath: mine))
        try scratch.write("mine/environment.yaml", "")
        let refused = try Tool.run("import", "127.0.0.1:1", "-o", mine)
        #expect(refused.status == 1 && refused.errors.contains("not empty; --force refreshes"), "\(refused.errors)")
    }

    @Test(
        "A cluster with a password becomes a model that every command accepts and that omits the password",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func cluster() throws {
        let result = try SingleServer.shell(
            Self.pair + """
                for PORT in 6379 6380; do
                  redis-cli -h $HOST -p $PORT config set cluster-node-timeout 4000 masterauth s3cret requirepass s3cret
                done >/dev/null
                "$REHEARSE" import $HOST -o mine --watch 1s; echo "without $?"
                export REDIS_PASSWORD=s3cret
                "$REHEARSE" import $HOST -o mine --watch 1s; echo "import $?"; ls mine
                cat mine/*; grep -c s3cret mine/*
                "$REHEARSE" check mine -o json; echo "check $?"
                "$REHEARSE" run mine --replications 20; echo "run $?"
                """)
        let output = result.output
        #expect(output.contains("without 69\n") && result.errors.contains("not authenticated"), "\(result.errors)")
        #expect(
            output.contains("import 0\ndemand.yaml\nenvironment.yaml\nnodes.txt\nredis.conf\nservers.yaml\n"),
            "\(output) \(result.errors)")
        #expect(output.contains("engine: redis:7.0\n") && output.contains("masters: 1\n"))
        #expect(output.contains("slots: [0-16383]") && output.contains("cluster-node-timeout 4000\n"))
        #expect(output.contains("withinHost: {quantiles: {p0: ") && output.contains(" TCP handshakes from "))
        #expect(output.contains("load: {value: \"0\", source: \"INFO commandstats"))
        #expect(output.contains("demand.yaml:0\n") && output.contains("environment.yaml:0\n"))
        #expect(output.contains("servers.yaml:0\n") && output.contains("configDifferences: {}\n"))
        #expect(output.contains("redis.conf:0\n") && output.contains("require a password"))
        #expect(output.contains("check 0\n") && output.contains("run 0\n"), "\(output) \(result.errors)")
    }

    @Test(
        "Denied commands are reported, INFO fills the gaps, and the pods' workers become the hosts",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func limited() throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            redis-cli -h $HOST acl setuser few on '>pw' '+cluster|nodes' +info +hello +auth >/dev/null
            cat >kubectl <<END
            #!/bin/sh
            echo '{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod",'
            echo ' "metadata":{"name":"redis-0"},"spec":{"nodeName":"node1","containers":[{"name":"redis"}]},'
            echo ' "status":{"phase":"Running","podIP":"'$HOST'"}}]}'
            END
            chmod +x kubectl; export PATH=$DIR:$PATH REDIS_PASSWORD=pw
            "$REHEARSE" import $HOST -o mine --watch 1s --user few --kubernetes app=redis >/dev/null; echo "import $?"
            cat mine/environment.yaml mine/redis.conf mine/servers.yaml
            "$REHEARSE" check mine >/dev/null; echo "check $?"
            """)
        let output = result.output
        #expect(output.contains("import 0\n") && output.contains("check 0\n"), "\(output) \(result.errors)")
        #expect(result.errors.contains("CONFIG GET is refused: cluster-node-timeout"), "\(result.errors)")
        #expect(output.contains(#"{name: "node1", processes: [0]}"#))
        #expect(output.contains("kind: ServerReport") && !output.contains("clients:\n"))
        #expect(!result.errors.contains("CLIENT"))
        #expect(output.contains("appendonly no\n") && !output.contains("cluster-node-timeout"))
    }

    @Test(
        "A server's own state and settings survive the import", .enabled(if: SingleServer.canRun, SingleServer.advice))
    func ownState() throws {
        let result = try SingleServer.shell(
            Self.pair + """
                redis-cli -h $HOST -p 6380 config set maxmemory 1kb repl-timeout 77 >/dev/null
                "$REHEARSE" import $HOST -o mine --watch 1s --probes 0 >/dev/null 2>&1; "$REHEARSE" check mine 2>&1
                """)
        #expect(result.output.contains(":6380: above maxmemory"), "\(result.output)")
        #expect(result.output.contains(":6380: repl-timeout is 77, not 60"))
    }

    @Test(
        "Of CLIENT LIST, only the number of the applications' connections is kept",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func clients() throws {
        let result = try SingleServer.shell(
            Self.pair + """
                printf 'client setname private-name\\nsubscribe news\\n' | redis-cli -h $HOST >/dev/null 2>&1 &
                until redis-cli -h $HOST client list | grep -q private-name; do sleep 0.05; done
                "$REHEARSE" import $HOST -o mine --watch 1s >/dev/null 2>&1
                grep -h unidentified mine/servers.yaml; cat mine/* | grep -c -e private-name -e laddr
                """)
        #expect(result.output == "  unidentified: 1\n  unidentified: 0\n0\n", "\(result.output) \(result.errors)")
    }

    @Test("A server without cluster mode is rejected", .enabled(if: SingleServer.canRun, SingleServer.advice))
    func noCluster() throws {
        let result = try SingleServer.shell(#""$REHEARSE" import $HOST -o mine --watch 1s; echo "$?"; ls -a"#)
        #expect(result.errors.contains("no master owns slots"), "\(result.errors)")
        #expect(result.output.hasPrefix("1\n") && !result.output.contains("mine"))
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse watch")
struct WatchTests {
    @Test(
        "Invalid command lines are rejected with a reason",
        arguments: [
            ([], "host:port"),
            (["127.0.0.1:1", "--web.listen-address", ":9720"], "use HOST:PORT"),
            (["127.0.0.1:1", "--web.listen-address", "127.0.0.1"], "use HOST:PORT"),
            (["127.0.0.1:1", "--ask-password"], "use --password-file"),
            (["127.0.0.1:1", "--textfile", "x.txt"], "end in .prom"),
            (["127.0.0.1:1", "--once", "--web.listen-address", "127.0.0.1:9720"], "--once starts no web server"),
            (["127.0.0.1:1", "--calm", "10ms"], "--calm is out of range: use 1s to 1h"),
            (["127.0.0.1:1", "--keep-for", "1s"], "--keep-for"), (["127.0.0.1:1", "--keep-size", "0"], "--keep-size"),
            (["127.0.0.1:1", "--namespace", "n"], "--namespace needs --kubernetes"),
        ])
    func usage(arguments: [String], words: String) throws {
        let result = try Tool.run(["watch"] + arguments)
        #expect(result.status == 64)
        #expect(result.errors.contains(words), "\(result.errors)")
    }

    @Test("An invalid web configuration is rejected with its location, before any server is contacted")
    func webConfiguration() throws {
        let scratch = try Scratch()
        for (text, words) in [
            ("tls_server_config:\n  cert_file: a\n", "web.yml:1:1: tls_server_config needs cert_file and key_file"),
            ("http_server_config:\n  http2: true\n", "web.yml:1:1: http_server_config is not supported"),
            ("basic_auth_users: [a]\n", "web.yml:1:19: expected a mapping"),
            ("a: [\n", "this is not valid YAML"),
        ] {
            let file = try scratch.write("web.yml", text)
            let kept = scratch.url.appending(path: "kept").path
            let result = try Tool.run("watch", "127.0.0.1:1", "-o", kept, "--web.config.file", file)
            #expect(result.status == 1 && result.errors.contains(words), "\(result.errors)")
        }
    }

    /// Six servers, three of them masters, with this node timeout in ms. They are at `$NET.1` to `$NET.6`, and the
    /// recorder at `$WEB`. `start N` and `kill -9 ${SERVER[N]}` start and kill one server.
    private static func shell(timeout: Int = 3000, _ lines: String) throws -> Tool.Result {
        try Tool.shell(
            """
            DIR=$(mktemp -d); cd $DIR; NET=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1)); WEB=$NET.9:9720
            start() {
                mkdir -p $1; redis-server --bind $NET.$1 --bind-source-addr $NET.$1 --port 6379 --save '' \\
                    --cluster-enabled yes --cluster-node-timeout \(timeout) --dir $DIR/$1 \\
                    --repl-diskless-sync-delay 0 \\
                    --protected-mode no >>$1/log 2>&1 &
                SERVER[$1]=$!
            }
            trap 'kill -9 ${SERVER[@]} $TOOL 2>/dev/null; wait; cd /; rm -rf $DIR' EXIT
            for N in 1 2 3 4 5 6; do start $N; done
            for N in 1 2 3 4 5 6; do
                until grep -q 'eady to accept' $N/log || ! kill -0 ${SERVER[$N]}; do sleep 0.05; done
                # Whoever else has that address is left alone.
                kill -0 ${SERVER[$N]} || exit 9
            done
            redis-cli --cluster create $NET.{1..6}:6379 --cluster-replicas 1 --cluster-yes >create
            # patiently COMMAND: until it succeeds, for about four minutes at most. A replay is slow on a busy machine.
            patiently() { for T in $(seq 1100); do eval "$1" && return; sleep 0.2; done; echo "in vain: $1"; exit 8; }
            for N in 4 5 6; do patiently "redis-cli -h $NET.$N info replication | grep -q link_status:up"; done
            watch() {
                "$REHEARSE" watch $NET.${1:-2} -o kept --calm 8s --nice 0 --web.listen-address $WEB 2>>errors &
                TOOL=$!
            }
            get() {
                (exec 3<>/dev/tcp/${WEB%:*}/9720 && printf "GET $1 HTTP/1.0\\r\\n\\r\\n" >&3 && cat <&3) 2>/dev/null
            }
            has() { patiently "get /metrics | grep -qxF 'rehearse_$1'"; }
            \(lines)
            """)
    }

    @Test(
        "A killed master is one incident with a verdict, even if the recorder is killed during it",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func incident() throws {
        let result = try Self.shell(
            """
            watch; has 'cluster_observed 1'; patiently 'grep -q recording.incidents errors'
            get /metrics | grep -E '^rehearse_(shard_writable|failovers)'
            kill -9 ${SERVER[1]}; patiently 'ls kept/*.jsonl >/dev/null 2>&1'; sleep 0.5
            kill -9 $TOOL; wait $TOOL; LINES_BEFORE=$(cat kept/*.jsonl | wc -l); watch
            patiently 'ls kept/*.txt >/dev/null 2>&1'
            start 1; kill -TERM $TOOL; wait $TOOL; echo "ended $?"
            ls kept | grep -c jsonl; cat kept/*.txt
            [ $(cat kept/*.jsonl | wc -l) -gt $LINES_BEFORE ] && grep -c rehearse.recording kept/*.jsonl
            """)
        let lines = result.output.split(separator: "\n").map(String.init)
        let metrics = [1, 2, 3].map { "rehearse_shard_writable{shard=\"\($0)\"} 1" }
        #expect(lines.starts(with: metrics), "\(result.output) \(result.errors)")
        #expect(lines.contains("rehearse_failovers_total{reason=\"election\"} 0"))
        #expect(lines.contains("ended 0"))
        let end = lines.drop { $0 != "ended 0" }.dropFirst()
        // One recording in two parts, and the write downtime of shard 1.
        #expect(end.first == "1" && end.last == "2", "\(result.output) \(result.errors)")
        #expect(end.contains { $0.contains("s without writes") }, "\(result.output)")
    }

    @Test(
        "NOREPLICAS, OOM and MISCONF are downtime, which a restarted recorder finds although its seed is dead",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func refusals() throws {
        let result = try Self.shell(
            timeout: 60_000,
            """
            writable() { has "shard_writable{shard=\\"$1\\"} $2"; }
            conf() { redis-cli -h $NET.$1 config set "${@:2}" >/dev/null; }
            put() { redis-cli -h $NET.$1 set $2 1 | head -n1 | cut -d' ' -f1; }
            watch 1; has 'recorder_ready 1'; has 'survival_known 1'; writable 1 1; writable 2 1; writable 3 1
            conf 1 min-replicas-to-write 2; conf 2 maxmemory 1
            conf 3 save '3600 1'; rm -f 3/dump.rdb; mkdir -p 3/dump.rdb/x; redis-cli -h $NET.3 bgsave >/dev/null
            writable 1 0; writable 2 0; writable 3 0; put 1 b; put 2 c; put 3 a
            conf 1 min-replicas-to-write 1; writable 1 1; put 1 b
            kill -9 $TOOL ${SERVER[1]}; wait $TOOL ${SERVER[1]}; watch 1; writable 2 0; get /-/ready | tail -n1
            kill -STOP ${SERVER[@]:2}; has 'servers_answering 0'; get /-/ready | sed -n '1p;$p' | cut -c1-17
            """)
        let expected = "NOREPLICAS\nOOM\nMISCONF\nOK\nok\nHTTP/1.0 503 Serv\nno server answers\n"
        #expect(result.output == expected, "\(result.output) \(result.errors)")
    }

    @Test("--once replaces the textfile of an earlier run if no server answers")
    func onceWithoutServers() throws {
        let scratch = try Scratch()
        let file = try scratch.write("redis.prom", "rehearse_shard_writable{shard=\"1\"} 1\n")
        let kept = scratch.url.appending(path: "kept").path
        let result = try Tool.run("watch", "127.0.0.1:1", "-o", kept, "--once", "--textfile", file)
        let text = try String(contentsOfFile: file, encoding: .utf8)
        #expect(result.status != 0 && text.contains("rehearse_servers_answering 0") && !text.contains("writable"))
    }

    @Test(
        "--once reports fatal losses in the textfile collector's format",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func once() throws {
        let result = try Self.shell(
            """
            "$REHEARSE" watch $NET.1 -o kept --nice 0 --once --textfile metrics.prom 2>errors; echo "ended $?"
            cat errors metrics.prom
            """)
        let lines = result.output.split(separator: "\n")
        #expect(lines.first == "ended 0", "\(result.output) \(result.errors)")
        for word in [
            "rehearse_build_info{", "rehearse_server_up{server=", "rehearse_node_loss_survival_ratio{node=",
            "rehearse_failover_forecast_high_seconds ",
        ] {
            #expect(lines.contains { $0.hasPrefix(word) }, "\(word): \(result.output)")
        }
        #expect(!result.output.contains("# EOF") && !result.output.contains("process_"))
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite("The hook's choice among several replicas")
struct HookChoiceTests {
    /// A master with the replicas `a` and `b`, and a failed one. Those in STOPPING have begun their own hooks, those in
    /// SYNCING have no data yet, and those in REFUSING answer with an error. INFO lists only a proxy's address.
    private static let client: String = #"""
        #!/bin/sh
        case "$*" in
        ROLE) if [ -e chosen ]; then echo slave; else echo master; fi ;;
        'CONFIG SET slave-priority 0') touch marked ;;
        'INFO replication') echo 'slave0:ip=127.0.0.6,port=6379,state=online,offset=1' ;;
        'CLUSTER NODES') printf '%s 0 0 1 connected\n' '1 self:6379@16379 myself,master -' \
          '2 other:6379@16379 slave 9' '3 dead:6379@16379 slave,fail 1' '4 a:6379@16379,name slave 1' \
          '5 fd00::b:6379@16379 slave,nofailover 1' ;;
        *'INFO replication')
          case $SYNCING in *${2#*::}*) ;; *) echo master_link_status:up ;; esac
          case $STOPPING in *${2#*::}*) echo slave_priority:0 ;; *) echo slave_priority:100 ;; esac ;;
        *'-p 6379 CLUSTER FAILOVER')
          case $REFUSING in *${2#*::}*) echo ERR ;; *) echo "${2#*::}" >chosen && echo OK ;; esac ;;
        esac
        """#

    /// The script that earlier releases wrote.
    private static let secondVersion: String = #"""
        # rehearse-handover v2
        role() { redis-cli ROLE | head -n 1; }
        fail() { echo "preStop: no handover: $1" | tee /dev/termination-log /proc/1/fd/1; exit 1; }
        hand_over() (
          role=$(role)
          [ "$role" != slave ] || exit 0
          [ "$role" = master ] || fail "ROLE answered: $role"
          replica=$(redis-cli INFO replication | tr -d '\r' |
            sed -n 's/^slave[0-9]*:ip=\(.*\),port=\(.*\),state=online.*/-h \1 -p \2/p' | head -n 1)
          [ -n "$replica" ] || fail 'no replica is in sync'
          reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)
          [ "$reply" = OK ] || fail "the replica answered: ${reply:-nothing}"
          for turn in $(seq 100); do [ "$(role)" != slave ] || break; sleep 0.1; done
          [ "$(role)" = slave ] || fail 'the replica did not take over'
          sleep 15
        )
        hand_over
        """#

    private static let plan: String = "\"$REHEARSE\" dump.yaml nodes.txt --with hook --runs 2 --quiet"

    @Test("Each replica in sync is tried, and an old master that is stopping last")
    func choice() throws {
        let scratch = try Scratch()
        func shell(_ line: String) throws -> Tool.Result { try Tool.shell(line, in: scratch.url) }
        try scratch.write("dump.yaml", ClusterDump(workers: 6, directives: ["appendonly yes"]).text)
        try scratch.write("nodes.txt", ClusterDump.roles())
        try #require(try shell("\(Self.plan) --patch old && grep -q 'handover v4' old/patches/*").status == 0)

        // The third shard's replica joins the first shard.
        let third = "slave " + String(repeating: "3", count: 40)
        let first = "slave " + String(repeating: "1", count: 40)
        try scratch.write("nodes.txt", ClusterDump.roles().replacing(third, with: first))
        let update = try shell("\(Self.plan) old --patch fix && cat fix/patches/*")
        try #require(update.output.contains("hook: Update the preStop hook"), "\(update)")
        #expect(update.output.ranges(of: "hand_over() (").count == 1 && update.output.contains("sleep 15"), "\(update)")
        #expect(!update.output.contains("edits") && !update.output.contains("not modelled"), "\(update)")

        try scratch.write("redis-cli", Self.client)
        _ = try shell("sed -n '/handover v5/,/hand_over$/p' fix/patches/* >hook.sh && chmod +x redis-cli")
        // The real `fail` writes to the container's log.
        _ = try shell("sed -i 's/fail() {.*/fail() { echo \"$1\"; exit 1; }/; /sleep 15/d' hook.sh")
        let cases: [(String, String)] = [
            ("", "a"), ("STOPPING=a", "b"), ("STOPPING=b", "a"), ("STOPPING=ab", "a"), ("SYNCING=a", "b"),
            ("REFUSING=a", "b"), ("STOPPING=a SYNCING=b", "a"), ("SYNCING=ab", "no replica is in sync"),
            ("REFUSING=ab", "the replica answered: ERR"),
        ]
        for (variables, expected) in cases {
            let result = try shell("\(variables) PATH=.:$PATH sh hook.sh && cat chosen && rm chosen marked")
            #expect(result.output == "\(expected)\n", "\(variables): \(result)")
        }
    }

    @Test("A hook that asks the first address in INFO is updated, with a condition for a service mesh")
    func earlierVersion() throws {
        let scratch = try Scratch()
        let script = String(decoding: try JSONEncoder().encode(Self.secondVersion), as: UTF8.self)
        let hook = "lifecycle: {preStop: {exec: {command: [sh, -c, \(script)]}}}"
        let dump = ClusterDump(workers: 6, directives: ["appendonly yes"]).text
            .replacing("image: redis:7.2\n", with: "image: redis:7.2\n          \(hook)\n")
            .replacing("{labels: {app: redis}}", with: "{labels: {app: redis, sidecar.istio.io/inject: \"true\"}}")
        try scratch.write("dump.yaml", dump)
        try scratch.write("nodes.txt", ClusterDump.roles())
        let text = try Tool.shell("\(Self.plan) --patch fix -o json && cat fix/patches/*", in: scratch.url).output
        #expect(text.contains("Update the preStop hook") && text.contains("handover v4"), "\(text)")
        #expect(text.contains("native sidecar") && !text.contains("your edits") && !text.contains("handover v2"))
    }
}

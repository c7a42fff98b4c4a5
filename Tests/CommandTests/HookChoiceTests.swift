import Foundation
import Testing

@Suite("The hook's choice among several replicas")
struct HookChoiceTests {
    /// A master with the replicas `a` and `b`. Those in STOPPING have begun their own hooks.
    private static let client: String = #"""
        #!/bin/sh
        case "$*" in
        ROLE) if [ -e chosen ]; then echo slave; else echo master; fi ;;
        'CONFIG SET slave-priority 0') touch marked ;;
        'INFO replication') printf 'slave%s:ip=%s,port=6379,state=online,offset=1\r\n' 0 a 1 b ;;
        *'INFO replication') case $STOPPING in *$2*) echo slave_priority:0 ;; *) echo slave_priority:100 ;; esac ;;
        *FAILOVER) echo "$2" >chosen && echo OK ;;
        esac
        """#

    @Test("An old master that is stopping is chosen last")
    func choice() throws {
        let scratch = try Scratch()
        func shell(_ line: String) throws -> Tool.Result { try Tool.shell(line, in: scratch.url) }
        let plan = "\"$REHEARSE\" dump.yaml nodes.txt --with hook --runs 2 --quiet"
        try scratch.write("dump.yaml", ClusterDump(workers: 6, directives: ["appendonly yes"]).text)
        try scratch.write("nodes.txt", ClusterDump.roles())
        try #require(try shell("\(plan) --patch old && grep -q 'handover v2' old/patches/*").status == 0)

        // The third shard's replica joins the first shard.
        let third = "slave " + String(repeating: "3", count: 40)
        let first = "slave " + String(repeating: "1", count: 40)
        try scratch.write("nodes.txt", ClusterDump.roles().replacing(third, with: first))
        let update = try shell("\(plan) old --patch fix && cat fix/patches/*")
        try #require(update.output.contains("hook: Update the preStop hook"), "\(update)")
        #expect(update.output.ranges(of: "hand_over() (").count == 1 && update.output.contains("sleep 15"), "\(update)")
        #expect(!update.output.contains("edits") && !update.output.contains("not modelled"), "\(update)")

        try scratch.write("redis-cli", Self.client)
        _ = try shell("sed -n '/handover v3/,/hand_over$/p' fix/patches/* >hook.sh && chmod +x redis-cli")
        // The real `fail` writes to the container's log.
        _ = try shell("sed -i 's/fail() {.*/fail() { exit 1; }/; /sleep 15/d' hook.sh")
        for (stopping, expected) in [("", "a"), ("a", "b"), ("b", "a"), ("ab", "a")] {
            let result = try shell("STOPPING=\(stopping) PATH=.:$PATH sh hook.sh && cat chosen && rm chosen marked")
            #expect(result.status == 0 && result.output == "\(expected)\n", "\(result)")
        }
    }
}

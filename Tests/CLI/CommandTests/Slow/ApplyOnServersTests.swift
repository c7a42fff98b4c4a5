import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse apply on real servers", .enabled(if: SingleServer.canRun, SingleServer.advice))
struct ApplyOnServersTests {
    @Test("It previews, refuses, locks, resumes after kill -9, repeats nothing, and undoes")
    func wholeLife() throws {
        let result = try Tool.shell(
            FailbackScriptTests.cluster + "\n" + #"""
                cd $DIR; mkdir fix
                for n in 1 2 3 4 5 6; do
                    cli $n config set cluster-node-timeout 2000 >/dev/null
                    servers+="${servers:+,}{\"name\": \"$NET.$n:6379\", \"isNew\": false,
                        \"nodeID\": \"$(cli $n cluster myid)\"}"
                done
                cat >fix/rehearse.plan <<END
                {"format": "rehearse.plan/v1", "nodeTimeout": 2, "precondition": "healthy",
                 "forecastOptions": ["--runs=1"],
                 "servers": [$servers], "sections": [{"title": "Test", "steps": [
                  {"configure": {"server": "$NET.1:6379", "directive": "maxmemory", "value": "1gb",
                                 "needsResize": false}},
                  {"reassign": {"pairs": [{"replica": "$NET.4:6379", "master": "$NET.2:6379"},
                                          {"replica": "$NET.5:6379", "master": "$NET.1:6379"}]}},
                  {"manual": {"text": "pause", "details": []}},
                  {"promote": {"server": "$NET.4:6379"}}, {"verify": {}}]}]}
                END
                apply() {
                    "$REHEARSE" apply fix --yes "$@" >log 2>&1
                    echo "$? $(masters) $(cli 1 config get maxmemory | sed 1d)"
                }
                apply --dry-run
                REDISCLI_AUTH=wrong "$REHEARSE" apply fix --yes 2>&1 | grep -o 'has changed nothing'
                mkfifo keys; "$REHEARSE" apply fix --yes <>keys >first & FIRST=$!
                until grep -q MANUAL first || ! kill -0 $FIRST; do sleep 0.1; done
                apply; grep -o 'another rehearse apply' log
                kill -9 $FIRST; wait $FIRST
                echo | apply; grep -c 'REPLICATE' log; grep -o -m 1 'kill-master' log
                apply; grep -o 'applied already' log; grep -rl secret fix
                apply --undo --no-forecast; cli 4 role | sed -n "2s/$NET.//p"; ls fix
                """#)
        let expected = [
            "0 123 0", "has changed nothing", "1 123 1073741824", "another rehearse apply", "0 134 1073741824", "0",
            "kill-master", "0 134 1073741824", "applied already", "0 123 0", "1", "rehearse.plan",
        ]
        #expect(result.output.split(separator: "\n").map(String.init) == expected, "\(result.errors)")
    }
}

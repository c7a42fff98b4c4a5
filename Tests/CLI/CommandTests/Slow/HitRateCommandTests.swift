import Foundation
import Testing

@testable import CommandTests

@Suite("The hit rate of a cache in capacity and what-if")
struct HitRateCommandTests {
    private static let measurement: String = "policy: allkeys-lru, memory: 3GiB, lookups: 9k/s, measured: 90%"
    private static let forecast: String = """
        ceiling: 97%, forecast: [{memory: 1.5GiB, hitRate: 80%, low: 78%, high: 82%}, \
        {memory: 6GiB, hitRate: 95%, low: 90%, high: 97%}]
        """

    /// Runs a command on a cache of three shards with a `maxmemory` of 1gb, and joins the lines of its output.
    private func ask(_ command: String, _ words: String = "", hitRate: String?) throws -> String {
        let line = hitRate.map { "  hitRate: {\(Self.measurement), \($0)}" } ?? ""
        let result = try Tool.shell(
            """
            copy=$(mktemp -d); trap 'rm -r "$copy"' EXIT; cp -r models/session-cache/. "$copy"
            echo '\(line)' >>"$copy/demand.yaml"
            "$REHEARSE" \(command) "$copy" \(words) --runs 2
            """)
        #expect(result.status == 0, "\(result.errors)")
        return result.output.replacing(/\s+/, with: " ")
    }

    @Test func capacityGivesHalfAndTwiceTheMemory() throws {
        let text = try ask("capacity", hitRate: Self.forecast)
        #expect(text.contains("measured hit rate is 90 %, with 900 misses a second"), "\(text)")
        #expect(text.contains("(maxmemory 512Mi), it would be about 80 %, with 1,800 misses a second"))
        #expect(
            text.contains("(maxmemory 2Gi), it would be 90 to 97 %. The trend suggests 95 %, with 450 misses"))
    }

    @Test func countersAloneGiveOnlyTheCeiling() throws {
        let text = try ask("capacity", hitRate: "ceiling: 97%")
        #expect(text.contains("at most 97 %") && !text.contains("would be"), "\(text)")
    }

    @Test func noHitRateWithoutAMeasurementOfThePolicy() throws {
        let unmeasured = try ask("capacity", "-o json", hitRate: nil)
        let otherPolicy = try ask("capacity", "-o json --set maxmemory-policy=allkeys-lfu", hitRate: Self.forecast)
        #expect(unmeasured.contains("hit rate was not measured") && otherPolicy.contains("measured with allkeys-lru"))
        #expect(!unmeasured.contains("lookupsPerSecond") && !otherPolicy.contains("lookupsPerSecond"))
    }

    @Test(arguments: [
        ("maxmemory=512mb", "cost hit rate 90 % about 80 % (78 to 82 %)"),
        ("maxmemory=256mb", "cost hit rate 90 % at most 82 %"),
        ("shards=6", "better hit rate 90 % 90 to 97 %, perhaps 95 %"),
        ("maxmemory-policy=allkeys-lfu", "hit rate 90 % unknown"),
    ])
    func whatIfHasARow(words: String, row: String) throws {
        let text = try ask("what-if", words, hitRate: Self.forecast)
        #expect(text.contains(row), "\(text)")
    }

    @Test(.enabled(if: SingleServer.canRun, SingleServer.advice))
    func importReadsIdleTimesWithoutResettingThem() throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            redis-cli -h $HOST config set maxmemory 50mb maxmemory-policy allkeys-lru >/dev/null
            until redis-cli -h $HOST set hot value | grep -q OK; do sleep 0.05; done
            VALUE=$(redis-cli -h $HOST --no-raw dump hot)
            for key in $(seq 1000); do echo "restore key$key 0 $VALUE idletime $((100 + key))"; done |
                redis-cli -h $HOST | sort -u
            redis-cli -h $HOST -r -1 -i 0.001 get hot >/dev/null 2>&1 & READER=$!
            "$REHEARSE" import $HOST -o mine --watch 3s --probes 0 --sample 1 >/dev/null
            kill $READER
            grep -c '^    forecast:' mine/demand.yaml
            for key in $(seq 1000); do echo "object idletime key$key"; done | redis-cli -h $HOST |
                awk '$1 < 100 { reset++ } END { print (reset <= 1 ? "kept" : "reset") }'
            """)
        #expect(result.output == "OK\n1\nkept\n", "\(result.output) \(result.errors)")
    }
}

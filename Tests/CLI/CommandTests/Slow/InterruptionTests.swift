import Foundation
import Testing

@testable import CommandTests

/// Ctrl-C during commands that have several stages.
@Suite("Output after Ctrl-C")
struct InterruptionTests {
    @Test("capacity prints the results of its formulas")
    func capacity() throws {
        // With this many requests, even a fast machine is still simulating their latency when the signal comes.
        let work: [String] = ["--replications", "1000", "--set", "traffic=10x"]
        let result = try Tool.interrupt(after: 3, ["capacity", Tool.twoNodes, "-o", "json"] + work)
        #expect(result.status == 130, "\(result.errors)")
        #expect(result.errors.contains("interrupted"))
        let json = try result.object()
        #expect(try #require(json["limits"] as? [Any]).count > 3)
        #expect(try #require(json["answers"] as? [Any]).isEmpty)
    }

    /// One run of this cluster takes longer than `Tool` waits.
    @Test(
        "A huge cluster gets its first verdicts and an estimate, and its runs are abandoned",
        arguments: [SIGINT, SIGTERM])
    func hugeCluster(signal: Int32) throws {
        let scratch = try Scratch()
        let model = Tool.package.appending(path: "models/incidents/thousand-masters").path
        let result = try Tool.shell(
            """
            "$REHEARSE" '\(model)' --set cluster.masters=1000 --jobs 1 2>log &
            until grep -qs 'take roughly' log || ! kill -0 $!; do sleep 0.2; done
            sleep 3; kill -\(signal) $!; wait $!; status=$?
            cat log >&2; exit $status
            """, in: scratch.url)
        #expect(result.status == 128 + signal, "\(result.errors)")
        for text in ["first verdicts", "take roughly", "interrupted"] {
            #expect(result.errors.contains(text), "\(result.errors)")
        }
    }

    @Test("A replay prints the recordings that it has finished")
    func replay() throws {
        let scratch = try Scratch()
        let archive = Tool.package.appending(path: "\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz").path
        let count = 400
        let copies = try Tool.shell(
            """
            cd \(scratch.url.path); tar -xJf \(archive); mkdir copies
            one=$(find . -path '*kill-master*' -name '*.jsonl' ! -name trials.jsonl | sort | head -1)
            for number in $(seq -w \(count)); do ln "$PWD/$one" copies/$number.jsonl; done
            """)
        #expect(copies.status == 0, "\(copies.errors)")
        let result = try Tool.interrupt(
            after: 10,
            [
                "replay", scratch.url.appending(path: "copies").path, Tool.sixProcesses, "--replications", "100", "-o",
                "json", "--jobs", "1",
            ])
        #expect(result.status == 130, "\(result.errors)")
        let json = try result.object()
        let known = try #require(json["recordings"] as? [Any]).count
        #expect(known > 0 && known < count)
        #expect(json["complete"] as? Bool == false && json["unreadable"] as? Int == 0)
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse replay")
struct ReplayCommandTests {
    @Test("A recording's error is printed on its own line, not after the progress bar")
    func progress() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            """
            tar -xJf '\(Tool.package.path)/\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz'
            mkdir all; cp kill-master/kill-master-001.jsonl all/a.jsonl; echo broken >all/b.jsonl
            export TERM=xterm
            script -qec "$REHEARSE replay all --replications 6000 --jobs 1" screen >/dev/null </dev/null; cat screen
            """, in: scratch.url)
        #expect(result.output.contains("] 1 of 2"), "\(result.output) \(result.errors)")
        #expect(result.output.contains("\r\u{1b}[Kall/b.jsonl:1:1: "), "\(result.output)")
    }

    @Test("A recording that begins with a master down is too little data, and an invalid file is an error")
    func late() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            """
            tar -xJf '\(Tool.package.path)/\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz'
            KILLED=$(grep -o -m 1 '"targets":..[0-9a-f]*' kill-master/kill-master-001.jsonl | tail -c 41)
            grep '"format"\\|"kind":"view"' kill-master/kill-master-001.jsonl | grep -v 'observer":"'$KILLED |
              sed "s/\\($KILLED [^ ]* \\)master/\\1master,fail/" >late.jsonl
            "$REHEARSE" replay late.jsonl >/dev/null; echo "$?"
            echo '{}' >none.jsonl; "$REHEARSE" replay none.jsonl >/dev/null; echo "$?"
            """, in: scratch.url)
        #expect(result.output == "3\n1\n", "\(result.output) \(result.errors)")
    }

    @Test("A wrong model is listed first, and only --fail-on drift changes the exit status")
    func drift() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            """
            cp -r '\(Tool.package.path)/\(Tool.sixProcesses)' model; tar -xJf model/recordings/redis-7.0.15.tar.xz
            sed -i 's/cluster-node-timeout: 5000/cluster-node-timeout: 15000/; s/save: ""/save: 60 1/' model/*.yaml
            replay() { "$REHEARSE" replay kill-master/kill-master-001.jsonl "$@"; echo "ended $?"; }
            replay model | tee shown
            replay model --fail-on drift --runs 100 | tail -1
            eval "replay model --fail-on drift $(grep -e '^ *--set' shown)" | tail -1
            replay --fail-on drift
            """, in: scratch.url)
        let text = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(text.hasPrefix("The model differs from the cluster in 2 settings"), "\(text)")
        #expect(text.contains(/a time to promotion of (18|19|20)\.\d s/), "\(text)")
        #expect(text.contains(/measured 8\.\d s, forecast (18|19|20)\.\d s \(/), "\(text)")
        #expect(!text.contains("consistent") && !text.contains("agrees"))
        // This recording lacks some directives, so even the corrected model does not pass.
        #expect(text.hasSuffix("ended 0 ended 2 ended 3 ended 64"), "\(text) \(result.errors)")
    }

    @Test("The shipped trials match the forecast, including their promotions")
    func shipped() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            """
            tar -xJf '\(Tool.package.path)/\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz'
            "$REHEARSE" replay kill-master/kill-master-00[1-9].jsonl --replications 200 -o json
            """, in: scratch.url)
        #expect(result.status == 0, "\(result.errors)")
        let stages = try #require(try result.object()["stages"] as? [[String: Any]])
        let promoted = try #require(stages.first { $0["stage"] as? String == "promoted" })
        #expect(promoted["reached"] as? Int == 9 && (promoted["expected"] as? Double ?? 0) > 8.5, "\(promoted)")
    }

    @Test("A single recording's story shows the failed server, the clients' replies and the new master")
    func story() throws {
        let scratch = try Scratch()
        let recording = try Tool.shell(
            """
            tar -xJf '\(Tool.package.path)/\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz'
            "$REHEARSE" replay kill-master/kill-master-001.jsonl --replications 100 --no-figures -o json --report x.html
            grep -c 'class="headline">127.43.50.1 killed: .*until 127.43.50.4 takes over' x.html >&2
            """, in: scratch.url)
        #expect(recording.errors.hasSuffix("1\n"), "\(recording.errors)")
        let scene = try #require(try recording.object()["scene"] as? [String: Any])
        #expect((scene["servers"] as? [Any])?.count == 6 && scene["promotions"] as? Int == 1)
        let replies = try #require(scene["changes"] as? [[String: Any]]).filter { $0["slots"] as? String == "0-5460" }
        #expect(
            replies.compactMap { $0["clients"] as? String } == ["connection refused", "OK"]
                || replies.compactMap { $0["clients"] as? String } == ["connection refused", "CLUSTERDOWN", "OK"])
        #expect(replies.last?["master"] as? String == "127.43.50.4")
    }
}

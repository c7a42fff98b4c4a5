import ClusterAnswers
import Foundation
import FoundationXML
import Testing

@testable import Commands
@testable import Documents
@testable import ReportTests

/// Two shards on two workers. The master of the first dies, and its replica takes over.
enum SampleStory {
    static func text(victim: String = "a0") -> String {
        let name = String(decoding: (try? JSONEncoder().encode(victim)) ?? Data(), as: UTF8.self)
        let fault = "\"FAULT: \(name.dropFirst().dropLast()) killed\""
        let healthy = #""state": "running", "clusterState": "ok", "suspectedBy": [], "failedFor": []"#
        return """
            {"format": "rehearse.timeline/v1", "model": "m", "scenario": "kill", "seed": 1, "replication": 0,
             "horizon": 60000, "recovered": true, "anySlotUnserved": 7000, "elections": 1, "promotions": 1,
             "version": "0.1.0", "missing": [],
             "before": [{"who": \(name), "line": "07c3 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-8191"}],
             "story": [
              {"time": 0, "who": null, "text": \(fault), "clusterNodes": []},
              {"time": 5000, "who": "b1", "text": "suspects it",
               "clusterNodes": [{"before": "07c3 master", "after": "07c3 master,fail?"}]},
              {"time": 6000, "who": "b0", "text": "counts a majority", "clusterNodes": []},
              {"time": 7000, "who": "a1", "text": "wins the election", "clusterNodes": []}],
             "machines": [{"name": "w0", "zone": "x", "kind": "zone"}, {"name": "w1", "zone": "y", "kind": "zone"}],
             "servers": [
              {"name": \(name), "shard": 1, "role": "master", "machine": "w0", \(healthy)},
              {"name": "b0", "shard": 2, "role": "master", "machine": "w1", \(healthy)},
              {"name": "a1", "shard": 1, "role": "replica", "machine": "w1", \(healthy)},
              {"name": "b1", "shard": 2, "role": "replica", "machine": "w0", \(healthy)}],
             "slots": [{"slots": "0-8191", "shard": 1, "master": \(name), "clients": "OK"},
              {"slots": "8192-16383", "shard": 2, "master": "b0", "clients": "OK"}],
             "changes": [
              {"time": 0, "server": \(name), "state": "down"},
              {"time": 0, "slots": "0-8191", "master": null, "clients": "connection refused"},
              {"time": 5000, "server": \(name), "seen": "suspected", "by": "b1"},
              {"time": 6000, "server": \(name), "seen": "failed", "by": "b0"},
              {"time": 6000, "server": "b0", "clusterState": "fail"},
              {"time": 7000, "server": "a1", "role": "master", "shard": 1},
              {"time": 7000, "server": "b0", "clusterState": "ok"},
              {"time": 7001, "slots": "0-8191", "master": "a1", "clients": "OK"},
              {"time": 9000, "server": "b1", "machine": "w1"}]}
            """
    }

    static func playback(victim: String = "a0") throws -> StoryPlayback {
        let result = try Samples.result(text(victim: victim), as: TimelineResult.self)
        var builder = StoryPlaybackBuilder(
            try #require(result.scene), before: result.before, story: result.story, horizon: 60_000)
        return builder.playback(end: "All is well.")
    }

    static func page(victim: String = "a0") throws -> String {
        try HTMLPage(ReportSet(of: [try Samples.result(text(victim: victim))]), gnuplot: nil).text()
    }
}

@Suite("Stories as pages")
struct StoryTests {
    @Test("Moments have their text, state changes and chapter titles")
    func moments() throws {
        let playback = try SampleStory.playback()
        #expect(
            playback.moments.map(\.clock) == [
                "Before", "0.000 s", "5.000 s", "6.000 s", "7.000 s", "7.001 s", "60.000 s",
            ])
        #expect(
            playback.moments.map { $0.chapter?.title } == [
                nil, "the fault", "first PFAIL", "flagged FAIL", "a1 is master", "every slot accepts writes",
                "the end",
            ])
        #expect(
            playback.moments[1].lines.map(\.text) == ["FAULT: a0 killed", "Slots 0-8191 accept no writes any more."])
        #expect(playback.moments[5].lines.map(\.text) == ["Every slot accepts writes again."])
        let notes = playback.moments[2].cues.filter { $0.trait.name == "note" }.map(\.trait.value)
        #expect(notes == ["down, PFAIL on 1 server", "suspects a0"])
        #expect(playback.ending.servers.map(\.isMaster) == [true, true, true, false])
        #expect(playback.ending.slots[0].master == "a1")
    }

    /// Applies the data as the script does, which gives the picture that a reader sees after jumping to the end.
    @Test("The page's data has the whole scene, and replays to the final state")
    func data() throws {
        let page = try SampleStory.page()
        let data = try #require(
            page.firstMatch(of: /<script type="application\/json">(.*?)<\/script>/.dotMatchesNewlines()))
        let json = try #require(try JSONSerialization.jsonObject(with: Data(data.1.utf8)) as? [String: Any])
        let cues = try #require(json["cues"] as? [[[String]]])
        #expect((json["weights"] as? [Int])?.count == cues.count)
        var shown: [String: String] = [:]
        for cue in cues.joined() { shown["\(cue[0]) \(cue[1])"] = cue[2] }
        let ending = try SampleStory.playback().ending
        let parts =
            ending.servers.indices.map(ScenePart.server) + ending.slots.indices.map(ScenePart.slots)
            + ending.machines.indices.map(ScenePart.machine) + [.summary]
        for part in parts {
            for trait in ending.traits(of: part) {
                #expect(shown["\(part.id) \(trait.name)"] == trait.value, "\(part.id) \(trait.name)")
            }
        }
        #expect(shown["s3 place"] == "m1" && shown["s0 state"] == "down" && shown["r0 master"] == "a1")
    }

    @Test("A headline names the fault and its effect")
    func headline() throws {
        func headline(_ text: String) throws -> String {
            let page = try HTMLPage(ReportSet(of: [try Samples.result(text)]), gnuplot: nil).text()
            return String(try #require(page.firstMatch(of: /<h1>(.*?)<\/h1>/)).1)
        }
        let text = SampleStory.text()
        #expect(try headline(text) == "a0 killed: some slots refuse writes for 7.00 s, until a1 takes over")
        let lost = text.replacing("\"recovered\": true", with: "\"recovered\": false")
            .replacing("\"master\": \"a1\"", with: "\"master\": null")
            .replacing("a0 killed", with: "w0 loses power, with a0, b1 on it, for good")
        #expect(try headline(lost) == "w0 loses power: slots 0-8191 accept no writes any more")
    }

    @Test("Names are escaped in the picture, the list and the data, and the markup is well formed")
    func hostile() throws {
        let page = try SampleStory.page(victim: Samples.hostileName)
        #expect(page.components(separatedBy: "<script").count == 3, "the data and the player")
        #expect(!page.contains("<script>alert") && !page.contains("\u{202e}"))
        let story = try #require(
            page.firstMatch(of: /<section class="story".*?<\/script>\n<\/section>/.dotMatchesNewlines()))
        let parser = XMLParser(data: Data(story.0.utf8))
        #expect(parser.parse(), "\(parser.parserError.map { "\($0)" } ?? "") in line \(parser.lineNumber)")
        let names = page.matches(of: /id="([^"]+)"/).map { String($0.1) }
        #expect(Set(names).count == names.count)
    }

    @Test("Older results keep their text, and damaged ones still give a page")
    func damaged() throws {
        let text = SampleStory.text()
        let old = text.replacing("\"servers\": [", with: "\"others\": [")
        let page = try HTMLPage(ReportSet(of: [try Samples.result(old)]), gnuplot: nil).text()
        #expect(!page.contains("class=\"story\"") && page.contains("suspects it"))
        for match in text.matches(of: /: (-?[0-9.]+|"[^"]*"|null|\[\])/) where !match.output.1.hasPrefix("\"rehearse.")
        {
            let value = match.output.1
            for replacement in ["null", "-1e308", "\"b0\""] {
                let damaged = text.replacingCharacters(in: value.startIndex..<value.endIndex, with: replacement)
                let reports = Samples.reports(ofDamaged: damaged)
                #expect(try reports.isEmpty || HTMLPage(ReportSet(reports), gnuplot: nil).text().contains("</html>"))
            }
        }
    }
}

@Suite("Stories in a browser", .needsBrowser, .serialized)
struct StoryPlayerTests {
    private func visit(_ page: String, _ scheme: Browser.Scheme = .light) throws -> Browser.Visit {
        let browser = try Browser()
        defer { browser.close() }
        return try browser.visit(page, scheme)
    }

    @Test(
        "The player's script runs under the page's policy, and makes no requests", arguments: Browser.Scheme.allCases
    )
    func policy(scheme: Browser.Scheme) throws {
        let visit = try visit(try SampleStory.page(), scheme)
        #expect(visit.console == [] && visit.requests == [])
        // The script has revealed the playback controls.
        #expect(visit.document.contains("<div class=\"controls\">"))
    }

    @Test("Keys, links and buttons move the time, and the picture with it")
    func keys() throws {
        let script = """
            <script>
            const seen = [];
            const look = name => seen.push([name, document.querySelector('.clock').textContent,
              ...['s0', 's2', 's3'].map(id => document.querySelector(`[data-part=${id}]`)).map(part =>
                part.dataset.state + ' ' + part.querySelector('[data-text=role]').textContent),
              document.querySelector('.summary').textContent].join(', '));
            const press = key => {
              document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true, cancelable: true}));
              look(key);
            };
            ['ArrowRight', 'ArrowRight', 'ArrowLeft', 'End', 'Home'].forEach(press);
            document.querySelectorAll('.chapters a')[3].click();
            look('link');
            document.querySelector('.back').click();
            look('back');
            press(' ');
            const play = document.querySelector('.play').textContent;
            press(' ');
            const wide = document.documentElement.scrollWidth > innerWidth ? 'too wide' : 'fits';
            const answer = document.createElement('pre');
            answer.id = 'seen';
            answer.textContent = seen.join('\\n') + '\\n' + play + ', ' + wide;
            document.body.append(answer);
            </script></body>
            """
        let open = try SampleStory.page().replacing(/<meta http-equiv[^>]*>/, with: "").replacing(
            "</body>", with: script)
        let visit = try visit(open)
        let seen = try #require(visit.document.firstMatch(of: /<pre id="seen">([^<]*)</)).1
        let well = "running Master, running Replica, running Replica, Every slot accepts writes"
        let down = "down Master, running Replica, running Replica, Slots 0-8191 accept no writes"
        let after = "down Master, running Master, running Replica"
        #expect(
            seen.split(separator: "\n").map(String.init) == [
                "ArrowRight, 0.000 s, \(down)", "ArrowRight, 5.000 s, \(down)", "ArrowLeft, 0.000 s, \(down)",
                "End, 60.000 s, \(after), Every slot accepts writes", "Home, Before, \(well)",
                "link, 7.000 s, \(after), Slots 0-8191 accept no writes", "back, 6.000 s, \(down)",
                " , 6.000 s, \(down)", " , 6.000 s, \(down)", "Pause, fits",
            ])
    }
}

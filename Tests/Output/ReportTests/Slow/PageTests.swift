import Foundation
import Testing

@testable import ClusterAnswers
@testable import Commands
@testable import Documents
@testable import ReportTests
@testable import WhatIfAnswers

@Suite("Reports of results")
struct PageTests {
    @Test("A report has its parts in their order")
    func order() throws {
        let page = try HTMLPage(ReportSet(of: [Samples.forecast()]), gnuplot: nil).text()
        let parts = [
            "stops writes for over 60 s in 1.0", "How sure is this?",
            "Write downtime: at least one slot refuses writes for",
            "What of small?", "Write downtime is 7.00 s (95 %: 6.90 to 7.10 s)", "A typical run", "Failover stages",
            "a pod is stuck", "Outcome", "Server placement", "Sensitivity", "Reproduce", "rehearse run small", "00ff",
            "Assumptions",
            "Estimates that were not measured (1)", "environment.nfs.commit", "environment.nfs.lease", "Limitations",
            "Memory.", "Validation", "Not validated against your cluster.",
        ]
        var rest = page[...]
        for part in parts {
            let found = try #require(rest.range(of: part), "\(part) is missing, or not in its place")
            rest = rest[found.upperBound...]
        }
        #expect(page.contains("longer than 60 s (95 %: 9.50 s or more) at p99"))
    }

    @Test("A Pending pod keeps its position in the placement")
    func pendingPod() throws {
        var result = try Samples.placement()
        let pending: [PlaceResult.Outcome] = [.init(nodes: ["a", nil, "b"], probability: .init(value: 1))]
        result = try result.setting("placements", to: pending)
        let page = MarkdownPage(ReportSet([result.document.report])).text
        #expect(page.contains("Placements of r-0 to r-2") && page.contains("| a Pending b |"), "\(page)")
    }

    @Test("Text to be copied keeps its lines, spaces and code fences")
    func code() throws {
        let lines = ["spec:", "  maxUnavailable: 1", "# ``` <b>"]
        var report = Report(title: "t", question: nil, answer: ["a"])
        report.sections = [Report.Section("s", [.code(lines)])]
        let page: String = MarkdownPage(ReportSet([report])).text
        #expect(page.contains("\n````\nspec:\n  maxUnavailable: 1\n# ``` <b>\n````\n"))
        let html = try HTMLPage(ReportSet([report]), gnuplot: nil).text()
        #expect(html.contains("<code>spec:\n  maxUnavailable: 1\n# ``` &lt;b&gt;</code></pre>"))
    }

    @Test("Many files in one directory are counted, and a few are listed by name")
    func inputs() {
        let recordings = (1...6).map { "lab/kill-\($0).jsonl" }
        #expect(
            FileList(paths: ["m/environment.yaml"] + recordings).displayName
                == "m/environment.yaml, lab/: 6 files, kill-1.jsonl to kill-6.jsonl")
        #expect(FileList(paths: Array(recordings[..<2]) + ["b"]).displayName == "lab/kill-1.jsonl, lab/kill-2.jsonl, b")
    }

    @Test("A replay beside a forecast is its validation")
    func validation() throws {
        let reports = ReportSet(of: [try Samples.forecast(), try Samples.result(Samples.replay)]).reports
        let statement = "Compared with 1 recording of redis:7.0: agrees, because no stage is off."
        #expect(reports[0].validation.first == statement)
        #expect(reports[1].answer.first == statement)
        #expect(
            reports[1].answer.contains(
                "Of 90 transitions, 91 % fell within the predicted 90 % range, 95 %: 84 to 95 %."))
        #expect(reports[0].validation.count == 3 && reports[1].validation.count == 1)
    }

    @Test("Names from a user's files are escaped in every format", .needsGnuplot)
    func hostile() throws {
        let name = Samples.hostileName
        let reports = ReportSet(of: [try Samples.forecast(named: name, worker: name)])
        let directory = FileManager.default.currentDirectoryPath
        let page = try HTMLPage(reports, gnuplot: Gnuplot()).text()
        #expect(!FileManager.default.fileExists(atPath: directory + "/owned"))
        #expect(!page.contains("<script") && !page.contains("\u{202e}"))
        // The name is escaped in the drawing too.
        #expect(page.components(separatedBy: "&lt;script&gt;alert(1)&lt;/script&gt;").count > 4)
        // The command is inside a longer run of backquotes than it contains, so none of it is markup.
        let lines = MarkdownPage(reports).text.split(separator: "\n").filter { !$0.hasPrefix("- Command: `` rehearse") }
        let markdown = lines.joined(separator: "\n")
        #expect(!markdown.contains("<script") && !markdown.contains(" **x**"))
        #expect(markdown.contains("\\`touch owned\\`"))
    }

    @Test("A page loads no external script, style sheet, image or font, and its policy forbids them")
    func selfContained() throws {
        let page = try HTMLPage(ReportSet(of: [Samples.forecast()]), gnuplot: nil).text()
        for word in ["<script", "src=", "@import", "url(", "https://"] { #expect(!page.contains(word), "\(word)") }
        #expect(page.contains("default-src 'none'"))
    }

    @Test("The same result gives the same bytes", .needsGnuplot)
    func sameBytes() throws {
        func page() throws -> String {
            try HTMLPage(ReportSet(of: [Samples.forecast()]), gnuplot: Gnuplot()).text()
        }
        let first = try page()
        #expect(first == (try page()))
        #expect(first.components(separatedBy: "<svg").count == 9, "four charts, each for two widths")
        // Every colour is one of the page's, and every ID belongs to one figure.
        #expect(!first.contains("rgb("))
        let names = first.matches(of: /id="([^"]+)"/).map { String($0.1) }
        #expect(Set(names).count == names.count)
    }

    @Test("A drawing has a text description")
    func alternatives() throws {
        let reports = ReportSet(of: [try Samples.forecast(), try Samples.result(Samples.replay)]).reports
        let figures = reports.flatMap(\.sections).flatMap(\.blocks).compactMap { block -> Report.Picture? in
            if case .figure(let figure) = block { figure } else { nil }
        }
        #expect(figures.count == 6)
        for figure in figures {
            #expect(!figure.title.isEmpty && figure.description.count > 20 && figure.numbers?.rows.isEmpty == false)
            let svg = ThemedDrawing(
                identifier: "f", title: figure.title, description: figure.description, chart: figure.chart
            )
            .markup(of: "<defs>\n</defs>\n<path/>\n</g>\n</svg>\n")
            #expect(svg.contains("role=\"img\" class=\"wide\" aria-labelledby=\"f-title f-desc\""))
            #expect(svg.contains("<path/>\n</svg>"))
        }
    }

    @Test("The result of a command that this version lacks still shows its answer")
    func stranger() throws {
        let text =
            #"{"format": "rehearse.other/v1", "model": "m", "answer": "It fits.", "command": "rehearse other m"}"#
        let markdown = MarkdownPage(ReportSet(of: [try Samples.result(text)])).text
        #expect(markdown.hasPrefix("# m\n\n**It fits.**") && markdown.contains("`rehearse other m`"))
    }

    @Test("A fix for several findings is printed once, after the last of them")
    func findings() throws {
        func finding(_ words: String, _ object: String, _ advice: String, _ scope: String) -> String {
            let severity = scope == "this model" ? "problem" : "note"
            return #"{"severity": "\#(severity)", "object": "\#(object)", "finding": "\#(words)", "#
                + #""headline": "\#(words.prefix(1))", "advice": "\#(advice)", "scope": "\#(scope)"}"#
        }
        let findings = [
            finding("x: y", "a", "z", "this model"), finding("x", "b", "z", "this model"),
            finding("w: v", "c", "u", "most clusters"),
        ]
        let text = """
            {"format": "rehearse.check/v1", "model": "m", "findings": [\(findings.joined(separator: ","))],
             "version": "0.1.0", "understood": [], "assumed": [], "guessed": [], "ignored": [], "scenarios": [],
             "scenarioErrors": []}
            """
        let result = try Samples.result(text)
        let page = MarkdownPage(ReportSet(of: [result])).text
        #expect(page.contains("**m: 2 problems, 1 note**"))
        #expect(page.contains("\n- problem: a: x: y\n- problem: b: x\\\n  -&gt; z\n- note: c: w: v\\\n  -&gt; u\n"))
        let html = try HTMLPage(ReportSet(of: [result]), gnuplot: nil).text()
        #expect(html.ranges(of: "Fix: z").count == 2 && html.contains("class=\"verdict down\""))
        // By default a terminal only names the findings that apply to most clusters.
        let brief = try #require(result.result).document.screen.flatMap(\.blocks)
        #expect(
            brief.contains(.paragraph("Also true here, as in most clusters: w. --verbose explains them.")),
            "\(brief)")
    }

    @Test("A recording's stages appear beside their predictions, as text if no chart is drawn")
    func recorded() throws {
        let stage = """
            {"stage": "failed", "words": "declared failed", "after": 4000, "before": 6000, "rank": 0.5,
             "predicted": {"share": 1, "p5": 2000, "p50": 6000, "p95": 10000}}
            """
        let text = Samples.replay.replacing("\"stages\": []", with: "\"stages\": [\(stage)]")
        let screen = try #require(Samples.result(text).result).document.screen
        let figures = screen.flatMap(\.blocks).compactMap {
            if case .figure(let figure) = $0 { figure } else { nil }
        }
        let figure = try #require(figures.first)
        #expect(
            figure.numbers?.rows == [["declared failed", "5.00 s", "2.00 s", "6.00 s", "10.0 s", "50 %", "100 %"]])
        let blank = String(repeating: " ", count: 11)
        #expect(
            figure.chart.asText.first
                == "declared failed  " + blank + String(repeating: "=", count: 18) + "o=====|"
                + String(repeating: "=", count: 24))
    }

    @Test("An index has one line for each answer")
    func index() throws {
        let text = ReportIndex([try Samples.forecast(), try Samples.result(Samples.replay, name: "a/live run.json")])
            .text { $0 != "live-run.md" }
        #expect(text.contains("Each report answers one question.\n"))
        #expect(text.contains("| [What of small?](result.md) | Write downtime is 7.00 s"))
        #expect(text.contains("| [HTML](result.html), [JSON](result.json) |"))
        #expect(text.contains("(live-run.html) | Compared with 1 recording"))
    }
}

/// Cases in which a report once misled an engineer who had no other information.
@Suite("Charts and answers match the results")
struct TruthfulPageTests {
    private func figures(_ text: String) throws -> [Report.Picture] {
        ReportSet(of: [try Samples.result(text)]).reports.flatMap(\.sections).flatMap(\.blocks).compactMap {
            if case .figure(let figure) = $0 { figure } else { nil }
        }
    }

    @Test("A run without a promotion lasts until its slots are served again")
    func returned() throws {
        let text = try Samples.forecastText().replacing(
            "\"milestones\": {\"firstSuspected\": 5100, \"failed\": 6000, \"promoted\": 7000}",
            with: "\"milestones\": {\"firstSuspected\": 5100}"
        ).replacing("\"unserved\": []", with: "\"unserved\": [[200, 9640]]")
        let card = try #require(RunLanes(Samples.result(text, as: RunResult.self))).card
        #expect(try card.markup.contains(#"left:1.5%;width:69.9%" title="no writes""#))
        #expect(card.heading == "One run", "most runs have a promotion")
    }

    @Test("Workers without a server have no column")
    func emptyMachines() throws {
        let text = try Samples.forecastText().replacing(
            "\"workers\": [", with: "\"workers\": [{\"name\": \"control\", \"servers\": []}, ")
        let map = try #require(try figures(text).first { $0.title.lowercased().contains("shard placement") })
        #expect(map.chart.x.ticks?.map(\.text) == ["node1"])
    }

    @Test("Assumptions about gaps in the files appear unfolded, before the estimates")
    func decisions() throws {
        let text = try Samples.forecastText().replacing(
            "\"assumptions\": [",
            with: """
                "assumptions": [{"subject": "cluster", "value": "b follows a", "source": "open", "kind": "reader"},
                """)
        let page = try HTMLPage(ReportSet(of: [try Samples.result(text)]), gnuplot: nil).text()
        let decision = try #require(page.range(of: "<p>Cluster: b follows a.</p>"))
        #expect(decision.upperBound < (try #require(page.range(of: "Estimates that were not measured"))).lowerBound)
    }

    @Test("Names that are too long to fit beside their bars appear above them in full")
    func longNames() {
        let name = "draining node1 with a PodDisruptionBudget and CLUSTER FAILOVER first"
        let bar = Chart.Bar(at: 0, value: 1, low: 1, high: 1)
        let long = Chart.horizontal([(name, bar), ("b", bar)], axis: Chart.Axis("s"))
        let script = ChartScript(chart: long).text
        #expect(script.contains("set label '\(name)'") && script.contains("unset ytics"))
        let short = Chart.horizontal([("a", bar), ("b", bar)], axis: Chart.Axis("s"))
        #expect(ChartScript(chart: short).text.contains("set ytics ('a' 1.0") && short.height < long.height)
        // A phone has room for only a few characters beside a bar.
        let middling = Chart.horizontal([("draining node1", bar)], axis: Chart.Axis("s"))
        #expect(!middling.y.hasLabelsAboveTicks && middling.forNarrowScreens.y.hasLabelsAboveTicks)
    }

    private static let sweep = """
        {"format": "rehearse.sweep/v1", "model": "m", "scenario": "s", "question": "Why?",
         "vary": {"scenario.for": ["2s", "60s"], "environment.load": ["0", "60"]},
         "meanings": {"scenario.for": "how long it hangs", "environment.load": null},
         "baseline": "scenario.for=2s, environment.load=0", "alternatives": [ALTERNATIVES],
         "version": "0.1.0", "seed": 1, "engine": "redis:7.0", "set": [], "digest": "00ff", "complete": true,
         \(Samples.provenance)}
        """

    private static func alternative(_ time: String, _ load: String, _ outage: Int) -> String {
        """
        {"set": {"scenario.for": "\(time)", "environment.load": "\(load)"}, "replications": 9,
         "complete": true, "expectations": [], "statistics": {
          "probabilities.promoted": {"value": 0, "interval": [0, 0.013], "unit": "share"},
          "outage.anySlot p50": {"value": \(outage), "interval": [\(outage), \(outage)], "unit": "ms"}}}
        """
    }

    @Test("A sweep's summary names the largest downtime, its settings, and the settings without downtime")
    func sweepInWords() throws {
        let alternatives = [("2s", "0", 0), ("2s", "60", 0), ("60s", "0", 0), ("60s", "60", 57_680)]
            .map(TruthfulPageTests.alternative).joined(separator: ",")
        let text = TruthfulPageTests.sweep.replacing("ALTERNATIVES", with: alternatives)
        let report = ReportSet(of: [try Samples.result(text)]).reports[0]
        #expect(
            report.answer == [
                "No replica is promoted in any of these cases (95 %: at most 1.3 %). "
                    + "At least one slot refuses writes for up "
                    + "to 57.7 s in half of the runs (for=60s, load=60; 95 %: 57.7 to 57.7 s), and not at all with "
                    + "for=2s or with load=0.", "Varied: for (how long it hangs).",
            ])
    }

    @Test(
        "Every statistic has a description, except an event, which describes itself",
        arguments: [
            ("elections mean", "count", "Elections started on average: 2 in every case."),
            (
                "longestStall p99", "ms",
                "Longest time that a server is blocked on storage (p99): 2.0 ms in every case."
            ),
            (
                "milestones.failed p50", "ms",
                "Time until a majority marks it as FAIL in half of the runs: 2.0 ms in every case."
            ),
            ("P(elections > 1)", "count", "P(elections > 1) is 2 in every case."),
        ])
    func statisticInWords(name: String, unit: String, answer: String) throws {
        let alternatives = ["2s", "60s"].map { time in
            "{\"set\": {\"scenario.for\": \"\(time)\"}, \"replications\": 9, \"complete\": true, "
                + "\"expectations\": [], \"statistics\": {\"\(name)\": "
                + "{\"value\": 2, \"unit\": \"\(unit)\"}}}"
        }.joined(separator: ",")
        let text = TruthfulPageTests.sweep.replacing("ALTERNATIVES", with: alternatives)
        #expect(ReportSet(of: [try Samples.result(text)]).reports[0].answer.first == answer)
    }

    @Test("A sweep over three or more numbers is drawn as curves, one for each of the other settings")
    func curves() throws {
        let alternatives = ["2s", "10s", "60s"].flatMap { time in
            ["0", "60"].map { TruthfulPageTests.alternative(time, $0, $0 == "0" ? 0 : 5000) }
        }.joined(separator: ",")
        let figures = try figures(TruthfulPageTests.sweep.replacing("ALTERNATIVES", with: alternatives))
        #expect(figures.count == 2)
        #expect(figures.allSatisfy { $0.chart.legend.map(\.name) == ["load=0", "load=60"] })
        #expect(figures[0].chart.x.label == "for (how long it hangs)")
    }
}

@Suite("Invalid results")
struct DamagedResultTests {
    @Test("Errors are reported with their location")
    func places() {
        func fault(_ text: String) -> ResultFile.Fault? {
            do throws(ResultFile.Fault) {
                _ = try ResultFile(name: "x", bytes: Array(text.utf8))
                return nil
            } catch {
                return error
            }
        }
        #expect(fault("{\n  \"ä\": x}").map { [$0.line, $0.column] } == [2, 8])
        #expect(fault("")?.what == "not JSON")
        #expect(fault("[]")?.what == "not a result file")
        #expect(fault(#"{"format": "other"}"#)?.what == "not a result file")
    }

    @Test("No damage to a result's values crashes a report", arguments: [0, 1, 2, 3])
    func damage(_ kind: Int) throws {
        let replacement = ["null", "-1e308", "\"text\"", "[[]]"][kind]
        for text in try [Samples.replay, Samples.forecastText()] {
            for match in text.matches(of: /: (-?[0-9.]+|"[^"]*"|null)/) {
                let value = match.output.1
                guard !value.hasPrefix("\"rehearse.") else { continue }
                let damaged = text.replacingCharacters(in: value.startIndex..<value.endIndex, with: replacement)
                let reports = Samples.reports(ofDamaged: damaged)
                #expect(reports.isEmpty || !MarkdownPage(ReportSet(reports)).text.isEmpty)
                for case .figure(let figure) in reports.flatMap(\.sections).flatMap(\.blocks) {
                    #expect(!ChartScript(chart: figure.chart).text.isEmpty)
                }
            }
        }
    }
}

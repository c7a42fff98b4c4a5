import Foundation
import Testing

@testable import CommandTests

/// ReportTests checks the content of reports. This suite checks how the tool produces them.
@Suite("report, completion and man")
struct ReportCommandTests {
    private static let forecast = ["run", Tool.sixProcesses, "--scenario", "kill-master", "--replications", "4"]

    @Test("A report written during a run equals the report of its saved result", arguments: ["html", "md"])
    func same(form: String) throws {
        let scratch = try Scratch()
        let direct = scratch.url.appending(path: "direct.\(form)").path
        let later = scratch.url.appending(path: "later.\(form)").path
        let drawn = form == "html" ? ["--no-figures"] : []
        let run = try Tool.run(ReportCommandTests.forecast + ["-o", "json", "--report", direct] + drawn)
        #expect(run.status == 0, "\(run.errors)")
        let result = try scratch.write("result.json", run.output)
        let report = try Tool.run(["report", result, "-o", later] + drawn)
        #expect(report.status == 0 && report.output.isEmpty, "\(report.errors)")
        let text = try String(contentsOfFile: direct, encoding: .utf8)
        #expect(text == (try String(contentsOfFile: later, encoding: .utf8)))
        #expect(text.contains("rehearse run models/six-processes --scenario kill-master --runs 4 --seed 1"))
        // Samples are not shown, and the thread count does not affect the result.
        let sampled = try Tool.run(
            ReportCommandTests.forecast + ["-o", "json", "--samples", "--jobs", "2", "--report", later] + drawn)
        #expect(sampled.status == 0)
        #expect(text == (try String(contentsOfFile: later, encoding: .utf8)))
    }

    @Test(
        "--report writes the same page as the command's saved result gives",
        arguments: [
            "check models/six-processes", "scenarios models/six-processes", "place models/two-nodes-six-pods",
            "timeline models/six-processes --scenario kill-master", "clients models/two-hosts --runs 1",
        ])
    func every(command: String) throws {
        let scratch = try Scratch()
        let page = scratch.url.appending(path: "direct.md").path
        let answer = try Tool.run(command.split(separator: " ").map(String.init) + ["-o", "json", "--report", page])
        #expect(answer.status == 0, "\(answer.errors)")
        let later = try SavedResult(answer.output).report
        #expect(later == (try String(contentsOfFile: page, encoding: .utf8)) && !later.isEmpty)
    }

    /// The pinned output of commands on the shipped models, also with `-o markdown`. Commands whose tables are shorter
    /// there are left out.
    @Test(
        "A result read from a file gives the same page as the command that produced it",
        arguments: ["place", "sweep", "run-pod", "run-restart", "scenarios", "check"])
    func samePage(command: String) throws {
        let answers = "Tests/CLI/CommandTests/Answers"
        let page = try SavedResult(pinned: command).report.split(separator: "\n")
        let printed = try String(contentsOfFile: "\(Tool.package.path)/\(answers)/\(command).md", encoding: .utf8)
        // The opening of a terminal's page appears elsewhere in a report, but the tables are the same.
        let isOpenedAlike = !["place", "sweep", "run-pod", "run-restart", "check"].contains(command)
        var rest = page[...]
        for line in printed.split(separator: "\n") where isOpenedAlike || line.hasPrefix("| ") {
            let place = try #require(rest.firstIndex(of: line), "\(line) is missing, or not in its place")
            rest = rest[(place + 1)...]
        }
    }

    @Test("The digest is the one that sha256sum gives")
    func digest() throws {
        let run = try Tool.run(ReportCommandTests.forecast + ["-o", "json", "--set", "cluster-node-timeout=4000"])
        let inputs = try #require(try run.object()["inputs"] as? [String: Any])
        let files = try #require(inputs["files"] as? [[String: String]]).compactMap { $0["path"] }
        #expect(files == ["environment.yaml", "scenarios/kill-master.yaml"])
        let sums = "cd \(Tool.sixProcesses) && sha256sum \(files.joined(separator: " "))"
        let line = "set cluster-node-timeout=4000"
        let expected = try Tool.shell("{ (\(sums)); echo '\(line)'; } | sha256sum | cut -c-64").output
        #expect(inputs["digest"] as? String == expected.trimmingCharacters(in: .newlines))
    }

    @Test("Estimates are listed first, and each is halved and doubled")
    func sensitivity() throws {
        let json = try Tool.Result(status: 0, output: SavedResult(pinned: "run-guesses").json, errors: "").object()
        let kinds = try #require(json["assumptions"] as? [[String: String]]).compactMap { $0["kind"] }
        let order = ["guess", "default", "reader", "set", "stated"]
        let ranks = try kinds.map { try #require(order.firstIndex(of: $0)) }
        #expect(ranks == ranks.sorted() && kinds.contains("guess"))
        let sensitivity = try #require(json["sensitivity"] as? [String: Any])
        let settings = try #require(sensitivity["settings"] as? [[String: Any]])
        #expect(sensitivity["replications"] as? Int == 12 && settings.count > 2)
        let reaches = settings.map { setting in
            ["low", "high"].compactMap { ((setting[$0] as? [String: Any])?["difference"] as? Double)?.magnitude }
                .max() ?? 0
        }
        #expect(reaches == reaches.sorted(by: >))
    }

    @Test("Input that can't be reported is rejected with a reason")
    func refusals() throws {
        let scratch = try Scratch()
        let result = try scratch.write("result.json", "{\n \"format\": \"rehearse.run/v1\",}\n")
        let damaged = try scratch.write("damaged.json", #"{"format": "rehearse.scenarios/v1", "model": 5}"#)
        for (arguments, status, words) in [
            (["report", damaged], 1, "damaged.json:1:1: damaged rehearse.scenarios/v1 result: the field model must"),
            (["report", result], 1, "result.json:2:30: not JSON: a name in quotes is expected; pass the output"),
            (["report", "/nonexistent.json"], 1, "/nonexistent.json:1:1: can't be read"),
            (["report", result, "-o", "report.pdf"], 64, "FILE.html or FILE.md"),
            (["report", result, "--index", "-o", "x.html"], 64, "--index writes Markdown"),
            (["report", "-", "-"], 64, "standard input can be read only once"),
            (ReportCommandTests.forecast + ["--report", "x.txt"], 64, "FILE.html or FILE.md"),
            (ReportCommandTests.forecast + ["--report", "/nonexistent/x.md"], 74, "; create its folder first"),
        ] as [([String], Int32, String)] {
            let refused = try Tool.run(arguments)
            #expect(refused.status == status, "\(arguments): \(refused.errors)")
            #expect(refused.errors.contains(words), "\(arguments): \(refused.errors)")
        }
    }

    @Test("Without gnuplot a page has tables in place of charts, and says so")
    func noGnuplot() throws {
        let scratch = try Scratch()
        let page = scratch.url.appending(path: "x.html").path
        let result = try Tool.run(ReportCommandTests.forecast + ["--report", page], environment: ["PATH": "/nowhere"])
        let text = try String(contentsOfFile: page, encoding: .utf8)
        #expect(result.status == 0 && text.contains("It needs gnuplot") && text.contains("any slot, at most"))
    }

    @Test("The example of --help works in an empty directory with a bare PATH")
    func shippedExample() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            "PATH=/nowhere \"$REHEARSE\" models/two-nodes-six-pods --runs 1 --no-advice --report a.html",
            in: scratch.url)
        #expect(result.status == 0 && result.output.contains("lose-worker"), "\(result.errors)")
    }

    @Test("report reads results from standard input and writes to standard output")
    func streams() throws {
        let line =
            "\"$REHEARSE\" \(ReportCommandTests.forecast.joined(separator: " ")) -o json | \"$REHEARSE\" report -"
        let report = try Tool.shell(line)
        #expect(report.status == 0 && report.output.hasPrefix("# Failover time of six-processes\n"), "\(report.errors)")
    }

    @Test("Shell completion includes the commands", arguments: ["bash", "zsh", "fish"])
    func completion(shell: String) throws {
        let script = try Tool.run("completion", shell)
        #expect(script.status == 0)
        for word in ["timeline", "replications", "completion"] { #expect(script.output.contains(word), "\(word)") }
        // A key's value follows without a space.
        #expect(shell != "zsh" || script.output.contains("compadd -S ''"))
        guard shell == "bash" else { return }
        #expect(try Tool.shell("\"$REHEARSE\" completion bash | bash -n").status == 0)
    }

    @Test("Shell completion offers a model's scenarios, settings and files")
    func offers() throws {
        let result = try Tool.shell(
            """
            source <("$REHEARSE" completion bash)
            compopt() { echo -n "$* "; }
            offer() {
                COMP_WORDS=("$REHEARSE" "$@"); COMP_CWORD=$#; COMP_LINE="$REHEARSE $*"; COMP_POINT=${#COMP_LINE}
                COMPREPLY=()
                _rehearse_keys rehearse "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD-1]}"
                echo "${COMPREPLY[*]}"
            }
            offer run models/six-processes kill-m
            offer run models/six-processes lose-
            offer run models/six-processes --set cluster.z
            offer timeline models/six-processes --scenario freeze
            offer run models/six-processes --set cluster-node-t
            offer run models/six-processes kill-and-return --set scenario.
            offer capacity models/six-processes --set demand.k
            offer run models/six-processes --set hz = 1
            offer lab models/six-processes kill-s
            offer check models/six-p
            """)
        #expect(
            result.output == """
                kill-master kill-masters
                lose-power lose-rack lose-half-zone lose-zone
                +o filenames -o nospace cluster.zones=
                freeze-master
                +o filenames -o nospace cluster-node-timeout=
                +o filenames -o nospace scenario.after=
                +o filenames -o nospace demand.keys= demand.keySize=

                kill-shard
                models/six-processes

                """, "\(result.output) \(result.errors)")
    }

    @Test("The man page has every command and option, and roff accepts it without warnings")
    func manual() throws {
        let page = try Tool.run("man")
        #expect(page.status == 0)
        #expect(page.output.hasPrefix(".TH REHEARSE 1"))
        for word in ["rehearse run", "rehearse lab", "\\-\\-replications", "EXAMPLES", "EXIT STATUS"] {
            #expect(page.output.contains(word), "\(word)")
        }
        let check = try Tool.shell(
            "command -v groff > /dev/null || exit 0; "
                + "\"$REHEARSE\" man | groff -man -ww -z 2>&1 | grep . && exit 1; exit 0"
        )
        #expect(check.status == 0, "\(check.output)")
    }

    @Test("A mistyped command suggests the closest one")
    func suggestion() throws {
        let near = try Tool.run("timelin")
        #expect(
            near.status == 64 && near.errors.contains("there is no command \"timelin\"; did you mean \"timeline\"?"))
        let far = try Tool.run("qqqqqqqqqq")
        #expect(far.status == 64 && far.errors.contains("rehearse help commands lists them"))
    }
}

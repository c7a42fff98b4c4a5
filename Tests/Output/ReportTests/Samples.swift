import Foundation
import TestSupport
import Testing

@testable import ClusterAnswers
@testable import Commands
@testable import Documents

/// Results for tests: those of the shipped reports, and one with every kind of hostile input.
enum Samples {
    static let package = Checkout.root

    /// The results that the repository ships next to its reports, if any.
    static let shipped: [URL] = {
        let directory = package.appending(path: "reports")
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []
        return names.filter { $0.hasSuffix(".json") }.sorted().map { directory.appending(path: $0) }
    }()

    /// The shipped results, and results with the other kinds of chart.
    static let withCharts: [URL] = {
        let pinned: [URL] = ["availability", "place"].map { answers.appending(path: "\($0).json") }
        return shipped + pinned + [package.appending(path: "Tests/Output/ReportTests/OldResults/sweep-5f4686f5.json")]
    }()

    static func result(_ text: String, name: String = "result.json") throws -> ResultFile {
        try ResultFile(name: name, bytes: Array(text.utf8))
    }

    static func result<Value: Reportable>(_ text: String, as type: Value.Type) throws -> Value {
        try #require(try result(text).result as? Value)
    }

    /// The reports of a damaged result; empty if it is refused with the name of a field.
    static func reports(ofDamaged text: String) -> [Report] {
        do throws(ResultFile.Fault) {
            return ReportSet(of: [try ResultFile(name: "damaged.json", bytes: Array(text.utf8))]).reports
        } catch {
            #expect(error.why.hasPrefix("the field "), "\(error)")
            return []
        }
    }

    /// The last fields of a result.
    static let provenance = """
        "command": "rehearse", "inputs": {"digest": "00ff", "files": []}, "assumptions": [], "notModelled": [],
        "validation": {"status": "not validated against your cluster", "evidence": []}
        """

    static func shippedResult(_ url: URL) throws -> ResultFile {
        try ResultFile(name: url.lastPathComponent, bytes: Array(try Data(contentsOf: url)))
    }

    /// The pinned answers of all commands.
    static let answers = package.appending(path: "Tests/CLI/CommandTests/Answers")

    static func pinned<Value: Reportable>(_ name: String, as type: Value.Type) throws -> Value {
        try #require(try shippedResult(answers.appending(path: "\(name).json")).result as? Value)
    }

    static func allPinned() throws -> [ResultFile] {
        let names = try FileManager.default.contentsOfDirectory(atPath: answers.path).filter { $0.hasSuffix(".json") }
        return try names.sorted().map { try shippedResult(answers.appending(path: $0)) }
    }

    /// Names that try to become markup, commands or scripts wherever they are printed.
    static let hostileName = "</title><script>alert(1)</script>'\"`touch owned`\" | **x** ${IFS} \\n @macro \u{202e}"

    /// A small forecast, made by hand.
    static func forecast(named name: String = "small", worker: String = "node1") throws -> ResultFile {
        try result(forecastText(named: name, worker: worker))
    }

    static func forecastText(named name: String = "small", worker: String = "node1") throws -> String {
        func quoted(_ text: String) throws -> String {
            String(decoding: try JSONEncoder().encode(text), as: UTF8.self)
        }
        return """
            {"format": "rehearse.run/v1", "version": "0.1.0", "model": \(try quoted(name)), "scenario": "kill",
             "seed": 7, "replications": 400, "engine": "redis:7.0", "question": \(try quoted("What of \(name)?")),
             "parameters": {"pod": \(try quoted(name))}, "set": [], "horizon": 60000,
             "probabilities": {"promoted": {"count": 300, "value": 0.75, "interval": [0.7, 0.79]},
               "recovered": {"count": 396, "value": 0.99, "interval": [0.97, 0.997]},
               "withoutReplica": {"count": 0, "value": 0}, "withoutPod": {"count": 0, "value": 0},
               "undrained": {"count": 0, "value": 0}},
             "outage": {"anySlot": {"unended": 4, "mean": 7000, "p50": 7000, "p90": 8000, "p95": 8500, "p99": null,
                "intervals": {"p50": [6900, 7100], "p90": [7900, 8200], "p95": [8300, 9000], "p99": [9500, null]},
                "distribution": [[0, 5000], [0.5, 7000], [0.9, 8000], [0.95, 8500], [0.99, null], [1, null]]},
               "worstSlot": {"unended": 4, "mean": 7000, "p50": 7000, "p90": 8000, "p95": 8500, "p99": null,
                "intervals": {}, "distribution": []}},
             "related": [],
             "obstacles": [{"why": "a pod is stuck", "count": 4, "value": 0.01, "interval": [0.004, 0.025]}],
             "milestones": {"failed": {"count": 400, "p50": 6000, "p90": 6500, "p99": 7000,
                "intervals": {"p50": [5900, 6100]}}},
             "cases": [{"case": "median", "replication": 17, "anySlotUnserved": 7000, "unended": false,
                "recovered": true, "unserved": [],
                "milestones": {"firstSuspected": 5100, "failed": 6000, "promoted": 7000}}],
             "placement": {"probability": 1, "workers": [{"name": \(try quoted(worker)), "servers": [
                {"name": \(try quoted(name)), "shard": 1, "role": "master"},
                {"name": "b", "shard": 1, "role": "replica"}]}]},
             "sensitivity": {"statistic": "mean", "replications": 200, "mean": 7000, "complete": true,
                "settings": [{"setting": "environment.nfs.commit", "source": "guess",
                "value": "6ms", "low": {"value": "3ms", "difference": -12, "interval": [-20, -4]},
                "high": {"value": "12ms", "difference": 30, "interval": [21, 39]}}]},
             "command": \(try quoted("rehearse run \(name)")),
             "inputs": {"digest": "00ff", "files": [{"path": "environment.yaml", "sha256": "00ff"}]},
             "assumptions": [{"subject": "environment.nfs.commit", "value": "6ms", "source": "guess", "kind": "guess"},
                {"subject": "environment.nfs.lease", "value": "90s", "source": "measured", "kind": "stated"}],
             "notModelled": ["Memory."],
             "validation": {"status": "not validated against your cluster", "evidence": ["One trial."]}}
            """
    }

    /// A result of `place` without placements.
    static func placement() throws -> PlaceResult {
        try result(
            """
            {"format": "rehearse.place/v1", "version": "0.1.0", "model": "m", "set": [], "answer": "a",
             "statefulSet": "r", "kubernetes": "v1.17", "exact": true, "probabilities": {}, "placements": [],
             \(provenance)}
            """, as: PlaceResult.self)
    }

    static let replay = """
        {"format": "rehearse.replay/v1", "version": "0.1.0", "verdict": "agrees", "reasons": ["no stage is off"],
         "environment": "m", "replications": 100, "complete": true, "unreadable": 0,
         "seed": 1, "recordings": [{"path": "kill.jsonl", "engine": "redis:7.0", "nodeTimeout": 5000,
            "masters": 1, "nodes": ["a"], "noted": true, "victims": [], "caveats": [], "pingsKnown": true,
            "replications": 100, "missing": [], "transitions": [], "stages": [],
            "done": ["kill process 0"], "timingSurprise": 0.4, "violation": null}],
         "stages": [{"stage": "failed", "reached": 9, "expected": 8.7, "observedMedian": 6900, "predictedMedian": 6850,
            "error": {"median": 40, "interval": [-10, 90]}, "distance": 0.2, "limit": 0.54, "compared": 9}],
         "transitions": [{"kind": "suspected", "count": 45, "distance": 0.1, "limit": 0.2, "bands": [],
            "error": {"median": 3, "interval": [-4, 9]}}],
         "bands": [{"nominal": 0.5, "covered": 0.52, "interval": [0.4, 0.64], "count": 90},
            {"nominal": 0.9, "covered": 0.91, "interval": [0.84, 0.95], "count": 90}],
         \(provenance)}
        """
}

/// Tests that need a missing program are skipped, with a message that names it.
extension Trait where Self == ConditionTrait {
    static var needsGnuplot: Self {
        .enabled(if: (try? Gnuplot()) != nil, "gnuplot is absent: apt-get install gnuplot-nox")
    }

    static var needsBrowser: Self {
        .enabled(if: Browser.executable != nil, "no Chromium: apt-get install chromium")
    }
}

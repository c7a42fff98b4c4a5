import Foundation
import JSON
import Testing

@testable import Commands
@testable import Documents

@Suite("Encoding and decoding of results")
struct ResultCodingTests {
    private struct Inner: Codable, Sendable {
        var count: Int
    }

    private struct Sample: Codable {
        var zebra: Double?
        @OmittedIfNil var omitted: String?
        @OmittedIfNil var nullable: Nullable<Int>?
        @Inline var inner: Inner
        var map: OrderedMap<Double?>
    }

    private func text(_ value: JSONValue) -> String {
        switch value {
        case .null: "null"
        case .boolean(let flag): "\(flag)"
        case .number(let digits): digits
        case .text(let text): "'\(text)'"
        case .list(let elements): "[\(elements.map(text).joined(separator: " "))]"
        case .rows(let count, let row): text(.list((0..<count).map(row)))
        case .object(let members): "{\(members.map { "\($0.name):\(text($0.value))" }.joined(separator: " "))}"
        }
    }

    @Test("Fields keep their order, and null differs from a missing field")
    func order() throws {
        var sample = Sample(
            zebra: nil, omitted: nil, nullable: Nullable(nil), inner: Inner(count: 2),
            map: OrderedMap([("b", 0.25), ("a", nil)]))
        let json = JSONValue(encoding: sample)
        #expect(text(json) == "{zebra:null nullable:null count:2 map:{b:0.25 a:null}}")
        #expect(text(JSONValue(encoding: try json.decoded(as: Sample.self))) == text(json))
        (sample.zebra, sample.omitted, sample.nullable) = (.infinity, "x", nil)
        #expect(text(JSONValue(encoding: sample)) == "{zebra:null omitted:'x' count:2 map:{b:0.25 a:null}}")
    }

    @Test("Numbers are written with the decimals to which they were rounded")
    func numbers() {
        let values = [(2.0 / 3).rounded(decimals: 3), 1e-9, 7000, (-0.0001).rounded(decimals: 3)]
        #expect(text(JSONValue(encoding: values)) == "[0.667 0.000000001 7000 0]")
        let numerals = [Numeral(digits: "3.2e-7"), Numeral(digits: "nan"), Numeral(.infinity, decimals: 6)]
        #expect(text(JSONValue(encoding: numerals)) == "[3.2e-7 null null]")
    }

    @Test(
        "A damaged result is refused with the name of the field",
        arguments: [
            (#""seed": 7, "#, "", "seed is missing"),
            (#""seed": 7"#, #""seed": -7"#, "seed must be a whole number"),
            (#""horizon": 60000"#, #""horizon": 1e999"#, "horizon must be a number"),
            (#""count": 4,"#, #""count": 9e18,"#, "obstacles[0].count must be a whole number"),
            ("[0.7, 0.79]", "[0.7]", "probabilities.promoted.interval[1] is missing"),
            (#"["Memory."]"#, "{}", "notModelled must be a list"),
            (
                #""role": "replica""#, #""role": "arbiter""#,
                "placement.workers[0].servers[1].role has a value that this version of rehearse does not know"
            ),
        ])
    func damaged(original: String, replacement: String, message: String) throws {
        let text = try Samples.forecastText().replacing(original, with: replacement)
        let fault = #expect(throws: ResultFile.Fault.self) { try Samples.result(text) }
        #expect(fault?.what == "damaged rehearse.run/v1 result")
        #expect(fault?.why == "the field \(message)")
    }

    /// The files in OldResults were written by the commit in their names. Most have shortened lists.
    @Test(
        "Results of earlier releases still open",
        arguments: [
            ("run-6bb59b6", "Write downtime is "), ("place-6bb59b6", "master beside own replica"),
            ("capacity-6bb59b6", "First to fill"), ("run-1b18934c", "Observed in a real incident"),
            ("overview-1b18934c", "if host a dies, all writes stop"), ("diff-1b18934c", "1 event gets WORSE"),
            ("logs-1d20ec7d", "master cache-0 was shut down"),
        ])
    func oldFile(name: String, words: String) throws {
        let file = try Samples.shippedResult(
            Samples.package.appending(path: "Tests/Output/ReportTests/OldResults/\(name).json"))
        #expect(file.result != nil)
        #expect(MarkdownPage(ReportSet(of: [file])).text.contains(words))
    }

    @Test(
        "The first release's results without a header or provenance still open",
        arguments: [
            #"{"format": "rehearse.scenarios/v1", "model": "m", "scenarios": []}"#,
            """
            {"format": "rehearse.timeline/v1", "version": "0.1.0", "model": "m", "scenario": "s", "seed": 1,
             "replication": 0, "recovered": true, "missing": [], "before": [{"who": "a", "line": "07c3"}],
             "story": [{"time": 0, "who": null, "text": "a is killed", "clusterNodes": []}]}
            """,
        ])
    func firstRelease(text: String) throws {
        let file: ResultFile = try Samples.result(text)
        #expect(file.result != nil && file.report.title.hasPrefix("m"))
    }
}

import LogIncidents
import LogLines
import SavedText
import Testing

private let first: String = "1:M 01 Jan 2027 12:00:01.000 # Cluster state changed: fail"
private let second: String = "1:M 01 Jan 2027 12:00:02.000 * Cluster state changed: ok"

@Suite("Exports of log viewers")
struct LogExportTests {
    private static let samples: [String] = [
        "_id,kubernetes.pod.name,message\r\nk1,cache-0,\"\(second)\"\r\nk2,cache-0,\(first)\r\n",
        #"[{"line":"\#(second)","fields":{"pod":"cache-0"}},{"line":"\#(first)","fields":{"pod":"cache-0"}}]"#,
        #"{"result":[{"stream":{"pod":"cache-0"},"values":[["1","\#(first)"],["2","\#(second)"]]}]}"#,
        "{\"log\":\"\(second)\",\"podName\":\"cache-0\"}\n{\"log\":\"\(first)\",\"podName\":\"cache-0\"}\n",
        "pod;text\rcache-0;\(first)\rcache-0;\(second)\r",
        "[\n {\n  \"pod\": \"cache-0\",\n  \"lines\": [\n   \"\(first)\",\n   \"\(second)\"\n  ]\n }\n]\n",
        #"{"pod":"cache-0","lines":["\#(first)","\#(second)"]}\#n{"pod":"cache-0","lines":[]}"#,
    ]

    @Test(arguments: samples, ["", "# prod\n", "sep=,\r\n", "Logs by pod,,\n\nfrom 12:00, last night's log\n"])
    func linesGetTheirPodAndTheirOrder(sample: String, title: String) throws {
        let text: String = title + sample
        let form = try #require(LogExport.Form(of: ArraySlice(text.utf8)))
        let lines: [LogLine] = try LogExport(Array(text.utf8), path: "export", form: form, now: now).lines.map(\.line)
        #expect(lines.map(\.message?.kind) == [.stateFail, .stateOk])
        #expect(lines.allSatisfy { $0.label.name == "cache-0" })
    }

    @Test(arguments: ["", "starting, see the log\n", "{\n \"port\": 6379\n}\n", "{\"level\":\"info\"}\n"])
    func aPlainLogIsStreamed(title: String) {
        #expect(LogExport.Form(of: ArraySlice("\(title)\(first)\n\(second)\n".utf8)) == nil)
    }

    @Test func recordsOnOneLineKeepTheirOrder() throws {
        let pods: [String] = (0..<8).map { "cache-\($0)" }
        let records: [String] = pods.reversed().map { #"{"pod":"\#($0)","line":"\#(first)"}"# }
        let bytes: [UInt8] = Array("[\(records.joined(separator: ","))]".utf8)
        var scanner = LogScanner(now: now)
        for (line, number) in try LogExport(bytes, path: "export", form: .document(line: 0), now: now).lines {
            scanner.read(line, number: number)
        }
        scanner.endFile()
        #expect(scanner.logs.map(\.source.label.name) == pods)
    }

    @Test(arguments: [(YAMLReader.nodeLimit, "]", "more than 1000000 values"), (1, "", "can't be read as JSON")])
    func aRefusalGivesAdviceForLogs(count: Int, end: String, reason: String) {
        let bytes: [UInt8] = Array("[\(String(repeating: "0,", count: count))0\(end)".utf8)
        let error: Diagnostic? = #expect(throws: Diagnostic.self) {
            try LogExport(bytes, path: "export", form: .document(line: 0), now: now)
        }
        #expect(error?.what.contains(reason) == true && error?.instead.contains("a shorter period") == true)
    }

    @Test func aLargeExportIsRefused() {
        let bytes = [UInt8](repeating: 32, count: LogExport.maxMebibytes << 20 + 1)
        #expect(throws: Diagnostic.self) { try LogExport(bytes, path: "export", form: .document(line: 0), now: now) }
    }

    @Test func mixedLinesAreRefused() {
        let text: String = log(["01.0 M Cluster state changed: fail", "01.1 M Cluster state changed: fail"])
        #expect(throws: MixedLines.self) { try cluster([text]) }
    }

    /// Cuts each sample at every byte, and replaces every byte with each one that the formats treat specially.
    @Test(arguments: samples)
    func damagedExportsKeepOnlyPrintableText(text: String) {
        let bytes: [UInt8] = Array(text.utf8)
        var kept: [String] = []
        for index in bytes.indices {
            let changed: [[UInt8]] = (Array("\"\n\\,[{\u{1B}\0".utf8) + [0xFF]).map { byte in
                var copy: [UInt8] = bytes
                copy[index] = byte
                return copy
            }
            for damaged in changed + [Array(bytes[..<index])] {
                guard let form = LogExport.Form(of: damaged[...]),
                    let export = try? LogExport(damaged, path: "export", form: form, now: now)
                else { continue }
                kept += export.lines.map { $0.line.label.name + ($0.line.message?.text ?? "") }
            }
        }
        #expect(kept.count > 100 && kept.joined().utf8.allSatisfy { (32..<127).contains($0) })
    }
}

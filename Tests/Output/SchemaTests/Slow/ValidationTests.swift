import Foundation
import OperatingSystem
import TestSupport
import Testing

@testable import Commands
@testable import SchemaTests

/// Python's jsonschema.
private enum Validator {
    typealias Outcome = (status: Int32, output: String)

    /// Debian's package is installed for /usr/bin/python3, which may not be the first in PATH.
    static let python = ["/usr/bin/python3", "python3"].first {
        (try? run([$0, "-c", "from jsonschema import Draft202012Validator"]))?.status == 0
    }

    /// Strict validation also rejects undeclared fields.
    static func validate(_ files: [URL], isStrict: Bool = false) throws -> Outcome {
        let script = Checkout.root.appending(path: "Tests/Output/SchemaTests/validate.py").path
        let options = isStrict ? ["--strict"] : []
        return try run([try #require(python), script] + options + [Checkout.schemas.path] + files.map(\.path))
    }

    private static func run(_ command: [String]) throws -> Outcome {
        let result = try Invocation(command, .background).run(timeout: .seconds(600))
        return (result.ending.status, result.output + result.errors)
    }
}

@Suite(
    "Results match their schemas", .serialized,
    .enabled(if: Validator.python != nil, "NO JSONSCHEMA: results are not validated; install python3-jsonschema"))
struct ValidationTests {
    private static let pinned = "Tests/CLI/CommandTests/Answers"

    @Test("The schemas follow JSON Schema 2020-12")
    func schemas() throws {
        #expect(try Validator.validate([]) == (0, ""))
    }

    @Test(
        "Saved results are valid, and the pinned ones have only declared fields",
        arguments: [pinned, "reports", "Tests/Output/ReportTests/OldResults"])
    func saved(folder: String) throws {
        let files = try Checkout.files(in: Checkout.root.appending(path: folder), ending: ".json")
            // The results of removed commands have no schema.
            .filter { file in
                !RemovedCommands.replacements.keys.contains { file.lastPathComponent.hasPrefix("\($0)-") }
            }
        try #require(!files.isEmpty)
        #expect(try Validator.validate(files, isStrict: folder == Self.pinned) == (0, ""))
    }

    @Test(
        "A wrong value is rejected",
        arguments: [
            ("run-pod", "seed", "\"1\"", "$.seed type"),
            ("run-pod", "seed", "1.5", "$.seed type"),
            ("run-pod", "horizon", "null", "$.horizon type"),
            ("run-pod", "platform", "\"nomad\"", "$.platform enum"),
            ("run-pod", "parameters", #"{"pod": 1}"#, "$.parameters.pod type"),
            ("run-pod", "related", #"[{"question": "Why?"}]"#, "$.related[0] required"),
            (
                "run-pod", "obstacles", #"[{"why": "a", "count": 1, "value": 1, "interval": [1]}]"#,
                "$.obstacles[0].interval"
            ),
            ("timeline", "changes", #"[{"time": 0, "server": "a", "state": "off"}]"#, "$.changes[0] anyOf"),
        ])
    func wrong(answer: String, key: String, value: String, error: String) throws {
        let outcome = try validate(answer, setting: key, to: value, isStrict: false)
        #expect(outcome.status == 1)
        #expect(outcome.output.contains(error))
    }

    @Test(
        "A future field is valid, but not in a pinned result",
        arguments: [("future", "1"), ("related", #"[{"question": "Why?", "command": "rehearse", "future": 1}]"#)])
    func future(key: String, value: String) throws {
        #expect(try validate("run-pod", setting: key, to: value, isStrict: false) == (0, ""))
        let strict = try validate("run-pod", setting: key, to: value, isStrict: true)
        #expect(strict.status == 1)
        #expect(strict.output.contains("additionalProperties"))
    }

    /// Appends a field to a pinned result. If a key occurs twice, the validator reads the last value.
    private func validate(
        _ answer: String, setting key: String, to value: String, isStrict: Bool
    ) throws -> Validator.Outcome {
        var text = try String(
            contentsOf: Checkout.root.appending(path: "\(Self.pinned)/\(answer).json"), encoding: .utf8)
        let end = try #require(text.lastIndex(of: "}"))
        text.insert(contentsOf: ", \"\(key)\": \(value)", at: end)
        let file = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID()).json")
        try Data(text.utf8).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        return try Validator.validate([file], isStrict: isStrict)
    }
}

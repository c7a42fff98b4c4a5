import Wording

/// Writes expectations and gates as JUnit XML, for test report viewers. Durations are 0, so that the output is
/// reproducible.
package enum JUnit {
    private struct Test {
        let name: String
        /// An undecided outcome is reported as an error.
        let outcome: GateCondition.Outcome
        let text: String
    }

    /// - Parameter suites: the name and the verdicts of each suite.
    package static func text(_ suites: [(name: String, verdicts: [ExpectationOutcome])]) -> String {
        document(suites.map { ($0.name, $0.verdicts.map(test)) })
    }

    /// The conditions of a gate, in a suite for each cluster.
    package static func text(of conditions: [GateCondition], isComplete: Bool = true) -> String {
        var suites: [(name: String, tests: [Test])] = []
        var counts: [[String]: Int] = [:]
        for condition in conditions {
            // Viewers merge tests of the same name.
            let number = counts[[condition.cluster, condition.id], default: 0] + 1
            counts[[condition.cluster, condition.id]] = number
            let limit = condition.allowed == "-" ? "" : "; allowed: \(condition.allowed)"
            let test = Test(
                name: number == 1 ? condition.id : "\(condition.id) (\(number))", outcome: condition.verdict,
                text: condition.found + limit)
            if suites.last?.name != condition.cluster { suites.append((condition.cluster, [])) }
            suites[suites.count - 1].tests.append(test)
        }
        let interrupted = Test(name: "complete", outcome: .undecided, text: "the simulation was interrupted")
        return document(suites + (isComplete ? [] : [("rehearse", [interrupted])]))
    }

    private static func document(_ suites: [(name: String, tests: [Test])]) -> String {
        let all = suites.map { suite in
            let failures = suite.tests.count { $0.outcome == .failed }
            let errors = suite.tests.count { $0.outcome == .undecided }
            return """
                  <testsuite name="\(escaped(suite.name))" tests="\(suite.tests.count)" failures="\(failures)" \
                errors="\(errors)" time="0">
                \(suite.tests.map { testCase($0, in: suite.name) }.joined(separator: "\n"))
                  </testsuite>
                """
        }
        return
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n\(all.joined(separator: "\n"))\n</testsuites>\n"
    }

    private static func test(_ outcome: ExpectationOutcome) -> Test {
        let cells = VerdictTable.cells(outcome)
        let name = outcome.expectation
        let value = cells[2]
        let interval = cells[3]
        let found = "\(value) \(interval)".withoutTrailingBlanks
        return switch outcome.verdict {
        case .met: Test(name: name, outcome: .passed, text: found)
        case .missed: Test(name: name, outcome: .failed, text: found)
        case .undecided:
            Test(name: name, outcome: .undecided, text: "undecided, more runs are needed: \(found)")
        }
    }

    private static func testCase(_ test: Test, in suite: String) -> String {
        let begin = "    <testcase classname=\"\(escaped(suite))\" name=\"\(escaped(test.name))\" time=\"0\""
        return switch test.outcome {
        case .passed: "\(begin)><system-out>\(escaped(test.text))</system-out></testcase>"
        case .failed: "\(begin)>\(element("failure", test.text))</testcase>"
        case .undecided: "\(begin)>\(element("error", test.text))</testcase>"
        }
    }

    /// Some viewers show the message, others, such as GitLab's, the text.
    private static func element(_ name: String, _ text: String) -> String {
        "<\(name) message=\"\(escaped(text))\">\(escaped(text))</\(name)>"
    }

    private static func escaped(_ text: String) -> String {
        text.map { character in
            switch character {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            // XML 1.0 has no other control characters.
            case _ where character.unicodeScalars.contains { $0.value < 0x20 && !"\t\n\r".unicodeScalars.contains($0) }:
                "?"
            default: String(character)
            }
        }.joined()
    }
}

import Experiments
import Reports

/// Expectations as tests, for whatever shows test results: JUnit's XML. How long they took is 0, so that the same
/// question has the same answer.
enum JUnit {
    /// - Parameter suites: what was asked, each with its verdicts.
    static func text(_ suites: [(name: String, verdicts: [Verdict])]) -> String {
        let all = suites.map { suite in
            let failures = suite.verdicts.count { $0.answer == .missed }
            let errors = suite.verdicts.count { $0.answer == .undecided }
            return """
                  <testsuite name="\(escaped(suite.name))" tests="\(suite.verdicts.count)" failures="\(failures)" \
                errors="\(errors)" time="0">
                \(suite.verdicts.map { test($0, in: suite.name) }.joined(separator: "\n"))
                  </testsuite>
                """
        }
        return
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n\(all.joined(separator: "\n"))\n</testsuites>\n"
    }

    private static func test(_ verdict: Verdict, in suite: String) -> String {
        let cells = VerdictTable.cells(VerdictReport.outcome(verdict))
        let found = "\(cells[2]) \(cells[3])".withoutTrailingBlanks
        let begin =
            "    <testcase classname=\"\(escaped(suite))\" name=\"\(escaped("\(verdict.expectation)"))\" time=\"0\""
        return switch verdict.answer {
        case .met: "\(begin)><system-out>\(escaped(found))</system-out></testcase>"
        case .missed: "\(begin)>\(element("failure", found))</testcase>"
        case .undecided: "\(begin)>\(element("error", "undecided, more replications would tell: \(found)"))</testcase>"
        }
    }

    /// Some viewers show the message, others, such as GitLab's, the text.
    private static func element(_ name: String, _ text: String) -> String {
        "<\(name) message=\"\(escaped(text))\">\(escaped(text))</\(name)>"
    }

    private static func escaped(_ text: String) -> String {
        text.map { sign in
            switch sign {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            // XML 1.0 has no other control characters.
            case _ where sign.unicodeScalars.contains { $0.value < 0x20 && !"\t\n\r".unicodeScalars.contains($0) }: "?"
            default: String(sign)
            }
        }.joined()
    }
}

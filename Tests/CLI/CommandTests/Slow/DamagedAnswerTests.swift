import Foundation
import Testing

@testable import CommandTests
@testable import Commands
@testable import Documents

@Suite("Pages of results with absurd numbers")
struct DamagedAnswerTests {
    /// The same text with a third of its numbers replaced. Whole numbers stay whole, so that it can still be decoded.
    private func damaged(_ json: String, round: Int) -> String {
        var state = UInt64(round)
        func pick(_ count: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % count
        }
        // The writer puts each field on a line of its own, and a list of numbers on one line.
        let lines = json.split(separator: "\n").map { line in
            guard !line.contains("\"seed\""), let colon = line.lastIndex(of: ":"), !line[colon...].contains("\"") else {
                return String(line)
            }
            let words = line[colon...].split(separator: " ").map { word in
                let number = word.drop { $0 == "[" }.prefix { $0 != "," && $0 != "]" }
                guard Double(number) != nil, pick(3) == 0 else { return String(word) }
                let choices = ["0", "-7", "9000000000000000"] + (number.contains(".") ? ["1e308", "-1e308"] : [])
                return word[..<number.startIndex] + choices[pick(choices.count)] + word[number.endIndex...]
            }
            return line[..<colon] + words.joined(separator: " ")
        }
        return lines.joined(separator: "\n")
    }

    @Test(
        "No number crashes a page",
        arguments: [
            "run-restart", "run-guesses", "run-observed", "sweep", "timeline", "clients", "capacity", "replay",
            "place-pod", "place",
        ])
    func numbers(name: String) throws {
        let json = try SavedResult(pinned: name).json
        for round in 0..<3 {
            let result = try SavedResult(damaged(json, round: round))
            let reports = ReportSet(of: [result.file])
            #expect(try HTMLPage(reports, gnuplot: nil).text().contains("</html>"))
            for case .figure(let figure) in reports.reports.flatMap(\.sections).flatMap(\.blocks) {
                #expect(!ChartScript(chart: figure.chart).text.isEmpty)
            }
        }
    }
}

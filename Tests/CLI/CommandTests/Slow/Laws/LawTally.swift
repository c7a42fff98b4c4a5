import Foundation

@testable import CommandTests

/// The six laws that every answer obeys, and two conditions of the test itself.
enum Law: String, CaseIterable {
    case fixDelivers = "a fix delivers"
    case fixIsHonest = "a fix is honest"
    case oneJudge = "there is one judge"
    case causeIsTrue = "a cause is true"
    case figuresBelong = "figures belong together"
    case nothingHidden = "nothing large is hidden"
    case fitsWidth = "lines fit 80 columns"
    case validQuestion = "the question is answered"
}

/// Counts the questions that each law applies to, and those that break it.
final class LawTally {
    /// The folder that receives the clusters and the screens.
    let folder: String?
    /// By command.
    var cpuSeconds: [String: Double] = [:]
    /// One line for each breach by the current question.
    private(set) var breaches: [String] = []
    private(set) var screens: [LawScreen] = []
    private var questions: Int = 0
    private var command: String = ""
    private var checked: [Law: Set<Int>] = [:]
    private var broken: [Law: Set<Int>] = [:]
    private var skippedCauses: [String: Int] = [:]

    init(folder: String? = nil) { self.folder = folder }

    func beginQuestion() {
        questions += 1
        breaches = []
        command = ""
    }

    /// Counts a screen. The breaches that follow are reported with its command.
    func examine(_ screen: LawScreen) {
        screens.append(screen)
        command = screen.command
        expect(true, .validQuestion, "")
        expect(screen.overlongLines.isEmpty, .fitsWidth, "\(screen.overlongLines)")
    }

    func expect(_ holds: Bool, _ law: Law, _ facts: @autoclosure () -> String) {
        checked[law, default: []].insert(questions)
        if holds { return }
        broken[law, default: []].insert(questions)
        let line: String = "[\(law.rawValue)] \(command): \(facts())"
        if !breaches.contains(line) { breaches.append(line) }
    }

    /// Counts a cause that could not be checked.
    func skip(_ reason: String) { skippedCauses[reason, default: 0] += 1 }

    var uncheckedLaws: [Law] { Law.allCases.filter { checked[$0] == nil } }

    var summary: [String] {
        var lines: [String] = ["\(questions) questions, of which \(Set(broken.values.joined()).count) break a law"]
        lines += Law.allCases.map { "\($0.rawValue): \(broken[$0]?.count ?? 0) of \(checked[$0]?.count ?? 0) fail" }
        lines.append("causes not checked: \(Self.list(skippedCauses))")
        for kind in Set(screens.map(\.kind)).sorted() {
            lines.append("\(kind): \(Self.lengths(of: screens.filter { $0.kind == kind }))")
        }
        lines.append("all screens: \(Self.lengths(of: screens))")
        return lines + ["CPU seconds: \(Self.list(cpuSeconds.mapValues { Int($0) }))"]
    }

    private static func list(_ counts: [String: Int]) -> String {
        counts.map { "\($0.key) \($0.value)" }.sorted().joined(separator: ", ")
    }

    private static func lengths(of screens: [LawScreen]) -> String {
        let within: Int = screens.count { $0.wordCount <= $0.wordLimit }
        let longHeadlines: Int = screens.count { $0.headlineWordCount > 30 }
        return "\(within) of \(screens.count) within the word limit (\(100 * within / max(1, screens.count)) %), "
            + "longest \(screens.map(\.wordCount).max() ?? 0) words, \(longHeadlines) headlines over 30 words"
    }
}

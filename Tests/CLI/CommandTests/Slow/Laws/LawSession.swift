import Documents
import Foundation
import ScratchModels

@testable import ClusterAnswers
@testable import CommandTests
@testable import WhatIfAnswers

/// The typed result of one command.
struct LawAnswer<Value> {
    let command: String
    let result: Value
    let streams: Tool.Result
}

/// Asks the questions about one cluster, each only once, and collects the breaches of the laws.
final class LawSession {
    struct Refusal: Error, CustomStringConvertible {
        let description: String
    }

    let cluster: LawCluster
    let path: String
    let tally: LawTally
    /// With the default runs, commands take samples of different sizes, and can disagree about rare results.
    let hasDefaultRuns: Bool
    /// The search for a plan is slow, so few overviews have one.
    let hasAdvice: Bool
    private let files: ScratchModel
    private var cache: [[String]: (streams: Tool.Result, result: Any?)] = [:]

    init(_ cluster: LawCluster, seed: Int, tally: LawTally) throws {
        self.cluster = cluster
        self.tally = tally
        hasDefaultRuns = seed % 10 == 9
        hasAdvice = seed % 5 == 2
        files = try cluster.files()
        path = tally.folder.map { "\($0)/cluster-\(seed)" } ?? files.path
        if path != files.path {
            try? FileManager.default.removeItem(atPath: path)
            try FileManager.default.copyItem(atPath: files.path, toPath: path)
        }
    }

    var runs: [String] { hasDefaultRuns ? [] : ["--runs", "8"] }

    func ask<Value>(_ arguments: [String]) throws -> LawAnswer<Value> {
        let command: String = (["rehearse"] + arguments).joined(separator: " ")
        let (streams, result): (Tool.Result, Any?) = try cache[arguments] ?? execute(arguments)
        cache[arguments] = (streams, result)
        guard let value = result as? Value else {
            let message: String = streams.errors.spacedWords.suffix(40).joined(separator: " ")
            throw Refusal(description: "`\(command)` is refused: \(message)")
        }
        return LawAnswer(command: command, result: value, streams: streams)
    }

    private func execute(_ arguments: [String]) throws -> (streams: Tool.Result, result: Any?) {
        let start: Int = clock()
        defer { tally.cpuSeconds[arguments[0], default: 0] += Double(clock() - start) / 1e6 }
        let jobs: [String] = arguments[0] == "timeline" ? [] : ["--jobs", "1"]
        let streams: Tool.Result = try Tool.run(arguments + ["-o", "json"] + jobs)
        return (streams, streams.output.isEmpty ? nil : try SavedResult(streams.output).result)
    }

    func whatIf(_ words: [String]) throws -> LawAnswer<DiffResult> { try ask(["what-if", path] + words + runs) }

    func overview() throws -> LawAnswer<OverviewResult> {
        try ask(["overview", path] + (hasAdvice ? [] : ["--no-advice"]) + runs)
    }

    /// Checks all laws that apply to a question.
    func check(_ question: LawQuestion) {
        tally.beginQuestion()
        do {
            if question.words.isEmpty { try checkOverview() } else { try checkWhatIf(question) }
        } catch {
            tally.expect(false, .validQuestion, "\(error)")
        }
    }

    private func checkOverview() throws {
        let answer: LawAnswer<OverviewResult> = try overview()
        let screen = LawScreen(answer, hasPlan: hasAdvice)
        tally.examine(screen)
        ScreenLaw(screen: screen, tally: tally).check(answer.result.clusters[0])
        for event in answer.result.clusters[0].events {
            FigureLaw(session: self).check(event)
            CauseLaw(session: self, claim: EventClaim(event)).check()
        }
        try JudgeLaw(session: self).checkGate(against: answer.result.clusters[0])
    }

    private func checkWhatIf(_ question: LawQuestion) throws {
        let answer: LawAnswer<DiffResult> = try whatIf(question.words)
        let screen = LawScreen(answer)
        tally.examine(screen)
        for side in answer.result.clusters {
            let fix: EventFix? = question.isList ? nil : side.alternative?.fix
            guard side.alternative?.obstacle == nil else { continue }
            let changes: [String] = question.isList ? side.alternative?.label.spacedWords ?? [] : question.changes
            let single = LawQuestion(changes: changes, event: question.event)
            ScreenLaw(screen: screen, tally: tally).check(side, asked: single, isOnlySide: !question.isList)
            FigureLaw(session: self).check(side)
            try JudgeLaw(session: self).compareWithOverview(side)
            guard let figure = side.askedEvent else { continue }
            let added: [String] = side.addedChanges(to: changes)
            tally.expect(added.isEmpty || screen.mentions("PodDisruptionBudget"), .nothingHidden, "it hides \(added)")
            CauseLaw(session: self, claim: EventClaim(figure.id, figure.after), changes: changes + added).check()
            if let fix { try FixLaws(session: self, question: single, side: side, fix: fix, screen: screen).check() }
        }
        if question.isList {
            return try ListLaw(session: self, question: question, screen: screen).check(answer.result.clusters)
        }
        guard !question.event.isEmpty else { return }
        guard question.changes.isEmpty else {
            return try JudgeLaw(session: self).compareRegressions(answer.result, changes: question.changes)
        }
        try checkRun(question.event, against: answer)
    }

    private func checkRun(_ event: [String], against whatIf: LawAnswer<DiffResult>) throws {
        let answer: LawAnswer<RunResult>
        do {
            answer = try ask(["run", path] + event + runs)
        } catch let refusal as Refusal {
            return tally.expect(false, .oneJudge, refusal.description)
        }
        let screen = LawScreen(answer)
        tally.examine(screen)
        ScreenLaw(screen: screen, tally: tally).check(answer.result)
        FigureLaw(session: self).check(answer.result)
        try JudgeLaw(session: self).compare(answer, with: whatIf)
    }

    /// The node timeout after some changes, in ms.
    func nodeTimeout(after changes: [String]) -> Double {
        let seconds: Double? = changes.compactMap { $0.wholeMatch(of: /timeout=(\d+)s/) }.last.flatMap { Double($0.1) }
        return seconds.map { 1000 * $0 } ?? Double(cluster.nodeTimeout)
    }
}

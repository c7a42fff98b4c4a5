import Documents
import Foundation
import Randomness
import Testing

@testable import ClusterAnswers
@testable import CommandTests
@testable import WhatIfAnswers

/// Asks ten questions about each of some generated clusters, and checks the claims of the answers.
///
/// - `LAW_SEEDS=100..<150` or `LAW_SEEDS=7` chooses the clusters. Seeds that end in 9 use the default runs, and
///   those that end in 2 or 7 get an overview with a plan.
/// - `LAW_FOLDER=/tmp/answers` keeps each cluster as `cluster-SEED`, so that the commands can be repeated in a shell.
///   The screens and breaches of each question are in `SEED-NUMBER.txt`.
@Suite("The laws of answers", .serialized)
struct AnswerLawTests {
    private let environment: [String: String] = ProcessInfo.processInfo.environment

    private func seeds() throws -> Range<Int> {
        let bounds: [Int] = try (environment["LAW_SEEDS"] ?? "0..<3").components(separatedBy: "..<").map {
            try #require(Int($0), "write LAW_SEEDS=7 or LAW_SEEDS=100..<150")
        }
        let end: Int = bounds.count > 1 ? bounds[1] : bounds[0] + 1
        try #require(bounds[0] >= 0 && bounds[0] < end)
        return bounds[0]..<end
    }

    @Test func generatedQuestionsBreakNoLaw() throws {
        let tally = LawTally(folder: environment["LAW_FOLDER"].map { URL(filePath: $0).path })
        if let folder = tally.folder {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        }
        for seed in try seeds() {
            var random = RandomStream(key: UInt64(seed))
            let session = try LawSession(.drawn(from: &random), seed: seed, tally: tally)
            for (number, question) in LawQuestion.drawn(about: session.cluster, from: &random).enumerated() {
                let earlier: Int = tally.screens.count
                session.check(question)
                for breach in tally.breaches { Issue.record(LawBreach(description: "seed \(seed) \(breach)")) }
                guard let folder = tally.folder else { continue }
                let screens: [String] = tally.screens.dropFirst(earlier).map { screen in
                    "$ \(screen.command)  # \(screen.wordCount) words\n\(screen.warnings)"
                        + screen.lines.joined(separator: "\n") + "\n"
                }
                let text: String = (screens + tally.breaches).joined(separator: "\n") + "\n"
                try text.write(toFile: "\(folder)/\(seed)-\(number).txt", atomically: true, encoding: .utf8)
            }
        }
        for line in tally.summary { print("measured: \(line)") }
        if try seeds().count >= 3 { #expect(tally.uncheckedLaws.isEmpty) }
        // The share varies too much between clusters to judge it from a few.
        if try seeds().count >= 50 {
            #expect(10 * tally.screens.count { $0.wordCount > $0.wordLimit } <= tally.screens.count)
        }
    }

    @Test func questionsAboutTheReferenceBreakNoLaw() throws {
        let session = try LawSession(LawCluster.shipped[0], seed: 0, tally: LawTally())
        for (changes, event) in [
            ("", "reboot-worker worker=master"), ("", "cut-worker only=bus for=2min"),
            ("", "cut-worker node=node2 for=1min"), ("workers=+1", "lose-worker"), ("workers=3 timeout=2s", ""),
        ] {
            session.check(LawQuestion(changes: changes.spacedWords, event: event.spacedWords))
            for breach in session.tally.breaches { Issue.record(LawBreach(description: breach)) }
        }
    }

    /// Few placements of this cluster are fatal, so that only the rules find the harm.
    @Test func aRarePlacementHasOneJudge() throws {
        var random = RandomStream(key: 1017)
        let session = try LawSession(.drawn(from: &random), seed: 1017, tally: LawTally())
        session.check(LawQuestion(event: ["lose-worker"]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// Some runs lose keys with this cluster's unknown placement, so both commands must lose the same zone.
    @Test func aZoneOfAnUnknownPlacementHasOneJudge() throws {
        var random = RandomStream(key: 9221)
        let session = try LawSession(.drawn(from: &random), seed: 9221, tally: LawTally())
        session.check(LawQuestion(event: ["lose-zone"]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// The first has a rare failure in an upgrade. In the second, only all runs show that a restart gets slower.
    @Test(arguments: [(9345, "", "upgrade-workers"), (9349, "workers=+1", "lose-worker")])
    func allCommandsJudgeTheSameRuns(seed: Int, changes: String, event: String) throws {
        var random = RandomStream(key: UInt64(seed))
        let session = try LawSession(.drawn(from: &random), seed: seed, tally: LawTally())
        session.check(LawQuestion(changes: changes.spacedWords, event: [event]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// A drain of this cluster stops writes for either 3 s or 7 s, so 48 runs don't settle the median.
    @Test func aVagueMedianGetsAllRuns() throws {
        var random = RandomStream(key: 9429)
        let session = try LawSession(.drawn(from: &random), seed: 9429, tally: LawTally())
        session.check(LawQuestion(changes: ["pdb=1"]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// With local volumes, `what-if` also raises this cluster's PodDisruptionBudget, which decides the cause.
    @Test func aCauseIsThatOfTheWholeChange() throws {
        var random = RandomStream(key: 9041)
        let session = try LawSession(.drawn(from: &random), seed: 9041, tally: LawTally())
        let question = LawQuestion(changes: ["storage=local"], event: ["upgrade-workers"])
        session.check(question)
        #expect(session.tally.breaches.isEmpty)
        #expect(try session.whatIf(question.words).result.clusters[0].addedChanges(to: question.changes) == ["pdb=2"])
    }

    /// Two stages take about 9 s here, and `run` and `what-if` differ on which is longer in some runs.
    @Test func nearlyTiedStagesAreExplainedAlike() throws {
        var random = RandomStream(key: 9110)
        let session = try LawSession(.drawn(from: &random), seed: 9110, tally: LawTally())
        session.check(LawQuestion(event: ["upgrade-workers"]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// More shards are tried both with and without today's appendonly, and the result must tell the two apart.
    @Test func aTriedFixNamesTheSettingsThatItKeeps() throws {
        var random = RandomStream(key: 9199)
        let session = try LawSession(.drawn(from: &random), seed: 9199, tally: LawTally())
        let event: [String] = ["freeze-master", "count=2", "for=1min"]
        session.check(LawQuestion(changes: ["appendonly=no", "timeout=10s"], event: event))
        #expect(session.tally.breaches.isEmpty)
    }

    @Test func keepingTodaysClusterHarmsNothing() throws {
        var random = RandomStream(key: 9205)
        let session = try LawSession(.drawn(from: &random), seed: 9205, tally: LawTally())
        let answer = try session.whatIf(["appendonly=no", "storage=nfs", "out-of-memory"])
        let fix: EventFix = try #require(answer.result.clusters[0].alternative?.fix)
        #expect(fix.words.isEmpty && fix.kept.count == 2 && fix.harms == [] && fix.drawbacks == [])
    }

    /// The scheduler spreads pods by their StatefulSet's selector, so the Service of this fix changes no placement.
    @Test func aNewServiceMovesNoPod() throws {
        var random = RandomStream(key: 9245)
        let session = try LawSession(.drawn(from: &random), seed: 9245, tally: LawTally())
        #expect(try session.whatIf(["rejoin"]).result.clusters[0].worseEvents.isEmpty)
    }

    /// The values of this list leave the median downtime unchanged, and full servers fail in a few runs.
    @Test func aListWithUnchangedMediansBreaksNoLaw() throws {
        var random = RandomStream(key: 9077)
        let session = try LawSession(.drawn(from: &random), seed: 9077, tally: LawTally())
        session.check(LawQuestion(changes: ["grace-period=5s,60s"]))
        #expect(session.tally.breaches.isEmpty)
    }

    /// The median downtime stays the same, but only today's probe keeps killing a full server while it loads its data.
    @Test(arguments: 1...3) func aGainThatTheMedianHidesIsShown(seed: Int) throws {
        var random = RandomStream(key: 9077)
        let session = try LawSession(.drawn(from: &random), seed: 9077, tally: LawTally())
        let today: String = "--set liveness=pong --set demand.server.loadRate=2MB/s --seed \(seed)"
        let screen = LawScreen(try session.whatIf(["liveness=tcp,ping"] + today.spacedWords))
        #expect(screen.mentions("is undecided: with as much data as fits, the liveness probe keeps killing"))
        // Both gain the same, and a tie goes by the alphabet, so that the order of the list does not matter.
        #expect(screen.mentions("Choose liveness=ping") && !screen.mentions("stops writes for"), "\(screen.lines)")
    }

    @Test func aHarmfulChoiceFromAListIsFound() throws {
        let session = try LawSession(LawCluster.shipped[0], seed: 0, tally: LawTally())
        let question = LawQuestion(changes: ["timeout=2s,8s"])
        let answer: LawAnswer<DiffResult> = try session.whatIf(question.words)
        var sides: [DiffResult.Cluster] = answer.result.clusters
        sides[1] = try sides[1].setting("alternative.fix.text", to: "Choose timeout=8s: nothing gets worse.")
        try ListLaw(session: session, question: question, screen: LawScreen(answer)).check(sides)
        #expect(session.tally.breaches.contains { $0.contains("timeout=8s is favoured") })
    }

    @Test func falseClaimsAreFound() throws {
        let tally = LawTally()
        let session = try LawSession(LawCluster.shipped[0], seed: 0, tally: tally)
        let question = LawQuestion(event: ["delete-master"])
        let answer: LawAnswer<DiffResult> = try session.whatIf(question.words)
        var side: DiffResult.Cluster = answer.result.clusters[0]
        var fix: EventFix = try #require(side.alternative?.fix).setting("downtime", to: 5000)
        let tried: [EventFix.Trial] = [
            EventFix.Trial(
                words: fix.words, recovers: true, meetsLimit: true, downtime: 0, harms: ["drain"], hasFatalHarm: false,
                cost: 0),
            EventFix.Trial(
                words: ["probe"], recovers: true, meetsLimit: false, downtime: 2000, harms: [], hasFatalHarm: false,
                cost: 1),
        ]
        fix = try fix.setting("tried", to: tried)
        try FixLaws(session: session, question: question, side: side, fix: fix, screen: LawScreen(answer)).check()

        var row: DiffResult.Figure = try #require(side.askedEvent)
        row.after.diagnosis?.stages = [Diagnosis.Stage(id: "startDelay", time: 6000)]
        row.after.text = "overloaded"
        row.before.isDown = true
        side = try side.setting("figures", to: [row])
        try JudgeLaw(session: session).compareWithOverview(side)
        CauseLaw(session: session, claim: EventClaim(row.id, row.after)).check()
        FigureLaw(session: session).check(side)
        ScreenLaw(screen: LawScreen(answer), tally: tally).check(side, asked: question)
        for law in Law.allCases.prefix(6) { #expect(tally.breaches.contains { $0.contains(law.rawValue) }, "\(law)") }
    }
}

/// As an error, a breach is printed in one line.
private struct LawBreach: Error, CustomStringConvertible {
    let description: String
}

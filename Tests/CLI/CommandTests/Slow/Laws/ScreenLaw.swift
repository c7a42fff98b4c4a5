import Documents

@testable import ClusterAnswers
@testable import CommandTests
@testable import WhatIfAnswers

/// An answer as a terminal of 80 columns shows it.
struct LawScreen {
    static let width: Int = 80

    let kind: String
    let command: String
    let lines: [String]
    let warnings: String
    /// Nil if the result has no field for it.
    var headline: String?
    var wordLimit: Int = 160

    var wordCount: Int { (lines + [warnings]).map(\.spacedWords.count).reduce(0, +) }

    /// Without a field, the headline is the first two sentences of the first paragraph.
    var headlineWordCount: Int {
        let paragraph: String = lines.prefix { !$0.isEmpty }.joined(separator: " ")
        return (headline ?? paragraph.split(separator: ". ").prefix(2).joined(separator: " ")).spacedWords.count
    }

    var overlongLines: [String] { lines.filter { $0.count > Self.width && !$0.contains(/(rehearse|kubectl|-cli)\s/) } }

    func mentions(_ phrase: String) -> Bool {
        lines.flatMap(\.spacedWords).joined(separator: " ").lowercased().contains(phrase.lowercased())
    }
}

extension LawScreen {
    init(_ answer: LawAnswer<DiffResult>) {
        let clusters: [DiffResult.Cluster] = answer.result.clusters
        self.init(
            kind: "what-if", command: answer.command,
            lines: answer.result.screenLines(width: Self.width),
            warnings: answer.streams.errors, headline: clusters.count == 1 ? clusters[0].headline : answer.result.answer
        )
    }

    init(_ answer: LawAnswer<OverviewResult>, hasPlan: Bool) {
        self.init(
            kind: hasPlan ? "overview" : "overview --no-advice", command: answer.command,
            lines: answer.result.screenLines(width: Self.width), warnings: answer.streams.errors,
            headline: answer.result.clusters[0].headline, wordLimit: 320)
    }

    init(_ answer: LawAnswer<RunResult>) {
        self.init(
            kind: "run", command: answer.command,
            lines: answer.result.screenLines(width: Self.width),
            warnings: answer.streams.errors)
    }
}

/// "Nothing large is hidden": the screen shows each large fact of its result.
struct ScreenLaw {
    let screen: LawScreen
    let tally: LawTally

    private func expect(_ phrases: String..., because fact: String) {
        tally.expect(
            phrases.contains(where: screen.mentions), .nothingHidden, "\(fact), but the screen lacks \(phrases)")
    }

    func check(_ overview: ClusterOverview) {
        for event in overview.events {
            let claim = EventClaim(event)
            if claim.isDown || claim.losesKeys { expect(event.id, event.words, because: "\(event.id) is \(claim)") }
            if claim.losesKeys { expect("keys", because: "\(event.id) loses keys") }
            if event.verdict.harm == "doesNotFit" { expect("overloaded", "not fit", because: "servers are overloaded") }
        }
        if let wait = overview.restartWaits?.first(where: { $0.seconds == nil }) {
            expect("stuck", because: "\(wait.client) gets stuck")
        }
    }

    func check(_ run: RunResult) {
        if EventClaim(run).losesKeys { expect("keys", because: "keys are lost") }
        if run.verdict?.harm == "doesNotFit" || (run.requests?.degraded?.threadLoad ?? 0) >= 1 {
            expect("overloaded", "not fit", because: "servers are overloaded")
        }
    }

    func check(_ side: DiffResult.Cluster, asked question: LawQuestion, isOnlySide: Bool = true) {
        let figures: [DiffResult.Figure] = side.figures
        if let row = figures.first(where: { $0.after.text.contains("overloaded") }) {
            expect("overloaded", "not fit", because: "\(row.id) is overloaded")
        }
        for row in side.eventRows { check(row, of: side) }
        for change in side.changes + (side.alternative?.otherRegressions ?? []) where change.becomesDown == true {
            guard !side.eventRows.contains(where: { $0.id == change.id }) else { continue }
            expect(change.id, because: "\(change.id) stops recovering")
        }
        if isOnlySide, let diagnosis = side.askedEvent?.after.diagnosis {
            for case let clause? in [diagnosis.text, diagnosis.downtime, diagnosis.ifFull] {
                expect(clause, because: "it is a cause")
            }
        }
        if isOnlySide, let cell = side.askedEvent?.after, cell.isDown == true, let effect = cell.effect {
            tally.expect(!side.headline.contains("\(effect), but "), .nothingHidden, "an outage is worded as a gain")
        }
        if side.notes.contains(where: { $0.contains("stuck") }) {
            expect("stuck", because: "clients get stuck")
        }
        let effects: [(setting: String, figure: String, phrase: String)] = [
            ("timeout=", "falseFailovers", "false failover"), ("traffic=", "busiestThread", "load of"),
            ("cluster-require-full-coverage=", "shardsDown", "shard"),
        ]
        for effect in effects where question.changes.contains(where: { $0.hasPrefix(effect.setting) }) {
            guard let row = figures.first(where: { $0.id == effect.figure }), row.differs else { continue }
            expect(effect.phrase, row.words, because: "\(row.id) goes from \(row.before.text) to \(row.after.text)")
        }
    }

    private func check(_ row: DiffResult.Figure, of side: DiffResult.Cluster) {
        let (before, after): (EventClaim, EventClaim) = (EventClaim(row.id, row.before), EventClaim(row.id, row.after))
        let fact: String = "\(row.id) goes from \"\(row.before.text)\" to \"\(row.after.text)\""
        let isAsked: Bool = row.id == side.askedEvent?.id
        // An event that was not simulated before the change may have lost keys already.
        let startsLosingKeys: Bool = row.differs && after.losesKeys && !before.losesKeys && before.diagnosis != nil
        if startsLosingKeys || (isAsked && after.losesKeys) { expect("keys", because: fact) }
        checkVerdictIsVisible(row, fact)
        // One statement about an overloaded cluster covers all its events.
        guard row.differs, after.diagnosis?.cause != "doesNotFit" else { return }
        let isLarge: Bool = before.isDown != after.isDown || startsLosingKeys
        if isLarge, !isAsked { expect(row.id, because: fact) }
        if before.isDown, !after.isDown, let exposure = side.exposure(to: row.id), exposure > 0.08 {
            expect("of the year", because: "\(row.id) is fatal again for \(Int(100 * exposure)) % of the year")
        }
    }

    /// If the median moves against the verdict, the cells differ in something else.
    private func checkVerdictIsVisible(_ row: DiffResult.Figure, _ fact: String) {
        guard let verdict = row.verdict, let old = row.before.value, let new = row.after.value,
            verdict == .better ? new >= old : new <= old, row.after.isUndecided != true
        else { return }
        let remarks: [Substring] = [row.before, row.after].map { ($0.brief ?? $0.text).drop { !",;(".contains($0) } }
        let isOneSided: Bool = row.before.diagnosis == nil || row.after.diagnosis == nil
        tally.expect(isOneSided || remarks[0] != remarks[1], .nothingHidden, "\(fact), which does not show a verdict")
    }
}

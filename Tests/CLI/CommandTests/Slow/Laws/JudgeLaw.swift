import Documents

@testable import ClusterAnswers
@testable import CommandTests
@testable import WhatIfAnswers

/// "There is one judge": all commands agree on the verdict, the cause, the fix and the events that get worse.
struct JudgeLaw {
    let session: LawSession

    private var tally: LawTally { session.tally }

    func compareWithOverview(_ side: DiffResult.Cluster) throws {
        // The first column is then not today's cluster, and the answer says so.
        if side.alternative?.assumptions.contains(where: { $0.contains("roles are made safe") }) == true { return }
        let events: [ClusterOverview.Event] = try session.overview().result.clusters[0].events
        for row in side.eventRows {
            guard let event = events.first(where: { $0.id == row.id }) else { continue }
            compare(EventClaim(row.id, row.before), with: EventClaim(event), of: "the overview")
        }
    }

    func compare(_ run: LawAnswer<RunResult>, with whatIf: LawAnswer<DiffResult>) throws {
        guard let row = whatIf.result.clusters[0].askedEvent else { return }
        let (asked, ran): (EventClaim, EventClaim) = (EventClaim(row.id, row.after), EventClaim(run.result))
        compare(asked, with: ran, of: "run")
        if session.hasDefaultRuns, asked.isOccasional || ran.isOccasional { return }
        let words: [String] = whatIf.result.clusters[0].alternative?.fix?.words ?? []
        let fix: EventFix? = run.result.fix
        tally.expect(
            Set(words) == Set(fix?.words ?? []), .oneJudge,
            "the fix is \(words) in what-if, but \(fix?.words ?? []) in run")
    }

    private func compare(_ claim: EventClaim, with other: EventClaim, of command: String) {
        guard let first = claim.diagnosis, let second = other.diagnosis else { return }
        if session.hasDefaultRuns, claim.isOccasional || other.isOccasional { return }
        var agrees: Bool = claim.isDown == other.isDown && claim.losesKeys == other.losesKeys
        agrees = agrees && (first.cause == second.cause || areNearlyTied(first, second))
        if let median = claim.median, let otherMedian = other.median {
            agrees = agrees && median.isWithin(session.hasDefaultRuns ? 0.5 : 0.25, or: 1000, of: otherMedian)
        }
        tally.expect(agrees, .oneJudge, "\(claim.id) is \(claim) in what-if, but \(other) in \(command)")

        // Stages that are typical of the runs are alike wherever the median is.
        guard agrees, !claim.isOccasional, !other.isOccasional, let median = claim.median,
            median.isWithin(0.001, or: 1, of: other.median ?? .infinity)
        else { return }
        tally.expect(
            first.stages.allSatisfy { $0.time.isWithin(0.1, or: 300, of: second.time(of: $0.id)) }, .figuresBelong,
            "\(claim.id) has the stages \(first.stageList) in what-if, but \(second.stageList) in \(command)")
    }

    /// Another sample can change the order of two long stages.
    private func areNearlyTied(_ first: Diagnosis, _ second: Diagnosis) -> Bool {
        guard first.kind == .downtime, second.kind == .downtime else { return false }
        return [first, second].contains {
            $0.time(of: first.cause).isWithin(0.4, or: 300, of: $0.time(of: second.cause))
        }
    }

    /// Compares a question about a change and an event with the same question without the event.
    func compareRegressions(_ narrow: DiffResult, changes: [String]) throws {
        let broad: DiffResult = try session.whatIf(changes).result
        let (one, all): (DiffResult.Cluster, DiffResult.Cluster) = (narrow.clusters[0], broad.clusters[0])
        // The broad question has only the standard events.
        let extra: Set<String> = Set(one.alternative?.events ?? []).subtracting(all.eventRows.map(\.id))
        var disputed: Set<String> = one.worseEvents.symmetricDifference(all.worseEvents).subtracting(extra)
        if session.hasDefaultRuns {
            let rows: [DiffResult.Figure] = one.eventRows + all.eventRows
            disputed.subtract(rows.filter { EventClaim($0.id, $0.after).isOccasional }.map(\.id))
            disputed.subtract(one.alternative?.events ?? [])
        }
        tally.expect(
            disputed.isEmpty, .oneJudge,
            "\(one.worseEvents.sorted()) get worse, but without the event \(all.worseEvents.sorted())")
        guard !session.hasDefaultRuns, one.worseEvents.isDisjoint(with: extra) else { return }
        // The conditions of a result decide its gate. For single changes, the gate itself is run too.
        let status: Int32 =
            changes.count == 1 ? try session.whatIf(changes + ["--fail-on", "worse"]).streams.status : broad.gateStatus
        tally.expect(
            narrow.gateStatus == status && broad.gateStatus == status, .oneJudge,
            "the gate gives \(narrow.gateStatus), but without the event \(status) (its rows: \(broad.gateStatus))"
        )
    }

    func checkGate(against overview: ClusterOverview) throws {
        guard !session.hasDefaultRuns else { return }
        let gate: [String] = ["--fail-on", "lose-worker,kill-master,drain,restart-all", "--no-advice"]
        let answer: LawAnswer<OverviewResult> = try session.ask(["overview", session.path] + gate + session.runs)
        tally.expect(answer.result.gate != nil, .oneJudge, "the gate is missing")
        for condition in answer.result.gate?.conditions ?? [] {
            guard let event = overview.events.first(where: { $0.id == condition.id }) else { continue }
            let isTooLenient: Bool = event.status == .down && condition.verdict == .passed
            let hasMoreRuns: Bool = (condition.runs ?? 0) > event.downtime.count
            let isTooStrict: Bool = event.status == .ok && condition.verdict == .failed && !hasMoreRuns
            tally.expect(
                !isTooLenient && !isTooStrict, .oneJudge,
                "\(event.id) is \(event.status), but its gate has \(condition.verdict): \(condition.found)")
        }
    }
}

extension DiffResult {
    fileprivate var gateStatus: Int32 {
        if conditions.contains(where: { $0.verdict == .failed }) { return 2 }
        return conditions.contains { $0.verdict == .undecided } ? 3 : 0
    }
}

import Documents

@testable import ClusterAnswers
@testable import CommandTests
@testable import WhatIfAnswers

/// "Figures belong together": they are for one victim, and the stages add up to the downtime.
///
/// `CauseLaw` checks that the stages are typical, because it has the traces.
struct FigureLaw {
    let session: LawSession

    private var tally: LawTally { session.tally }

    func check(_ event: ClusterOverview.Event) {
        checkSum(EventClaim(event))
        guard event.id == "lose-worker", let victim = event.subject else { return }
        checkVictims(event.subjects + [victim], of: EventClaim(event))
    }

    func check(_ run: RunResult) {
        checkSum(EventClaim(run))
        let victims: [String] = (run.picture?.changes ?? []).compactMap { change in
            if case .machine(let worker, _) = change.event { worker } else { nil }
        }
        checkVictims(victims, of: EventClaim(run))
    }

    func check(_ side: DiffResult.Cluster) {
        for row in side.eventRows { checkSum(EventClaim(row.id, row.after)) }
        guard let row = side.askedEvent else { return }
        let claim = EventClaim(row.id, row.after)
        // A count of runs that is not in the event's own diagnosis must begin with the name of its event.
        for note in side.alternative?.remarks ?? [] where note.part == .why {
            tally.expect(
                !note.text.starts(with: /In \d+ of \d+ runs/), .figuresBelong, "\"\(note.text)\" names no event")
        }
        func cell(_ id: String) -> DiffResult.Figure.Cell? { side.figures.first { $0.id == id }?.after }
        guard let median = claim.median, !claim.isDown, !claim.isOccasional, claim.diagnosis != nil else { return }
        if let requests = cell("failedRequests") {
            tally.expect(
                requests.isDown != true && (median < 3000 || requests.value != 0), .figuresBelong,
                "\(row.id) is \(claim), but the failed requests are \(requests.text)")
        }
        if let shards = cell("shardsDown")?.value, median == 0 || median > 1000 {
            tally.expect(
                (shards == 0) == (median == 0), .figuresBelong, "\(row.id) is \(claim), but \(shards) shards are down")
        }
    }

    private func checkVictims(_ victims: [String], of claim: EventClaim) {
        guard session.cluster.hasKnownRoles, !claim.isOccasional, !victims.isEmpty, let diagnosis = claim.diagnosis,
            ["noQuorum", "shardDown", "quorumCutOff"].contains(diagnosis.cause), !diagnosis.workers.isEmpty
        else { return }
        tally.expect(
            diagnosis.workers.contains(where: victims.contains), .figuresBelong,
            "\(claim.id) hits \(victims), but its cause is about \(diagnosis.workers)")
    }

    private func checkSum(_ claim: EventClaim) {
        guard let median = claim.median, let diagnosis = claim.diagnosis, diagnosis.kind != .unfinished else { return }
        // The text says so if it explains another run than a median one. Any other downtime must have its stages.
        if (diagnosis.downtime ?? diagnosis.text).starts(with: /in a slow run|runs vary widely/) { return }
        let sum: Double = diagnosis.stages.map(\.time).reduce(0, +)
        tally.expect(
            sum.isWithin(0.02, or: 100, of: median), .figuresBelong,
            "the stages of \(claim.id) add up to \(Int(sum)) ms, but its median is \(Int(median)) ms")
    }
}

extension Diagnosis {
    func time(of stage: String) -> Double { stages.filter { $0.id == stage }.map(\.time).reduce(0, +) }

    var stageList: String { stages.map { "\($0.id) \(Int($0.time))" }.joined(separator: " + ") }
}

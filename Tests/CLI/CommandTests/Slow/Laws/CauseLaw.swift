import Documents

@testable import ClusterAnswers
@testable import CommandTests

/// "A cause is true": the timelines of an event show its cause, and leave room for each of its long stages.
struct CauseLaw {
    private static let runs: Int = 8

    let session: LawSession
    let claim: EventClaim
    var changes: [String] = []

    private var tally: LawTally { session.tally }

    func check() {
        guard let diagnosis = claim.diagnosis, diagnosis.kind == .failure || diagnosis.kind == .downtime else { return }
        // `--set` takes no steps of the plan.
        guard changes.allSatisfy({ $0.contains("=") }) else { return tally.skip("after a step") }
        guard let words = spellings.first(where: { !traces($0, run: 0).isEmpty }) else {
            return tally.expect(false, .causeIsTrue, "\(claim.id) has no timeline")
        }
        var causes: Set<String> = diagnosis.kind == .failure ? [diagnosis.cause] : []
        if diagnosis.noFailover?.contains("no quorum") == true { causes.insert("noQuorum") }
        for cause in causes.sorted() {
            expect(cause, in: words, "no timeline shows \(cause): \(diagnosis.noFailover ?? diagnosis.text)") {
                $0.shows(cause)
            }
        }
        checkStages(of: diagnosis, words)
        checkPlacement(in: "\(diagnosis.text); \(diagnosis.noFailover ?? "")", words)
    }

    private func checkStages(of diagnosis: Diagnosis, _ words: [String]) {
        let timeout: Double = session.nodeTimeout(after: changes)
        for stage in diagnosis.stages where stage.time > 1500 {
            // The stages may be averages, scaled to the median.
            expect(stage.id, in: words, "no timeline has room for \(Int(stage.time)) ms of \(stage.id)") { trace in
                trace.time(for: stage.id, nodeTimeout: timeout).map { 1.25 * $0 + 500 >= stage.time }
            }
        }
        guard diagnosis.kind == .downtime, !claim.isOccasional, !session.hasDefaultRuns,
            diagnosis.time(of: diagnosis.cause) > 1500
        else { return }
        var count: Int = 0
        for run in 0..<Self.runs where count < 2 {
            count += traces(words, run: run).count { $0.time(for: diagnosis.cause, nodeTimeout: timeout) != 0 }
        }
        tally.expect(count != 1, .figuresBelong, "\(claim.id): only one run in \(Self.runs) has \(diagnosis.cause)")
    }

    /// Checks statements such as "w1 runs 2 of 3 masters", which may be about another victim than the timeline's.
    private func checkPlacement(in text: String, _ words: [String]) {
        guard session.cluster.hasKnownRoles, !claim.isOccasional, claim.id.starts(with: /(lose|cut|reboot)-worker/),
            let servers = traces(words, run: 0).first?.timeline.scene?.servers
        else { return }
        for match in text.matches(of: /(\S+\d) runs (\d) of (?:the )?\d masters/) {
            let count: Int = servers.count { $0.role == .master && $0.machine == String(match.1) }
            tally.expect(count == Int(match.2), .causeIsTrue, "\(claim.id): \"\(match.0)\", but it runs \(count)")
        }
        for match in text.matches(of: /(\S+\d) runs most of the masters/) {
            let places: [String?] = servers.filter { $0.role == .master }.map(\.machine)
            tally.expect(
                2 * places.count { $0 == String(match.1) } > places.count, .causeIsTrue, "\(match.0): \(places)")
        }
        for match in text.matches(of: /(\S+\d) runs (?:the master )?(\S+) and (?:its only|all its) replica/) {
            let shard: Int? = servers.first { $0.name == match.2 }?.shard
            let workers: Set<String> = Set(servers.filter { $0.shard == shard }.compactMap(\.machine))
            tally.expect(
                workers == [String(match.1)], .causeIsTrue, "\(claim.id): \"\(match.0)\", but they run on \(workers)")
        }
    }

    /// Expects evidence in at least one run. The closure returns nil if it can't judge the cause.
    private func expect(_ cause: String, in words: [String], _ facts: String, _ isShown: (TraceFacts) -> Bool?) {
        for run in 0..<(session.hasDefaultRuns ? 2 * Self.runs : Self.runs) {
            for trace in traces(words, run: run) {
                guard let isFound = isShown(trace) else { return tally.skip(cause) }
                if isFound { return tally.expect(true, .causeIsTrue, facts) }
            }
        }
        if claim.isOccasional { return tally.skip("occasional cause") }
        tally.expect(false, .causeIsTrue, "\(claim.id): \(facts) (timeline \(words.joined(separator: " ")))")
    }

    /// The ways to name the event to `timeline`, the most exact first.
    private var spellings: [[String]] {
        let words: [String] = claim.id.spacedWords
        if words.count == 1 { return [["--event", claim.id], words] }
        return [words, [words[0]] + words.dropFirst().flatMap { ["--set", "scenario.\($0)"] }]
    }

    /// A run has a timeline for each worker or zone that the event can hit, unless the claim names one of them.
    private func traces(_ words: [String], run: Int) -> [TraceFacts] {
        let options: [String] = changes.flatMap { ["--set", $0] } + ["--run", "\(run)"]
        do {
            let answer: LawAnswer<TimelineResult> = try session.ask(["timeline", session.path] + words + options)
            return answer.result.scene.map { [TraceFacts(answer.result, scene: $0)] } ?? []
        } catch {
            guard !words.contains("--subject") else { return [] }
            let subjects: [String] = "\(error)".matches(of: /--subject ('[^']+'|[\w-]+)/).map { match in
                String(match.1).replacing("'", with: "")
            }
            let named: [String] = subjects.filter { $0 == claim.victim }
            return (named.isEmpty ? subjects : named).flatMap { traces(words + ["--subject", $0], run: run) }
        }
    }
}

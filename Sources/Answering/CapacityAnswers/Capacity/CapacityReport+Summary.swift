import Capacity
import ClusterAnswers
import Documents
import ModelFile
import Statistics
import Studies
import Survival
import SystemModel
import Wording

extension CapacityReport {
    /// - Parameter order: the order's part of the headline, and its notes.
    func summary(with order: (sentence: String?, notes: [AnswerNote])?, next: String) -> CapacitySummary {
        let requests: Double = demand.reads.value + demand.writes.value
        let latency = (plan.verdict.requests?.latencyByLoad ?? []).compactMap { factor, nanoseconds in
            (nanoseconds / 1e9).finite(decimals: 9).map {
                CapacitySummary.LatencyPoint(requestsPerSecond: (factor * requests).rounded(decimals: 1), seconds: $0)
            }
        }
        let start: CivilDate? = demand.asOf ?? loaded.today
        let verdict = headline.brief(from: start)
        let action: String? = headline.decisiveResync?.remedy ?? order?.sentence
        var notes: [AnswerNote] = verdict.notes + (order?.notes ?? [])
        if simulatesOnlyLosses {
            notes.append(
                AnswerNote(.but, "Only the loss of a worker or a zone was checked: -o wide simulates all events."))
        }
        return CapacitySummary(
            outcome: headline.outcome, start: start?.description, caveats: headline.caveats + failures,
            latency: latency, headline: [verdict.sentence, action].compactMap(\.self).joined(separator: " "),
            notes: notes, next: next, mostData: headline.largest?.mostData, mostTraffic: headline.largest?.mostTraffic)
    }

    /// The events that stop writes today or within the planning period, in words.
    private var failures: [String] {
        func clause(_ ids: [String]) -> String {
            let events = ids.compactMap(FaultKind.init).map { kind in
                let subject = plan.model.site.isBare && kind == .loseWorker ? "a host" : kind.facts.subject
                return "\(subject) \(kind.facts.verb)"
            }
            let maxEvents: Int = 3
            return Phrase.list(Array(events.prefix(maxEvents)), "or")
                + (events.count > maxEvents ? ", and in \(Phrase.count(events.count - maxEvents, "more case"))" : "")
        }
        var sentences: [String] = []
        // If the workload does not fit, it is no news that it does not fit after a failure either.
        let reached = eventLimits.filter { ($0.factor ?? 1) < 1 || ($0.months ?? .infinity) <= months }
        if !reached.isEmpty, headline.outcome != .doesNotFit {
            let when = reached.allSatisfy { ($0.factor ?? 1) < 1 } ? "is" : "becomes"
            sentences.append("The workload \(when) too large for today's cluster if \(clause(reached.map(\.id))).")
        }
        if !failingEvents.isEmpty {
            sentences.append(
                "Apart from its capacity, today's cluster does not recover intact if \(clause(failingEvents)). "
                    + "The report of rehearse overview has the fixes.")
        }
        return sentences
    }
}

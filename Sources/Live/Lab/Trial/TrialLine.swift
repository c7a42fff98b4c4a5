import Quantities
import Recording
import RedisCluster

/// A line of trials.jsonl: one trial as one JSON object.
///
/// Milestones are ms after the fault, from the servers' logs, and absent if they did not happen by `end`.
///
/// `pfails` and the PFAIL milestones are also absent since Valkey 8.1, whose masters don't log PFAIL. `after` has each
/// server's final role.
package struct TrialLine: Sendable {
    package var number: Int
    package var seed: UInt64
    package var scenario: String
    /// The scenario's parameters with their values: `for=10s`.
    package var parameters: [String]
    package var binary: ServerBinary
    package var nodeTimeout: Int64
    package var masters: Int
    package var replicasPerMaster: Int
    package var recording: String
    package var outcome: TrialOutcome

    package var text: String {
        var line = JSONLine()
        line.put("trial", Int64(number))
        line.put("seed", Int64(clamping: seed))
        line.put("scenario", scenario)
        line.put("parameters", parameters)
        line.put("product", binary.product)
        line.put("version", binary.version)
        line.put("nodeTimeout", nodeTimeout)
        line.put("masters", Int64(masters))
        line.put("replicasPerMaster", Int64(replicasPerMaster))
        line.put("recording", recording)
        line.put("faultAt", outcome.fault)
        line.put("victims", outcome.victims)
        line.put("victimIds", outcome.victimNames.map(\.text))
        line.put("roles", outcome.roles)
        line.put("steps", outcome.actions.map(step))
        line.put("promotions", Int64(outcome.milestones.promotions))
        line.put("elections", Int64(outcome.milestones.elections))
        if binary.logsEveryPFail { line.put("pfails", Int64(outcome.milestones.pfails)) }
        for milestone in Milestone.allCases
        where binary.logsEveryPFail || !TrialLine.pfailMilestones.contains(milestone) {
            if let time = outcome.milestones[milestone] { line.put(milestone.name, thousandths: time) }
        }
        line.put("end", thousandths: outcome.end)
        if !outcome.after.isEmpty { line.put("after", outcome.after) }
        if let application = outcome.application { put(application, &line) }
        if let stalls = outcome.stalls { put(stalls, &line) }
        line.close()
        return line.text
    }

    private func put(_ application: ApplicationOutcome, _ line: inout JSONLine) {
        line.put("answered", Int64(application.answered))
        line.put("unanswered", Int64(application.failures.reduce(0) { $0 + $1.count }))
        line.put("reasons", application.failures.map { "\($0.count) \($0.reason)" })
        if let pause = application.pauses.first {
            line.put("pause", thousandths: pause.length / 1000)
            line.put("pauseOf", Int64(pause.master))
            line.put("pauseFrom", thousandths: pause.begin / 1000)
            line.put("pauseBefore", thousandths: pause.usual / 1000)
            line.put("pauseOpen", pause.isOpen)
        }
        line.put("applicationEnded", application.hasEnded)
    }

    private func put(_ stalls: Stalls, _ line: inout JSONLine) {
        line.put("stalled", thousandths: stalls.total)
        line.put("longestStall", thousandths: stalls.longest)
        line.put("stalledAtEnd", stalls.isOpen)
        line.put("stalls", stalls.spans.map { "\($0.lowerBound / 1000) to \($0.upperBound / 1000)" })
        line.put("clientTimeout", thousandths: stalls.timeout)
    }

    private static let pfailMilestones: Set = [Milestone.firstSuspected, .lastSuspected]

    /// An action with its servers and its time in ms after the fault: `kill 2 at 0.000`.
    private func step(_ action: TrialEvent) -> String {
        let processes = action.processes.map(String.init).joined(separator: " ")
        let microseconds = action.moment.wall - outcome.fault
        let fraction = String(microseconds % 1000)
        let padding = String(repeating: "0", count: max(0, 3 - fraction.count))
        return "\(action.action.rawValue) \(processes) at \(microseconds / 1000).\(padding)\(fraction)"
    }
}

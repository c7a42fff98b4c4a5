import Experiments
import Lab
import Statistics
import SystemModel
import Wording

/// Describes how the user's own program fared during a fault in `rehearse lab`, and the forecast for the servers.
enum ApplicationReport {
    /// `no reply for the keys of server 2 for 8.17 s (114 ms at most before the fault); none of 860 requests failed`
    static func sentence(_ outcome: ApplicationOutcome) -> String {
        var parts: [String] = []
        if let longest = outcome.pauses.first {
            let length = Phrase.duration(Double(longest.length))
            let usual = "\(Phrase.duration(Double(longest.usual))) at most before the fault"
            parts.append(
                longest.isOpen
                    ? "no reply for the keys of server \(longest.master) for the last \(length) (\(usual))"
                    : "no reply for the keys of server \(longest.master) for \(length) (\(usual))")
        }
        let failed = outcome.failures.reduce(0) { $0 + $1.count }
        let reasons = outcome.failures.map { "\(Digits.grouped($0.count)) \($0.reason)" }.joined(separator: ", ")
        let total = Digits.grouped(outcome.answered + failed)
        if failed == 0 {
            parts.append("none of \(total) requests failed")
        } else {
            parts.append(
                "\(Digits.grouped(failed)) of \(total) requests failed: \(reasons) (not counting refused connections)")
        }
        if outcome.hasEnded { parts.insert("the command exited early, so downtime can't be measured", at: 0) }
        return parts.joined(separator: "; ")
    }

    private static let runCount = 200

    /// The simulated downtime of the servers alone. A client adds to it.
    ///
    /// - Parameter engine: the engine of the lab's servers, which may differ from the model's.
    static func forecast(
        _ model: SystemModel, _ scenario: Scenario, on engine: Engine, seed: UInt64, threads: Int
    ) -> String? {
        var model = model
        model.engine = engine
        let table = Runner(model: model, scenario: scenario, seed: seed).run(
            runCount: runCount, threads: threads, shouldStop: { Interruption.isRequested })
        guard let outage = Forecast(table)?.anySlotUnserved else { return nil }
        func time(_ value: Double) -> String { value.isFinite ? Phrase.duration(value) : "longer than the scenario" }
        let median = time(outage.p50.value)
        let p90 = time(outage.p90.value)
        return
            "Forecast for the servers alone (\(engine.rawValue)): write downtime is \(median) at p50 "
            + "and \(p90) at p90"
    }
}

import Experiments
import Foundation
import Quantities
import Statistics
import SystemModel
import Testing

/// Validates the forecasts against observations of real incidents.
@Suite("Incidents")
struct IncidentTests {
    /// The known disagreements between model and incident. models/incidents/README.md describes each.
    static let disagreeing: Set = [
        "freeze-15s: milestones.demoted", "freeze-15s: milestones.resynchronised",
        "lab-nt-15s: milestones.failed", "lab-nt-15s: outage.anySlot", "prestop-race: milestones.promoted > 5s",
        "two-node-poc: outage.anySlot",
    ]

    /// Run counts that are enough to rank an observation, and small enough for a test. Unlisted incidents use the
    /// default.
    static let runCount = [
        // With 120 servers, one run takes 30 s.
        "mass-failover": 1,
        // Occurs in one run in 40.
        "epoch-tie": 300,
        "nfs-lock": 10, "prestop-race": 30, "restart-all-new-ips": 6, "two-node-poc": 60, "worker-poweroff": 6,
        "lab-nt-1s": 20, "no-voters": 15,
        // These were observed at the edge of the forecast.
        "freeze-15s": 400, "lab-nt-15s": 400,
    ]

    static func table(_ incident: Incidents.Incident) throws -> (table: OutcomeTable, observed: IncidentObservation?) {
        let (model, scenario) = try incident.load()
        let table = Runner(model: model, scenario: scenario, seed: 1)
            .run(runCount: runCount[incident.scenario] ?? 40, threads: 2)
        return (table, scenario.observed)
    }

    /// Uses the check's verdict. An event must also be likely enough at the forecast's own probability, because its
    /// interval is wide with few runs.
    static func agrees(_ check: ObservedCheck, runCount: Int) -> Bool {
        guard check.isPossible else { return false }
        guard runCount > 1, case .counted(_, let times, let trials) = check.fact.finding,
            case .probability(let estimate) = check.prediction,
            let tails = Proportion(times, of: trials)?.tails(probability: estimate.value)
        else { return true }
        return min(tails.atMost, tails.atLeast) >= 0.01
    }

    @Test("The observations are consistent with the forecast", arguments: Incidents.forecast)
    func agrees(incident: Incidents.Incident) throws {
        let (table, observed) = try Self.table(incident)
        let checks = ObservedCheck.all(observed, in: table)
        #expect(!checks.isEmpty && checks.count == observed?.facts.count)
        for check in checks {
            let name = "\(incident.scenario): \(check.fact)"
            #expect(
                Self.agrees(check, runCount: table.count) == !Self.disagreeing.contains(name),
                "\(name): \(check.fact.finding), forecast \(check.prediction)")
        }
    }

    @Test("Incidents that are too large for a test are runnable and have observations")
    func large() throws {
        let incidents = Incidents.all.filter { Incidents.ofLargeClusters.contains($0.model) }
        #expect(incidents.count == 6)
        for incident in incidents {
            let (model, scenario) = try incident.load()
            #expect(model.shape.nodes >= 256 && scenario.observed?.facts.isEmpty == false)
        }
    }

    @Test("The page of incidents has the results of every scenario")
    func coverage() throws {
        #expect(Incidents.all.count >= 22)
        let page = try String(contentsOf: Incidents.root.appending(path: "README.md"), encoding: .utf8)
        for incident in Incidents.all { #expect(page.contains("\n| `\(incident.scenario)` |"), "\(incident.scenario)") }
    }

    @Test("Observations outside the forecast are distinguished from those inside")
    func tells() throws {
        let incident = try #require(Incidents.all.first { $0.scenario == "nt-sweep-5s" })
        let (table, _) = try Self.table(incident)
        func check(_ finding: ObservedFact.Value) throws -> Bool {
            try #require(ObservedCheck(ObservedFact(finding, note: ""), in: table)).isPossible
        }
        // With a node timeout of 5 s, FAIL comes after 5 to 8 s, with a median of about 7 s.
        #expect(try check(.measured(.milestone(.failed), seen: 7e9, low: 6.9e9, high: 7.1e9, trials: 1)))
        #expect(try !check(.measured(.milestone(.failed), seen: 4e9, low: 3.9e9, high: 4.1e9, trials: 1)))
        #expect(try !check(.measured(.milestone(.failed), seen: 9e9, low: 8.9e9, high: 9.1e9, trials: 1)))
        // A single trial may well take 7.9 s, but the median of 100 trials can't.
        #expect(try check(.measured(.milestone(.failed), seen: 7.9e9, low: 7.9e9, high: 7.9e9, trials: 1)))
        #expect(try !check(.measured(.milestone(.failed), seen: 7.9e9, low: 7.9e9, high: 7.9e9, trials: 100)))
        let promoted = RunEvent(.promoted, .holds(true))
        #expect(try check(.counted(promoted, times: 5, trials: 5)))
        #expect(try !check(.counted(promoted, times: 0, trials: 5)))
        // A milestone that never occurs in the forecast has an infinite time there.
        #expect(try !check(.measured(.milestone(.resynchronised), seen: 20e9, low: 19e9, high: 21e9, trials: 1)))
    }
}

import Availability
import DiscreteEvent
import Statistics
import Survival
import SystemModel
import Testing

@testable import AvailabilityTests

/// Hosts fail and are repaired at exponential times, and no operator acts in time, so the year is a Markov chain whose
/// states are the masters and the hosts that are down. Repairs are slow, so that second faults are common.
@Suite("A year agrees with exact Markov chains")
struct MarkovChainTests {
    private struct Chain {
        let shards: Int
        let hosts: Int
        let failures: Double
        let repairs: Double

        /// Bit `i` of a state: the replica of shard `i` is master. Bit `shards + h`: host `h` is down.
        private var states: Range<Int> { 0..<(1 << (shards + hosts)) }

        private func isDown(host: Int, _ state: Int) -> Bool { state >> (shards + host) & 1 == 1 }

        private func masterHost(_ shard: Int, _ state: Int) -> Int { (shard + (state >> shard & 1)) % hosts }

        private func isUnavailable(_ state: Int) -> Bool {
            (0..<shards).contains { isDown(host: masterHost($0, state), state) }
        }

        private func losing(_ host: Int, _ state: Int) -> Int {
            let lost = state | 1 << (shards + host)
            let orphans = (0..<shards).filter { isDown(host: masterHost($0, lost), lost) }
            guard shards - orphans.count > shards / 2 else { return lost }
            return orphans.reduce(lost) { next, shard in
                let promoted = next ^ 1 << shard
                return isDown(host: masterHost(shard, promoted), promoted) ? next : promoted
            }
        }

        /// The fractions of a year, starting with everything up, computed by small steps of the forward equation.
        func solve() -> (exposed: Double, unavailable: Double) {
            let steps = 20_000
            let moves = states.map { state in
                (0..<hosts).map { host in
                    isDown(host: host, state)
                        ? (state ^ 1 << (shards + host), repairs) : (losing(host, state), failures)
                }
            }
            var (now, time) = (states.map { $0 == 0 ? 1.0 : 0 }, states.map { _ in 0.0 })
            for _ in 0..<steps {
                var next = now
                for state in states where now[state] > 0 {
                    time[state] += now[state] / Double(steps)
                    for (target, rate) in moves[state] {
                        next[target] += now[state] * rate / Double(steps)
                        next[state] -= now[state] * rate / Double(steps)
                    }
                }
                now = next
            }
            func fraction(_ holds: (Int) -> Bool) -> Double { states.filter(holds).reduce(0) { $0 + time[$1] } }
            return (
                fraction { state in (0..<hosts).contains { isUnavailable(losing($0, state)) } }, fraction(isUnavailable)
            )
        }
    }

    @Test(arguments: [(shards: 3, hosts: 3, failures: 6.0), (5, 5, 12)])
    func exposureAndDowntime(shards: Int, hosts: Int, failures: Double) throws {
        let settings = Ring.only(
            "rates.workerFailure=\(failures)/year", "operations.repairTime=exponential(12h)")
        var model = try Ring(shards: shards, workers: hosts, isKubernetes: false).state(settings).model
        // Longer than any repair.
        model.environment.operations.responseTime = .constant(1e17)
        let forecast = try ClusterState(model).forecast(years: 6000)
        let exact = Chain(shards: shards, hosts: hosts, failures: failures, repairs: 730.5).solve()
        #expect(abs(forecast.workerExposure.value / exact.exposed - 1) < 0.02)
        #expect(abs((1 - forecast.availability) / exact.unavailable - 1) < 0.05)
        #expect(forecast.causes.contains { $0.cause == .secondFault })
    }
}

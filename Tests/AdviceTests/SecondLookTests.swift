import Statistics
import Testing

@testable import Advice

struct SecondLookTests {
    /// Downtime in seconds, 9.8 (9 to 10.6) before the change.
    private func downtime(after value: Double, _ low: Double, _ high: Double) -> Measure {
        func seconds(_ value: Double, _ low: Double, _ high: Double) -> Estimate {
            Estimate(value: value * 1e9, interval: Interval(low: low * 1e9, high: high * 1e9))
        }
        return Measure(
            name: "downtime", unit: .duration, isBetterWhenSmaller: true, before: seconds(9.8, 9, 10.6),
            after: seconds(value, low, high))
    }

    @Test("A clear gain whose intervals just meet is tried more often")
    func undecidedGain() {
        let measure = downtime(after: 7.8, 0.02, 9.2)
        #expect(measure.effect == .none && measure.looksBetter)
    }

    @Test("A small gain, a loss and a value without an interval are not")
    func nothingToGain() {
        #expect(!downtime(after: 8.9, 8, 9.5).looksBetter)
        #expect(!downtime(after: 12, 10, 14).looksBetter)
        #expect(!downtime(after: 5, 4, .infinity).looksBetter)
    }
}

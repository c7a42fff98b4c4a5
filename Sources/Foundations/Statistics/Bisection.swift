/// Finds the point at which a condition becomes true and stays so.
package enum Bisection {
    /// Returns the lower bound if the condition already holds there, and nil if it does not hold at the upper one.
    ///
    /// - Parameters:
    ///   - range: positive numbers, which are searched on a logarithmic scale.
    ///   - ratio: the result is at most this many times the exact point.
    package static func first<Failure>(
        in range: ClosedRange<Double>, within ratio: Double, where holds: (Double) throws(Failure) -> Bool
    ) throws(Failure) -> Double? {
        var low = range.lowerBound
        var high = range.upperBound
        guard try !holds(low) else { return low }
        guard try holds(high) else { return nil }
        while high > low * ratio {
            let middle = (low * high).squareRoot()
            if try holds(middle) { high = middle } else { low = middle }
        }
        return high
    }
}

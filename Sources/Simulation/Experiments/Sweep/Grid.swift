/// All combinations of the factors' values; the last factor varies fastest.
package enum Grid {
    /// One list of values for each combination, in the order of the factors.
    package static func combinations(of factors: [[String]]) -> [[String]] {
        factors.reduce([[]]) { rows, values in rows.flatMap { row in values.map { row + [$0] } } }
    }
}

/// Labels or annotations of an object.
package typealias Labels = SortedEntries<String>

extension Labels {
    /// These labels with the other's added; where both have a key, the other's value wins.
    package func merging(_ other: Labels) -> Labels {
        var merged = self
        merged.join(other) { _, theirs in theirs }
        return merged
    }
}

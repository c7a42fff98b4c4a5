/// Compares names that can be spelled in several ways: `nodeTimeout`, `node_timeout`, `Node timeout`.
package enum Spelling {
    /// The letters and digits of a name, which alone distinguish it from others.
    package static func plain(_ name: String) -> String {
        if name.utf8.allSatisfy({ $0 >= UInt8(ascii: "a") && $0 <= UInt8(ascii: "z") }) { return name }
        return name.lowercased().filter { !" -_".contains($0) }
    }
}

/// Did-you-mean: the known name nearest to what was written.
package enum Suggestion {
    /// Longer names are not compared: they are not typed by hand, and the cost is the product of the lengths.
    private static let comparableLength = 80

    /// The nearest of `known` within a third of the written name's length (at least 2 edits). Ties go to the longest
    /// common prefix, so that neighbouring versions win, and then to the first. Case and the difference between
    /// `node-timeout` and `nodeTimeout` cost nothing.
    package static func nearest(to written: String, among known: [String]) -> String? {
        guard written.count <= comparableLength else { return nil }
        let target = plain(written)
        let tolerance = max(2, target.count / 3)
        var best: (name: String, distance: Int, shared: Int)?
        for name in known where name.count <= comparableLength {
            let letters = plain(name)
            let distance = editDistance(target, letters)
            guard distance <= tolerance else { continue }
            let shared = zip(target, letters).prefix { $0 == $1 }.count
            if let best, (distance, -shared) >= (best.distance, -best.shared) { continue }
            best = (name, distance, shared)
        }
        return best?.name
    }

    /// The known name that differs from a longer word by one typo: a letter added, missing, changed or swapped.
    package static func typoCorrection(_ written: String, of known: [String]) -> String? {
        guard (5...comparableLength).contains(written.count) else { return nil }
        return known.first { name in
            abs(name.count - written.count) <= 1 && editDistance(Array(written), Array(name)) == 1
        }
    }

    /// A sentence that names the nearest known name, or lists all when none is near.
    package static func sentence(
        for written: String, among known: [String], noun: String, plural: String? = nil
    ) -> String {
        if let name = nearest(to: written, among: known) { return "did you mean \"\(name)\"?" }
        if known.isEmpty { return "there is no \(noun) to choose from" }
        let shown = known.prefix(40).joined(separator: ", ")
        return "write one of the known \(plural ?? noun + "s"): \(shown)\(known.count > 40 ? ", ..." : "")"
    }

    private static func plain(_ name: String) -> [Character] {
        Array(name.lowercased()).filter { $0 != "-" && $0 != "_" }
    }

    /// Levenshtein's distance with transpositions of neighbours as one edit.
    static func editDistance(_ left: [Character], _ right: [Character]) -> Int {
        var beforeLast = [Int](repeating: 0, count: right.count + 1)
        var last = Array(0...right.count)
        for (row, character) in left.enumerated() {
            var current = [row + 1]
            current.reserveCapacity(right.count + 1)
            for (column, other) in right.enumerated() {
                let substitution = last[column] + (character == other ? 0 : 1)
                var cost = min(substitution, last[column + 1] + 1, current[column] + 1)
                if row > 0, column > 0, character == right[column - 1], left[row - 1] == other {
                    cost = min(cost, beforeLast[column - 1] + 1)
                }
                current.append(cost)
            }
            beforeLast = last
            last = current
        }
        return last[right.count]
    }
}

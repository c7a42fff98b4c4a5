/// A line with replaced characters, and the mapping back to the columns that an editor shows.
struct EditedLine {
    private(set) var codePoints: [Unicode.Scalar]
    /// The original zero-based position of each character.
    private var origins: [Int]
    private(set) var isChanged = false

    init(_ line: some StringProtocol) {
        codePoints = Array(line.unicodeScalars)
        origins = Array(codePoints.indices)
    }

    var text: String {
        var text = String.UnicodeScalarView()
        text.append(contentsOf: codePoints)
        return String(text)
    }

    /// Replaces a range of characters. Extra characters map to the position of the last one replaced.
    mutating func replace(_ range: Range<Int>, by new: String) {
        let new = Array(new.unicodeScalars)
        guard new != Array(codePoints[range]) else { return }
        let endOfLine = origins.last.map { $0 + 1 } ?? 0
        let first = range.lowerBound < origins.count ? origins[range.lowerBound] : endOfLine
        let positions = new.indices.map {
            $0 < range.count ? origins[range.lowerBound + $0] : first + max(0, range.count - 1)
        }
        codePoints.replaceSubrange(range, with: new)
        origins.replaceSubrange(range, with: positions)
        isChanged = true
    }

    /// Nil if no column has moved.
    var columns: ColumnMap? { ColumnMap(origins) }
}

/// Maps the columns of an edited line to those of the original line. Both are one-based.
struct ColumnMap: Sendable {
    /// From each column on, how far to the right the character was in the original.
    private var steps: [(column: Int, shift: Int)] = []

    init?(_ origins: [Int]) {
        for (index, origin) in origins.enumerated() {
            let shift = origin - index
            let previousShift = steps.last?.shift ?? 0
            if shift != previousShift { steps.append((column: index + 1, shift: shift)) }
        }
        if steps.isEmpty { return nil }
    }

    func original(_ column: Int) -> Int {
        column + (steps.last { $0.column <= column }?.shift ?? 0)
    }
}

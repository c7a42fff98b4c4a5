import Wording

extension Report.Table {
    /// Columns of text, aligned by their widest cell, after `indent` spaces. No line has trailing spaces.
    ///
    /// If the table is wider than the terminal, its longest texts are wrapped within their columns. If it is still too
    /// wide, long names are shortened in the middle. As a last resort, each row is printed on several lines.
    ///
    /// - Parameter narrowest: the minimum width of a wrapped column.
    package func lines(indent: Int = 2, width: Int, narrowest: Int = 16) -> [String] {
        if let lines = columns(indent: indent, width: width, narrowest: narrowest) { return Array(lines.joined()) }
        if let lines = withShortNames?.columns(indent: indent, width: width, narrowest: narrowest) {
            return Array(lines.joined())
        }
        return stacked(indent: indent, width: width)
    }

    /// The lines of the header and of each row, for a layout that puts text between them.
    func linesByRow(width: Int, narrowest: Int) -> (header: [String], rows: [[String]]) {
        if let all = columns(indent: 0, width: width, narrowest: narrowest) {
            return header.isEmpty ? ([], all) : (all[0], Array(all.dropFirst()))
        }
        let untitled: [String] = [""] + header.dropFirst()
        return ([], rows.map { Self(header: untitled, rows: [$0]).stacked(indent: 0, width: width) })
    }

    /// The table with its long words shortened; nil if two different words would become the same.
    private var withShortNames: Report.Table? {
        var table = self
        var shortNamesByWord = [String: String]()
        func short(_ word: Substring) -> String {
            let name = Phrase.shortened(String(word), to: Self.longestName)
            if name.count < word.count { shortNamesByWord[String(word)] = name }
            return name
        }
        for row in rows.indices {
            table.rows[row] = rows[row].map { cell in
                cell.split(separator: " ", omittingEmptySubsequences: false).map(short).joined(separator: " ")
            }
        }
        return Set(shortNamesByWord.values).count == shortNamesByWord.count ? table : nil
    }

    /// Longer words are shortened in the middle, as in "ip-10-0-101-234..internal".
    private static let longestName = 26

    /// The lines of each row, with aligned columns; nil if the table does not fit even with wrapped cells.
    private func columns(indent: Int, width: Int, narrowest: Int) -> [[String]]? {
        let allRows = (header.isEmpty ? [] : [header]) + rows
        let columnCount = allRows.map(\.count).max() ?? 0
        let columns = (0..<columnCount).map { column in allRows.filter { column < $0.count }.map { $0[column] } }
        var widths = columns.map { cells in cells.map(\.count).max() ?? 0 }
        let columnGap = 2
        let availableWidth = width - indent - columnGap * max(0, columnCount - 1)
        // A word that is longer than its column would push the others aside.
        let longestWords = columns.map { cells in cells.map(Self.longestWord).max() ?? 0 }
        guard Self.narrow(&widths, to: availableWidth, left, longestWords, narrowest: narrowest) else { return nil }
        return allRows.map { lines(of: $0, widths, indent: indent) }
    }

    private static func longestWord(_ text: String) -> Int { text.split(separator: " ").map(\.count).max() ?? 0 }

    /// Narrows the widest text columns until all fit; false if they can't.
    ///
    /// - Parameter longestWords: the length of the longest word of each column.
    private static func narrow(
        _ widths: inout [Int], to availableWidth: Int, _ textColumns: Set<Int>, _ longestWords: [Int], narrowest: Int
    )
        -> Bool
    {
        var excess = widths.reduce(0, +) - availableWidth
        while excess > 0 {
            let shrinkable = widths.indices.filter {
                textColumns.contains($0) && widths[$0] > max(narrowest, longestWords[$0])
            }
            guard let widest = shrinkable.max(by: { widths[$0] < widths[$1] }) else { return false }
            let secondWidest = shrinkable.filter { $0 != widest }.map { widths[$0] }.max() ?? narrowest
            // Shrink only to the next widest column, so that wide columns share the loss.
            let targetWidth = max(secondWidest, narrowest, longestWords[widest])
            let cut = min(excess, max(1, widths[widest] - targetWidth))
            widths[widest] -= cut
            excess -= cut
        }
        return true
    }

    private func lines(of row: [String], _ widths: [Int], indent: Int) -> [String] {
        let cells = row.enumerated().map { column, cell in
            cell.count > widths[column] ? Phrase.wrapped(cell, width: widths[column], hanging: 0) : [cell]
        }
        let rowHeight = cells.map(\.count).max() ?? 0
        return (0..<rowHeight).map { line in
            let parts = cells.enumerated().map { column, lines in
                let text = line < lines.count ? lines[line] : ""
                let padding = String(repeating: " ", count: max(0, widths[column] - text.count))
                return left.contains(column) ? text + padding : padding + text
            }
            return (String(repeating: " ", count: indent) + parts.joined(separator: "  ")).withoutTrailingBlanks
        }
    }

    /// Prints the first cell of each row above the other cells, each with its column's name.
    private func stacked(indent: Int, width: Int) -> [String] {
        let textWidth = width - indent - 2
        var lines: [String] = []
        if let title = header.first, !title.isEmpty { lines = Phrase.wrapped(title, width: textWidth, indent: indent) }
        for row in rows {
            lines += Phrase.wrapped(row.first ?? "", width: textWidth, indent: indent)
            var details: [String] = []
            for (column, cell) in row.enumerated().dropFirst() where !cell.isEmpty && cell != "-" {
                let hasName = column < header.count && !header[column].isEmpty
                details.append(hasName ? "\(header[column]) \(cell)" : cell)
            }
            guard !details.isEmpty else { continue }
            lines += Phrase.wrapped(details.joined(separator: ", "), width: textWidth, indent: indent + 2, hanging: 0)
        }
        return lines
    }
}

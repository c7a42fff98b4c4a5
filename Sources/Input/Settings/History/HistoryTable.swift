import SavedText
import SystemModel

/// The rows of a history file, with their times and numbers.
struct HistoryTable {
    private typealias Cell = DelimitedText.Cell

    struct Row {
        var line: Int
        /// Seconds since 1970; nil in a row for an hour of the day.
        var time: Int?
        /// Empty for the whole cluster.
        var shard: String
        var values: [HistoryColumn: Double]

        /// Since 1970.
        var day: Int { (time ?? 0) / TimeText.secondsPerDay }
    }

    private(set) var rows: [Row] = []
    /// The rows that begin with #.
    private(set) var comments: [String] = []
    private(set) var isUTC: Bool = true
    private(set) var warnings: [Diagnostic] = []
    private let path: String
    private var headings: [Cell] = []
    private var positions: [HistoryColumn: Int] = [:]

    /// Titles and notes may precede the headings.
    private static let maxLeadingRows: Int = 30
    private static let summaries: Set<String> = ["total", "totals", "sum", "average", "mean", "max", "min"]
    /// An empty server uses more bytes than this.
    private static let leastMemory: Double = 500e3

    /// The delimiter and the index of the row of headings; nil if no row has a time and a metric.
    static func layout(of file: SourceFile) -> (delimiter: UInt8, row: Int)? {
        for delimiter in DelimitedText.delimiters {
            let rows = DelimitedText.rows(of: file.text, delimiter: delimiter, limit: maxLeadingRows)
            let index = rows.firstIndex { row in
                let columns = row.compactMap { HistoryColumn(heading: $0.text, isSaved: false) }
                return columns.contains(.time) && columns.contains { if case .values = $0 { true } else { false } }
            }
            if let index { return (delimiter, index) }
        }
        return nil
    }

    init(_ file: SourceFile) throws(Diagnostic) {
        path = file.path
        guard let (delimiter, headingRow) = Self.layout(of: file) else {
            throw Diagnostic(
                at: .start(of: path), "not a history",
                "no row has the heading Time or date, and one of memory, keys, reads and writes",
                instead: "rename the columns, or save a history with rehearse import --history URL")
        }
        let all = DelimitedText.rows(of: file.text, delimiter: delimiter)
        headings = all[headingRow]
        comments = all.map { $0[0].text }.filter { $0.hasPrefix("#") }
        try readHeadings()
        let numeric = positions.filter { $0.key != .time && $0.key != .shard }.sorted { $0.value < $1.value }
        let body = all[(headingRow + 1)...].filter { row in
            let label = cell(.time, of: row).text.lowercased()
            let isHeading = label == cell(.time, of: headings).text.lowercased()
            let hasValues = numeric.contains { !HistoryNumbers.isBlank(cell($0.key, of: row).text) }
            return hasValues && !isHeading && !Self.summaries.contains(label) && !row[0].text.hasPrefix("#")
        }
        try checkWidths(of: body)
        let texts = body.lazy.flatMap { row in numeric.compactMap { row.count > $0.value ? row[$0.value].text : nil } }
        let numbers = HistoryNumbers(of: texts, hasSemicolons: delimiter == UInt8(ascii: ";"))
        rows = zip(body, try times(of: body)).map { row, time in
            let shard = cell(.shard, of: row).text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            return Row(
                line: row[0].line, time: time, shard: shard.lowercased() == HistoryFile.total ? "" : shard, values: [:])
        }
        for (column, position) in numeric { try read(column, at: position, of: body, numbers) }
        try refuseRepeatedTimes(in: body)
    }

    /// Whether each row has the peaks of its period, and not single samples.
    var hasPeaks: Bool {
        positions[.shard] != nil
            || positions.allSatisfy { column, position in
                let heading: String = headings[position].text.lowercased()
                return column == .time || column == .values(.maxMemory) || heading.contains("peak")
                    || heading.contains("max_over_time")
            }
    }

    /// Different rows for one time are those of several servers. Exact copies come from exports that overlap.
    private func refuseRepeatedTimes(in body: [[Cell]]) throws(Diagnostic) {
        var seen: [String: [Int: [Int]]] = [:]
        var repeated: [(index: Int, earlier: Int, time: Int)] = []
        for (index, row) in rows.enumerated() {
            guard let time = row.time else { continue }
            let rival: Int? = seen[row.shard]?[time]?.first { other in
                rows[other].values.keys.contains { row.values[$0] != nil }
                    && body[other].map(\.text) != body[index].map(\.text)
            }
            if let rival { repeated.append((index, rival, time)) }
            if seen[row.shard]?[time]?.count ?? 0 < positions.count {
                seen[row.shard, default: [:]][time, default: []].append(index)
            }
        }
        guard let first = repeated.first else { return }
        // A local clock repeats one hour a year, when daylight saving time ends.
        let isOneHour: Bool = repeated.allSatisfy {
            !(3600..<300 * TimeText.secondsPerDay).contains(abs($0.time - first.time))
        }
        if !isUTC, isOneHour, 10 * repeated.count < rows.count { return }
        throw Diagnostic(
            at: location(cell(.time, of: body[first.index])), "a second row for this time",
            "it differs from line \(rows[first.earlier].line), so each may be that of one server",
            instead: HistoryColumn.oneSeries)
    }

    private func location(_ cell: Cell) -> InputLocation { .file(path, line: cell.line, column: cell.column) }

    /// An empty cell if the row or the file lacks the column.
    private func cell(_ column: HistoryColumn, of row: [Cell]) -> Cell {
        guard let position = positions[column], position < row.count else {
            return Cell(text: "", line: row[0].line, column: 1)
        }
        return row[position]
    }

    private mutating func readHeadings() throws(Diagnostic) {
        let isSaved = headings.contains { HistoryColumn(heading: $0.text, isSaved: true) == .shard }
        var unused: [Cell] = []
        for (position, heading) in headings.enumerated() where !heading.text.isEmpty {
            guard let column = HistoryColumn(heading: heading.text, isSaved: isSaved) else {
                unused.append(heading)
                continue
            }
            let what = "the column \(YAMLNode.shortened(heading.text))"
            guard positions.updateValue(position, forKey: column) == nil else {
                throw Diagnostic(
                    at: location(heading), what, "it is the second one for \(column.heading)",
                    instead: column == .time ? "keep one column, with the date and the time" : HistoryColumn.oneSeries)
            }
            if column != .time, let (why, instead) = HistoryColumn.problem(ofHeading: heading.text) {
                throw Diagnostic(at: location(heading), what, why, instead: instead)
            }
        }
        for heading in unused {
            let words = Set(HistoryColumn.words(of: heading.text))
            let what = "the column \(YAMLNode.shortened(heading.text))"
            if words == ["pod"], !isSaved {
                throw Diagnostic(
                    at: location(heading), what, "each row is that of one server", instead: HistoryColumn.oneSeries)
            }
            guard positions[.values(.memory)] == nil, words.contains("memory"),
                !words.isDisjoint(with: ["freeable", "available"])
            else { continue }
            throw Diagnostic(
                at: location(heading), what, "it is the unused memory",
                instead: "export the used memory, which CloudWatch calls BytesUsedForCache")
        }
        guard let first = unused.first else { return }
        let more = unused.count > 1 ? " and \(unused.count - 1) more" : ""
        warnings.append(
            Diagnostic(
                at: location(first), "the unknown column \(YAMLNode.shortened(first.text))\(more)",
                "only known columns are read",
                instead: "to use a column, name it memory, keys, reads or writes"))
    }

    /// Refuses a row whose cells have shifted, and a last row that was cut off.
    private func checkWidths(of body: [[Cell]]) throws(Diagnostic) {
        for row in body {
            guard let extra = row.dropFirst(headings.count).first(where: { !$0.text.isEmpty }) else { continue }
            throw Diagnostic(
                at: location(extra), "more cells than headings", "a value may contain the delimiter",
                instead: "put that value in quotes")
        }
        guard body.count > 1, let last = body.last, body.dropLast().allSatisfy({ $0.count > last.count }),
            last.count < headings.count
        else { return }
        throw Diagnostic(
            at: location(last[last.count - 1]), "a short last row", "the file may have been cut off",
            instead: "save it again, or delete the row")
    }

    /// The time of each row. The order of day and month is the one in which all dates of the file exist.
    private mutating func times(of body: [[Cell]]) throws(Diagnostic) -> [Int?] {
        let advice = "write dates as 2026-03-01, or export the data with \"Formatted data\" turned off"
        func refusal(_ row: [Cell], _ why: String) -> Diagnostic {
            let time = cell(.time, of: row)
            let what = time.text.isEmpty ? "a row without a time" : "the time \(YAMLNode.shortened(time.text))"
            return Diagnostic(at: location(time), what, why, instead: advice)
        }
        var known: [String: TimeText] = [:]
        var times: [TimeText?] = []
        for row in body {
            let text = cell(.time, of: row).text
            let time = known[text] ?? TimeText(text)
            guard time != nil || (text.isEmpty && !cell(.hour, of: row).text.isEmpty) else {
                throw refusal(row, "expected a date, or Unix seconds or milliseconds")
            }
            known[text] = time
            times.append(time)
        }
        let notDayFirst = times.firstIndex { $0 != nil && $0?.dayFirst == nil }
        let notMonthFirst = times.firstIndex { $0 != nil && $0?.monthFirst == nil }
        if let notDayFirst, let notMonthFirst {
            throw refusal(body[max(notDayFirst, notMonthFirst)], "an earlier row has day and month in the other order")
        }
        if notDayFirst == nil, notMonthFirst == nil,
            let index = times.firstIndex(where: { $0?.dayFirst != $0?.monthFirst })
        {
            throw refusal(body[index], "no date in the file shows whether the day or the month comes first")
        }
        isUTC = !times.contains { $0?.isLocal == true && $0?.seconds != 0 }
        return times.map { time in
            guard let time, let day = notDayFirst == nil ? time.dayFirst : time.monthFirst else { return nil }
            return day * TimeText.secondsPerDay + time.seconds
        }
    }

    private mutating func read(
        _ column: HistoryColumn, at position: Int, of body: [[Cell]], _ numbers: HistoryNumbers
    ) throws(Diagnostic) {
        let heading = headings[position]
        let scale = HistoryNumbers.scale(ofHeading: heading.text)
        let inBytes: [LoadHistory.Metric] = [.memory, .maxMemory, .streamBytes, .volume]
        let isBytes = inBytes.contains { column == .values($0) || column == .usual($0) }
        // A panel can show missing samples as 0, but no server has that memory. A maxmemory of 0 is no limit.
        let skipsZero = column == .values(.memory) || column == .values(.maxMemory)
        var largest: Double?
        for (index, row) in body.enumerated() where position < row.count {
            let cell = row[position]
            guard !HistoryNumbers.isBlank(cell.text) else { continue }
            let value = try numbers.value(cell.text, isBytes: isBytes, scale: scale, at: location(cell))
            guard value < 1e16 else {
                throw Diagnostic(
                    at: location(cell), "the value \(YAMLNode.shortened(cell.text))", "it is too large for any cluster",
                    instead: "check its unit, and that of the heading")
            }
            guard value > 0 || !skipsZero else { continue }
            rows[index].values[column] = value
            largest = max(largest ?? 0, value)
        }
        guard skipsZero, let largest, largest < Self.leastMemory else { return }
        throw Diagnostic(
            at: location(heading), "the column \(YAMLNode.shortened(heading.text))",
            "its values are too small to be bytes", instead: "add their unit to the heading, as in memory (MiB)")
    }
}

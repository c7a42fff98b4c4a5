package import SavedText
package import SystemModel

/// A history as CSV: the daily figures that `import --history` saves, or samples, as Grafana exports them.
package struct HistoryFile: Sendable {
    /// The file that a model's folder reads.
    package static let name: String = "history.csv"
    /// The value of the column `shard` for the whole cluster.
    static let total: String = "total"
    /// Rates that are further apart than this many seconds miss short peaks.
    private static let coarseStep: Int = 900

    /// Rows that begin with # keep the facts that have no column.
    private static let warningPrefix: String = "# warning: "
    private static let localTimeComment: String = "# time zone: unknown"
    private static let sparseComment: String = "# peaks: unknown"

    package private(set) var history: LoadHistory
    package private(set) var warnings: [Diagnostic]

    /// Whether a file has the headings of a history.
    package static func isOne(_ file: SourceFile) -> Bool { HistoryTable.layout(of: file) != nil }

    /// - Parameters:
    ///   - window: the number of days to keep, up to the file's last one; nil keeps all.
    ///   - today: helps to find a mistyped date.
    package init(_ file: SourceFile, window: Int? = nil, today: CivilDate? = nil) throws(Diagnostic) {
        let table = try HistoryTable(file)
        let dated = table.rows.filter { $0.time != nil && !$0.values.isEmpty }
        try Self.refuseStrayDate(in: dated, of: file, today: today)
        let start = window.map { (dated.map(\.day).max() ?? 0) + 1 - $0 } ?? 0
        let byShard = Dictionary(grouping: dated.filter { $0.day >= start }, by: \.shard)
        try Self.refuseStrayRow(in: byShard, of: file)
        let shards = byShard.filter { !$0.key.isEmpty }.sorted { $0.key < $1.key }.map { name, rows in
            let servers = name.split(separator: " ").map { PrintableText.line(of: String($0)) }
            return LoadHistory.Shard(servers: servers, days: Self.days(of: rows))
        }
        var totalRows = byShard[""] ?? []
        let zeros = shards.isEmpty ? Self.removeDaysOfZeros(from: &totalRows) : []
        history = LoadHistory(source: file.path, total: Self.days(of: totalRows), shards: shards)
        let location = InputLocation.start(of: file.path)
        guard !history.total.isEmpty || !shards.isEmpty else {
            throw Diagnostic(
                at: location, "a history without data", "no row has a time and a value above 0",
                instead: "check the time range and the query, and export it again")
        }
        history.isUTC = table.isUTC && !table.comments.contains(Self.localTimeComment)
        history.hours = Self.savedHours(in: table.rows) ?? Self.hours(of: totalRows)
        history.findGaps()
        history.addOverlap(of: Self.moments(of: totalRows))
        let sparse: [String] = table.hasPeaks ? [] : [Self.sparseness(of: totalRows)].compactMap(\.self)
        history.missesPeaks = !sparse.isEmpty || table.comments.contains(Self.sparseComment)
        warnings = table.warnings
        let saved = table.comments.filter { $0.hasPrefix(Self.warningPrefix) }.map {
            PrintableText.line(of: String($0.dropFirst(Self.warningPrefix.count)))
        }
        for sentence in saved + zeros + sparse + doubts(about: totalRows) + history.missingDataWarnings
        where !history.warnings.contains(sentence) {
            history.warnings.append(sentence)
            let why = sentence.prefix(1).lowercased() + sentence.dropFirst().dropLast(sentence.hasSuffix(".") ? 1 : 0)
            warnings.append(
                Diagnostic(at: location, "an incomplete history", why, instead: "see rehearse man measuring"))
        }
        if let gaps = history.gapText {
            warnings.append(
                Diagnostic(
                    at: location, "no complete data \(gaps)", "a peak at that time would be missed",
                    instead: "if there was one, set demand.peak"))
        }
    }

    private static func moments(of rows: [HistoryTable.Row]) -> [Int: [(reads: Double, writes: Double)]] {
        rows.reduce(into: [:]) { moments, row in
            guard let reads = row.values[.values(.reads)], let writes = row.values[.values(.writes)] else { return }
            moments[row.day, default: []].append((reads, writes))
        }
    }

    /// A sentence; nil if the samples are close enough to show the peaks. Memory changes more slowly than rates do.
    private static func sparseness(of rows: [HistoryTable.Row]) -> String? {
        let rates = rows.filter { $0.values[.values(.reads)] ?? $0.values[.values(.writes)] != nil }
        guard let step = step(of: rates.isEmpty ? rows : rates), step > (rates.isEmpty ? 3600 : coarseStep) else {
            return nil
        }
        guard step < TimeText.secondsPerDay else {
            return "One sample a day misses the daily peak; if the values are peaks, add \"peak\" to each heading."
        }
        return "The samples are \(step / 60) minutes apart, and miss peaks that 5 minutes would show."
    }

    /// The ways in which the cluster's samples may understate its load, as sentences.
    private func doubts(about rows: [HistoryTable.Row]) -> [String] {
        var sentences: [String] = []
        let last = history.total.last?.date.days ?? .max
        let dropped = Set(rows.filter { $0.day > last && !$0.values.isEmpty }.map(\.day)).sorted()
        if dropped.count > 1, let days = LoadHistory.text(ofDays: dropped) {
            sentences.append("The samples cover only a part of each day \(days), so that time is left out.")
        }
        func has(_ metric: LoadHistory.Metric) -> Bool { rows.contains { $0.values[.values(metric)] != nil } }
        if has(.maxMemory), !has(.memory) {
            sentences.append("The only column for memory is read as maxmemory; if it is the usage, name it memory.")
        }
        return sentences
    }

    /// A panel can show a missing series as 0, so a whole day of zeros is unknown. Returns the warnings.
    private static func removeDaysOfZeros(from rows: inout [HistoryTable.Row]) -> [String] {
        [LoadHistory.Metric.keys, .reads, .writes].compactMap { metric in
            let column = HistoryColumn.values(metric)
            let zeros = rows.indices.filter { rows[$0].values[column] == 0 }
            guard !zeros.isEmpty else { return nil }
            let usedDays = Set(rows.filter { $0.values[column] ?? 0 > 0 }.map(\.day))
            let unknown = zeros.filter { !usedDays.contains(rows[$0].day) }
            for index in unknown { rows[index].values[column] = nil }
            return LoadHistory.text(ofDays: Set(unknown.map { rows[$0].day }).sorted()).map {
                "The \(metric.rawValue) are 0 \($0), which counts as missing data."
            }
        }
    }

    /// The forecast starts at the last date, so a few rows long after the others would replace them all.
    private static func refuseStrayDate(
        in rows: [HistoryTable.Row], of file: SourceFile, today: CivilDate?
    ) throws(Diagnostic) {
        let days = Set(rows.map(\.day)).sorted().suffix(7)
        for (earlier, day) in zip(days, days.dropFirst()) {
            let isFuture = today.map { day > $0.days + 1 } ?? false
            guard day - earlier > (isFuture ? 1 : 300), let row = rows.first(where: { $0.day == day }) else { continue }
            throw Diagnostic(
                at: .file(file.path, line: row.line, column: 1), "the date \(CivilDate(days: day))",
                "it is \(isFuture ? "in the future, and " : "")\(day - earlier) days after the date before it",
                instead: "correct it, or delete the rows on one side of that gap")
        }
    }

    /// A mistyped name would add a shard: it has one row, on a day on which a longer series has none.
    private static func refuseStrayRow(in byShard: [String: [HistoryTable.Row]], of file: SourceFile) throws(Diagnostic)
    {
        for (name, rows) in byShard.sorted(by: { $0.key < $1.key }) where rows.count == 1 && !name.isEmpty {
            let isMissedElsewhere = byShard.values.contains { others in
                others.count > 3 && !others.contains { $0.time == rows[0].time }
            }
            guard isMissedElsewhere else { continue }
            throw Diagnostic(
                at: .file(file.path, line: rows[0].line, column: 1), "the shard \(YAMLNode.shortened(name))",
                "no other row has that name", instead: "write \(total), or the servers as in the shard's other rows")
        }
    }

    /// The median of the seconds between two rows; nil for a single time.
    private static func step(of rows: [HistoryTable.Row]) -> Int? {
        let times = Set(rows.compactMap(\.time)).sorted()
        let steps = zip(times.dropFirst(), times).map { $0 - $1 }.sorted()
        return steps.isEmpty ? nil : steps[steps.count / 2]
    }

    private static func days(of rows: [HistoryTable.Row]) -> [LoadHistory.Day] {
        var days: [Int: LoadHistory.Day] = [:]
        var partialDays: [LoadHistory.Metric: Set<Int>] = [:]
        let columns = rows.reduce(into: Set<HistoryColumn>()) { $0.formUnion($1.values.keys) }
        for metric in LoadHistory.Metric.allCases where columns.contains(.values(metric)) {
            let samples = rows.filter { $0.values[.values(metric)] != nil }
            let step = step(of: samples) ?? TimeText.secondsPerDay
            let isSampled = step <= TimeText.secondsPerDay / 2
            for (day, rows) in Dictionary(grouping: samples, by: \.day) {
                let values = rows.compactMap { $0.values[.values(metric)] }
                let mean = isSampled ? values.reduce(0, +) / Double(values.count) : nil
                days[day, default: .init(date: CivilDate(days: day))].figures[metric] = LoadHistory.Figure(
                    peak: values.max() ?? 0, usual: rows[0].values[.usual(metric)] ?? mean)
                let coverage = Double(Set(rows.map(\.time)).count * step) / Double(TimeText.secondsPerDay)
                if isSampled, coverage < LoadHistory.leastCoverage { partialDays[metric, default: []].insert(day) }
            }
        }
        return days.values.sorted { $0.date < $1.date }.withoutLowFigures { partialDays[$1]?.contains($0) == true }
    }

    private static func savedHours(in rows: [HistoryTable.Row]) -> [Double]? {
        let hours = (0..<24).compactMap { hour in
            rows.first { $0.time == nil && $0.values[.hour] == Double(hour) }?.values[.hourlyRequests]
        }
        return hours.count == 24 ? hours : nil
    }

    /// The mean reads and writes in each hour of the day; empty unless every hour has samples.
    private static func hours(of rows: [HistoryTable.Row]) -> [Double] {
        let byHour = Dictionary(grouping: rows) { ($0.time ?? 0) / 3600 % 24 }
        let means: [[Double]] = [LoadHistory.Metric.reads, .writes].map { metric in
            (0..<24).compactMap { hour in
                let values = (byHour[hour] ?? []).compactMap { $0.values[.values(metric)] }
                return values.isEmpty ? nil : values.reduce(0, +) / Double(values.count)
            }
        }
        let complete = means.filter { $0.count == 24 }
        return complete.isEmpty ? [] : (0..<24).map { hour in complete.reduce(0) { $0 + $1[hour] } }
    }

    // MARK: Writing

    /// The text of history.csv, without the columns that have no value.
    package static func text(of history: LoadHistory) -> String {
        func number(_ value: Double) -> String {
            value >= 1000 || value == value.rounded() ? "\(Int(value.rounded()))" : "\((value * 1e4).rounded() / 1e4)"
        }
        let series = [(total, history.total)] + history.shards.map { ($0.servers.joined(separator: " "), $0.days) }
        var rows: [[HistoryColumn: String]] = []
        for (name, days) in series {
            // A spreadsheet would run a cell that begins with = or @.
            let shard = String(name.map { $0.isLetter || $0.isNumber || " .:-_[]".contains($0) ? $0 : "_" })
            for day in days {
                var row: [HistoryColumn: String] = [.time: day.date.description, .shard: shard]
                for (metric, figure) in day.figures {
                    row[.values(metric)] = number(figure.peak)
                    row[.usual(metric)] = figure.usual.map(number)
                }
                rows.append(row)
            }
        }
        rows += history.hours.enumerated().map { [.shard: total, .hour: "\($0)", .hourlyRequests: number($1)] }
        let columns = HistoryColumn.saved.filter { column in rows.contains { $0[column] != nil } }
        let lines = [columns.map(\.heading)] + rows.map { row in columns.map { row[$0] ?? "" } }
        let comments =
            (history.isUTC ? [] : [localTimeComment]) + (history.missesPeaks ? [sparseComment] : [])
            + history.warnings.map { warningPrefix + $0 }
        let quoted = comments.map { ["\"\($0.replacing("\"", with: "\"\""))\""] }
        return (lines + quoted).map { $0.joined(separator: ",") + "\n" }.joined()
    }
}

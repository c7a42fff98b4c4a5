package import LogLines

/// A download of a log viewer that can't be read as a stream: a table, a JSON document, or the newest lines first.
package struct LogExport {
    /// The servers' lines in order of time, with their numbers in the file.
    package private(set) var lines: [(line: LogLine, number: Int)] = []
    private let now: Int

    package static let maxMebibytes: Int = 32
    private static let smallerExport: String = "export a shorter period, or one record on each line"

    /// - Parameter now: ms since 1970, for lines without a year.
    package init(_ bytes: [UInt8], path: String, form: Form, now: Int) throws(Diagnostic) {
        self.now = now
        guard bytes.count <= Self.maxMebibytes << 20 else {
            throw Diagnostic(
                at: .start(of: path), "the export is larger than \(Self.maxMebibytes) MiB", "it is sorted in memory",
                instead: "\(Self.smallerExport) with the oldest first")
        }
        let file = SourceFile(path: path, text: try DecodedText.of(bytes, path: path), sha256: "")
        switch form {
        case .table(let delimiter, let podColumn):
            readTable(DelimitedText.rows(of: file.text, delimiter: delimiter), podColumn: podColumn)
        case .document(let line):
            for document in try Self.documents(of: file, from: line) { readRecord(document, pod: nil) }
        case .reversedLines: break
        }
        // A single line in Valkey's own JSON format looks like a document.
        if lines.isEmpty { for (index, text) in file.lines.enumerated() { add(text, pod: nil, number: index + 1) } }
        sort()
    }

    @discardableResult
    private mutating func add(_ text: some StringProtocol, pod: String?, number: Int) -> Bool {
        let prefix: String = pod.map { "[pod/\($0)] " } ?? ""
        let bytes: [UInt8] = Array(prefix.utf8) + text.utf8.prefix(LogScanner.longestLine)
        guard let line = bytes.withUnsafeBufferPointer({ LogLine.parse($0, now: now) }) else { return false }
        lines.append((line, number))
        return true
    }

    private static func documents(of file: SourceFile, from start: Int) throws(Diagnostic) -> [YAMLNode] {
        var lines: [Substring] = file.lines
        for index in lines.indices.prefix(start + 1) {
            lines[index] = index < start ? "" : lines[index].drop { $0 != "[" && $0 != "{" }
        }
        let json = SourceFile(path: file.path, text: lines.joined(separator: "\n"), sha256: "")
        var values: Int = 0
        do { return try YAMLReader.documents(of: json, counting: &values) { _ in nil } } catch {
            guard values > YAMLReader.nodeLimit else {
                throw Diagnostic(
                    at: error.location, "the export can't be read as JSON", "\(error.what) (\(error.why))",
                    instead: smallerExport)
            }
            throw Diagnostic(
                at: error.location, "the export has more than \(YAMLReader.nodeLimit) values",
                "a JSON document is read in memory", instead: smallerExport)
        }
    }

    private mutating func readTable(_ rows: [[DelimitedText.Cell]], podColumn: Int?) {
        for row in rows {
            let pod: String? = podColumn.flatMap { row.dropFirst($0).first?.text }
            for cell in row where add(cell.text, pod: pod, number: cell.line) { break }
        }
    }

    /// A record has at most one line, but it may have lists of further records, which inherit its pod.
    private mutating func readRecord(_ record: YAMLNode, pod outer: String?) {
        let fields: [(name: String, value: YAMLNode)] = Self.fields(of: record, named: "")
        let pod: String? = fields.first { LogLabel.isPodField($0.name.utf8) }?.value.text ?? outer
        var hasLine: Bool = false
        for (_, value) in fields {
            for element in value.elements ?? [] { readRecord(element, pod: pod) }
            guard !hasLine, let text = value.text, case .file(_, let number, _) = value.location else { continue }
            hasLine = add(text, pod: pod, number: number)
        }
    }

    /// The scalars and lists of nested objects.
    private static func fields(of node: YAMLNode, named name: String) -> [(name: String, value: YAMLNode)] {
        node.entries?.flatMap { fields(of: $0.value, named: name + $0.key) } ?? [(name, node)]
    }

    /// A server's lines of the same millisecond keep the order in which they were logged.
    private mutating func sort() {
        let times: [Int] = lines.filter(\.line.hasTime).map(\.line.time.milliseconds)
        if zip(times, times.dropFirst()).reduce(0, { $0 + ($1.1 - $1.0).signum() }) < 0 { lines.reverse() }
        for index in lines.indices.dropFirst() where !lines[index].line.hasTime {
            lines[index].line.time = lines[index - 1].line.time
        }
        lines.sort { ($0.line.time.milliseconds, $0.line.label.name) < ($1.line.time.milliseconds, $1.line.label.name) }
    }
}

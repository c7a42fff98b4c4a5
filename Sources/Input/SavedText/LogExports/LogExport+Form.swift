import LogLines

extension LogExport {
    /// The layout of an export. A title or other lines may come before it.
    package enum Form: Equatable {
        case table(delimiter: UInt8, podColumn: Int?)
        /// JSON, which begins in the line with this index.
        case document(line: Int)
        case reversedLines

        /// Nil for a file that can be streamed, given its beginning.
        package init?(of head: ArraySlice<UInt8>) {
            // Leaving out zeros and the byte order mark reads UTF-16 too.
            let text = String(decoding: head.filter { $0 != 0 }.drop { $0 >= 0x80 }, as: UTF8.self)
            let lines: [Substring] = SourceFile(path: "", text: text, sha256: "").lines
            let first: Int? = lines.firstIndex { !Self.times(in: $0).isEmpty }
            var probe = LogScanner(now: 0)
            probe.read(head)
            if let start = Self.startOfDocument(in: lines, firstRecord: first) {
                self = .document(line: start)
            } else if let table = Self.table(under: lines[..<(first ?? 1)], record: first.map { lines[$0] }) {
                self = table
            } else if probe.isReversed {
                self = .reversedLines
            } else {
                return nil
            }
        }

        /// The times of the servers' lines in a line of the file, which has several if it is a list of records.
        private static func times(in line: Substring) -> Set<Int> {
            let bytes: [UInt8] = Array(line.utf8)
            let parts: [ArraySlice<UInt8>] = [bytes[...]] + bytes.split(separator: UInt8(ascii: "\""))
            let found: [LogLine] = parts.compactMap { $0.withUnsafeBufferPointer { LogLine.parse($0, now: 0) } }
            // A collector's time zone must not make two lines of one.
            return Set(found.map { $0.time.milliseconds % 900_000 })
        }

        /// Nil unless a JSON value holds several records. One record on each line can be streamed.
        private static func startOfDocument(in lines: [Substring], firstRecord: Int?) -> Int? {
            func beginsValue(at index: Int) -> Bool {
                let start: [UInt8] = lines[index...].prefix(3).flatMap { $0.utf8.prefix(100) }.filter { $0 > 0x20 }
                return !lines[index].trimmed.isEmpty
                    && ["[{", "{\"", "[\"", "[["].contains { start.starts(with: $0.utf8) }
            }
            func isWholeObject(_ line: Substring) -> Bool { line.trimmed.hasPrefix("{") && line.trimmed.hasSuffix("}") }
            guard let firstRecord else {
                return lines.indices.prefix(20).first { beginsValue(at: $0) && !isWholeObject(lines[$0]) }
            }
            let record: String = lines[firstRecord].trimmed
            let isInsideValue: Bool = record.hasPrefix("\"") || beginsValue(at: firstRecord)
            let opening: Int? = (0...firstRecord).first { beginsValue(at: $0) && !isWholeObject(lines[$0]) }
            if isInsideValue, let opening { return opening }
            let holdsLists: Bool = lines[firstRecord...].prefix(100).contains { line in
                line.contains("{\"") && times(in: line).count > 1
            }
            let isAlone: Bool = isInsideValue && lines[(firstRecord + 1)...].allSatisfy(\.trimmed.isEmpty)
            return holdsLists || (isAlone && beginsValue(at: firstRecord)) ? firstRecord : nil
        }

        /// The heading is the line above the first record that names the most columns, and no more than it has.
        private static func table(under preamble: ArraySlice<Substring>, record: Substring?) -> Form? {
            let endings: [String] = ["message", "line", "content", "log", "payload", "body", "raw", "msg"]
            var best: (form: Form, columns: Int)?
            for delimiter in DelimitedText.delimiters {
                func cells(of line: Substring) -> [String] {
                    DelimitedText.rows(of: String(line), delimiter: delimiter).first?.map(\.text) ?? []
                }
                // A quoted message may end with a line break, so the record's other cells may be on the next line.
                let isCut: Bool = record?.utf8.count { $0 == UInt8(ascii: "\"") }.isMultiple(of: 2) != true
                let limit: Int = isCut ? .max : record.map { cells(of: $0).count } ?? .max
                for line in preamble.prefix(20) where !line.contains(":") {
                    let names: [String] = cells(of: line)
                    let podColumn: Int? = names.firstIndex { LogLabel.isPodField($0.utf8) }
                    let hasMessage: Bool = names.contains { endings.contains(where: $0.lowercased().hasSuffix) }
                    let columns: Int = names.count { !$0.isEmpty }
                    guard hasMessage || podColumn != nil, columns <= limit, columns > best?.columns ?? 1 else {
                        continue
                    }
                    best = (.table(delimiter: delimiter, podColumn: podColumn), columns)
                }
            }
            return best?.form
        }
    }
}

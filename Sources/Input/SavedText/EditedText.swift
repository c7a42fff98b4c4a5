/// The text of a file with some lines edited. Line numbers don't change, and places refer to the original file.
struct EditedText {
    let path: String
    private(set) var text: String
    /// The successive edits, each keyed by one-based line.
    private var edits: [[Int: ColumnMap]] = []

    init(_ file: SourceFile) {
        self.init(file.text, path: file.path)
    }

    init(_ text: String, path: String) {
        self.path = path
        self.text = text
    }

    var lines: [Substring] { SourceFile.lines(of: text) }

    /// Calls `change` with each line and its one-based number. A nil result leaves the line unchanged.
    mutating func edit(_ change: (_ line: Substring, _ number: Int) -> EditedLine?) {
        var columns: [Int: ColumnMap] = [:]
        var isChanged = false
        var new = ""
        new.reserveCapacity(text.utf8.count)
        for (index, line) in lines.enumerated() {
            if index > 0 { new += "\n" }
            guard let edited = change(line, index + 1), edited.isChanged else {
                new += line
                continue
            }
            isChanged = true
            new += edited.text
            columns[index + 1] = edited.columns
        }
        guard isChanged else { return }
        text = new
        if !columns.isEmpty { edits.append(columns) }
    }

    /// Maps a one-based line and column of the edited text to a location in the file.
    func location(line: Int, column: Int) -> InputLocation {
        if edits.isEmpty { return .file(path, line: line, column: column) }
        var column = column
        for edit in edits.reversed() {
            if let map = edit[line] { column = map.original(column) }
        }
        return .file(path, line: line, column: column)
    }
}

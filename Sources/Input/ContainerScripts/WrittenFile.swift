package import Kubernetes
import SavedText

/// The contents of a file after a pod's scripts have run: an optional existing file (`original`), followed by the
/// `lines` that the scripts wrote. `WrittenFiles` also uses this type for text that passes through a pipe.
package struct WrittenFile: Equatable {
    package struct Line: Equatable {
        package var text: String
        /// The line has no expansions left to evaluate in the pod.
        package var isKnown: Bool
    }

    /// A file as it is before any script runs, and the sed edits that are then applied to it.
    package struct Original: Equatable {
        package var path: String
        /// The container in which the path applies.
        package var container: Container
        package var edits: [LineEdit] = []
    }

    /// The file whose text comes first; nil if the scripts wrote all of it.
    package private(set) var original: Original?
    package private(set) var lines: [Line] = []
    /// The last line has no line feed yet, so appended text continues it.
    private var lacksFinalLineFeed = false
    /// Commands that change it in a way that is not modelled.
    package private(set) var unsupportedEdits: [String] = []
    /// Commands that try to change it although it is read-only.
    package private(set) var refused: [String] = []
    /// Part of the file was written inside an `if` or a `case`.
    package var isConditional: Bool { hasConditionalEdits || !conditionalLines.isEmpty }
    /// The lines that were appended under a condition.
    package var conditionalLines: [String] = []
    /// It was replaced or edited under a condition.
    package var hasConditionalEdits = false

    /// The most commands kept in `unsupportedEdits`, and in `refused`.
    private static let maxListed = 3
    /// The limit on edits. No hand-written script has more.
    private static let maxEdits = 50

    init(original path: String, in container: Container) { original = Original(path: path, container: container) }

    /// - Parameter text: in the representation of shell words, including their expansions.
    init(text: String) {
        let parts = SourceFile.lines(of: text).map { Line(String($0)) }
        lacksFinalLineFeed = parts.last?.text != ""
        lines = lacksFinalLineFeed ? parts : parts.dropLast()
    }

    init(lines: [Line]) { self.lines = lines }

    var isEmpty: Bool { original == nil && lines.isEmpty }

    /// Not even the first word is known.
    var beginsWithUnknownLine: Bool { lines.first.map { !$0.isKnown && $0.text.hasPrefix("$") } ?? false }

    /// The approximate memory use in bytes, with 100 for overhead.
    var size: Int { lines.reduce(100) { $0 + $1.text.utf8.count } }

    /// Appends the lines and notes of `other`. Its `original` is ignored, so the caller must resolve that first.
    mutating func append(_ other: WrittenFile) {
        var added = other.lines[...]
        if lacksFinalLineFeed, let first = added.popFirst(), let last = lines.popLast() {
            lines.append(Line(text: last.text + first.text, isKnown: last.isKnown && first.isKnown))
        }
        lines += added
        if !other.lines.isEmpty { lacksFinalLineFeed = other.lacksFinalLineFeed }
        conditionalLines += other.conditionalLines
        hasConditionalEdits = hasConditionalEdits || other.hasConditionalEdits
        other.unsupportedEdits.forEach { noteUnsupportedEdit($0) }
    }

    /// Applies sed edits to `lines`, and queues them for the original. Returns false, with no change, if there are too
    /// many.
    mutating func apply(_ edits: [LineEdit]) -> Bool {
        guard edits.count + (original?.edits.count ?? 0) <= Self.maxEdits else { return false }
        original?.edits += edits
        lines = edits.applied(to: lines).compactMap { $0 }
        return true
    }

    mutating func noteUnsupportedEdit(_ command: @autoclosure () -> String) {
        Self.add(command(), to: &unsupportedEdits)
    }

    mutating func refuse(_ command: @autoclosure () -> String) { Self.add(command(), to: &refused) }

    /// A script may have thousands of commands, so they are formatted only while the list has room.
    private static func add(_ command: @autoclosure () -> String, to list: inout [String]) {
        guard list.count < maxListed else { return }
        let command = command()
        if !list.contains(command) { list.append(command) }
    }
}

extension WrittenFile.Line {
    /// - Parameter text: in the representation of shell words.
    init(_ text: String) { self.init(text: ShellText.plain(text), isKnown: ShellText.isKnown(text)) }
}

extension [LineEdit] {
    /// Applies the edits to known lines. Returns one result per line, nil if it is deleted.
    package func applied(to texts: some Collection<String>) -> [WrittenFile.Line?] {
        applied(to: texts.map { WrittenFile.Line(text: $0, isKnown: true) })
    }

    /// Returns one result per line, nil if the line is deleted.
    func applied(to lines: [WrittenFile.Line]) -> [WrittenFile.Line?] {
        var edited = lines.map(Optional.some)
        for edit in self { edit.apply(to: &edited) }
        return edited
    }
}

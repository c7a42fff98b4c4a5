import Foundation
import SavedText

/// A directive of redis.conf in the file that sets it: a line of its own, a line of a quoted text, or an option.
struct DirectiveChange {
    private let files: [String: SourceFile]
    private let directives: [(name: String, place: Place)]

    /// - Parameter directives: those that are set, and where.
    init(_ files: [String: SourceFile], _ directives: [(name: String, place: Place)]) {
        self.files = files
        self.directives = directives
    }

    /// Replaces the directive's value, or else adds it after another directive; nil if no file can take it.
    func text(setting name: String, to value: String) -> (path: String, text: String)? {
        let isSet = directives.contains { $0.name == name }
        if isSet { return replaced(name, by: value) ?? replacedWithinText(name, by: value) }
        return added(name, value) ?? addedWithinText(name, value)
    }

    // MARK: Lines of their own

    private typealias Written = (file: SourceFile, position: TextPatch.Position)

    /// The position of a directive that begins its line; nil if it is inside a quoted string or on a command line.
    private func written(_ entry: (name: String, place: Place)) -> Written? {
        guard case .file(let path, let line, let column) = entry.place, let file = files[path],
            file.lines.indices.contains(line - 1)
        else { return nil }
        let text = file.lines[line - 1]
        guard text.dropFirst(column - 1).lowercased().hasPrefix(entry.name),
            text.prefix(column - 1).allSatisfy({ $0 == " " || $0 == "\t" })
        else { return nil }
        return (file, .init(line: line, column: column))
    }

    private func replaced(_ name: String, by value: String) -> (path: String, text: String)? {
        guard let (file, position) = directives.last(where: { $0.name == name }).flatMap(written) else { return nil }
        var patch = TextPatch(file.lines)
        let end = file.lines[position.line - 1].unicodeScalars.count + 1
        patch.replace(position, .init(line: position.line, column: end), by: "\(name) \(value)")
        return patch.text.map { (file.path, $0) }
    }

    private func added(_ name: String, _ value: String) -> (path: String, text: String)? {
        guard let (file, position) = directives.reversed().lazy.compactMap(written).first else { return nil }
        var patch = TextPatch(file.lines)
        let blanks = String(repeating: " ", count: position.column - 1)
        patch.insert(lines: ["\(blanks)\(name) \(value)"], before: position.line + 1)
        return patch.text.map { (file.path, $0) }
    }

    // MARK: Within a text

    /// The only occurrence of `name value` in quotes; nil if there is none, or several.
    private func occurrence(of name: String) -> (file: SourceFile, name: TextPatch.Position, end: TextPatch.Position)? {
        var found: [(SourceFile, TextPatch.Position, TextPatch.Position)] = []
        for file in files.values.sorted(by: { $0.path < $1.path }) {
            for (index, line) in file.lines.enumerated() {
                var rest = line[...]
                while let range = rest.range(of: "\(name) ") {
                    let before = line[..<range.lowerBound]
                    // The name must follow an escaped line break, a quote, a space, or the dashes of an option.
                    if before.isEmpty || before.hasSuffix("\\n") || before.last.map({ "\"' -".contains($0) }) == true {
                        let tail = line[range.upperBound...]
                        let value = tail.prefix { !"\\\"' ,]".contains($0) }
                        let column = line.distance(from: line.startIndex, to: range.lowerBound) + 1
                        let end = line.distance(from: line.startIndex, to: value.endIndex) + 1
                        found.append(
                            (file, .init(line: index + 1, column: column), .init(line: index + 1, column: end)))
                    }
                    rest = rest[range.upperBound...]
                }
            }
        }
        return found.count == 1 ? (found[0].0, found[0].1, found[0].2) : nil
    }

    private func replacedWithinText(_ name: String, by value: String) -> (path: String, text: String)? {
        guard let (file, start, end) = occurrence(of: name) else { return nil }
        var patch = TextPatch(file.lines)
        patch.replace(start, end, by: "\(name) \(value)")
        return patch.text.map { (file.path, $0) }
    }

    private func addedWithinText(_ name: String, _ value: String) -> (path: String, text: String)? {
        guard let (file, start, end) = occurrence(of: "cluster-enabled") else { return nil }
        // Add an option next to an option, and a line next to a line.
        let isOption = file.lines[start.line - 1].prefix(start.column - 1).hasSuffix("--")
        var patch = TextPatch(file.lines)
        patch.insert(isOption ? " --\(name) \(value)" : "\\n\(name) \(value)", at: end)
        return patch.text.map { (file.path, $0) }
    }
}

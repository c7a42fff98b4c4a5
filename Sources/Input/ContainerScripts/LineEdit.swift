import Glibc

/// A line-by-line sed command: `s/PATTERN/TEXT/`, `d` or `c TEXT`, for all lines or for those that match `/PATTERN/`.
///
/// Start scripts often edit redis.conf with sed. `LineEditReader` parses such commands, and `apply` repeats them.
package struct LineEdit: Equatable {
    fileprivate enum Command: Equatable {
        /// `isKnown` is false if the replacement has a variable whose value is unknown. `everywhere` is the flag `g`.
        case substitute(LinePattern, by: [Piece], isKnown: Bool, everywhere: Bool)
        case change(WrittenFile.Line)
        case delete
    }

    /// A part of the replacement text.
    fileprivate enum Piece: Equatable {
        case text(String)
        /// The text that the group with this number matched; 0 is the whole match.
        case group(Int)
    }

    fileprivate var address: LinePattern?
    fileprivate var action: Command

    /// The most bytes that one command may add to a text.
    private static let maxGrowthBytes = 1 << 20

    /// Edits the lines in place. A deleted line becomes nil, so the others keep their indices.
    func apply(to lines: inout [WrittenFile.Line?]) {
        let address = address.map(CompiledPattern.init)
        var addedBytes = 0
        var pattern: CompiledPattern?
        if case .substitute(let text, _, _, _) = action { pattern = CompiledPattern(text) }
        for index in lines.indices {
            guard let line = lines[index], addedBytes <= Self.maxGrowthBytes else { continue }
            if let address, !address.matches(line.text) { continue }
            switch action {
            case .delete: lines[index] = nil
            case .change(let new): lines[index] = new
            case .substitute(_, let pieces, let isKnown, let everywhere):
                guard let new = pattern?.replacing(in: line.text, by: pieces, everywhere) else { continue }
                lines[index] = WrittenFile.Line(text: new, isKnown: line.isKnown && isKnown)
            }
            addedBytes += (lines[index]?.text.utf8.count ?? 0) - line.text.utf8.count
        }
    }
}

/// A regular expression in sed's syntax.
private struct LinePattern: Equatable {
    var text: String
    var isExtended: Bool
    var ignoresCase = false

    /// Nil if the pattern is known only in the pods, or is too expensive to match.
    init?(_ word: String, isExtended: Bool) {
        text = ShellText.plain(word)
        self.isExtended = isExtended
        // Counted repetitions multiply a pattern's memory, and back-references its time.
        let repetition = isExtended ? /(?:^|[^\\])\{/ : /\\\{/
        guard ShellText.isKnown(word), word.utf8.count <= 200, !text.contains(repetition),
            !text.contains(/\\[1-9]/), CompiledPattern(self).isValid
        else { return nil }
    }
}

/// Uses glibc's regular expressions, as sed does.
private final class CompiledPattern {
    let isValid: Bool
    private var expression = regex_t()

    /// No line of a redis.conf is longer than this.
    private static let longestLine = 10_000

    init(_ pattern: LinePattern) {
        let flags = (pattern.isExtended ? REG_EXTENDED : 0) | (pattern.ignoresCase ? REG_ICASE : 0)
        isValid = regcomp(&expression, pattern.text, flags) == 0
    }

    deinit { if isValid { regfree(&expression) } }

    func matches(_ line: String) -> Bool { match(in: line.utf8CString, from: 0) != nil }

    /// The ranges of the first match and its groups, from an offset on; nil if there is no match.
    private func match(in line: ContiguousArray<CChar>, from start: Int) -> [Range<Int>]? {
        guard isValid, line.count <= Self.longestLine else { return nil }
        // The whole match, and the groups \1 to \9.
        var groups = [regmatch_t](repeating: regmatch_t(), count: 10)
        let result = line.withUnsafeBufferPointer { bytes in
            regexec(&expression, bytes.baseAddress! + start, groups.count, &groups, start > 0 ? REG_NOTBOL : 0)
        }
        guard result == 0 else { return nil }
        // A group that took no part in the match has a negative offset, and becomes an empty range.
        return groups.map { $0.rm_so < 0 ? 0..<0 : (start + Int($0.rm_so))..<(start + Int($0.rm_eo)) }
    }

    /// Nil if nothing matches.
    func replacing(in text: String, by pieces: [LineEdit.Piece], _ everywhere: Bool) -> String? {
        let line = text.utf8CString
        // The C string's last element is its NUL terminator.
        let end = line.count - 1
        func bytes(_ range: Range<Int>) -> [UInt8] { line[range].map(UInt8.init(bitPattern:)) }
        var result: [UInt8] = []
        var offset = 0
        var isChanged = false
        while offset <= end, let groups = match(in: line, from: offset) {
            result += bytes(offset..<groups[0].lowerBound)
            for piece in pieces {
                switch piece {
                case .text(let text): result += text.utf8
                case .group(let number): result += bytes(groups[number])
                }
            }
            isChanged = true
            offset = groups[0].upperBound
            // After an empty match, continue after the next character.
            if groups[0].isEmpty {
                result += bytes(offset..<min(offset + 1, end))
                offset += 1
            }
            guard everywhere, offset < end, result.count <= Self.longestLine else { break }
        }
        return isChanged ? String(decoding: result + bytes(min(offset, end)..<end), as: UTF8.self) : nil
    }
}

/// Reads sed's commands.
struct LineEditReader {
    private var rest: Substring.UnicodeScalarView
    private let isExtended: Bool

    /// Nil if one of the commands is not supported.
    static func edits(in script: String, isExtended: Bool) -> [LineEdit]? {
        var reader = LineEditReader(rest: Substring(script).unicodeScalars, isExtended: isExtended)
        var edits: [LineEdit] = []
        while reader.skip(" \t;\n") {
            guard let edit = reader.edit() else { return nil }
            edits.append(edit)
        }
        return edits
    }

    /// Returns false at the end of the script.
    private mutating func skip(_ blanks: String) -> Bool {
        rest = rest.drop { blanks.unicodeScalars.contains($0) }
        return !rest.isEmpty
    }

    private mutating func edit() -> LineEdit? {
        var address: LinePattern?
        if rest.first == "/" {
            rest.removeFirst()
            guard let text = part(to: "/"), let pattern = LinePattern(text, isExtended: isExtended), skip(" \t") else {
                return nil
            }
            address = pattern
        }
        switch rest.popFirst() {
        case "s": return substitution().map { LineEdit(address: address, action: $0) }
        case "d": return isAtEndOfCommand ? LineEdit(address: address, action: .delete) : nil
        case "c":
            guard skip(" \t\\\n") else { return nil }
            let text = rest.prefix { $0 != "\n" }
            rest = rest[text.endIndex...]
            return LineEdit(address: address, action: .change(WrittenFile.Line(String(text))))
        default: return nil
        }
    }

    private var isAtEndOfCommand: Bool { rest.first.map { " \t;\n".unicodeScalars.contains($0) } ?? true }

    private mutating func substitution() -> LineEdit.Command? {
        guard let delimiter = rest.popFirst(), let old = part(to: delimiter), let new = part(to: delimiter),
            var pattern = LinePattern(old, isExtended: isExtended), let pieces = Self.pieces(of: new)
        else { return nil }
        var everywhere = false
        while !isAtEndOfCommand, let flag = rest.popFirst() {
            switch flag {
            case "g": everywhere = true
            case "i", "I": pattern.ignoresCase = true
            default: return nil
            }
        }
        return .substitute(pattern, by: pieces, isKnown: ShellText.isKnown(new), everywhere: everywhere)
    }

    /// The text up to the next delimiter. An escaped delimiter loses its backslash.
    private mutating func part(to delimiter: Unicode.Scalar) -> String? {
        var part = String.UnicodeScalarView()
        while let character = rest.popFirst() {
            if character == delimiter { return String(part) }
            if character == "\\", let escaped = rest.popFirst() {
                if escaped != delimiter { part.append(character) }
                part.append(escaped)
            } else {
                part.append(character)
            }
        }
        return nil
    }

    /// Splits a replacement at `&` and `\1` to `\9`. Nil if it converts letter case, as `\U` does.
    private static func pieces(of replacement: String) -> [LineEdit.Piece]? {
        var pieces: [LineEdit.Piece] = []
        var text = ""
        var rest = replacement[...]
        while let character = rest.popFirst() {
            let escaped = character == "\\" ? rest.popFirst() : nil
            let digit = escaped.flatMap { Int(String($0)) }
            if let group = character == "&" ? 0 : digit {
                pieces += [.text(ShellText.plain(text)), .group(group)]
                text = ""
            } else if let escaped {
                guard !"ULEul".contains(escaped) else { return nil }
                text.append(escaped == "n" ? "\n" : escaped)
            } else {
                text.append(character)
            }
        }
        return pieces + [.text(ShellText.plain(text))]
    }
}

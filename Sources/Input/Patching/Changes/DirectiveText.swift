import FoundationEssentials
import Glibc
import Manifests
import RedisCluster
import SystemModel

/// Sets a directive in the texts that configure a server: lines of redis.conf, lines that a script writes, and options.
struct DirectiveText {
    /// The directive's name as the servers know it.
    let name: String
    let value: String

    /// The position of a directive in one line.
    private struct Occurrence {
        enum Style {
            /// `appendonly yes`
            case line
            /// `--appendonly yes`
            case option
            /// `echo "appendonly yes"`
            case printed
        }

        let style: Style
        /// From the name to the end of the value, with its quotes.
        let whole: Range<String.Index>
        /// Without its quotes; empty if it is not a plain word, such as a variable.
        let value: Range<String.Index>
    }

    /// A directive may be written under its older name.
    var names: [String] { RedisDirective.named(name).map { [$0.name] + [$0.alias].compactMap(\.self) } ?? [name] }

    /// `client-output-buffer-limit` is set once for each class of clients: a class and three numbers.
    private var clientClasses: [String]? {
        guard name == "client-output-buffer-limit", let first = words.first else { return nil }
        return ["replica", "slave"].contains(first) ? ["replica", "slave"] : [first]
    }

    private var words: [String] { value.split(separator: " ").map(String.init) }

    /// Whether the text after the directive's name is about the same client class. Always true for other directives.
    private func isForSameClientClass(_ rest: some StringProtocol) -> Bool {
        clientClasses?.contains(rest.drop { "\\\"'".contains($0) }.prefix(while: \.isLetter).lowercased()) ?? true
    }

    /// The leading plain words of the text, as many as the value has; empty if there are fewer.
    private func plainWords(atStartOf text: Substring) -> Substring {
        var end = text.startIndex
        for index in words.indices {
            let word = text[end...].drop { index > 0 && $0 == " " }.prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-")
            }
            guard !word.isEmpty else { return text.prefix(0) }
            end = word.endIndex
        }
        return text[..<end]
    }

    private func occurrences(in line: String) -> [Occurrence] {
        guard line.first(where: { !$0.isWhitespace }) != "#" else { return [] }
        var found: [Occurrence] = []
        for name in names {
            var start = line.startIndex
            while let range = Self.firstRange(ofName: name, in: line[start...]) {
                start = range.upperBound
                let rest = line[start...].drop { $0 == " " || $0 == "\t" }
                guard rest.startIndex > start, !rest.isEmpty, isForSameClientClass(rest),
                    let style = Self.style(after: line[..<range.lowerBound])
                else {
                    continue
                }
                let quote = ["\\\"", "\"", "'"].first(where: rest.hasPrefix) ?? ""
                var word = plainWords(atStartOf: rest.dropFirst(quote.count))
                let after = line[word.endIndex...]
                if after.first == "$" || !after.hasPrefix(quote) { word = word.prefix(0) }
                let end = after.hasPrefix(quote) ? after.dropFirst(quote.count).startIndex : after.startIndex
                found.append(
                    Occurrence(style: style, whole: range.lowerBound..<end, value: word.startIndex..<word.endIndex))
            }
        }
        return found.sorted { $0.whole.lowerBound < $1.whole.lowerBound }
    }

    private static func style(after before: Substring) -> Occurrence.Style? {
        if before.allSatisfy(\.isWhitespace) { return .line }
        if before.hasSuffix("--") { return .option }
        let prints = ["echo", "printf"].contains(where: before.contains)
        return prints && ["\"", "'", "\\n", "echo "].contains(where: before.hasSuffix) ? .printed : nil
    }

    // MARK: Changing an existing directive

    /// How often the texts set the directive, and how often as an option.
    func count(in fragment: Fragment) -> (all: Int, options: Int) {
        let texts = fragment.texts
        let styles = texts.filter(mentions).flatMap(Self.lines).flatMap { occurrences(in: $0) }.map(
            \.style)
        let options = zip(texts, texts.dropFirst()).count { isOption($0) && isForSameClientClass($1) }
        return (styles.count + options, styles.count { $0 == .option } + options)
    }

    /// Sets every occurrence to the value. Nil if an old value has too few words, or is not plain, as with a variable.
    func replacing(in fragment: Fragment) -> Fragment? {
        if var items = fragment.items {
            for index in items.indices {
                guard index > 0, items[index - 1].text.map(isOption) == true,
                    isForSameClientClass(items[index].text ?? "")
                else {
                    guard let item = replacing(in: items[index]) else { return nil }
                    items[index] = item
                    continue
                }
                // The words of a value are one argument, or one argument each.
                let new = items[index].text?.contains(" ") == true ? [value] : words
                let old = items[index...].prefix(new.count)
                guard old.count == new.count, old.allSatisfy({ $0.text?.contains("$") == false }) else { return nil }
                items.replaceSubrange(old.indices, with: new.map { .string($0) })
            }
            return .list(items)
        }
        if let entries = fragment.entries {
            let changed = entries.compactMap { entry in replacing(in: entry.value).map { Fragment.Entry(entry.key, $0) }
            }
            return changed.count == entries.count ? .map(changed) : nil
        }
        guard let text = fragment.text, mentions(text) else { return fragment }
        var lines = Self.lines(of: text)
        for index in lines.indices {
            for occurrence in occurrences(in: lines[index]).reversed() {
                guard !occurrence.value.isEmpty else { return nil }
                lines[index].replaceSubrange(occurrence.value, with: value)
            }
        }
        return .string(lines.joined(separator: "\n"))
    }

    // MARK: Adding a directive

    /// A configuration file with the directive as its last line.
    func appended(to configuration: String) -> String {
        let endsWithCompleteLine = configuration.isEmpty || configuration.hasSuffix("\n")
        return endsWithCompleteLine ? "\(configuration)\(name) \(value)\n" : "\(configuration)\n\(name) \(value)"
    }

    /// Inserts the directive after `cluster-enabled` in a command or script, in the same style; nil if it doesn't fit
    /// there.
    func inserted(in fragment: Fragment) -> Fragment? {
        if var items = fragment.items {
            if let index = items.firstIndex(where: { $0.text == "--\(Self.anchor.name)" }), index + 1 < items.count {
                return .list(items + (["--\(name)"] + words).map { .string($0) })
            }
            for index in items.indices {
                guard let item = inserted(in: items[index]) else { continue }
                items[index] = item
                return .list(items)
            }
        }
        guard let text = fragment.text, text.contains(Self.anchor.name) else { return nil }
        var lines = Self.lines(of: text)
        for (index, line) in lines.enumerated() {
            guard let found = Self.anchor.occurrences(in: line).first, !found.value.isEmpty else {
                continue
            }
            let head = line[..<found.whole.upperBound]
            let tail = line[found.whole.upperBound...]
            switch found.style {
            case .option: lines[index] = "\(head) --\(name) \(value)\(tail)"
            case .printed where tail.hasPrefix("\\n"): lines[index] = "\(head)\\n\(name) \(value)\(tail)"
            // A copy of the command is safe only if it appends to the file.
            case .printed where !tail.contains(">>"): continue
            case .printed:
                var copy = line
                copy.replaceSubrange(found.whole, with: "\(name) \(value)")
                lines.insert(copy, at: index + 1)
            case .line where !tail.allSatisfy(\.isWhitespace): continue
            case .line: lines.insert("\(line[..<found.whole.lowerBound])\(name) \(value)", at: index + 1)
            }
            return .string(lines.joined(separator: "\n"))
        }
        return nil
    }

    /// Whether a text has a redis.conf line for `cluster-enabled`, with any value.
    static func configuresCluster(_ text: String) -> Bool {
        lines(of: text).contains { $0.contains(anchor.name) && anchor.occurrences(in: $0).first?.style == .line }
    }

    /// New directives are inserted after this one, which every cluster configuration has.
    private static let anchor = DirectiveText(name: "cluster-enabled", value: "yes")

    private func isOption(_ word: String) -> Bool {
        word.hasPrefix("--") && names.contains(word.dropFirst(2).lowercased())
    }

    private func mentions(_ text: String) -> Bool { names.contains(where: text.lowercased().contains) }

    /// Like the server, it ignores the case of ASCII letters only.
    private static func firstRange(ofName name: String, in text: Substring) -> Range<String.Index>? {
        let wanted = Array(name.lowercased().utf8)
        let lowercased = text.utf8.map { UInt8(tolower(Int32($0))) }
        guard !wanted.isEmpty, let found = lowercased.firstRange(of: wanted) else { return nil }
        let start = text.utf8.index(text.startIndex, offsetBy: found.lowerBound)
        return start..<text.utf8.index(start, offsetBy: found.count)
    }

    private static func lines(of text: String) -> [String] { text.components(separatedBy: "\n") }
}

import SavedText

/// Finds the words with which a chart's templates may compare something that only an install knows.
///
/// It follows that unknown through helpers and variables. The words are the literals of each comparison, the keys and
/// texts of the values that it names, and the names of the files that it may read.
struct ComparedWords {
    struct Word {
        let text: String
        /// The comparison.
        let file: SourceFile
        let range: Range<String.Index>
    }

    let templates: [SourceFile]
    /// The paths of the chart's other files.
    let paths: [String]
    /// The chart's own values, and the user's.
    let values: [SourceFile]

    /// A longer text is no name in Kubernetes.
    private static let longestName: Int = 63

    /// - Parameter unknown: the text by which an action refers to it, such as `.Release.Name`.
    func words(comparedWith unknown: String) -> [Word] {
        let carriers: [String] = carriers(of: unknown)
        var found: [Word] = []
        var known: Set<String> = []
        var documents: [YAMLNode]?
        for template in templates where carriers.contains(where: { TextBytes.has($0, in: template.text) }) {
            var visible: [String] = carriers
            for action in template.text.matches(of: /\{\{([^}]*)\}\}/) {
                guard visible.contains(where: { Self.mentions(action.1, $0) }) else { continue }
                if let variable = action.1.firstMatch(of: /(\$\w+)\s*:?=/)?.1 { visible.append(String(variable)) }
                let compares: Bool = action.1.contains(/\b(eq|ne|has|hasPrefix|hasSuffix|contains|regexMatch)\s/)
                guard compares || action.1.contains(/(\b(dig|hasKey|index|get)|\.Get)\s/) else { continue }
                // The name and the arguments of a helper are not compared.
                let operands: Substring = action.1.replacing(/(include|template) "[^"]*"|\(dict [^()]*\)/, with: "")
                documents = documents ?? values.flatMap { (try? YAMLReader.documents(of: $0)) ?? [] }
                let words: [String] =
                    (compares ? Self.literals(in: operands) : []) + Self.words(namedBy: operands, in: documents ?? [])
                    + (operands.contains("Files.Get") ? fileNames : [])
                found += words.filter { known.insert($0).inserted }.map {
                    Word(text: $0, file: template, range: action.range)
                }
            }
        }
        return found
    }

    /// The unknown itself, and the quoted names of the helpers that may return it.
    private func carriers(of unknown: String) -> [String] {
        let helpers: [(name: String, body: Substring)] = templates.flatMap { template in
            template.text.split(separator: "define \"").dropFirst().map { ("\"\($0.prefix { $0 != "\"" })\"", $0) }
        }
        var carriers: [String] = [unknown]
        while let next = helpers.first(where: { helper in
            !carriers.contains(helper.name) && carriers.contains { Self.mentions(helper.body, $0) }
        }) {
            carriers.append(next.name)
        }
        return carriers
    }

    private static func mentions(_ text: Substring, _ word: String) -> Bool {
        TextBytes.has(word, in: String(text))
            && text.ranges(of: word).contains { text[$0.upperBound...].first?.isLetter != true }
    }

    /// Each literal, and its parts before each hyphen.
    private static func literals(in operands: Substring) -> [String] {
        operands.matches(of: /"\^?-?([a-z0-9][a-z0-9-]*)\$?"/).flatMap { literal -> [String] in
            let parts: [Substring] = literal.1.split(separator: "-")
            return parts.indices.map { parts[...$0].joined(separator: "-") }
        }
    }

    private static func words(namedBy operands: Substring, in documents: [YAMLNode]) -> [String] {
        operands.matches(of: /\.Values\.([\w.]+)/).flatMap { reference -> [String] in
            let path: [String] = reference.1.split(separator: ".").map(String.init)
            let nodes: [YAMLNode] = documents.compactMap { root in path.reduce(Optional(root)) { $0?[$1] } }
            return nodes.flatMap { node -> [String] in
                node.entries?.map(\.key) ?? (node.elements ?? [node]).compactMap(\.text)
            }
        }.filter(isName)
    }

    private var fileNames: [String] {
        paths.compactMap { path in path.split(separator: "/").last.map { String($0.prefix { $0 != "." }) } }
            .filter { Self.isName($0) && $0 != "values" }
    }

    private static func isName(_ text: String) -> Bool {
        text.count <= longestName && text.wholeMatch(of: /[a-z0-9]([a-z0-9-]*[a-z0-9])?/) != nil
    }
}

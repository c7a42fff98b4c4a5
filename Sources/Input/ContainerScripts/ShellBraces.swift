/// Brace expansion, as in `cache-{0..5}` and `{a,b}`.
enum ShellBraces {
    private static let maxWords = 2000

    /// Nil if there is nothing to expand.
    static func expanded(_ text: String) -> [String]? {
        var words = [text]
        var isChanged = false
        // Each round expands one group of every word.
        for _ in 0..<8 {
            var next: [String] = []
            var found = false
            for word in words {
                guard let group = firstGroup(in: word) else {
                    next.append(word)
                    continue
                }
                found = true
                next += group.alternatives.map { group.before + $0 + group.after }
                guard next.count <= maxWords else { return nil }
            }
            guard found else { break }
            isChanged = true
            words = next
        }
        return isChanged ? words : nil
    }

    private static func firstGroup(in text: String) -> (before: String, alternatives: [String], after: String)? {
        var from = text.startIndex
        while let open = text[from...].firstIndex(of: "{") {
            let next = text.index(after: open)
            guard let close = text[next...].firstIndex(of: "}") else { return nil }
            let inner = text[next..<close]
            let isVariable = open > text.startIndex && text[text.index(before: open)] == "$"
            if !isVariable, !inner.contains("{"), let alternatives = alternatives(of: String(inner)) {
                return (String(text[..<open]), alternatives, String(text[text.index(after: close)...]))
            }
            from = isVariable ? text.index(after: close) : next
        }
        return nil
    }

    private static func alternatives(of text: String) -> [String]? {
        if text.contains(",") {
            return text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        }
        let bounds = text.split(separator: "..").map { Int($0) }
        guard bounds.count == 2, let first = bounds[0], let last = bounds[1],
            (-100_000...100_000).contains(first), (-100_000...100_000).contains(last), abs(last - first) < maxWords
        else { return nil }
        return stride(from: first, through: last, by: first <= last ? 1 : -1).map(String.init)
    }
}

/// Evaluates `[ ... ]`, `test` and `[[ ... ]]`, as far as that is possible without the pod.
struct ShellTest {
    /// Whether a text is empty in the pod; nil if that can't be determined.
    let isEmpty: (String) -> Bool?
    /// Whether a file exists in the pod; nil if that can't be determined.
    let exists: (String) -> Bool?

    /// - Parameter words: with the program's own name.
    func exitStatus(_ words: [String]) -> ShellRun.ExitStatus {
        var words = words[...]
        let isExtended = words.first == "[["
        if words.popFirst() != "test", words.last == "]" || words.last == "]]" { words = words.dropLast() }
        guard words.count < 100, !words.contains("("), !words.contains(")") else { return .undecided }
        // Three-valued logic, in which nil is unknown. "And" binds tighter than "or".
        let alternatives = words.split(whereSeparator: { $0 == "-o" || $0 == "||" }).map { part -> Bool? in
            let terms = part.split(whereSeparator: { $0 == "-a" || $0 == "&&" }).map { evaluate($0, isExtended) }
            if terms.contains(false) { return false }
            return terms.contains(nil) ? nil : true
        }
        if alternatives.contains(true) { return .success }
        return alternatives.contains(nil) ? .undecided : .failure
    }

    private func evaluate(_ words: ArraySlice<String>, _ isExtended: Bool) -> Bool? {
        guard let first = words.first else { return false }
        if first == "!", words.count > 1 { return evaluate(words.dropFirst(), isExtended).map { !$0 } }
        let last = words.last ?? ""
        switch words.count {
        case 1: return isEmpty(first).map { !$0 }
        case 2:
            switch first {
            case "-z": return isEmpty(last)
            case "-n": return isEmpty(last).map { !$0 }
            case "-e", "-f", "-r": return exists(last)
            case "-d", "-s", "-x", "-w", "-L", "-h": return exists(last) == false ? false : nil
            default: return nil
            }
        case 3: return compare(first, words[words.startIndex + 1], last, isExtended)
        default: return nil
        }
    }

    private func compare(_ left: String, _ symbol: String, _ right: String, _ isExtended: Bool) -> Bool? {
        // A variable that has a value is not equal to the empty string.
        if right.isEmpty, symbol == "=" || symbol == "==" { return isEmpty(left) }
        if right.isEmpty, symbol == "!=" { return isEmpty(left).map { !$0 } }
        guard ShellText.isKnown(left), ShellText.isKnown(right) else { return nil }
        switch symbol {
        case "=", "==", "!=":
            let isEqual = isExtended ? ShellPattern.matches(left, right) : left == right
            return isEqual.map { $0 == (symbol != "!=") }
        default:
            guard let left = Int(left), let right = Int(right) else { return nil }
            switch symbol {
            case "-eq": return left == right
            case "-ne": return left != right
            case "-lt": return left < right
            case "-le": return left <= right
            case "-gt": return left > right
            case "-ge": return left >= right
            default: return nil
            }
        }
    }
}

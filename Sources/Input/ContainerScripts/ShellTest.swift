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
        guard words.count < 100, !words.contains("("), !words.contains(")") else { return .question }
        let any = words.split(whereSeparator: { $0 == "-o" || $0 == "||" }).map { part -> Bool? in
            let all = part.split(whereSeparator: { $0 == "-a" || $0 == "&&" }).map { holds($0, isExtended) }
            if all.contains(false) { return false }
            return all.contains(nil) ? nil : true
        }
        guard any.contains(true) || !any.contains(nil) else { return .question }
        return any.contains(true) ? .success : .failure
    }

    private func holds(_ words: ArraySlice<String>, _ isExtended: Bool) -> Bool? {
        guard let first = words.first else { return false }
        if first == "!", words.count > 1 { return holds(words.dropFirst(), isExtended).map { !$0 } }
        let last = words.last ?? ""
        switch words.count {
        case 1: return isEmpty(first).map { !$0 }
        case 2:
            switch first {
            case "-z": return isEmpty(last)
            case "-n": return isEmpty(last).map { !$0 }
            case "-e", "-f", "-r": return exists(last)
            default: return nil
            }
        case 3: return compare(first, words[words.startIndex + 1], last, isExtended)
        default: return nil
        }
    }

    private func compare(_ one: String, _ mark: String, _ other: String, _ isExtended: Bool) -> Bool? {
        // A variable that has a value is not equal to the empty string.
        if other.isEmpty, mark == "=" || mark == "==" { return isEmpty(one) }
        if other.isEmpty, mark == "!=" { return isEmpty(one).map { !$0 } }
        guard ShellText.isKnown(one), ShellText.isKnown(other) else { return nil }
        switch mark {
        case "=", "==", "!=":
            let isEqual = isExtended ? ShellPattern.matches(one, other) : one == other
            return isEqual.map { $0 == (mark != "!=") }
        default:
            guard let one = Int(one), let other = Int(other) else { return nil }
            switch mark {
            case "-eq": return one == other
            case "-ne": return one != other
            case "-lt": return one < other
            case "-le": return one <= other
            case "-gt": return one > other
            case "-ge": return one >= other
            default: return nil
            }
        }
    }
}

/// Stray lines in a file that was copied from a terminal, a chat or a web page: prompts, code fences, headings and
/// tables above the first line, and kubectl's warnings.
package struct PastedLines {
    /// The replacement of each stray line, by zero-based index: empty, or a document separator.
    private(set) var replacements: [Int: String] = [:]
    private let lines: [Substring]
    /// The indices of the unindented lines. The output of kubectl has very few.
    private let unindented: [Int]

    init(_ lines: [Substring]) {
        self.lines = lines
        unindented = TextBytes.unindentedIndices(of: lines)
        // Fences come first, because that pass takes every replaced line for a fence.
        removeFences()
        for index in unindented where replacements[index] == nil {
            let line = lines[index]
            if Self.isPrompt(line) || Self.isHorizontalRule(line) {
                replacements[index] = "---"
            } else if Self.isMessage(line) {
                replacements[index] = ""
            }
        }
        removeHeadings()
        removeTrailer()
        separateListings()
    }

    /// kubectl listings appended to one file (`>>`) have no `---` between them. The last line of the previous listing
    /// carries no information, so the separator replaces it.
    private mutating func separateListings() {
        var isInListing = false
        for index in unindented {
            if replacements[index] == "---" || lines[index].hasPrefix("---") { isInListing = false }
            guard lines[index].hasPrefix("apiVersion:") else { continue }
            if isInListing, let last = lines[..<index].lastIndex(where: { !$0.isBlank }),
                ["resourceVersion: \"\"", "selfLink: \"\"", "metadata: {}"].contains(lines[last].trimmed)
            {
                replacements[last] = "---"
            }
            isInListing = true
        }
    }

    /// The replacement for the line with this one-based number; nil if the line is kept.
    func edit(_ line: Substring, _ number: Int) -> EditedLine? {
        guard let replacement = replacements[number - 1] else { return nil }
        var edited = EditedLine(line)
        edited.replace(edited.codePoints.indices, by: replacement)
        return edited
    }

    /// Whether a line is unindented. YAML structure may be, but the content of a scalar is not.
    private func isUnindented(_ line: Substring) -> Bool {
        guard let first = line.utf8.first else { return false }
        return !first.isSpaceOrTab
    }

    // MARK: Fences

    /// Text outside the code fences is prose about the files.
    private mutating func removeFences() {
        let fences = unindented.filter { index in
            let first = lines[index].utf8.first
            guard first == UInt8(ascii: "`") || first == UInt8(ascii: "~") else { return false }
            return lines[index].hasPrefix("```") || lines[index].hasPrefix("~~~")
        }
        for fence in fences { replacements[fence] = "---" }
        guard fences.count > 1, fences.count % 2 == 0 else { return }
        var isInsideFence = false
        for index in lines.indices {
            if replacements[index] != nil {
                isInsideFence.toggle()
            } else if !isInsideFence, !lines[index].isEmpty {
                replacements[index] = ""
            }
        }
    }

    // MARK: Prompts and messages

    private static let commands: Set<String> = [
        "kubectl", "oc", "k", "k3s", "microk8s", "minikube", "helm", "kustomize", "cat", "less", "more", "type", "bat",
        "sudo", "docker", "podman", "ssh", "vi", "vim", "nano", "redis-cli", "Get-Content",
    ]

    /// `$ kubectl get sts -o yaml`, with or without a name before the prompt character.
    package static func isPrompt(_ line: Substring) -> Bool {
        // A comment may show a command.
        if line.hasPrefix("#") { return false }
        let words = line.split(separator: " ", maxSplits: 4, omittingEmptySubsequences: true)
        guard let promptIndex = words.prefix(3).firstIndex(where: endsPrompt), promptIndex + 1 < words.count,
            !words[..<promptIndex].contains(where: { $0.hasSuffix(":") })
        else { return false }
        // `ops@bastion:~$ exit`
        let isUserAtHost = words[promptIndex].contains("@") && words[promptIndex].count > 2
        return commands.contains(String(words[promptIndex + 1])) || isUserAtHost
    }

    /// More hyphens than YAML's three.
    private static func isHorizontalRule(_ line: Substring) -> Bool {
        line.utf8.first == .hyphen && line.hasPrefix("----") && line.utf8.allSatisfy { $0 == .hyphen || $0 == .space }
    }

    private static func endsPrompt(_ word: Substring) -> Bool { word.last.map { "$#%>❯➜".contains($0) } ?? false }

    /// Whether a line is one of kubectl's messages, and not part of an object.
    private static func isMessage(_ line: Substring) -> Bool {
        let prefixes = [
            "Warning: ", "Error from server", "error: ", "WARNING: Kubernetes configuration file", "walk.go:",
            "+ kubectl ", "+ helm ",
        ]
        if prefixes.contains(where: line.hasPrefix) { return true }
        // klog: W1221 10:15:00.123456   12345 warnings.go:70] ...
        let bytes = Array(line.utf8.prefix(8))
        return bytes.count == 8 && "WEIF".utf8.contains(bytes[0]) && bytes[1..<5].allSatisfy(\.isDigit)
            && bytes[5] == .space && line.contains("] ")
    }

    // MARK: Above and below

    /// Removes headings, tables and commands above the first line that could begin YAML, if there is one.
    private mutating func removeHeadings() {
        var headingIndices: [Int] = []
        for (index, line) in lines.enumerated() where replacements[index] == nil {
            if line.isBlank || line.hasPrefix("#") { continue }
            guard isUnindented(line), isHeading(line, at: index) else {
                for heading in headingIndices { replacements[heading] = "" }
                return
            }
            headingIndices.append(index)
        }
    }

    /// Whether an unindented line is prose or decoration, rather than the start of YAML.
    private func isHeading(_ line: Substring, at index: Int) -> Bool {
        guard let first = line.unicodeScalars.first else { return false }
        guard first.properties.isAlphabetic || first.properties.numericType != nil else {
            return "=*(>$/\\~".unicodeScalars.contains(first)
        }
        guard let colon = Self.endOfKey(line) else { return true }
        let key = line[..<colon].trimmed
        if ["apiversion", "kind", "metadata", "spec"].contains(Spelling.plain(String(key))) { return false }
        if key.contains(" ") { return true }
        // A file name followed by a colon, with nothing indented under it.
        let next = lines[(index + 1)...].first { !$0.isBlank }
        return key.contains(".") && line.index(after: colon) == line.endIndex && next.map(isUnindented) ?? false
    }

    /// The first colon with a space or nothing after it.
    private static func endOfKey(_ line: Substring) -> Substring.Index? {
        line.indices.first { index in
            guard line[index] == ":" else { return false }
            let next = line.index(after: index)
            return next == line.endIndex || line[next].isWhitespace
        }
    }

    /// Removes Helm's notes and a trailing shell prompt.
    private mutating func removeTrailer() {
        // helm prints its notes below the manifests.
        if let notes = unindented.first(where: { lines[$0] == "NOTES:" }) {
            for index in notes..<lines.count { replacements[index] = "" }
        }
        guard let last = lines.lastIndex(where: { !$0.isBlank }), last > 0, isUnindented(lines[last]) else { return }
        let line = lines[last].trimmed
        let looksLikePrompt = line.contains("@") || line.hasPrefix("PS ") || line.count == 1
        if looksLikePrompt, Self.endsPrompt(line[...]), Self.endOfKey(line[...]) == nil { replacements[last] = "" }
    }
}

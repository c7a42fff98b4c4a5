/// Turns the parser's errors into diagnostics.
enum YAMLDiagnostics {
    static func diagnostic(of problem: YAMLProblem, in file: EditedText) -> Diagnostic {
        let location = problem.location
        func fault(_ what: String, _ why: String, _ instead: String) -> Diagnostic {
            Diagnostic(at: location, what, why, instead: instead)
        }
        func tooLarge(_ what: String) -> Diagnostic {
            fault(what, "that exceeds the limit for input files", "keep only the objects that Redis needs")
        }
        switch problem.cause {
        case .syntax(let phrase, let line): return syntax(phrase, at: location, line: line, in: file)
        case .invalidCharacter(let byte):
            return Diagnostic(
                at: SourceFile.location(ofByte: byte, in: file.text.utf8, path: file.path),
                "text that is not YAML", "it has a character that YAML doesn't allow",
                instead: "delete the character, or quote it as an escape")
        case .memory: return fault("too large", "memory ran out", "split the file")
        case .alias:
            return fault(
                "not YAML", "an alias refers to an anchor that is not defined",
                "mark the value with &name before *name uses it, or quote the text")
        case .duplicate(let key):
            let isOfObjects = ["apiVersion", "kind", "metadata"].contains(key)
            return fault(
                "the key \"\(YAMLNode.shortened(key))\" appears twice in one mapping", "keys must be unique",
                isOfObjects ? "write --- above it where another object begins, or delete one" : "delete or rename one")
        case .key:
            return fault(
                "a key that is a list or a mapping", "keys must be plain names",
                "write a name as the key; for a template ({{ ... }}), use the output of helm template")
        case .merge:
            return fault(
                "something other than a mapping under <<", "only mappings can be merged",
                "write <<: *name, where &name marks a mapping")
        // The tag is not quoted, because it may be a password that begins with an exclamation mark.
        case .tag:
            return fault(
                "a tag that is not supported", "YAML takes a word that begins with ! for a tag",
                "quote the text, or write the value without a tag")
        case .depth: return tooLarge("nesting deeper than \(YAMLReader.depthLimit) levels")
        case .values: return tooLarge("more than \(YAMLReader.nodeLimit) values after expanding aliases")
        case .documents: return tooLarge("more than \(YAMLReader.documentLimit) documents")
        }
    }

    private static func syntax(_ problem: String, at location: InputLocation, line: Int, in file: EditedText)
        -> Diagnostic
    {
        if let column = tabColumn(ofLine: line, in: file) {
            return Diagnostic(
                at: file.location(line: line, column: column), "a tab in the indentation",
                "YAML must be indented with spaces", instead: "replace the tab with spaces")
        }
        let explanation = explanation(for: problem)
        if missing.contains(where: problem.contains), let end = end(of: file), line >= end {
            return Diagnostic(
                at: file.location(line: end, column: 1), "not YAML", "\(explanation.why), and the text ends here",
                instead: "\(explanation.instead); or copy the whole text, if it was cut off")
        }
        return Diagnostic(at: location, "not YAML", explanation.why, instead: explanation.instead)
    }

    /// The parser's messages for a missing token.
    private static let missing = [
        "could not find expected ':'", "unexpected end of stream", "',' or '}'", "',' or ']'",
    ]

    /// The last non-blank line, one-based. The parser notices a missing part there or after it.
    private static func end(of file: EditedText) -> Int? {
        file.text.split(separator: "\n", omittingEmptySubsequences: false).lastIndex { !$0.isBlank }.map { $0 + 1 }
    }

    /// The column of a tab in the leading white space of the line where the parser gave up.
    private static func tabColumn(ofLine line: Int, in file: EditedText) -> Int? {
        let lines = file.text.split(separator: "\n", maxSplits: line, omittingEmptySubsequences: false)
        guard line >= 1, line <= lines.count else { return nil }
        let indentation = lines[line - 1].prefix { $0 == " " || $0 == "\t" }
        guard let tab = indentation.firstIndex(of: "\t") else { return nil }
        return indentation.distance(from: indentation.startIndex, to: tab) + 1
    }

    /// Translates the parser's message into a cause and a remedy.
    private static func explanation(for problem: String) -> (why: String, instead: String) {
        let known = table.first { problem.contains($0.parserMessage) }
        return known.map { ($0.why, $0.instead) }
            ?? ("the syntax is invalid here", "close the bracket or quote, fix the indentation, or quote the text")
    }

    private static let table: [(parserMessage: String, why: String, instead: String)] = [
        (
            "mapping values are not allowed", "a second key, or a colon, appears where the value should end",
            "put the key on its own line, or quote a text that has a colon in it"
        ),
        ("nesting level", "the nesting is too deep", "write a document with less nesting"),
        (
            "<block end>", "the line doesn't continue any block above it",
            "indent the line like its neighbours, or close the quote or bracket above it"
        ),
        (
            "block collections are not allowed", "a list or a mapping can't begin here",
            "begin it on a line of its own, indented with spaces"
        ),
        (
            "block sequence entries are not allowed", "a list item can't begin here",
            "begin the list on a line of its own, indented with spaces"
        ),
        ("mapping keys are not allowed", "a key is not allowed here", "put the key on a line of its own"),
        ("',' or '}'", "a mapping in braces is missing a comma, or is not closed", "add the comma or the }"),
        ("',' or ']'", "a list in brackets is missing a comma, or is not closed", "add the comma or the ]"),
        (
            "unknown escape character", "a backslash in double quotes begins an escape that YAML doesn't have",
            "double the backslash, or use single quotes"
        ),
        (
            "did not find expected hexdecimal number", "an escape in double quotes lacks its hexadecimal digits",
            "write them all, or use single quotes"
        ),
        ("cannot start any token", "no value begins with this character", "quote the text"),
        ("unexpected end of stream", "a quote is not closed", "close it"),
        ("document indicator", "a quote is not closed before the next document", "close it"),
        ("document start", "a second document begins without a line of three dashes", "write --- above it"),
        ("could not find expected ':'", "a key has no colon after it", "write key: value"),
        ("tag", "a tag is incomplete or undefined", "write the value without a tag"),
        ("YAML document", "the document requires an unsupported YAML version", "leave out the %YAML line"),
        ("directive", "a line that begins with % is not a YAML directive", "quote the text"),
        (
            "anchor", "an anchor or alias has no name, or a value has two",
            "write &name or *name once, or quote the text"
        ),
        (
            "expected comment or line break", "there is text after the indicator of a block scalar",
            "begin the text on the next line"
        ),
        ("indentation indicator", "a block scalar has an invalid indentation indicator", "leave the number out"),
    ]
}

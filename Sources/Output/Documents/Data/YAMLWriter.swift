package import JSON

/// Writes a document as YAML: block style, with texts in double quotes, which YAML shares with JSON.
package struct YAMLWriter {
    private let output: any TextOutput

    package init(output: any TextOutput) { self.output = output }

    package func write(_ document: JSONValue) {
        if isInline(document) {
            output.write(JSONWriter.compact(document) + "\n")
        } else {
            writeBlock(document, level: 0)
        }
    }

    private func isInline(_ document: JSONValue) -> Bool {
        switch document {
        case .null, .boolean, .number, .text: true
        case .list(let elements): elements.allSatisfy(\.isScalar)
        case .object(let members): members.isEmpty
        case .rows(let count, _): count == 0
        }
    }

    /// The lines of an object or a list at a level.
    private func writeBlock(_ document: JSONValue, level: Int) {
        let indentation = String(repeating: "  ", count: level)
        switch document {
        case .object(let entries):
            for entry in entries {
                output.write(indentation + key(entry.name) + ":")
                writeValue(entry.value, level: level + 1)
            }
        case .list(let elements):
            for element in elements { writeElement(element, level: level) }
        case .rows(let count, let row):
            for index in 0..<count { output.write("\(indentation)- \(JSONWriter.compact(row(index)))\n") }
        case .null, .boolean, .number, .text:
            output.write(indentation + JSONWriter.compact(document) + "\n")
        }
    }

    private func writeValue(_ document: JSONValue, level: Int) {
        if isInline(document) {
            output.write(" " + JSONWriter.compact(document) + "\n")
        } else {
            output.write("\n")
            writeBlock(document, level: level)
        }
    }

    /// An element's dash is on its own line, and its content follows one level deeper.
    private func writeElement(_ element: JSONValue, level: Int) {
        output.write(String(repeating: "  ", count: level) + "-")
        writeValue(element, level: level + 1)
    }

    /// A key is unquoted only if every YAML reader parses it as a string.
    private func key(_ key: String) -> String {
        let isPlain =
            key.first?.isLetter == true && key.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        let isWord = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"].contains(key.lowercased())
        return isPlain && !isWord ? key : JSONWriter.quoted(key)
    }
}

/// Normalises the text of a saved or pasted YAML or JSON file to the characters that the parser expects.
enum YAMLText {
    static func of(_ file: SourceFile) -> (text: EditedText, replacements: [LookalikeCharacters.Replacement]) {
        var text = EditedText(file)
        let pasted = PastedLines(file.lines)
        if !pasted.replacements.isEmpty { text.edit(pasted.edit) }
        var lookalikes = LookalikeCharacters()
        if LookalikeCharacters.mayBe(in: text.text) {
            var scalars = BlockScalars()
            text.edit { line, number in
                lookalikes.edit(line, number, isText: scalars.holds(line, indentation: line.indentation))
            }
        }
        if JSONLines.isJSON(text.text), !TextBytes.isPlainJSON(text.text) {
            var json = JSONLines()
            text.edit { line, _ in json.edit(line) }
        }
        if SurrogatePairs.mayBe(in: text.text) {
            var scalars = BlockScalars()
            text.edit { line, _ in
                scalars.holds(line, indentation: line.indentation) ? nil : SurrogatePairs.edit(line)
            }
        }
        return (text, lookalikes.replacements)
    }

    /// One version of a tab-indented text for each common tab width; empty if no line is indented with tabs.
    static func withoutTabs(_ text: EditedText) -> [EditedText] {
        guard TextBytes.has(.tab, in: text.text) else { return [] }
        return TabStops.widths.map { width in
            var spaced = text
            var stops = TabStops(width: width)
            spaced.edit { line, _ in stops.edit(line) }
            return spaced
        }
    }
}

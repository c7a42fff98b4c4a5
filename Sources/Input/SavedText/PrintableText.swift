/// Texts from files, made safe to print: a file must not be able to move a terminal's cursor, change its title or turn
/// the direction of writing.
package enum PrintableText {
    /// As one line: line breaks and tabs become spaces, and other terminal control characters become U+FFFD.
    package static func line(of text: String) -> String { replacingControls(in: text, lineBreak: " ") }

    /// The same, but keeps line breaks.
    package static func lines(of text: String) -> String { replacingControls(in: text, lineBreak: "\n") }

    private static func replacingControls(in text: String, lineBreak: Unicode.Scalar) -> String {
        guard text.unicodeScalars.contains(where: isControl) else { return text }
        var printable = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            if scalar == "\n" {
                printable.append(lineBreak)
            } else if scalar == "\t" || scalar == "\r" {
                printable.append(" ")
            } else {
                printable.append(isControl(scalar) ? "\u{FFFD}" : scalar)
            }
        }
        return String(printable)
    }

    /// Unicode control characters, line separators, bidirectional marks, and invisible characters that would make two
    /// words look the same.
    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "\u{2028}", "\u{2029}", "\u{202A}"..."\u{202E}", "\u{2066}"..."\u{2069}", "\u{200B}", "\u{FEFF}": true
        default: scalar.properties.generalCategory == .control
        }
    }
}

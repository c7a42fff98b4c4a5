/// How words are represented while a script is traced. Known text is stored as it is. Text that only the pod knows
/// keeps its source form, starting with a dollar: `$POD_IP`, `$(hostname -i)`.
///
/// A character that has lost its special meaning, such as a dollar in single quotes or a space inside an unknown value,
/// is moved to Unicode's private use area, at `base` plus its code.
package enum ShellText {
    private static let base: UInt32 = 0xF0000
    /// Precedes an expansion in double quotes, which stays one word.
    static let quoted: Unicode.Scalar = "\u{F0022}"

    /// The private-use stand-in for an ASCII character.
    static func inert(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
        Unicode.Scalar(base + min(scalar.value, 0x7F)) ?? scalar
    }

    /// Every such private-use character begins with this byte in UTF-8.
    private static func isMarked(_ text: String) -> Bool { text.utf8.contains(0xF3) }

    /// The word as a program receives it.
    package static func plain(_ text: String) -> String {
        guard isMarked(text) else { return text }
        var plain = String.UnicodeScalarView()
        for scalar in text.unicodeScalars where scalar != quoted {
            let isInert = scalar.value & 0xFFF80 == base
            plain.append(isInert ? Unicode.Scalar(UInt8(scalar.value & 0x7F)) : scalar)
        }
        return String(plain)
    }

    /// Protects a text from further shell expansion.
    package static func literal(_ text: String) -> String {
        guard !isKnown(text) else { return text }
        return String(
            String.UnicodeScalarView(text.unicodeScalars.map { $0 == "$" || $0 == "`" ? inert($0) : $0 }))
    }

    /// Represents a value that is known only inside the pod, as one word.
    static func unknown(_ text: String) -> String {
        var word = String.UnicodeScalarView()
        for scalar in text.unicodeScalars where scalar != quoted {
            word.append(scalar == " " || scalar == "\n" || scalar == "\t" ? inert(scalar) : scalar)
        }
        return String(word)
    }

    /// Whether the text has no expansions left to evaluate in the pod.
    package static func isKnown(_ text: some StringProtocol) -> Bool {
        !text.utf8.contains { $0 == UInt8(ascii: "$") || $0 == UInt8(ascii: "`") }
    }

    /// The variable or command name at the start of `$NAME`, `"${NAME}.redis"` or `$(NAME -i)`.
    package static func name(in text: String) -> String {
        let rest = text.drop { "\"'${(".contains($0) }
        return String(rest.prefix { $0.utf8.allSatisfy(ShellScript.isNameByte) })
    }

    /// Splits a text at the separators.
    package static func split(_ text: String, at separators: String = " \t\n") -> [String] {
        let separators = Array(separators.unicodeScalars)
        return text.unicodeScalars.split { separators.contains($0) }.map { String(String.UnicodeScalarView($0)) }
    }
}

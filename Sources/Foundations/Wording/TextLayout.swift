extension Phrase {
    /// The duration of a restart or drain, given in ns; rounded, because tenths of a second don't matter for planning.
    package static func workingTime(_ time: Double) -> String {
        guard time.isFinite else { return "no end" }
        return time < 120e9 ? "\(Digits.fixed(time / 1e9, 0)) s" : "\(Digits.shortest(time / 60e9, 1)) min"
    }

    /// Wraps words to lines of at most `width` characters, after `indent` spaces.
    ///
    /// - Parameter hanging: the extra indentation of the second and later lines. It applies only if `indent` is not 0.
    package static func wrapped(_ text: String, width: Int = 110, indent: Int = 0, hanging: Int = 2) -> [String] {
        lines(of: text, width: width).enumerated().map { index, line in
            String(repeating: " ", count: indent + (index > 0 && indent > 0 ? hanging : 0)) + line
        }
    }
}

extension String {
    package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
    package var lowercasedFirst: String { prefix(1).lowercased() + dropFirst() }

    package var withoutTrailingBlanks: String {
        var text = self
        while text.last == " " { text.removeLast() }
        return text
    }
}

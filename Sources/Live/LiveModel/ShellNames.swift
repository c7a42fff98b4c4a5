/// Finds the names of variables in scripts, without following them.
enum ShellNames {
    /// The names in `$NAME`, `${NAME}` and `$(NAME)`.
    static func referenced(in text: String) -> [String] {
        text.unicodeScalars.split(separator: "$", omittingEmptySubsequences: false).dropFirst().map { rest in
            String(rest.drop { "{(#!".unicodeScalars.contains($0) }.prefix(while: isOfName))
        }.filter { !$0.isEmpty }
    }

    /// The names in `NAME=`.
    static func assigned(in text: String) -> [String] {
        text.unicodeScalars.split(separator: "=", omittingEmptySubsequences: false).dropLast().map { before in
            String(String.UnicodeScalarView(before.reversed().prefix(while: isOfName).reversed()))
        }.filter { !$0.isEmpty }
    }

    static func isOfName(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "a"..."z", "A"..."Z", "0"..."9", "_": true
        default: false
        }
    }
}

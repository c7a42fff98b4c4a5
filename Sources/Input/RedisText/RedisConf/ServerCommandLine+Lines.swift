package import ContainerScripts
package import RedisCluster
import SystemModel

extension ServerCommandLine {
    /// The lines that a server appends to its redis.conf for the options (server.c, main). Each word that begins with
    /// two dashes starts a line, and other words are quoted and appended to it. A name and its value may therefore be
    /// one word.
    ///
    /// - Parameter hasFile: whether the options follow a configuration file. A single dash that comes first or last
    ///   means standard input.
    package static func lines(of options: [String], hasFile: Bool, for server: ServerVersion) -> [String] {
        let takesAnyValue = Engine.nearest(to: server).rules.optionsTakeDashes
        var lines: [String] = []
        var awaitsValue = false
        for (index, option) in options.enumerated() {
            let isLast = index == options.count - 1
            if option == "-", isLast || index == 0 && !hasFile { continue }
            guard option.hasPrefix("--"), !awaitsValue else {
                if lines.isEmpty { lines.append("") }
                lines[lines.count - 1] += quoted(option) + " "
                awaitsValue = false
                continue
            }
            lines.append(option.dropFirst(2) + " ")
            guard takesAnyValue, RedisConfText.words(of: option)?.count == 1 else { continue }
            // An empty list of save points leaves nothing after the option's name.
            let name = option.lowercased()
            if name == "--save", isLast || options[index + 1].hasPrefix("--") { lines[lines.count - 1] += "\"\"" }
            awaitsValue = !["--save", "--sentinel"].contains(name)
        }
        return lines.flatMap { $0.split(whereSeparator: \.isNewline).map(String.init) }
    }

    /// Quotes a word as sdscatrepr does (sds.c), except that non-ASCII letters are not escaped, which is equivalent.
    private static func quoted(_ word: String) -> String {
        var text = "\""
        for scalar in word.unicodeScalars {
            switch scalar {
            case "\\", "\"": text += "\\\(scalar)"
            case "\n": text += "\\n"
            case "\r": text += "\\r"
            case "\t": text += "\\t"
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text + "\""
    }
}

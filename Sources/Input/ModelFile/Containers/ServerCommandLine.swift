import ContainerScripts
import RedisCluster
import SystemModel

extension ServerCommandLine {
    /// The lines that a server appends to its redis.conf for the options (server.c, main): each word that begins with
    /// two dashes begins a line, and all others are quoted and follow on it. So a name and its value may be one word.
    ///
    /// - Parameter hasFile: they follow a configuration file. A single dash that comes first or last means the standard
    ///   input.
    static func lines(of options: [String], hasFile: Bool, for server: ServerVersion) -> [String] {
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
            // A list of save points that is empty leaves nothing after its name.
            let name = option.lowercased()
            if name == "--save", isLast || options[index + 1].hasPrefix("--") { lines[lines.count - 1] += "\"\"" }
            awaitsValue = !["--save", "--sentinel"].contains(name)
        }
        return lines.flatMap { $0.split(whereSeparator: \.isNewline).map(String.init) }
    }

    /// As sdscatrepr writes it (sds.c), but for letters beyond ASCII, which come to the same.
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

import ContainerScripts
import RedisCluster
import SavedText

/// The directives of a server that are not simulated, in order, including those whose values only the pod knows.
struct ServerSettings {
    struct Line {
        /// The directive's newest name.
        let name: String
        /// In the representation of `ShellText`.
        let arguments: [String]
        let location: InputLocation

        var value: String { arguments.joined(separator: " ") }
        var isKnown: Bool { ShellText.isKnown(value) && !value.contains("{{") }
    }

    private(set) var lines: [Line] = []

    mutating func add(_ name: String, _ arguments: [String], at location: InputLocation) {
        lines.append(Line(name: RedisDirective.named(name)?.name ?? name, arguments: arguments, location: location))
    }

    func all(_ name: String) -> [Line] { lines.filter { $0.name == name } }

    /// The last line of a directive; nil if there is none, or if its value is empty.
    subscript(name: String) -> Line? { lines.last { $0.name == name }.flatMap { $0.value.isEmpty ? nil : $0 } }

    func isOn(_ name: String) -> Bool { self[name]?.value.lowercased() == "yes" }

    /// Nil if it is unknown or 0, which means unset.
    func port(_ name: String) -> Int? { self[name].flatMap { Int($0.value) }.flatMap { $0 > 0 ? $0 : nil } }
}

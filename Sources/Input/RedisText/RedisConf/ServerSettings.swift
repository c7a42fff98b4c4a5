import ContainerScripts
import RedisCluster
package import SavedText

/// The directives of a server that are not simulated, in order, including those whose values only the pod knows.
package struct ServerSettings {
    package struct Line {
        /// The directive's newest name.
        package let name: String
        /// In the representation of `ShellText`.
        package let arguments: [String]
        package let location: InputLocation

        package var value: String { arguments.joined(separator: " ") }
        package var isKnown: Bool { ShellText.isKnown(value) && !value.contains("{{") }
    }

    package private(set) var lines: [Line] = []

    package mutating func add(_ name: String, _ arguments: [String], at location: InputLocation) {
        lines.append(Line(name: RedisDirective.named(name)?.name ?? name, arguments: arguments, location: location))
    }

    package func all(_ name: String) -> [Line] { lines.filter { $0.name == name } }

    /// The last line of a directive; nil if there is none, or if its value is empty.
    package subscript(name: String) -> Line? { lines.last { $0.name == name }.flatMap { $0.value.isEmpty ? nil : $0 } }

    package func isOn(_ name: String) -> Bool { self[name]?.value.lowercased() == "yes" }

    /// Nil if it is unknown or 0, which means unset.
    package func port(_ name: String) -> Int? { self[name].flatMap { Int($0.value) }.flatMap { $0 > 0 ? $0 : nil } }
}

/// An encoded request, which can be sent many times. It prints only its first word, because the rest may contain a
/// password.
package struct RESPCommand: Sendable, CustomStringConvertible, CustomReflectable {
    package let name: String
    package let bytes: [UInt8]

    package init(_ arguments: [String]) {
        name = arguments.first ?? ""
        var bytes: [UInt8] = []
        RESPEncoder.append(arguments, to: &bytes)
        self.bytes = bytes
    }

    package init(_ arguments: String...) { self.init(arguments) }

    package var description: String { name }
    package var customMirror: Mirror { Mirror(self, children: ["name": name]) }
}

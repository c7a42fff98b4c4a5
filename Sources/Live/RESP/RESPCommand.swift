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

    /// For arguments that need not be UTF-8, such as keys.
    package init(binary arguments: [[UInt8]]) {
        name = String(decoding: arguments.first ?? [], as: UTF8.self)
        var bytes = Array("*\(arguments.count)\r\n".utf8)
        for argument in arguments { bytes += Array("$\(argument.count)\r\n".utf8) + argument + [0x0D, 0x0A] }
        self.bytes = bytes
    }

    package init(_ arguments: String...) { self.init(arguments) }

    package var description: String { name }
    package var customMirror: Mirror { Mirror(self, children: ["name": name]) }
}

package import RESP

/// The position of each command's first key, according to the server's COMMAND reply.
package struct CommandKeys: Sendable {
    enum KeyPosition: Equatable {
        case at(Int)
        /// The preceding word gives the number of keys.
        case counted(Int)
        /// The key follows the word STREAMS.
        case afterStreams
    }

    private var keyPositions: [String: KeyPosition] = [:]

    /// Commands for which COMMAND does not give the key position.
    private static let others: [(names: String, position: KeyPosition)] = [
        ("eval evalsha eval_ro evalsha_ro fcall fcall_ro blmpop bzmpop", .counted(3)),
        ("lmpop zmpop sintercard zunion zinter zdiff zintercard", .counted(2)),
        ("xread xreadgroup", .afterStreams),
    ]

    /// - Parameter reply: the COMMAND reply, with each command's name, arity, flags, first key and more.
    package init(_ reply: RESPValue) {
        for command in reply.elements ?? [] {
            guard let fields = command.elements, fields.count > 3, let name = fields[0].text,
                let first = fields[3].integer, first > 0
            else { continue }
            keyPositions[name.lowercased()] = .at(Int(first))
        }
        for (names, keyPosition) in CommandKeys.others {
            for name in names.split(separator: " ") { keyPositions[String(name)] = keyPosition }
        }
    }

    /// Nil for commands without keys.
    func keyPosition(of name: String) -> KeyPosition? { keyPositions[name] }
}

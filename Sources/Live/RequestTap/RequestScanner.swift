/// Scans what a client sends, and finds each command's name and the slot of its key: arrays of bulk strings, or lines.
/// It holds nothing back and leaves validation to the server.
struct RequestScanner {
    struct Request: Equatable {
        /// The slot of its first key; nil if it has no key.
        var slot: Int?
        var kind = Kind.plain
    }

    enum Kind: Equatable {
        case plain
        /// The answer may name servers.
        case aboutServers
        /// After this command, replies no longer pair up with requests.
        case endsPairing
    }

    private let keys: CommandKeys
    /// The relevant part of the current line.
    private var line: [UInt8] = []
    /// Arguments still missing from the current command, and the index of the next.
    private var missing = 0
    private var position = 0
    /// Bytes still missing from the current argument, including its line end.
    private var rest = 0
    private var isKept = false
    private var argument: [UInt8] = []
    private var name = ""
    private var keyPosition: CommandKeys.KeyPosition?
    /// The next word is the key.
    private var isAfterStreams = false
    private var request = Request()

    /// Longer keys get no slot here, and longer lines are truncated.
    private static let longest = 1 << 16
    /// No server accepts a longer argument, whatever length a program claims.
    private static let maxBytes = 1 << 40

    init(_ keys: CommandKeys) { self.keys = keys }

    mutating func read(_ bytes: UnsafeRawBufferPointer, _ found: (Request) -> Void) {
        var index = 0
        while index < bytes.count {
            if rest > 0 {
                let end = index + min(rest, bytes.count - index)
                if isKept { argument.append(contentsOf: bytes[index..<end]) }
                rest -= end - index
                index = end
                if rest == 0 { endArgument(found) }
            } else {
                let byte = bytes[index]
                index += 1
                if byte == UInt8(ascii: "\n") {
                    endLine(found)
                } else if line.count < RequestScanner.longest {
                    line.append(byte)
                }
            }
        }
    }

    private mutating func endLine(_ found: (Request) -> Void) {
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        let text = line
        line.removeAll(keepingCapacity: true)
        let number = Int(String(decoding: text.dropFirst(), as: UTF8.self))
        if missing > 0 {
            rest = min(max(0, number ?? 0), RequestScanner.maxBytes) + 2
            isKept = rest < RequestScanner.longest && concerns(position)
        } else if text.first == UInt8(ascii: "*") {
            missing = max(0, number ?? 0)
            position = 0
            request = Request()
        } else if !text.isEmpty {
            request = Request()
            let arguments = text.split(whereSeparator: { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") })
            for (position, word) in arguments.enumerated() where position == 0 || concerns(position) {
                take(word, position)
            }
            if !arguments.isEmpty { found(request) }
        }
    }

    private func concerns(_ position: Int) -> Bool {
        if position == 0 || position == 1 && name == "client" { return true }
        return switch keyPosition {
        case .at(let key): position == key
        case .counted(let key): position == key || position == key - 1
        case .afterStreams: request.slot == nil
        case nil: false
        }
    }

    private mutating func endArgument(_ found: (Request) -> Void) {
        if isKept { take(argument.dropLast(2), position) }
        argument.removeAll(keepingCapacity: argument.count < RequestScanner.longest)
        isKept = false
        position += 1
        missing -= 1
        if missing == 0 { found(request) }
    }

    private mutating func take(_ word: ArraySlice<UInt8>, _ position: Int) {
        guard position == 0 else { return takeArgument(word, position) }
        name = lowercase(word)
        keyPosition = keys.keyPosition(of: name)
        isAfterStreams = false
        switch name {
        case "cluster", "info", "role": request.kind = .aboutServers
        case "subscribe", "psubscribe", "ssubscribe", "monitor", "sync", "psync": request.kind = .endsPairing
        default: break
        }
    }

    private mutating func takeArgument(_ word: ArraySlice<UInt8>, _ position: Int) {
        switch keyPosition {
        case .at: request.slot = KeySlot.slot(of: word)
        case .counted(let key) where position == key - 1:
            // A script without keys: the remaining words are arguments.
            if word.elementsEqual([UInt8(ascii: "0")]) { keyPosition = nil }
        case .counted: request.slot = KeySlot.slot(of: word)
        case .afterStreams where isAfterStreams: request.slot = KeySlot.slot(of: word)
        case .afterStreams: isAfterStreams = lowercase(word) == "streams"
        case nil: if lowercase(word) == "reply" { request.kind = .endsPairing }
        }
    }

    private func lowercase(_ word: ArraySlice<UInt8>) -> String {
        word.count > 16 ? "" : String(decoding: word, as: UTF8.self).lowercased()
    }
}

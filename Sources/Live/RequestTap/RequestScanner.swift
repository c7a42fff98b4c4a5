import RESP

/// Scans what a client sends, and finds each command's name and the slot of its key. A command is an array of bulk
/// strings, or an inline command on one line. Validation is left to the server.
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
    /// The current line, up to `maxKeptBytes`.
    private var line: [UInt8] = []
    /// The number of words that are still missing from the current command; 0 between commands.
    private var missingArguments = 0
    /// The index of the current word in its command. The command's name is word 0.
    private var position = 0
    /// Bytes still missing from the current argument, including its line end.
    private var missingBytes = 0
    /// Whether the current argument is collected in `argument`. Irrelevant ones are skipped.
    private var isKept = false
    private var argument: [UInt8] = []
    private var commandName = ""
    /// Where the current command has its first key; nil if it has none.
    private var keyPosition: CommandKeys.KeyPosition?
    /// The previous word was STREAMS, as in XREAD, so the next one is the key.
    private var isAfterStreams = false
    private var request = Request()

    /// Longer keys get no slot here, and longer lines are truncated.
    private static let maxKeptBytes = 1 << 16
    /// No server accepts a longer argument, whatever length a program claims.
    private static let maxBytes = 1 << 40

    init(_ keys: CommandKeys) { self.keys = keys }

    /// Scans the next chunk of the stream, and calls `onRequest` for each command that ends in it.
    mutating func read(_ bytes: UnsafeRawBufferPointer, _ onRequest: (Request) -> Void) {
        var index = 0
        while index < bytes.count {
            if missingBytes > 0 {
                let end = index + min(missingBytes, bytes.count - index)
                if isKept { argument.append(contentsOf: bytes[index..<end]) }
                missingBytes -= end - index
                index = end
                if missingBytes == 0 { endArgument(onRequest) }
            } else {
                let byte = bytes[index]
                index += 1
                if byte == UInt8(ascii: "\n") {
                    endLine(onRequest)
                } else if line.count < RequestScanner.maxKeptBytes {
                    line.append(byte)
                }
            }
        }
    }

    /// Handles an argument's header (`$3`), a command's header (`*2`) or an inline command.
    private mutating func endLine(_ onRequest: (Request) -> Void) {
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        let text = line
        line.removeAll(keepingCapacity: true)
        let number = Int(String(decoding: text.dropFirst(), as: UTF8.self))
        if missingArguments > 0 {
            missingBytes = min(max(0, number ?? 0), RequestScanner.maxBytes) + 2
            isKept = missingBytes < RequestScanner.maxKeptBytes && isRelevant(position)
        } else if text.first == UInt8(ascii: "*") {
            missingArguments = max(0, number ?? 0)
            position = 0
            request = Request()
        } else if !text.isEmpty {
            request = Request()
            let arguments = text.split(whereSeparator: { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") })
            for (position, word) in arguments.enumerated() where position == 0 || isRelevant(position) {
                take(word, position)
            }
            if !arguments.isEmpty { onRequest(request) }
        }
    }

    /// Whether the word at this position is needed to classify the command or to find its key.
    private func isRelevant(_ position: Int) -> Bool {
        if position == 0 || (position == 1 && commandName == "client") { return true }
        return switch keyPosition {
        case .at(let keyIndex): position == keyIndex
        case .counted(let keyIndex): position == keyIndex || position == keyIndex - 1
        case .afterStreams: request.slot == nil
        case nil: false
        }
    }

    private mutating func endArgument(_ onRequest: (Request) -> Void) {
        if isKept { take(argument.dropLast(2), position) }
        argument.removeAll(keepingCapacity: argument.count < RequestScanner.maxKeptBytes)
        isKept = false
        position += 1
        missingArguments -= 1
        if missingArguments == 0 { onRequest(request) }
    }

    private mutating func take(_ word: ArraySlice<UInt8>, _ position: Int) {
        guard position == 0 else { return takeArgument(word, position) }
        commandName = lowercase(word)
        keyPosition = keys.keyPosition(of: commandName)
        isAfterStreams = false
        switch commandName {
        case "cluster", "info", "role": request.kind = .aboutServers
        case "subscribe", "psubscribe", "ssubscribe", "monitor", "sync", "psync": request.kind = .endsPairing
        default: break
        }
    }

    private mutating func takeArgument(_ word: ArraySlice<UInt8>, _ position: Int) {
        switch keyPosition {
        case .at: request.slot = KeySlot.slot(of: word)
        case .counted(let keyIndex) where position == keyIndex - 1:
            // This word is the number of keys, as in EVAL. If it is 0, no key follows.
            if word.elementsEqual([UInt8(ascii: "0")]) { keyPosition = nil }
        case .counted: request.slot = KeySlot.slot(of: word)
        case .afterStreams where isAfterStreams: request.slot = KeySlot.slot(of: word)
        case .afterStreams: isAfterStreams = lowercase(word) == "streams"
        // CLIENT REPLY can turn replies off.
        case nil: if lowercase(word) == "reply" { request.kind = .endsPairing }
        }
    }

    /// A command name or keyword in lower case; empty if the word has more than 16 bytes.
    private func lowercase(_ word: ArraySlice<UInt8>) -> String {
        word.count > 16 ? "" : String(decoding: word, as: UTF8.self).lowercased()
    }
}

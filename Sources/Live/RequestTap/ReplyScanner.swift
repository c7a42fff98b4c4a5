/// Scans what a server sends, and finds where each reply ends and whether it is an error. Server addresses in a reply
/// are replaced by those of the proxy (`RequestTap`), so that the client keeps connecting through it.
struct ReplyScanner {
    enum Answer: Equatable {
        case value
        /// An error with its code: `MOVED`, `CLUSTERDOWN`.
        case error(String)
        /// A RESP3 push, which answers no request.
        case push
    }

    /// The servers' address prefix, and the proxy's prefix of equal length that replaces it.
    struct Names: Sendable {
        var old: [UInt8]
        var new: [UInt8]
    }

    private let names: Names
    /// The start of the current line, up to `maxLineBytes`.
    private var line: [UInt8] = []
    /// Values still missing from the current reply; 0 between replies.
    private var missingValues = 0
    /// Bytes still missing from the current string, including its line end.
    private var missingBytes = 0
    /// The kind of the current reply.
    private var answer = Answer.value
    /// The start of a reply that may contain addresses. It is held back until it is complete, and then rewritten.
    private var heldReply: [UInt8]?
    /// Set if the stream can't be parsed. From then on everything is passed through unchanged.
    private(set) var isLost = false

    /// Only this many bytes of a line are inspected.
    private static let maxLineBytes = 256

    init(_ names: Names) { self.names = names }

    /// Scans the next chunk of the stream, and calls `onReply` for each reply that ends in it.
    ///
    /// - Parameters:
    ///   - isAboutServers: whether the reply that is starting answers a command such as CLUSTER SLOTS.
    ///   - out: receives the bytes for the client.
    mutating func read(
        _ bytes: UnsafeRawBufferPointer, isAboutServers: () -> Bool, into out: inout [UInt8],
        _ onReply: (Answer) -> Void
    ) {
        var index = 0
        // The first byte that has been neither forwarded nor held back.
        var unforwardedStart = 0
        while index < bytes.count, !isLost {
            if missingValues == 0 {
                begin(bytes[index])
                // Errors such as MOVED may contain addresses, and so may the replies to commands such as CLUSTER SLOTS.
                if answer != .push, answer != .value || isAboutServers() {
                    out.append(contentsOf: bytes[unforwardedStart..<index])
                    unforwardedStart = index
                    heldReply = []
                }
            }
            if missingBytes > 0 {
                let count = min(missingBytes, bytes.count - index)
                index += count
                missingBytes -= count
                if missingBytes == 0 { missingValues -= 1 }
            } else {
                let byte = bytes[index]
                index += 1
                if byte == UInt8(ascii: "\n") {
                    endLine()
                } else if line.count < ReplyScanner.maxLineBytes {
                    line.append(byte)
                }
            }
            guard missingValues == 0 else { continue }
            if let earlierBytes = heldReply {
                out += replacingAddresses(earlierBytes + bytes[unforwardedStart..<index])
                unforwardedStart = index
                heldReply = nil
            }
            onReply(answer)
        }
        if heldReply == nil || isLost {
            out += heldReply ?? []
            heldReply = nil
            out.append(contentsOf: bytes[unforwardedStart...])
        } else {
            heldReply?.append(contentsOf: bytes[unforwardedStart...])
        }
    }

    /// Starts a reply. An error's code stays empty until its line is complete.
    private mutating func begin(_ type: UInt8) {
        missingValues = 1
        switch type {
        case UInt8(ascii: ">"): answer = .push
        case UInt8(ascii: "-"): answer = .error("")
        default: answer = .value
        }
    }

    private mutating func endLine() {
        let text = line.last == UInt8(ascii: "\r") ? line.dropLast() : line[...]
        line.removeAll(keepingCapacity: true)
        // A length or an element count. It is clamped far above any real value, so that adding to it can't overflow.
        let number = Int(String(decoding: text.dropFirst(), as: UTF8.self)).map { min($0, 1 << 40) }
        switch text.first {
        // Values of a single line.
        case UInt8(ascii: "+"), UInt8(ascii: ":"), UInt8(ascii: "_"), UInt8(ascii: "#"), UInt8(ascii: ","),
            UInt8(ascii: "("):
            missingValues -= 1
        case UInt8(ascii: "-"):
            missingValues -= 1
            let code = String(decoding: text.dropFirst().prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
            if answer == .error("") { answer = .error(code) }
        // Strings with a length, which is negative for null. CR LF follows their bytes.
        case UInt8(ascii: "$"), UInt8(ascii: "!"), UInt8(ascii: "="):
            guard let number else { return isLost = true }
            if number < 0 { missingValues -= 1 } else { missingBytes = number + 2 }
        // An array, set or push is replaced in the count by its elements, and a map by its keys and values.
        case UInt8(ascii: "*"), UInt8(ascii: "~"), UInt8(ascii: ">"):
            guard let number else { return isLost = true }
            missingValues += max(0, number) - 1
        case UInt8(ascii: "%"):
            guard let number else { return isLost = true }
            missingValues += 2 * number - 1
        case UInt8(ascii: "|"):
            // Attributes of the value that follows.
            guard let number else { return isLost = true }
            missingValues += 2 * number
        default: isLost = true
        }
    }

    private func replacingAddresses(_ text: [UInt8]) -> [UInt8] {
        var text = text
        var index = 0
        while let candidate = text[index...].firstIndex(of: names.old[0]) {
            if text[candidate...].starts(with: names.old) {
                text.replaceSubrange(candidate..<candidate + names.old.count, with: names.new)
            }
            index = candidate + 1
        }
        return text
    }
}

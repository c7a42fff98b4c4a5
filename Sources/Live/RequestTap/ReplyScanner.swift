/// Scans what a server sends, and finds where each reply ends and whether it is an error. Server addresses in a reply
/// are replaced by the tap's, so that the client comes back to the tap.
struct ReplyScanner {
    enum Answer: Equatable {
        case value
        /// An error with its code: `MOVED`, `CLUSTERDOWN`.
        case error(String)
        /// A RESP3 push, which answers no request.
        case push
    }

    /// A text and its replacement, of equal length.
    struct Names: Sendable {
        var old: [UInt8]
        var new: [UInt8]
    }

    private let names: Names
    private var line: [UInt8] = []
    /// Values still missing from the current reply; 0 between replies.
    private var missing = 0
    /// Bytes still missing from the current string, including its line end.
    private var rest = 0
    private var answer = Answer.value
    /// The current reply, buffered if it names servers.
    private var held: [UInt8]?
    /// Set after a type that servers don't send. From then on everything is passed through.
    private(set) var isLost = false

    /// Only this many bytes of a line are inspected.
    private static let longest = 256

    init(_ names: Names) { self.names = names }

    /// - Parameters:
    ///   - isAboutServers: called once at the start of each reply.
    ///   - out: receives the bytes for the client.
    mutating func read(
        _ bytes: UnsafeRawBufferPointer, isAboutServers: () -> Bool, into out: inout [UInt8], _ found: (Answer) -> Void
    ) {
        var index = 0
        var start = 0
        while index < bytes.count, !isLost {
            if missing == 0 {
                begin(bytes[index])
                if answer != .push, answer != .value || isAboutServers() {
                    out.append(contentsOf: bytes[start..<index])
                    start = index
                    held = []
                }
            }
            if rest > 0 {
                let count = min(rest, bytes.count - index)
                index += count
                rest -= count
                if rest == 0 { missing -= 1 }
            } else {
                let byte = bytes[index]
                index += 1
                if byte == UInt8(ascii: "\n") {
                    endLine()
                } else if line.count < ReplyScanner.longest {
                    line.append(byte)
                }
            }
            guard missing == 0 else { continue }
            if let beginning = held {
                out += renamed(beginning + bytes[start..<index])
                start = index
                held = nil
            }
            found(answer)
        }
        if held == nil || isLost {
            out += held ?? []
            held = nil
            out.append(contentsOf: bytes[start...])
        } else {
            held?.append(contentsOf: bytes[start...])
        }
    }

    private mutating func begin(_ type: UInt8) {
        missing = 1
        switch type {
        case UInt8(ascii: ">"): answer = .push
        case UInt8(ascii: "-"): answer = .error("")
        default: answer = .value
        }
    }

    private mutating func endLine() {
        let text = line.last == UInt8(ascii: "\r") ? line.dropLast() : line[...]
        line.removeAll(keepingCapacity: true)
        // Clamp the claimed length: no server sends more.
        let number = Int(String(decoding: text.dropFirst(), as: UTF8.self)).map { min($0, 1 << 40) }
        switch text.first {
        case UInt8(ascii: "+"), UInt8(ascii: ":"), UInt8(ascii: "_"), UInt8(ascii: "#"), UInt8(ascii: ","),
            UInt8(ascii: "("):
            missing -= 1
        case UInt8(ascii: "-"):
            missing -= 1
            let code = String(decoding: text.dropFirst().prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
            if answer == .error("") { answer = .error(code) }
        case UInt8(ascii: "$"), UInt8(ascii: "!"), UInt8(ascii: "="):
            guard let number else { return isLost = true }
            if number < 0 { missing -= 1 } else { rest = number + 2 }
        case UInt8(ascii: "*"), UInt8(ascii: "~"), UInt8(ascii: ">"):
            guard let number else { return isLost = true }
            missing += max(0, number) - 1
        case UInt8(ascii: "%"):
            guard let number else { return isLost = true }
            missing += 2 * number - 1
        case UInt8(ascii: "|"):
            // Attributes of the value that follows.
            guard let number else { return isLost = true }
            missing += 2 * number
        default: isLost = true
        }
    }

    private func renamed(_ text: [UInt8]) -> [UInt8] {
        var text = text
        var index = 0
        while let found = text[index...].firstIndex(of: names.old[0]) {
            if text[found...].starts(with: names.old) {
                text.replaceSubrange(found..<found + names.old.count, with: names.new)
            }
            index = found + 1
        }
        return text
    }
}

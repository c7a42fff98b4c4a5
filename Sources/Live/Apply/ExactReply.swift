import FoundationEssentials
import RESP
import Rollouts

/// A command whose arguments may be any bytes.
struct ExactCommand: ExpressibleByArrayLiteral, Sendable {
    let arguments: [[UInt8]]

    init(_ words: [String], then values: [[UInt8]] = []) { arguments = words.map { Array($0.utf8) } + values }

    init(arrayLiteral words: String...) { self.init(words) }

    /// The command as a line for redis-cli's standard input: each argument in double quotes, with `\xHH` escapes.
    var line: String {
        var bytes: [UInt8] = []
        for argument in arguments {
            bytes.append(UInt8(ascii: "\""))
            for byte in argument {
                // The range starts after the space and the double quote.
                let isSafeInQuotes =
                    byte >= UInt8(ascii: "#") && byte <= UInt8(ascii: "~") && byte != UInt8(ascii: "\\")
                if isSafeInQuotes {
                    bytes.append(byte)
                } else {
                    bytes += "\\x\(String(byte >> 4, radix: 16))\(String(byte & 15, radix: 16))".utf8
                }
            }
            bytes += "\" ".utf8
        }
        return String(decoding: bytes, as: UTF8.self) + "\n"
    }
}

/// The strings and numbers of a reply, byte for byte, without the nesting of its arrays.
struct ExactReply {
    private(set) var values: [[UInt8]] = []
    private var isError: Bool = false

    /// The bytes that `\a`, `\b`, `\t`, `\n` and `\r` encode.
    private static let escapes: [UInt8: UInt8] = Dictionary(uniqueKeysWithValues: zip("abtnr".utf8, [7, 8, 9, 10, 13]))

    init(_ reply: RESPValue) {
        if let failure = reply.failure {
            isError = true
            values = [Array("\(failure.code) \(failure.message)".utf8)]
        } else if let parts = reply.elements ?? reply.pairs?.flatMap({ [$0.key, $0.value] }) {
            values = parts.flatMap { ExactReply($0).values }
        } else if let bytes = reply.bytes ?? reply.integer.map({ Array("\($0)".utf8) }) {
            values = [bytes]
        }
    }

    /// Parses a line of `redis-cli --csv`: quoted strings and integers, preceded by ERROR for an error reply. Other
    /// unquoted words, such as NULL, are dropped.
    init(csv line: some StringProtocol) {
        var rest = ArraySlice(line.utf8)
        while let first = rest.first {
            if first == UInt8(ascii: "\"") {
                rest.removeFirst()
                values.append(Self.takeString(from: &rest))
            } else {
                let word = rest.prefix { $0 != UInt8(ascii: ",") }
                rest.removeFirst(word.count)
                if word.elementsEqual("ERROR".utf8) { isError = true }
                if Int64(String(decoding: word, as: UTF8.self)) != nil { values.append(Array(word)) }
            }
            // Skip the comma.
            rest = rest.dropFirst()
        }
    }

    /// Consumes and unescapes a string, from after its opening quote through its closing quote.
    private static func takeString(from rest: inout ArraySlice<UInt8>) -> [UInt8] {
        var bytes: [UInt8] = []
        while let byte = rest.popFirst(), byte != UInt8(ascii: "\"") {
            guard byte == UInt8(ascii: "\\"), let letter = rest.popFirst() else {
                bytes.append(byte)
                continue
            }
            if letter == UInt8(ascii: "x"),
                let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            {
                bytes.append(value)
                rest = rest.dropFirst(2)
            } else {
                bytes.append(escapes[letter] ?? letter)
            }
        }
        return bytes
    }

    var texts: [String] { values.map { String(decoding: $0, as: UTF8.self) } }

    var number: Int64? { isError ? nil : texts.first.flatMap { Int64($0) } }

    /// The message of an error reply. The arguments that an "unknown command" error repeats are cut off, because they
    /// may contain a password.
    var error: String? { isError ? texts.joined().components(separatedBy: ", with args")[0] : nil }

    /// Nil if the server lacks the command or forbids it. Any other error, such as LOADING, is thrown.
    func ifAllowed(on server: String) throws(CallFailure) -> ExactReply? {
        if let error, error.hasPrefix("NOPERM") || error.lowercased().hasPrefix("err unknown") { return nil }
        return try checked(on: server)
    }

    @discardableResult
    func checked(on server: String) throws(CallFailure) -> ExactReply {
        if let error { throw CallFailure("\(server) answers: \(error)", isFinal: error.hasPrefix("NOPERM")) }
        return self
    }
}

/// One RESP2 or RESP3 reply or push from a server, as received.
///
/// Strings are kept as bytes, because a bulk string may hold anything. Maps and attributes keep the server's order.
package indirect enum RESPValue: Sendable, Equatable {
    case simpleString([UInt8])
    /// `-CODE message`, or RESP3's blob error.
    case error([UInt8])
    case integer(Int64)
    case bulkString([UInt8])
    /// RESP2's null bulk string and null array, and RESP3's null.
    case null
    case array([RESPValue])
    case double(Double)
    case boolean(Bool)
    /// A number that is too large for an integer, as decimal digits with a sign if negative.
    case bigNumber([UInt8])
    /// A three-letter format (`txt`, `mkd`) and the text.
    case verbatim(format: [UInt8], text: [UInt8])
    case map([Pair])
    case set([RESPValue])
    case push([RESPValue])
    /// Out-of-band facts about the value that follows them.
    case attributed([Pair], RESPValue)

    package struct Pair: Sendable, Equatable {
        package var key: RESPValue
        package var value: RESPValue

        package init(key: RESPValue, value: RESPValue) {
            self.key = key
            self.value = value
        }
    }
}

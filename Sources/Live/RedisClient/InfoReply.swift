/// The reply to INFO or CLUSTER INFO: `name:value` on each line, with headings and blank lines between them.
package struct InfoReply: Sendable {
    private var values: [Substring: Substring] = [:]
    /// The reply's length in bytes.
    package let length: Int

    package init(_ text: String) {
        length = text.utf8.count
        for line in text.split(whereSeparator: \.isNewline) where !line.hasPrefix("#") {
            guard let colon = line.firstIndex(of: ":") else { continue }
            values[line[..<colon]] = line[line.index(after: colon)...]
        }
    }

    /// In no order.
    package var names: [String] { values.keys.map(String.init) }

    package subscript(_ name: String) -> String? { values[name[...]].map(String.init) }

    package func number(_ name: String) -> Double? { values[name[...]].flatMap { Double($0) } }

    /// Which program it is, `redis` or `valkey`, and its version: Valkey names a redis_version for the sake of old
    /// clients.
    package var program: (name: String, version: String) {
        if let valkey = self["valkey_version"] { return ("valkey", valkey) }
        return (self["server_name"] ?? "redis", self["redis_version"] ?? "")
    }

    /// A part of a field such as `keys=12,expires=3,avg_ttl=0`.
    package func part(_ part: String, of name: String) -> Double? {
        guard let fields = values[name[...]]?.split(separator: ",") else { return nil }
        for field in fields {
            let pair = field.split(separator: "=", maxSplits: 1)
            if pair.count == 2, pair[0] == part { return Double(pair[1]) }
        }
        return nil
    }
}

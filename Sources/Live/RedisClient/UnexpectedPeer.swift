/// Messages for peers that are not Redis data servers. Each says what to do.
enum UnexpectedPeer {
    static let sentinel =
        "this is a Sentinel, which has no data: specify one of the cluster's servers (default port: 6379)"

    static let withoutTLS = "the server does not use TLS: remove --tls, or specify its TLS port"

    /// Identifies the peer from the first bytes of a non-Redis reply; nil if they are not recognised.
    static func phrase(for bytes: UnsafeRawBufferPointer) -> String? {
        // A fatal alert of TLS (RFC 8446, 5.1).
        if bytes.starts(with: [21, 3]) { return "the server uses TLS: add --tls" }
        guard bytes.starts(with: "HTTP/".utf8) || bytes.first == UInt8(ascii: "<") else { return nil }
        let line = bytes.prefix { (0x20...0x7E).contains($0) }.prefix(longest)
        return
            "this is a web server, not a Redis server: it answers \"\(String(decoding: line, as: UTF8.self))\"; "
            + "specify the host and port of one of the cluster's servers"
    }

    /// The maximum length of a reply quoted in a message.
    private static let longest = 40
}

import Glibc

/// An address in the system's representation.
struct SocketAddress: Sendable {
    let family: CInt
    private let bytes: [UInt8]

    /// All addresses of a host, in the order in which the system would try them. Resolving a name blocks on DNS; a
    /// literal address returns at once.
    static func all(of address: ServerAddress, onlyLiteral: Bool = false) throws(RedisError) -> [SocketAddress] {
        var hints = addrinfo()
        hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        hints.ai_flags = AI_NUMERICSERV | (onlyLiteral ? AI_NUMERICHOST : 0)
        var list: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(address.host, "\(address.port)", &hints, &list)
        guard status == 0 else { throw .unreachable(String(cString: gai_strerror(status))) }
        defer { freeaddrinfo(list) }
        var found: [SocketAddress] = []
        var next = list
        while let entry = next?.pointee {
            if let name = entry.ai_addr {
                let bytes = UnsafeRawBufferPointer(start: name, count: Int(entry.ai_addrlen))
                found.append(SocketAddress(family: entry.ai_family, bytes: Array(bytes)))
            }
            next = entry.ai_next
        }
        return found
    }

    /// Calls `connect`, and returns 0 or an errno.
    func connect(_ socket: CInt) -> CInt {
        let status = bytes.withUnsafeBytes { raw in
            raw.withMemoryRebound(to: sockaddr.self) {
                Glibc.connect(socket, $0.baseAddress, socklen_t(bytes.count))
            }
        }
        return status == 0 ? 0 : errno
    }
}

extension ServerAddress {
    /// Whether the host is a literal address that needs no name resolution.
    package var isLiteral: Bool { (try? SocketAddress.all(of: self, onlyLiteral: true)) != nil }
}

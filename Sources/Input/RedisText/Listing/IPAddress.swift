import Glibc

/// An IPv4 or IPv6 address. All textual forms of one address are equal.
package struct IPAddress: Hashable {
    /// 4 or 16 bytes. An IPv4-mapped address has 4.
    let bytes: [UInt8]

    /// Accepts brackets and a zone such as `%eth0`. Nil for a host name.
    package init?(_ text: String) {
        let plain = String(text.filter { $0 != "[" && $0 != "]" }.prefix { $0 != "%" })
        let isIPv6 = plain.contains(":")
        var bytes = [UInt8](repeating: 0, count: isIPv6 ? 16 : 4)
        guard inet_pton(isIPv6 ? AF_INET6 : AF_INET, plain, &bytes) == 1 else { return nil }
        let isMapped = bytes.starts(with: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255])
        self.bytes = isMapped ? Array(bytes.suffix(4)) : bytes
    }

    /// The shortest form of an address; a host name in lower case.
    package static func canonical(_ host: String) -> String {
        guard let address = IPAddress(host) else { return host.lowercased() }
        var buffer = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        inet_ntop(address.isIPv4 ? AF_INET : AF_INET6, address.bytes, &buffer, socklen_t(buffer.count))
        return String(decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }

    var isIPv4: Bool { bytes.count == 4 }

    /// RFC 1918, the shared range 100.64/10, or a unique local IPv6 address.
    var isPrivate: Bool {
        guard isIPv4 else { return bytes[0] & 0xFE == 0xFC }
        switch (bytes[0], bytes[1]) {
        case (10, _), (172, 16...31), (192, 168), (100, 64...127): return true
        default: return false
        }
    }

    /// The address's /24, or its /112 for IPv6.
    var subnet: ArraySlice<UInt8> { bytes.dropLast(isIPv4 ? 1 : 2) }

    /// Whether a host is given by number, as in `10.0.0.7:6379`.
    package static func isNumeric(_ host: String) -> Bool { host.allSatisfy { $0.isNumber || ".:[]".contains($0) } }
}

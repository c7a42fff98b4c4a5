import COpenSSL

/// The name to request from a server, and the names that its certificate must match.
struct ServerNames {
    /// The name in the handshake (SNI). Never an IP address.
    let asked: String?
    /// The certificate must match one of these; nil accepts any certificate.
    let accepted: [String]?

    /// The user's name takes precedence: it may select among servers behind one address.
    init(_ tls: TLS, _ address: ServerAddress) {
        // A node can announce any text as its name, so validate it.
        let announced = address.announcedName.flatMap { TLS.isName($0) ? $0 : nil }
        let hostName = address.isLiteral ? nil : address.host
        asked = tls.serverName ?? announced ?? hostName
        var validNames = [tls.serverName ?? address.host]
        if let announced { validNames.append(announced) }
        accepted = tls.verification == .full ? validNames : nil
    }
}

/// The names and addresses that a certificate is valid for.
struct CertificateNames {
    private let certificate: OpaquePointer

    /// - Parameter certificate: must outlive this value.
    init(_ certificate: OpaquePointer) { self.certificate = certificate }

    /// Whether the certificate is valid for a name, possibly by wildcard, or for an address.
    func include(_ host: String) -> Bool {
        // The port plays no part in this test.
        let isIPAddress = ServerAddress(host: host, port: 1).isLiteral
        if isIPAddress { return X509_check_ip_asc(certificate, host, 0) == 1 }
        return X509_check_host(certificate, host, 0, 0, nil) == 1
    }

    /// The maximum number of names in a message.
    private static let maxListedNames = 5

    /// The certificate's first 100 names in order, without those that are not printable ASCII.
    private var printableNames: [String] {
        var names: [String] = []
        var text = [CChar](repeating: 0, count: 256)
        for number in 0..<100 {
            let length = certificateName(certificate, CInt(number), &text, CInt(text.count))
            guard length >= 0 else { break }
            let bytes = text.prefix(Int(length)).map { UInt8(bitPattern: $0) }
            if !bytes.isEmpty, bytes.allSatisfy({ (0x21...0x7E).contains($0) }) {
                names.append(String(decoding: bytes, as: UTF8.self))
            }
        }
        return names
    }

    /// A message that explains why the certificate is refused, and what to do.
    func refusal(of accepted: [String]) -> String {
        let names = printableNames
        let expected = accepted.joined(separator: " or ")
        let more = names.count > Self.maxListedNames ? " and \(names.count - Self.maxListedNames) more" : ""
        let listedNames =
            names.isEmpty ? "no host name" : names.prefix(Self.maxListedNames).joined(separator: ", ") + more
        return
            "the server's certificate is for \(listedNames), not for \(expected); pass one of its "
            + "names with --sni, or connect by that name; the other servers may also match their announced hostname "
            + "(cluster-announce-hostname)"
    }
}

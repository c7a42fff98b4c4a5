import COpenSSL
import Glibc
import Synchronization

/// A connection's encryption and trust settings. The files are read once, at initialisation.
package struct TLS: Sendable {
    let context: TLSContext
    /// The name to send as SNI and to expect in the certificate; nil uses the name in the address.
    let serverName: String?
    let verification: Verification

    package enum Verification: Sendable {
        /// Requires a chain to a trusted authority. The certificate must match the requested name (or else the host
        /// connected to), or the name that the server announces in its cluster.
        case full
        /// Accepts any certificate, even an attacker's. The caller must choose this explicitly.
        case none
    }

    /// - Parameters:
    ///   - authority: a PEM file of the certificates to trust instead of the system's.
    ///   - certificate: a PEM file with the client certificate, followed by its chain.
    ///   - key: the PEM file of its private key, not encrypted.
    package init(
        authority: String? = nil, certificate: String? = nil, key: String? = nil, serverName: String? = nil,
        verification: Verification = .full
    ) throws(ConnectionOptionsError) {
        context = try TLSContext(verifies: verification == .full)
        try context.trust(authority)
        switch (certificate, key) {
        case (nil, nil): break
        case (let certificate?, let key?): try context.identify(certificate: certificate, key: key)
        default: throw .certificateWithoutKey
        }
        self.serverName = serverName
        self.verification = verification
        if let serverName, !TLS.isName(serverName) { throw .badServerName(serverName) }
    }

    /// Whether the text can be a DNS name: at most 253 printable ASCII characters, and not an IP address.
    static func isName(_ text: String) -> Bool {
        let printable = UInt8(ascii: "!")...UInt8(ascii: "~")
        return (1...253).contains(text.utf8.count) && text.utf8.allSatisfy { printable.contains($0) }
            && !ServerAddress(host: text, port: 1).isLiteral
    }
}

/// The context shared by all sessions. After setup only an atomic counter changes, and OpenSSL counts its references.
final class TLSContext: @unchecked Sendable {
    let pointer: OpaquePointer
    private let handshakes = Atomic<Int>(0)
    /// Whether a client certificate is configured.
    private(set) var hasIdentity = false

    init(verifies: Bool) throws(ConnectionOptionsError) {
        guard let pointer = SSL_CTX_new(TLS_client_method()) else {
            throw .unusableFile("TLS", reason: TLSContext.reason())
        }
        self.pointer = pointer
        _ = setOldestTLS12(pointer)
        allowMovingWrites(pointer)
        neverAskForPassphrase(pointer)
        SSL_CTX_set_verify(pointer, verifies ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nil)
    }

    deinit { SSL_CTX_free(pointer) }

    /// Whether a TLS handshake with some server has succeeded.
    var hasWorked: Bool { handshakes.load(ordering: .relaxed) > 0 }

    func noteHandshake() { handshakes.add(1, ordering: .relaxed) }

    /// The trusted certificate bundles of Debian, Fedora and SUSE.
    private static let bundles = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
    ]

    /// Trusts the certificates in a file, or else the system's.
    func trust(_ authority: String?) throws(ConnectionOptionsError) {
        guard let authority else {
            SSL_CTX_set_default_verify_paths(pointer)
            // A statically linked OpenSSL uses the directory of the host that built it, which may not exist here.
            if access(X509_get_default_cert_dir(), R_OK) != 0 {
                for bundle in TLSContext.bundles where access(bundle, R_OK) == 0 {
                    SSL_CTX_load_verify_locations(pointer, bundle, nil)
                }
            }
            return
        }
        try checkLoaded(authority, "certificate", SSL_CTX_load_verify_locations(pointer, authority, nil))
    }

    /// Loads the client certificate and its key, and checks that they match.
    func identify(certificate: String, key: String) throws(ConnectionOptionsError) {
        try checkLoaded(certificate, "certificate", SSL_CTX_use_certificate_chain_file(pointer, certificate))
        try checkLoaded(key, "private key", SSL_CTX_use_PrivateKey_file(pointer, key, SSL_FILETYPE_PEM))
        try checkLoaded(key, "private key", SSL_CTX_check_private_key(pointer))
        hasIdentity = true
    }

    /// Throws a readable error unless `status`, the result of loading a file with OpenSSL, is 1 for success.
    private func checkLoaded(_ path: String, _ content: String, _ status: CInt) throws(ConnectionOptionsError) {
        guard status != 1 else { return }
        let reason = TLSContext.reason()
        // OpenSSL's error for a missing passphrase differs between versions.
        if ["interrupted or cancelled", "bad password read", "problems getting password"].contains(reason) {
            throw .unusableFile(
                path,
                reason: "its \(content) is encrypted, and passphrases are not supported; save an unencrypted copy that "
                    + "only you can read: (umask 077; openssl pkey -in FILE -out PLAIN)")
        }
        let holdsNone = ["no start line", "no certificate or crl found", "unsupported"].contains(reason)
        throw .unusableFile(path, reason: holdsNone ? "it contains no \(content) in PEM format" : reason)
    }

    /// The first error that the last OpenSSL call on this thread reported.
    static func reason() -> String {
        let code = ERR_get_error()
        ERR_clear_error()
        if let text = ERR_reason_error_string(code) { return String(cString: text) }
        // If bit 31 (ERR_SYSTEM_FLAG) is set, the lower bits are an errno.
        guard code > UInt(CInt.max) else { return "the connection ended" }
        return String(cString: strerror(CInt(truncatingIfNeeded: code & UInt(CInt.max))))
    }
}

import CEvent
import COpenSSL
import FoundationEssentials
import Glibc

/// Access control: TLS, client certificates, passwords.
package struct StatusAccess: Sendable, Equatable {
    package struct TLS: Sendable, Equatable {
        package enum Version: String, Sendable, CaseIterable {
            case tls12 = "TLS12"
            case tls13 = "TLS13"
        }

        /// Paths of PEM files.
        package var certificate: String
        package var key: String
        /// The CA for client certificates; nil requests none.
        package var clientAuthority: String?
        /// The minimum TLS version.
        package var oldest = Version.tls12

        package init(certificate: String, key: String) {
            self.certificate = certificate
            self.key = key
        }
    }

    package var tls: TLS?
    /// Password hashes in crypt(3) format, by user. If empty, no password is required.
    package var users: [String: String] = [:]

    package init() {}

    /// Whether a text is a whole password hash, such as bcrypt's `$2y$10$...`, and not a plain password.
    package static func isHash(_ text: String) -> Bool {
        // The first alternative is bcrypt. The second covers MD5, SHA-256, SHA-512, scrypt and yescrypt.
        text.wholeMatch(of: /\$2[abxy]\$\d\d\$[.\/\w]{53}|\$(1|5|6|7|g?y)\$\S*\$[.\/\w]{22,}/) != nil
    }

    /// The first protection that `earlier` has and this lacks.
    func missingProtection(of earlier: StatusAccess) -> String? {
        if earlier.tls != nil, tls == nil { return "TLS" }
        if earlier.tls?.clientAuthority != nil, tls?.clientAuthority == nil { return "client certificates" }
        return !earlier.users.isEmpty && users.isEmpty ? "passwords" : nil
    }

    /// The files that can be reloaded.
    package var files: [String] {
        guard let tls else { return [] }
        return [tls.certificate, tls.key, tls.clientAuthority].compactMap(\.self)
    }
}

/// The OpenSSL context for incoming connections.
final class ServerContext {
    let pointer: OpaquePointer

    init(_ tls: StatusAccess.TLS) throws(StatusServerError) {
        guard let context = SSL_CTX_new(TLS_server_method()) else {
            throw StatusServerError("can't initialize OpenSSL")
        }
        pointer = context
        neverAskForPassphrase(context)
        _ = tls.oldest == .tls13 ? setOldestTLS13(context) : setOldestTLS12(context)
        guard SSL_CTX_use_certificate_chain_file(context, tls.certificate) == 1 else {
            throw Self.unusable(tls.certificate, "certificate")
        }
        guard SSL_CTX_use_PrivateKey_file(context, tls.key, SSL_FILETYPE_PEM) == 1 else {
            throw Self.unusable(tls.key, "key of that certificate")
        }
        if let authority = tls.clientAuthority {
            guard SSL_CTX_load_verify_locations(context, authority, nil) == 1 else {
                throw Self.unusable(authority, "CA certificate")
            }
            SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nil)
            // Without a session ID context, OpenSSL aborts the handshake of a client that resumes a session.
            let name = Array("rehearse".utf8)
            SSL_CTX_set_session_id_context(context, name, UInt32(name.count))
        }
    }

    deinit { SSL_CTX_free(pointer) }

    private static func unusable(_ path: String, _ what: String) -> StatusServerError {
        ERR_clear_error()
        return StatusServerError("\(path): can't be read as the \(what); use PEM format")
    }
}

/// Checks an Authorization header.
struct PasswordCheck {
    private let users: [String: String]
    /// Hashes of accepted headers, cached because checking a password hash takes 0.1 s.
    private var acceptedHeaders = Set<Int>()

    private static let maxCached = 1000

    init(_ users: [String: String]) { self.users = users }

    /// Whether a request with this header may proceed.
    ///
    /// - Parameter header: the header's value, starting with `Basic`.
    mutating func lets(in header: String?) -> Bool {
        if users.isEmpty { return true }
        guard let header, header.hasPrefix("Basic ") else { return false }
        let cacheKey = header.hashValue
        if acceptedHeaders.contains(cacheKey) { return true }
        guard let data = Data(base64Encoded: String(header.dropFirst("Basic ".count))),
            let text = String(data: data, encoding: .utf8),
            let colon = text.firstIndex(of: ":")
        else { return false }
        let user = String(text[..<colon])
        let password = String(text[text.index(after: colon)...])
        // crypt(3) takes the algorithm and the salt from the stored hash.
        guard let storedHash = users[user], let computedHash = crypt(password, storedHash),
            String(cString: computedHash) == storedHash
        else { return false }
        if acceptedHeaders.count < PasswordCheck.maxCached { acceptedHeaders.insert(cacheKey) }
        return true
    }
}

import COpenSSL

/// The TLS layer of one connection. It only transforms bytes and opens no socket.
///
/// `ByteStream` passes plain text to `send` and the socket's bytes to `receive`. After either call, it writes the
/// result of `takeEncrypted` to the socket. Both calls also advance the handshake.
final class TLSSession {
    private let session: OpaquePointer
    /// Encrypted bytes from the server. The session owns the buffer.
    private let incoming: OpaquePointer
    /// Encrypted bytes for the server. The session owns this buffer too.
    private let outgoing: OpaquePointer
    /// The bytes that wait for the end of the handshake.
    private var unsent: [UInt8] = []
    /// A scratch buffer of 16 KiB, the maximum content of a TLS record.
    private var decrypted = [UInt8](repeating: 0, count: 1 << 14)
    private let names: ServerNames
    private let context: TLSContext
    /// The handshake is complete, and the certificate matches the intended server.
    private var isTrusted = false

    init(_ tls: TLS, to address: ServerAddress) throws(RedisError) {
        guard let session = SSL_new(tls.context.pointer), let incoming = BIO_new(BIO_s_mem()),
            let outgoing = BIO_new(BIO_s_mem())
        else { throw .tls(TLSContext.reason()) }
        self.session = session
        self.incoming = incoming
        self.outgoing = outgoing
        names = ServerNames(tls, address)
        context = tls.context
        SSL_set_bio(session, incoming, outgoing)
        SSL_set_connect_state(session)
        if let name = names.asked, setServerName(session, name) != 1 {
            throw .tls("\(name) is not a valid server name (SNI)")
        }
    }

    deinit { SSL_free(session) }

    /// Takes plain text to send. `takeEncrypted` returns it once the handshake allows.
    func send(_ bytes: [UInt8]) throws(RedisError) {
        unsent += bytes
        try encrypt()
    }

    private func encrypt() throws(RedisError) {
        guard try advanceHandshake() else { return }
        while !unsent.isEmpty {
            ERR_clear_error()
            let count = SSL_write(session, unsent, CInt(min(unsent.count, 1 << 30)))
            guard count > 0 else { return try throwUnlessWaiting(count) }
            unsent.removeFirst(Int(count))
        }
    }

    /// Returns true once the handshake is complete and the certificate is verified. No data is sent before that.
    private func advanceHandshake() throws(RedisError) -> Bool {
        if isTrusted { return true }
        ERR_clear_error()
        let status = SSL_do_handshake(session)
        guard status == 1 else {
            try throwUnlessWaiting(status)
            return false
        }
        if let accepted = names.accepted {
            guard let certificate = SSL_get0_peer_certificate(session) else {
                throw .tls("the server has no certificate")
            }
            let certificateNames = CertificateNames(certificate)
            guard accepted.contains(where: certificateNames.include) else {
                throw .tls(certificateNames.refusal(of: accepted))
            }
        }
        isTrusted = true
        context.noteHandshake()
        return true
    }

    /// The bytes to send to the server now.
    func takeEncrypted() -> [UInt8] {
        let count = BIO_ctrl_pending(outgoing)
        guard count > 0 else { return [] }
        return [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            filled = Int(max(0, BIO_read(outgoing, buffer.baseAddress, CInt(count))))
        }
    }

    /// Takes encrypted bytes from the server, and passes the decrypted bytes to `onBytes`.
    func receive(_ bytes: ArraySlice<UInt8>, _ onBytes: (UnsafeRawBufferPointer) -> Void) throws(RedisError) {
        _ = bytes.withUnsafeBytes { BIO_write(incoming, $0.baseAddress, CInt($0.count)) }
        guard try advanceHandshake() else { return }
        while true {
            ERR_clear_error()
            let count = SSL_read(session, &decrypted, CInt(decrypted.count))
            guard count > 0 else {
                try throwUnlessWaiting(count)
                break
            }
            decrypted.withUnsafeBytes { onBytes(UnsafeRawBufferPointer(rebasing: $0[..<Int(count)])) }
        }
        try encrypt()
    }

    /// Throws, unless the status only means that more data from the server is needed.
    private func throwUnlessWaiting(_ status: CInt) throws(RedisError) {
        switch SSL_get_error(session, status) {
        case SSL_ERROR_WANT_READ, SSL_ERROR_WANT_WRITE: return
        case SSL_ERROR_ZERO_RETURN: throw .reset
        default:
            let verifyResult = SSL_get_verify_result(session)
            let code = ERR_GET_REASON(ERR_peek_error())
            if let message = TLSSession.plainTextReplyMessage(code) { throw .unexpectedPeer(message) }
            if context.hasIdentity, let refusal = TLSSession.refusal(of: code) {
                throw .tls("the server does not accept our certificate (--cert): \(refusal)")
            }
            guard code == SSL_R_CERTIFICATE_VERIFY_FAILED, verifyResult != X509_V_OK else {
                throw .tls(TLSContext.reason())
            }
            let why = String(cString: X509_verify_cert_error_string(Int(verifyResult)))
            throw .tls("the server's certificate is not accepted: \(why)")
        }
    }

    /// Why the server rejected our certificate, from its alert number (RFC 8446, 6); nil for other alerts.
    private static func refusal(of code: CInt) -> String? {
        switch code - SSL_AD_REASON_OFFSET {
        case SSL_AD_CERTIFICATE_EXPIRED: "it has expired, or is not valid yet"
        case SSL_AD_CERTIFICATE_REVOKED: "it was revoked"
        case SSL_AD_UNKNOWN_CA: "the server does not trust the CA that signed it"
        case SSL_AD_BAD_CERTIFICATE, SSL_AD_UNSUPPORTED_CERTIFICATE, SSL_AD_CERTIFICATE_UNKNOWN:
            "no reason given; check the server's log"
        default: nil
        }
    }

    /// The message for a reply that is not TLS.
    private static func plainTextReplyMessage(_ code: CInt) -> String? {
        code == SSL_R_WRONG_VERSION_NUMBER || code == SSL_R_HTTP_REQUEST ? UnexpectedPeer.withoutTLS : nil
    }
}

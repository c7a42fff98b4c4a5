import COpenSSL

extension TLS {
    /// A new OpenSSL session for another protocol, which the caller must free. Its handshake fails unless the server's
    /// certificate is for this host. Nil if the host is no valid name.
    package func newSession(for host: String) -> OpaquePointer? {
        guard let session = SSL_new(context.pointer) else { return nil }
        let isSet =
            TLS.isName(host)
            ? setServerName(session, host) == 1 && SSL_set1_host(session, host) == 1
            : X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session), host) == 1
        if isSet { return session }
        SSL_free(session)
        return nil
    }
}

import Glibc
package import RESP

/// Why a server could not be queried, or the error that it returned.
package enum RedisError: Error, Sendable, Equatable, CustomStringConvertible {
    /// Nothing listens at the address.
    case refused
    /// The host can't be reached: unknown name, no route, or host down.
    case unreachable(String)
    /// The operation that timed out, and its limit. The connection is closed, because a late reply could be mistaken
    /// for the next one.
    case timeout(waitingFor: String, after: Duration)
    /// The connection was closed or cut from outside.
    case reset
    /// We closed the connection.
    case closed
    case tls(String)
    /// The server requires other credentials.
    case auth(String)
    /// The peer is not a Redis data server. The message identifies it and suggests a remedy.
    case unexpectedPeer(String)
    /// The bytes are not RESP, or not the expected reply.
    case `protocol`(what: String, offset: Int)
    /// An error reply. The code is empty if the server gave none.
    case server(code: String, message: String)

    package var description: String {
        switch self {
        case .refused: "connection refused"
        case .unreachable(let reason): "not reachable: \(reason)"
        case .timeout(let what, let limit): "no \(what) within \(RedisError.text(limit))"
        case .reset: "connection lost"
        case .closed: "connection closed by Rehearse"
        case .tls(let reason): "TLS: \(reason)\(RedisError.advice(on: reason))"
        case .auth(let reason): "not authenticated: \(RedisError.plain(reason))"
        case .unexpectedPeer(let what): what
        case .protocol(let what, let offset): "protocol error: \(what), at byte \(offset)"
        case .server(let code, let message): code.isEmpty ? message : "\(code) \(message)"
        }
    }

    /// Advice for an OpenSSL error message; empty if the message is clear by itself.
    private static func advice(on reason: String) -> String {
        let known: [(fragment: String, advice: String)] = [
            ("in certificate chain", "specify the CA that signed it with --cacert"),
            ("local issuer", "specify the CA that signed it with --cacert"),
            ("certificate required", "the server requires a client certificate: use --cert and --key"),
        ]
        return known.first { reason.contains($0.fragment) }.map { "; \($0.advice)" } ?? ""
    }

    /// Rewords the reply to HELLO without a password, which only talks about HELLO.
    private static func plain(_ reason: String) -> String {
        guard reason.hasPrefix("HELLO must be called") else { return reason }
        return "the server requires a password: use --password-file or REDISCLI_AUTH"
    }

    private static func text(_ duration: Duration) -> String {
        let (seconds, attoseconds) = duration.components
        guard seconds < 10 else { return "\(seconds) s" }
        return "\(seconds * 1000 + attoseconds / 1_000_000_000_000_000) ms"
    }

    /// Converts an error reply to an error; nil for any other reply.
    package init?(_ reply: RESPValue) {
        guard let (code, message) = reply.failure else { return nil }
        self = code == "NOAUTH" || code == "WRONGPASS" ? .auth(message) : .server(code: code, message: message)
    }

    /// Maps a socket's errno. `connectTimeout` is given while the socket is connecting.
    init(errno code: CInt, connectTimeout: Duration? = nil) {
        switch code {
        case ECONNREFUSED: self = .refused
        case ECONNRESET, EPIPE, ECONNABORTED: self = .reset
        case ETIMEDOUT: self = connectTimeout.map { .timeout(waitingFor: "connection", after: $0) } ?? .reset
        default: self = .unreachable(String(cString: strerror(code)))
        }
    }
}

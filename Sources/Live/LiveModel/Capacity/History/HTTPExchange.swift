import CEvent
import COpenSSL
import Dataset
import Glibc
import RedisClient

/// One POST request with libevent's HTTP client, on a connection of its own. It blocks until the reply is complete.
///
/// C callbacks can't capture values, so they get this object as an unretained pointer.
final class HTTPExchange {
    struct Request {
        var address: HTTPAddress
        var headers: [(name: String, value: String)]
        var body: String
        var limits: HistoryServer.Limits
        /// Needed for an https address.
        var tls: TLS?
        /// Connects there, and not to the address's own host.
        var forward: ServerAddress?
    }

    struct Reply {
        var status: Int
        var location: String?
        var retryAfter: String?
        var body: [UInt8]
    }

    private let request: Request
    private let base: OpaquePointer
    private var stream: OpaquePointer?
    private var reply: Reply?
    private var failure: evhttp_request_error?
    /// The error of the socket, at the time of the failure.
    private var systemError: CInt = 0
    private var isLate: Bool = false
    private var isUnreachable: Bool = false

    private static let maxHeaderBytes: Int = 64 << 10

    private init(_ request: Request, base: OpaquePointer) {
        self.request = request
        self.base = base
    }

    deinit { event_base_free(base) }

    /// Tries the host's addresses until one accepts the connection: `localhost` has two, and many servers use one.
    static func send(_ request: Request) throws(HistoryError) -> Reply {
        let peer = request.forward ?? ServerAddress(host: request.address.host, port: request.address.port)
        var reason = "it has no address"
        for host in try numericHosts(of: peer.host) {
            guard let base = event_base_new() else { throw HistoryError("can't initialize libevent") }
            let exchange = HTTPExchange(request, base: base)
            if let reply = try exchange.run(host: host, port: peer.port) { return reply }
            reason = exchange.systemError == 0 ? "connection refused" : String(cString: strerror(exchange.systemError))
        }
        guard request.forward == nil else {
            throw HistoryError("the port forward keeps ending; check the Service's port and its pods", isCutOff: true)
        }
        throw HistoryError("can't connect to \(peer): \(reason.lowercased()); check the URL, or start the port-forward")
    }

    private static func numericHosts(of host: String) throws(HistoryError) -> [String] {
        var hints = addrinfo()
        hints.ai_socktype = CInt(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(host, nil, &hints, &list)
        guard status == 0, let first = list else {
            throw HistoryError(
                "can't resolve \(host): \(String(cString: gai_strerror(status)).lowercased()); check the URL")
        }
        defer { freeaddrinfo(list) }
        return sequence(first: first) { $0.pointee.ai_next }.compactMap { entry in
            var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
            let (address, length) = (entry.pointee.ai_addr, entry.pointee.ai_addrlen)
            guard getnameinfo(address, length, &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST) == 0 else {
                return nil
            }
            return String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
        }
    }

    private static func of(_ pointer: UnsafeMutableRawPointer?) -> HTTPExchange? {
        pointer.map { Unmanaged<HTTPExchange>.fromOpaque($0).takeUnretainedValue() }
    }

    /// Nil if no connection was made.
    private func run(host: String, port: Int) throws(HistoryError) -> Reply? {
        stream = try makeStream()
        guard let connection = evhttp_connection_base_bufferevent_new(base, nil, stream, host, UInt16(port)),
            let message = makeMessage()
        else { throw HistoryError("can't initialize libevent") }
        defer { evhttp_connection_free(connection) }
        evhttp_connection_set_max_headers_size(connection, Self.maxHeaderBytes)
        evhttp_connection_set_max_body_size(connection, request.limits.replyBytes)
        // libevent's own timeout is for silence, and would let a reply trickle in for ever.
        evhttp_connection_set_timeout(connection, CInt(request.limits.replySeconds + 1))
        after(seconds: request.limits.connectSeconds) { _, _, exchange in HTTPExchange.of(exchange)?.checkConnection() }
        after(seconds: request.limits.replySeconds) { _, _, pointer in
            guard let exchange = HTTPExchange.of(pointer) else { return }
            exchange.isLate = true
            event_base_loopbreak(exchange.base)
        }
        ERR_clear_error()
        guard evhttp_make_request(connection, message, EVHTTP_REQ_POST, request.address.target) == 0 else {
            systemError = errno
            return nil
        }
        if reply == nil, !isUnreachable, failure == nil { event_base_dispatch(base) }
        return try outcome()
    }

    private func makeStream() throws(HistoryError) -> OpaquePointer? {
        let options = CInt(BEV_OPT_CLOSE_ON_FREE.rawValue | BEV_OPT_DEFER_CALLBACKS.rawValue)
        guard request.address.isSecure else { return bufferevent_socket_new(base, -1, options) }
        guard let session = request.tls?.newSession(for: request.address.host),
            let stream = bufferevent_openssl_socket_new(base, -1, session, BUFFEREVENT_SSL_CONNECTING, options)
        else { throw HistoryError("can't start TLS with \(request.address.host); check the URL") }
        bufferevent_openssl_set_allow_dirty_shutdown(stream, 1)
        return stream
    }

    private func makeMessage() -> OpaquePointer? {
        let message = evhttp_request_new(
            { message, exchange in HTTPExchange.of(exchange)?.finish(message) },
            Unmanaged.passUnretained(self).toOpaque())
        guard let message else { return nil }
        evhttp_request_set_error_cb(message) { failure, exchange in HTTPExchange.of(exchange)?.failure = failure }
        let own: [(name: String, value: String)] = [
            ("Host", request.address.authority), ("Accept", "application/json"), ("User-Agent", "rehearse"),
            ("Content-Type", "application/x-www-form-urlencoded"), ("Connection", "close"),
        ]
        let headers = evhttp_request_get_output_headers(message)
        for (name, value) in request.headers { evhttp_add_header(headers, name, value) }
        for (name, value) in own where evhttp_find_header(headers, name) == nil {
            evhttp_add_header(headers, name, value)
        }
        evbuffer_add(evhttp_request_get_output_buffer(message), request.body, request.body.utf8.count)
        return message
    }

    private func after(seconds: Int, _ callback: event_callback_fn) {
        var time = timeval(tv_sec: seconds, tv_usec: 0)
        event_base_once(base, -1, Int16(EV_TIMEOUT), callback, Unmanaged.passUnretained(self).toOpaque(), &time)
    }

    private func checkConnection() {
        var peer = sockaddr()
        var length = socklen_t(MemoryLayout<sockaddr>.size)
        guard getpeername(bufferevent_getfd(stream), &peer, &length) != 0 else { return }
        (isUnreachable, systemError) = (true, ETIMEDOUT)
        event_base_loopbreak(base)
    }

    /// libevent passes no message after a failure, and one without a status if it could not connect.
    private func finish(_ message: OpaquePointer?) {
        let code = errno
        defer { event_base_loopbreak(base) }
        guard let message, evhttp_request_get_response_code(message) > 0 else {
            isUnreachable = failure == nil
            if [ENETUNREACH, EHOSTUNREACH, EADDRNOTAVAIL].contains(code) { systemError = code }
            return
        }
        let buffer = evhttp_request_get_input_buffer(message)
        var body = [UInt8](repeating: 0, count: evbuffer_get_length(buffer))
        evbuffer_remove(buffer, &body, body.count)
        func header(_ name: String) -> String? {
            evhttp_find_header(evhttp_request_get_input_headers(message), name).map { String(cString: $0) }
        }
        reply = Reply(
            status: Int(evhttp_request_get_response_code(message)), location: header("Location"),
            retryAfter: header("Retry-After"), body: body)
    }

    private func outcome() throws(HistoryError) -> Reply? {
        if let reply { return reply }
        if isLate {
            throw HistoryError(
                "no complete reply within \(request.limits.replySeconds) s; try again when the server is less busy")
        }
        if let error = tlsFailure() { throw error }
        if isUnreachable { return nil }
        guard failure != EVREQ_HTTP_DATA_TOO_LONG else {
            throw HistoryError(
                "a reply of more than \(request.limits.replyBytes >> 20) MiB; narrow --history-selector to one cluster",
                isTooLarge: true)
        }
        throw HistoryError(
            "the connection ended without a complete HTTP reply; check the port, and whether it needs https://",
            isCutOff: true)
    }

    private func tlsFailure() -> HistoryError? {
        guard request.address.isSecure, let session = bufferevent_openssl_get_ssl(stream) else { return nil }
        let verification = SSL_get_verify_result(session)
        guard verification == X509_V_OK else {
            let reason = String(cString: X509_verify_cert_error_string(verification))
            return HistoryError(
                "the server's certificate is not accepted: \(reason); "
                    + "use the host name in the certificate, and pass its CA with --history-cacert")
        }
        let codes = sequence(state: stream) { stream -> UInt? in
            let code = bufferevent_get_openssl_error(stream)
            return code == 0 ? nil : code
        }
        guard let reason = codes.lazy.compactMap({ ERR_reason_error_string($0) }).first else { return nil }
        return HistoryError("TLS failed: \(String(cString: reason)); check the port, and whether it needs http://")
    }
}

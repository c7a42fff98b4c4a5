import CEvent
import COpenSSL
import Glibc
import Synchronization

/// The libevent HTTP loop of a `StatusServer`. It is created on one thread, and run and freed on another.
///
/// libevent calls `makeStream` for each new connection and `reply` for each request. C callbacks can't capture values,
/// so they get this object as an unretained pointer.
final class StatusLoop {
    private let base: OpaquePointer
    private let http: OpaquePointer
    private let answer: (StatusRequest) -> StatusResponse
    private var listeners: [OpaquePointer] = []
    /// The access settings for new connections and later requests. Any thread may set them.
    private let sharedAccess: SharedAccess
    /// Nil without TLS.
    private var context: ServerContext?
    private var passwords = PasswordCheck([:])
    /// The bound addresses, with the actual port if port 0 was requested.
    private(set) var addresses: [StatusServer.Address] = []

    /// Seconds after which a connection without a request is closed.
    private static let timeout: CInt = 10
    private static let maxHeaderBytes = 16 << 10
    /// The pause for a listener that is short of descriptors. Without it the listener would retry in a busy loop.
    private static let pause = timeval(tv_sec: 0, tv_usec: 200_000)

    init(
        _ listenAddresses: [StatusServer.Address], _ access: SharedAccess, stop: CInt,
        answer: @escaping (StatusRequest) -> StatusResponse
    ) throws(StatusServerError) {
        guard let base = event_base_new(), let http = evhttp_new(base) else {
            throw StatusServerError("can't initialize libevent")
        }
        self.base = base
        self.http = http
        self.answer = answer
        sharedAccess = access
        applyNewAccess()
        evhttp_set_timeout(http, StatusLoop.timeout)
        evhttp_set_max_headers_size(http, StatusLoop.maxHeaderBytes)
        evhttp_set_max_body_size(http, 0)
        evhttp_set_allowed_methods(http, UInt16(EVHTTP_REQ_GET.rawValue | EVHTTP_REQ_HEAD.rawValue))
        for address in listenAddresses { try listen(address) }
        evhttp_set_gencb(
            http,
            { request, loop in
                guard let request, let loop else { return }
                Unmanaged<StatusLoop>.fromOpaque(loop).takeUnretainedValue().reply(to: request)
            }, Unmanaged.passUnretained(self).toOpaque())
        evhttp_set_bevcb(
            http,
            { base, loop in
                loop.flatMap { Unmanaged<StatusLoop>.fromOpaque($0).takeUnretainedValue().makeStream(base) }
            }, Unmanaged.passUnretained(self).toOpaque())
        // `stop` is the read end of a pipe. Closing its write end stops the loop.
        event_base_once(
            base, stop, Int16(EV_READ),
            { _, _, base in
                event_base_loopbreak(OpaquePointer(base))
            }, UnsafeMutableRawPointer(base), nil)
    }

    deinit {
        evhttp_free(http)
        event_base_free(base)
    }

    func run() { event_base_dispatch(base) }

    private func listen(_ address: StatusServer.Address) throws(StatusServerError) {
        errno = 0
        guard let socket = evhttp_bind_socket_with_handle(http, address.host, address.port) else {
            let reason = errno == 0 ? "no such address" : String(cString: strerror(errno))
            throw StatusServerError("\(address): can't listen on this address: \(reason)")
        }
        let listener = evhttp_bound_socket_get_listener(socket)
        evconnlistener_set_error_cb(listener) { listener, _ in
            if let listener { StatusLoop.suspendBriefly(listener) }
        }
        if let listener { listeners.append(listener) }
        addresses.append(
            StatusServer.Address(host: address.host, port: StatusLoop.port(of: evhttp_bound_socket_get_fd(socket))))
    }

    private static func port(of socket: CInt) -> UInt16 {
        var address = sockaddr_storage()
        var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
        return withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { _ = getsockname(socket, $0, &length) }
            // IPv4 and IPv6 have the port at the same offset.
            return pointer.withMemoryRebound(to: sockaddr_in.self, capacity: 1) {
                UInt16(bigEndian: $0.pointee.sin_port)
            }
        }
    }

    // MARK: Access

    private func applyNewAccess() {
        guard let access = sharedAccess.take() else { return }
        context = access.context
        passwords = PasswordCheck(access.users)
    }

    /// Creates the plain or TLS bufferevent of a new connection. Its descriptor is -1 until libevent sets the socket.
    private func makeStream(_ base: OpaquePointer?) -> OpaquePointer? {
        if isLowOnDescriptors { for listener in listeners { StatusLoop.suspendBriefly(listener) } }
        applyNewAccess()
        guard let context else { return bufferevent_socket_new(base, -1, CInt(BEV_OPT_CLOSE_ON_FREE.rawValue)) }
        guard let session = SSL_new(context.pointer) else { return nil }
        let buffer = bufferevent_openssl_socket_new(
            base, -1, session, BUFFEREVENT_SSL_ACCEPTING, CInt(BEV_OPT_CLOSE_ON_FREE.rawValue))
        // Many clients close the connection without a TLS close_notify. Don't treat that as an error.
        bufferevent_openssl_set_allow_dirty_shutdown(buffer, 1)
        return buffer
    }

    /// The number of descriptors reserved for the rest of the program.
    private static let reservedDescriptors: CInt = 64

    /// Whether descriptors are running out, judged by the lowest free one.
    private var isLowOnDescriptors: Bool {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return false }
        let lowestFree = dup(STDERR_FILENO)
        if lowestFree >= 0 { close(lowestFree) }
        return lowestFree < 0 || rlim_t(lowestFree + StatusLoop.reservedDescriptors) > limit.rlim_cur
    }

    private static func suspendBriefly(_ listener: OpaquePointer) {
        evconnlistener_disable(listener)
        var pause = StatusLoop.pause
        event_base_once(
            evconnlistener_get_base(listener), -1, Int16(EV_TIMEOUT),
            { _, _, listener in
                evconnlistener_enable(OpaquePointer(listener))
            }, UnsafeMutableRawPointer(listener), &pause)
    }

    // MARK: Requests

    private func reply(to request: OpaquePointer) {
        let path =
            evhttp_request_get_evhttp_uri(request).flatMap { evhttp_uri_get_path($0) }
            .map { String(cString: $0) } ?? ""
        let headers = evhttp_request_get_input_headers(request)
        func header(_ name: String) -> String? { evhttp_find_header(headers, name).map { String(cString: $0) } }
        applyNewAccess()
        guard StatusLoop.publicPaths.contains(path) || passwords.lets(in: header("Authorization")) else {
            evhttp_add_header(evhttp_request_get_output_headers(request), "WWW-Authenticate", "Basic")
            send(StatusResponse(status: 401, "a user and a password are needed"), to: request)
            return
        }
        send(answer(StatusRequest(path: path.isEmpty ? "/" : path, accept: header("Accept"))), to: request)
    }

    /// Health checks need no password, and reveal nothing else.
    private static let publicPaths: Set = ["/healthz", "/readyz", "/-/healthy", "/-/ready"]

    private func send(_ answer: StatusResponse, to request: OpaquePointer) {
        let headers = evhttp_request_get_output_headers(request)
        evhttp_add_header(headers, "Content-Type", answer.contentType)
        evhttp_add_header(headers, "Content-Length", "\(answer.body.count)")
        evhttp_add_header(headers, "X-Content-Type-Options", "nosniff")
        // A body in the response to HEAD would be mistaken for the next response.
        let isHead = evhttp_request_get_command(request) == EVHTTP_REQ_HEAD
        let body = isHead ? nil : evbuffer_new()
        if let body { answer.body.withUnsafeBytes { _ = evbuffer_add(body, $0.baseAddress, $0.count) } }
        evhttp_send_reply(request, answer.status, nil, body)
        if let body { evbuffer_free(body) }
    }
}

extension StatusServer.Address: CustomStringConvertible {
    package var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

/// Access settings that can be replaced while the server runs. They are validated when set.
final class SharedAccess: Sendable {
    struct Checked: @unchecked Sendable {
        var context: ServerContext?
        var users: [String: String]
    }

    /// Nil once the loop has taken the settings.
    private let pending: Mutex<Checked?>
    private let current: Mutex<StatusAccess>

    init(_ access: StatusAccess) throws(StatusServerError) {
        pending = Mutex(try SharedAccess.check(access))
        current = Mutex(access)
    }

    func set(_ access: StatusAccess) throws(StatusServerError) {
        if let protection = access.missingProtection(of: current.withLock { $0 }) {
            throw StatusServerError("the new web configuration turns off \(protection); restart to apply it")
        }
        let checked = try SharedAccess.check(access)
        current.withLock { $0 = access }
        pending.withLock { $0 = checked }
    }

    /// The settings that were set since the last call; nil if there are none.
    func take() -> Checked? {
        pending.withLock { pending in
            defer { pending = nil }
            return pending
        }
    }

    private static func check(_ access: StatusAccess) throws(StatusServerError) -> Checked {
        guard let tls = access.tls else { return Checked(context: nil, users: access.users) }
        return Checked(context: try ServerContext(tls), users: access.users)
    }
}

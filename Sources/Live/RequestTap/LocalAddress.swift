import Glibc

/// An address of this machine, with a port.
struct LocalAddress {
    let host: String
    let port: Int

    /// Redis's default `tcp-backlog`.
    private static let backlog: CInt = 511

    /// A socket that listens at the address; nil if that is not possible.
    func listen() -> CInt? {
        guard let socket = LocalAddress.socket() else { return nil }
        var yes: CInt = 1
        setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, socklen_t(MemoryLayout<CInt>.size))
        guard call(Glibc.bind, socket) == 0, Glibc.listen(socket, Self.backlog) == 0 else {
            close(socket)
            return nil
        }
        return socket
    }

    /// A socket that is connected or connecting; nil if it is refused at once.
    func connect() -> CInt? {
        guard let socket = LocalAddress.socket() else { return nil }
        if call(Glibc.connect, socket) == 0 || errno == EINPROGRESS { return socket }
        close(socket)
        return nil
    }

    /// Whether a socket from `connect` is connected; if not, it is closed. There is no need to wait, because the kernel
    /// answers a local connection at once.
    static func isConnected(_ socket: CInt) -> Bool {
        var state = pollfd(fd: socket, events: Int16(POLLOUT), revents: 0)
        var code: CInt = 0
        var length = socklen_t(MemoryLayout<CInt>.size)
        getsockopt(socket, SOL_SOCKET, SO_ERROR, &code, &length)
        if code == 0, poll(&state, 1, 0) == 1, Int32(state.revents) & POLLHUP == 0 { return true }
        close(socket)
        return false
    }

    /// Makes the socket non-blocking and close-on-exec.
    static func setUp(_ socket: CInt) {
        _ = fcntl(socket, F_SETFL, O_NONBLOCK)
        _ = fcntl(socket, F_SETFD, FD_CLOEXEC)
    }

    /// Raises the descriptor limit: each application connection takes two.
    static func allowManySockets() {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return }
        limit.rlim_cur = limit.rlim_max
        setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
    }

    private static func socket() -> CInt? {
        let type = CInt(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue)
        let socket = Glibc.socket(AF_INET, type, 0)
        return socket >= 0 ? socket : nil
    }

    /// Calls `bind` or `connect` with this address.
    private func call(
        _ function: (CInt, UnsafePointer<sockaddr>?, socklen_t) -> CInt, _ socket: CInt
    ) -> CInt {
        var name = sockaddr_in()
        name.sin_family = sa_family_t(AF_INET)
        name.sin_port = in_port_t(port).bigEndian
        guard inet_pton(AF_INET, host, &name.sin_addr) == 1 else { return -1 }
        return withUnsafePointer(to: &name) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                function(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }
}

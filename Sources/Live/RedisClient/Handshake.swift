import RESP

/// The server's reply at the start of a connection.
package struct Greeting: Sendable, Equatable {
    /// 3, or 2 if the server lacks HELLO, does not permit it, or does not support RESP3.
    package var protocolVersion: Int
    /// `redis` or `valkey`; nil without HELLO. Valkey up to 8 says `redis` in compatibility mode.
    package var server: String?
    /// nil without HELLO.
    package var version: String?
    /// `master` or `replica`, as replication sees it; nil without HELLO.
    package var role: String?
    /// `standalone`, `sentinel` or `cluster`; nil without HELLO.
    package var mode: String?

    package init(
        protocolVersion: Int, server: String? = nil, version: String? = nil, role: String? = nil, mode: String? = nil
    ) {
        self.protocolVersion = protocolVersion
        self.server = server
        self.version = version
        self.role = role
        self.mode = mode
    }
}

/// Sends HELLO 3 with AUTH. Falls back to RESP2's AUTH if the server lacks HELLO (before Redis 6) or does not permit
/// it.
struct Handshake {
    let credentials: Credentials?
    let send: (RESPCommand) async -> Result<TimedReply, RedisError>

    func greet() async throws(RedisError) -> Greeting {
        var hello = ["HELLO", "3"]
        if let credentials {
            hello += ["AUTH", credentials.user ?? "default", credentials.password.secret]
        }
        let reply = try await send(RESPCommand(hello)).get().value
        guard let (code, message) = reply.failure else {
            let greeting = Handshake.greeting(reply)
            // A Sentinel has no data and knows no cluster.
            if greeting.mode == "sentinel" { throw .unexpectedPeer(UnexpectedPeer.sentinel) }
            return greeting
        }
        // Valkey 9 requires authentication even before it reports an unknown command.
        let mayHaveNoHello = code == "NOPERM" || code == "NOPROTO" || message.lowercased().contains("unknown command")
        guard mayHaveNoHello || (code == "NOAUTH" && credentials != nil) else {
            throw helloError(code: code, message: message)
        }
        try await authenticate()
        return Greeting(protocolVersion: 2)
    }

    /// Classifies an error reply to HELLO as an authentication failure or another server error.
    private func helloError(code: String, message: String) -> RedisError {
        var text = withoutPassword(message)
        // If no password is configured, Redis rejects one with a plain ERR that mentions AUTH.
        let isAuthFailure = code == "NOAUTH" || code == "WRONGPASS" || message.contains("AUTH")
        guard isAuthFailure else { return .server(code: code, message: text) }
        if code == "WRONGPASS", credentials?.user != nil {
            text += "; a user is lost on restart unless it is saved with ACL SAVE"
        }
        return .auth(text)
    }

    private func authenticate() async throws(RedisError) {
        guard let credentials else { return }
        var arguments = ["AUTH"]
        if let user = credentials.user { arguments.append(user) }
        arguments.append(credentials.password.secret)
        let reply = try await send(RESPCommand(arguments)).get().value
        if let (_, message) = reply.failure { throw .auth(withoutPassword(message)) }
    }

    /// The error for an unknown command repeats its arguments, which include the password.
    private func withoutPassword(_ message: String) -> String {
        let mark = ", with args beginning with"
        let head = message.ranges(of: mark).first.map { String(message[..<$0.lowerBound]) } ?? message
        guard let secret = credentials?.password.secret, !secret.isEmpty, head.contains(secret) else { return head }
        return "refused; the error is hidden because it contains the password"
    }

    private static func greeting(_ reply: RESPValue) -> Greeting {
        Greeting(
            protocolVersion: Int(reply["proto"]?.integer ?? 3), server: reply["server"]?.text,
            version: reply["version"]?.text, role: reply["role"]?.text, mode: reply["mode"]?.text)
    }
}

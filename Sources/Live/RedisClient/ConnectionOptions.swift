package import RESP

/// How to connect, and how long to wait.
package struct ConnectionOptions: Sendable {
    /// The timeout for a TCP connection, over all addresses of a name.
    package var connectTimeout: Duration
    /// The timeout from writing a request to its reply. For the first reply it includes the TLS handshake.
    package var replyTimeout: Duration
    /// Nil means plain TCP.
    package var tls: TLS?
    package var credentials: Credentials?
    package var limits: RESPLimits
    /// Nil connects to the servers' own addresses.
    package var tunnel: (any Tunnel)?

    package init(
        connectTimeout: Duration = .seconds(5), replyTimeout: Duration = .seconds(5), tls: TLS? = nil,
        credentials: Credentials? = nil, limits: RESPLimits = RESPLimits()
    ) {
        self.connectTimeout = connectTimeout
        self.replyTimeout = replyTimeout
        self.tls = tls
        self.credentials = credentials
        self.limits = limits
    }
}

/// The connection flags of a command line, with redis-cli's names.
package struct ConnectionFlags: Sendable {
    package var tls = false
    package var cacert: String?
    package var cert: String?
    package var key: String?
    package var sni: String?
    package var insecure = false
    package var user: String?
    package var passwordSource: PasswordSource?

    package init() {}

    /// Reads the files and prompts for the password.
    package func options() throws -> ConnectionOptions {
        if !tls, let flag = flagThatNeedsTLS { throw ConnectionOptionsError.needsTLS(flag) }
        if user != nil, passwordSource == nil { throw ConnectionOptionsError.userWithoutPassword }
        var options = ConnectionOptions()
        if tls {
            options.tls = try TLS(
                authority: cacert, certificate: cert, key: key, serverName: sni, verification: insecure ? .none : .full)
        }
        if let passwordSource {
            options.credentials = Credentials(user: user, password: try passwordSource.read())
        }
        return options
    }

    private var flagThatNeedsTLS: String? {
        if cacert != nil { return "--cacert" }
        if cert != nil { return "--cert" }
        if key != nil { return "--key" }
        if sni != nil { return "--sni" }
        return insecure ? "--insecure" : nil
    }
}

package enum ConnectionOptionsError: Error, Sendable, Equatable, CustomStringConvertible {
    case needsTLS(String)
    case certificateWithoutKey
    case userWithoutPassword
    case unusableFile(String, reason: String)
    case badServerName(String)

    package var description: String {
        switch self {
        case .needsTLS(let flag): "\(flag): requires TLS; add --tls"
        case .certificateWithoutKey: "a client certificate needs its key; specify both --cert and --key"
        case .userWithoutPassword: "a user needs a password; specify where to read it from"
        case .unusableFile(let path, let reason): "\(path): cannot be used: \(reason)"
        case .badServerName(let name): "\(name): not a valid server name; use a host name, without an address or a port"
        }
    }
}

/// A password. It always prints, dumps and mirrors as a placeholder.
package struct Password: Sendable, CustomStringConvertible, CustomDebugStringConvertible, CustomReflectable {
    /// Only for sending it to the server, and for removing it from imported objects.
    package let secret: String

    package init(_ secret: String) { self.secret = secret }

    package var description: String { "<password>" }
    package var debugDescription: String { description }
    package var customMirror: Mirror { Mirror(self, children: EmptyCollection()) }
}

/// The user and password to authenticate with.
package struct Credentials: Sendable {
    /// Nil is the user `default`, the only user before Redis 6.
    package var user: String?
    package var password: Password

    package init(user: String?, password: Password) {
        self.user = user
        self.password = password
    }
}

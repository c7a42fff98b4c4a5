import RedisText

/// The passwords that the servers accept and present, as digests or as the names of their sources.
package struct ServerLogins: Sendable {
    /// By enabled user. A user with `nopass` has an empty list.
    private var passwords: [String: [Credential]] = [:]
    private let replicationPassword: [Credential]

    init(_ access: ServerAccess) {
        for (name, user) in access.users ?? [:] where user.isEnabled {
            passwords[name] = user.needsPassword ? user.passwords : []
        }
        replicationPassword = access.settings["primaryauth"].map { [access.credential($0.value)] } ?? []
    }

    package var hasPassword: Bool { passwords.values.contains { !$0.isEmpty } }

    /// Whether every old login is unchanged. Additional users don't count.
    ///
    /// - Parameters:
    ///   - generated: random passwords that a chart generates for each rendering, and that therefore count as equal.
    ///   - oldIsDump: `old` was read from `kubectl get` output without Secrets. A reference to a Secret in it is
    ///     assumed to match any known password.
    package func keeps(_ old: ServerLogins, generated: Set<String>, oldIsDump: Bool) -> Bool {
        let randomPasswords = generated.map(Credential.init(literal:))
        func isSame(_ before: Credential, _ after: Credential) -> Bool {
            if case (.reference, .digest) = (before, after) { return oldIsDump }
            return before == after || randomPasswords.contains(before) && randomPasswords.contains(after)
        }
        return old.replicationPassword.elementsEqual(replicationPassword, by: isSame)
            && old.passwords.allSatisfy { user, before in
                passwords[user].map { before.elementsEqual($0, by: isSame) } == true
            }
    }
}

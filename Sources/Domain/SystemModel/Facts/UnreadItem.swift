/// Something that reaches the servers, and that is neither modelled nor known to be harmless: a directive, a hook, a
/// probe, a sidecar, or an object that selects their pods.
package struct UnreadItem: Sendable, Equatable {
    /// The events that it could affect.
    package enum Scope: Sendable {
        /// All events, even those that fail: the cluster may get other objects than those that were read.
        case objects
        case everything
        /// Events in which a server may be restarted: all but the loss of workers and zones.
        case restarts
        /// Events in which Kubernetes stops a pod gracefully.
        case stops
        case upgrades
    }

    /// The IDs of start scripts that may work only at a server's first start.
    package enum RestartRisk: String {
        case unsetVariable = "script/variable"
        case repeatedJoin = "script/join"
    }

    /// Its name in a policy file: `hook/preStop`, `sidecar/agent`.
    package let id: String
    /// A clause that says what is not understood. It never has a secret.
    package let clause: String
    /// `file:line:column`
    package let location: String
    package let scope: Scope

    package init(id: String, clause: String, location: String, scope: Scope) {
        self.id = id
        self.clause = clause
        self.location = location
        self.scope = scope
    }
}

extension SystemModel {
    /// A reason why a pod that runs today may not come back from a restart, unless the user vouches for it.
    package var restartRisk: UnreadItem? {
        evidence.unread.first { UnreadItem.RestartRisk(rawValue: $0.id) != nil && evidence.vouched[$0.id] == nil }
    }

    /// A copy in which the user vouches for these items, and may accept lost keys.
    ///
    /// - Parameter reasons: by ID.
    package func vouching(for reasons: [String: String], acceptingLostKeys: Bool = false) -> SystemModel {
        var model = self
        model.evidence.vouched = reasons
        model.evidence.acceptsLostKeys = acceptingLostKeys
        return model
    }
}

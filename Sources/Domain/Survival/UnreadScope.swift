package import SystemModel

extension ClusterState {
    /// The objects that were not rendered may have the cure for a failure.
    var mayGetOtherObjects: Bool { unreadItems().contains { $0.scope == .objects } }

    /// The hooks, sidecars and other parts of the input that Rehearse does not understand, and that could affect a
    /// fault. Those that the user has declared harmless (`vouched`) are left out.
    ///
    /// - Parameter kind: nil for any fault.
    package func unreadItems(affecting kind: FaultKind? = nil) -> [UnreadItem] {
        model.evidence.unread.filter { item in
            if let kind, !item.scope.includes(kind) { return false }
            return model.evidence.vouched[item.id] == nil
        }
    }
}

extension UnreadItem.Scope {
    fileprivate func includes(_ kind: FaultKind) -> Bool {
        switch self {
        case .objects, .everything: true
        case .restarts: kind != .loseWorker && kind != .loseZone
        case .upgrades: kind == .upgradeWorkers
        case .stops: kind.isPlanned || kind == .restartAll
        }
    }
}

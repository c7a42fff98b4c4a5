package import SystemModel

extension ClusterState {
    /// The items that are not understood and could affect an event, unless the user vouches for them.
    ///
    /// - Parameter kind: nil for any event.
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
        case .everything: true
        case .restarts: kind != .loseWorker && kind != .loseZone
        case .upgrades: kind == .upgradeWorkers
        case .stops: kind.isPlanned || kind == .restartAll
        }
    }
}

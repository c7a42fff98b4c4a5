import Kubernetes
package import SystemModel

extension LabelSelector {
    /// The selector in manifest form. One without conditions matches every pod of its namespace.
    package var fragment: Fragment {
        var entries: [Fragment.Entry] = []
        if !matchLabels.entries.isEmpty || matchExpressions.isEmpty {
            entries.append(.init("matchLabels", .map(matchLabels.entries.map { .init($0.key, .string($0.value)) })))
        }
        if !matchExpressions.isEmpty {
            entries.append(.init("matchExpressions", .list(matchExpressions.map(\.fragment))))
        }
        return .map(entries)
    }
}

extension LabelRequirement {
    fileprivate var fragment: Fragment {
        var entries: [Fragment.Entry] = [
            .init("key", .string(key)), .init("operator", .string(self.operator.rawValue)),
        ]
        if !values.isEmpty { entries.append(.init("values", .list(values.map { .string($0) }))) }
        return .map(entries)
    }
}

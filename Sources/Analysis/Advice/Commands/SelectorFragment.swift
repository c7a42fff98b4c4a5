import Kubernetes
import SystemModel

extension LabelSelector {
    /// The selector in manifest form. One without conditions matches every pod of its namespace.
    var fragment: Fragment {
        var entries: [Fragment.Entry] = []
        if !matchLabels.entries.isEmpty || matchExpressions.isEmpty {
            entries.append(.init("matchLabels", .map(matchLabels.entries.map { .init($0.key, .string($0.value)) })))
        }
        if !matchExpressions.isEmpty {
            entries.append(.init("matchExpressions", .list(matchExpressions.map(\.fragment))))
        }
        return .map(entries)
    }

    /// As `kubectl -l` takes it.
    var option: String {
        (matchLabels.entries.map { "\($0.key)=\($0.value)" } + matchExpressions.map(\.option)).joined(separator: ",")
    }
}

extension LabelRequirement {
    fileprivate var option: String {
        guard values.isEmpty else {
            return "\(key) \(self.operator.rawValue.lowercased()) (\(values.joined(separator: ",")))"
        }
        return self.operator == .exists ? key : "!\(key)"
    }

    fileprivate var fragment: Fragment {
        let values: [Fragment.Entry] =
            self.values.isEmpty ? [] : [.init("values", .list(self.values.map { .string($0) }))]
        return .map([.init("key", .string(key)), .init("operator", .string(self.operator.rawValue))] + values)
    }
}

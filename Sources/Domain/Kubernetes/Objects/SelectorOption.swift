extension LabelSelector {
    /// The selector in the syntax of `kubectl -l`.
    package var option: String {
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
}

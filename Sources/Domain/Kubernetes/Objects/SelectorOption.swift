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

extension LabelSelector {
    /// Reads the syntax of `kubectl -l`; nil if the text is not a selector.
    package init?(option: String) {
        self.init()
        for part in option.matches(of: #/(?:[^,(]|\([^)]*\)?)+/#) {
            let arguments = part.output.matches(of: #/[!=]=?|[^\s!=(),]+/#).map { String($0.output) }
            guard let requirement = LabelRequirement(arguments) else { return nil }
            matchExpressions.append(requirement)
        }
    }
}

extension LabelRequirement {
    fileprivate init?(_ arguments: [String]) {
        let relations: [String: Operator] = ["=": .isIn, "==": .isIn, "in": .isIn, "!=": .notIn, "notin": .notIn]
        if arguments.count == 1 {
            self.init(key: arguments[0], operator: .exists)
        } else if arguments.count == 2, arguments[0] == "!" {
            self.init(key: arguments[1], operator: .doesNotExist)
        } else if arguments.count >= 2, let relation = relations[arguments[1]] {
            self.init(
                key: arguments[0], operator: relation, values: arguments.count == 2 ? [""] : Array(arguments[2...]))
        } else {
            return nil
        }
    }
}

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
        // A requirement ends at a comma outside parentheses: `app=redis,tier in (a,b)` has two.
        let requirementPattern = #/(?:[^,(]|\([^)]*\)?)+/#
        // A token is one of the operators !, !=, = and ==, or a word.
        let tokenPattern = #/[!=]=?|[^\s!=(),]+/#
        for part in option.matches(of: requirementPattern) {
            let tokens = part.output.matches(of: tokenPattern).map { String($0.output) }
            guard let requirement = LabelRequirement(tokens) else { return nil }
            matchExpressions.append(requirement)
        }
    }
}

extension LabelRequirement {
    /// Accepts `KEY`, `! KEY`, and `KEY OPERATOR VALUE...`.
    fileprivate init?(_ tokens: [String]) {
        let relations: [String: Operator] = ["=": .isIn, "==": .isIn, "in": .isIn, "!=": .notIn, "notin": .notIn]
        if tokens.count == 1 {
            self.init(key: tokens[0], operator: .exists)
        } else if tokens.count == 2, tokens[0] == "!" {
            self.init(key: tokens[1], operator: .doesNotExist)
        } else if tokens.count >= 2, let relation = relations[tokens[1]] {
            // `key=` compares with the empty value.
            let values = tokens.count == 2 ? [""] : Array(tokens[2...])
            self.init(key: tokens[0], operator: relation, values: values)
        } else {
            return nil
        }
    }
}

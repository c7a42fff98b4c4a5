/// Why a text can't be parsed, and where. `YAMLDiagnostics` turns it into a message.
package struct YAMLProblem: Error, Equatable {
    package enum Cause: Equatable, Sendable {
        /// libyaml's own message, and the line at which it gave up, from 1.
        case syntax(String, line: Int)
        /// A character that YAML doesn't allow, at this byte offset.
        case invalidCharacter(byte: Int)
        case memory
        /// An alias without an anchor.
        case alias(String)
        case duplicate(key: String)
        /// A key that is a list or a mapping.
        case key
        /// Something other than mappings under `<<`.
        case merge
        case tag(String)
        /// One of the `YAMLLimits` is exceeded.
        case depth, values, documents
    }

    package var cause: Cause
    package var location: InputLocation
}

/// Limits on the size of an input.
package struct YAMLLimits: Sendable {
    package var depth: Int
    /// Each repetition by an alias counts.
    package var values: Int
    package var documents: Int

    package init(depth: Int, values: Int, documents: Int) {
        self.depth = depth
        self.values = values
        self.documents = documents
    }
}

/// One value of a YAML or JSON text, with its position. Aliases are resolved and merge keys applied.
///
/// Readers of models use `YAMLNode`, which adds file locations and diagnostics. This tree is separate so that parsing
/// stays in an optimised module: building `YAMLNode`s directly in SavedText takes about twice as long.
package struct YAMLValue: Sendable {
    package enum Content: Sendable {
        case scalar(String, Style)
        case mapping([Entry])
        case sequence([YAMLValue])
    }

    /// How a scalar was written: only a plain one can be null, and only a literal block has lines of its own.
    package enum Style: Sendable { case plain, quoted, block }

    package struct Entry: Sendable {
        package var key: String
        package var position: Position
        package var value: YAMLValue
    }

    /// A written key whose value kubectl ignores, because the key is set again later in its mapping.
    package struct IgnoredKey: Sendable {
        package var key: String
        package var position: Position
        /// The later value comes from a merge key.
        package var losesToMerge: Bool
    }

    /// Line and column from 1, the latter in Unicode scalars.
    package struct Position: Sendable, Equatable {
        package var line: Int
        package var column: Int

        package init(line: Int, column: Int) {
            self.line = line
            self.column = column
        }
    }

    package var content: Content
    package var position: Position
    /// The number of values in this one, including itself and every repetition by an alias.
    package var count: Int
    /// Set for the root of a document.
    package var ignoredKeys: [IgnoredKey] = []
}

/// Why a text can't be read, and where.
package struct YAMLProblem: Error, Equatable {
    package enum What: Equatable, Sendable {
        /// libyaml's own message.
        case syntax(String)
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

    package var what: What
    package var position: YAMLValue.Position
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

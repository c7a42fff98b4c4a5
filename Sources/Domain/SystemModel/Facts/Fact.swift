/// A value and its origin.
package struct Fact<Value: Sendable & Equatable>: Sendable, Equatable {
    /// If the origin is `unknown`, this is only a placeholder that lets the simulation run.
    package var value: Value
    package var origin: Origin

    package init(_ value: Value, _ origin: Origin) {
        self.value = value
        self.origin = origin
    }

    /// Takes the other fact unless this one has precedence.
    package mutating func merge(_ other: Fact) {
        if other.origin >= origin { self = other }
    }
}

/// The origin of a fact. The order of the cases is the table of precedence: a later one overrides an earlier one.
package enum Origin: Int, Sendable, Comparable, CaseIterable {
    /// The input has this information, or should have it, but it could not be read. Never passes a gate.
    case unknown
    /// The input can't show it, and the normal case is assumed. Answers list it, and `--strict` does not accept it.
    case assumed
    /// Kubernetes objects, and the scripts and files in them.
    case manifest
    /// A file that the user names, such as redis.conf or environment.yaml.
    case file
    /// A running server: CONFIG GET, INFO or CLUSTER NODES.
    case server
    /// `--set`, or a change that is being tried. It asks "what if", so it overrides what the servers report.
    case option

    package static func < (one: Origin, other: Origin) -> Bool { one.rawValue < other.rawValue }

    /// The fact was observed or stated.
    package var isKnown: Bool { self > .assumed }
}

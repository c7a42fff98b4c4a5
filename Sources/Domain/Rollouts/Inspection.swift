/// A check that is too expensive to make each time that a rollout observes the cluster. `RolloutController` requests it
/// when needed, and decides again once it has the result.
package enum Inspection: Sendable, Hashable {
    /// The unplanned differences between a server and one that is known to be right.
    case equality(of: String, with: String)
    /// The workloads and ConfigMaps that somebody else has changed.
    case foreignChanges
    /// The keys that are too big for a move key by key.
    case bigKeys([ClosedRange<Int>], from: String, to: String)
    /// The keys that were sampled when this run began.
    case sampledKeys

    package struct Result: Sendable {
        package var objections: [Objection]
        /// The function libraries that the server lacks.
        package var missingLibraries: [String] = []
        /// The parts that could not be read, as noun phrases.
        package var unchecked: [String] = []
        package var sample = KeySampleResult()

        package init(_ objections: [Objection] = []) { self.objections = objections }
    }
}

/// A reason to stop a rollout, which the user can override with `--accept`. Its texts never contain a password or a
/// password hash.
package struct Objection: Sendable, Equatable {
    /// Its name for `--accept`, such as `maxmemory` or `user:app`.
    package var name: String
    package var text: String
    /// The line of redis.conf that would remove it.
    package var line: String?

    package init(_ name: String, _ text: String, line: String? = nil) {
        self.name = name
        self.text = text
        self.line = line
    }
}

extension [Objection] {
    /// A message of several lines.
    package func message(_ headline: String, remedy: String) -> String {
        let additions = Set(compactMap(\.line)).sorted().map { "    \($0)" }
        let options = Set(map(\.name)).sorted().map { "--accept \($0)" }.joined(separator: " ")
        var lines: [String] = ["\(headline):"] + map { "  - \($0.text)" }
        if !additions.isEmpty { lines += ["Add to the end of the servers' configuration:"] + additions }
        lines += [remedy, "To go on regardless, add \(options)"]
        return lines.joined(separator: "\n")
    }

    package var bigKeyMessage: String {
        message(
            "some keys are too big to move key by key",
            remedy: "Split or delete them, or raise that limit on all servers. Redis 8.4 and Valkey 9 move slots "
                + "without blocking.")
    }
}

/// The configuration with which a server starts, as far as its files show it. It has no secret.
package struct StartupSettings: Sendable, Equatable, Codable {
    /// As CONFIG GET prints them. Other directives have their defaults, unless they are `unknown`.
    package var values: [String: String] = [:]
    package var unknown: [String] = []
    /// Nil if the input does not show them.
    package var users: [String]?

    package init() {}
}

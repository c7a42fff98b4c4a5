package import SavedText

/// A way to run Redis or Valkey that is not Redis Cluster. Rehearse refuses it.
///
/// The cases are ordered so that the most specific evidence wins.
package enum OtherTopology: Comparable {
    case standalone
    /// A master with replicas.
    case replication
    case sentinel

    /// The topology that commands, variables and configuration files suggest, if they don't enable cluster mode.
    package init(suggestedBy texts: [String]) {
        self = Self.lines(of: texts).map(Self.topology(ofLine:)).max() ?? .standalone
    }

    /// Whether any of the texts has `cluster-enabled yes`, as a directive or as an option.
    package static func enableCluster(_ texts: [String]) -> Bool {
        lines(of: texts).contains { words in
            zip(words, words.dropFirst()).contains { $0.hasSuffix("cluster-enabled") && $1.lowercased() == "yes" }
        }
    }

    /// The words of each line that is not a comment, without quotes.
    private static func lines(of texts: [String]) -> [[Substring]] {
        texts.flatMap { $0.split(whereSeparator: \.isNewline) }
            .filter { $0.first { !$0.isWhitespace } != "#" }
            .map { line in line.split { $0.isWhitespace || "\"'()=".contains($0) } }
    }

    private static func topology(ofLine words: [Substring]) -> OtherTopology {
        let pairs = zip(words, words.dropFirst())
        let runsSentinel = words.contains { word in
            let program = word.split(separator: "/").last?.prefix { $0 != ":" }
            return word == "--sentinel" || program == "redis-sentinel" || program == "valkey-sentinel"
        }
        if runsSentinel || pairs.contains(where: { $0 == "sentinel" && $1 == "monitor" }) { return .sentinel }
        let follows = pairs.contains { word, next in
            ["replicaof", "slaveof", "--replicaof", "--slaveof"].contains(word) && next.lowercased() != "no"
                || word.hasSuffix("_REPLICATION_MODE") && ["slave", "replica"].contains(next)
        }
        return follows && words.first != "rename-command" ? .replication : .standalone
    }

    /// - Parameters:
    ///   - subject: the workload that runs the servers, such as `StatefulSet cache`.
    ///   - remedy: the advice to give in case the servers are a cluster after all.
    package func refusal(of subject: String, servers: Int, at location: InputLocation, remedy: String) -> Diagnostic {
        let name =
            switch self {
            case .standalone: servers == 1 ? "a standalone server" : "\(servers) standalone servers"
            case .replication: "a master with replicas (replication)"
            case .sentinel: "a master and replicas behind Sentinel"
            }
        return Diagnostic(
            at: location, "\(name), not a Redis Cluster",
            "cluster-enabled is not yes in \(PrintableText.line(of: subject)), "
                + "and Rehearse simulates only Redis Cluster",
            instead: "if it is meant to be a cluster, \(remedy)")
    }
}

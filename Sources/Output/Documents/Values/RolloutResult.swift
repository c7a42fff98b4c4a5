import Wording

// A rollout applies a change to a running cluster, either as a plain `kubectl apply` or by the steps of a plan. If the
// client libraries in use are unknown, common ones are simulated as stand-ins.

/// The cost of one way to make a change. Times are in seconds.
package struct RolloutResult: Codable, Sendable {
    package struct Damage: Codable, Sendable {
        package enum Name: String, CaseIterable, Codable, Sendable {
            case lostKeys, emptiedReplicas, neverFinishes, unownedSlots, doesNotFit
        }

        /// The kind of harm.
        package var id: Name
        /// A predicate, such as "loses all keys of 3 shards".
        package var words: String
        /// A rolling restart without the change does this kind of harm too, and loses at least as much data.
        package var ofAnyRestart: Bool
        /// The fraction of the keys that a smaller `maxmemory` evicts, if that is the whole harm.
        @OmittedIfNil package var evictedFraction: Double?
        /// The reason why it does not fail the gate; nil if it does.
        @OmittedIfNil package var accepted: String?
        /// `words` without the reason, for the headline of a new result. It is not saved.
        package private(set) var brief: String?

        private enum CodingKeys: CodingKey { case id, words, ofAnyRestart, evictedFraction, accepted }

        package init(id: Name, effect: String, reason: String? = nil, evictedFraction: Double? = nil) {
            self.id = id
            words = effect + (reason.map { " (\($0))" } ?? "")
            ofAnyRestart = false
            self.evictedFraction = evictedFraction
            brief = effect
        }
    }

    /// The result as sentences.
    package var summary: String
    /// The number of pods that restart.
    package var restartedPods: Int
    /// No pod restarts now, and the figures are those of the next rolling restart.
    package var atNextRestart: Bool
    /// The median duration; nil if it never finishes, or was not simulated.
    package var seconds: Double?
    /// The part of the duration in which slots move.
    @OmittedIfNil package var reshardingSeconds: Double?
    /// The longest time in any run in which some slot takes no writes; nil if it has no end, or was not simulated.
    package var downtimeSeconds: Double?
    /// The median time in which some shard has no replica in sync, so that one failure would be fatal; nil if it has
    /// no end, or is not known.
    package var exposureSeconds: Double?
    /// The longest wait of each client library; nil if no clients were simulated.
    @OmittedIfNil package var clients: [ClientWait]?
    /// Whether these are all libraries in use or only some, according to CLIENT LIST or `--client`. Nil for stand-ins.
    @OmittedIfNil package var coversAllClients: Bool?
    /// The number of shards that lose all their keys.
    package var lostShards: Int
    /// Whether the old version can be rolled out again without a loss of data; nil if that is not known.
    package var canRollBack: Bool?
    /// The results that fail `--fail-on worse`.
    package var harms: [Damage]

    package init(
        summary: String = "", restartedPods: Int, atNextRestart: Bool = false, seconds: Double? = nil,
        reshardingSeconds: Double? = nil, downtimeSeconds: Double? = nil, exposureSeconds: Double? = nil,
        clients: [ClientWait]? = nil, coversAllClients: Bool? = nil, lostShards: Int = 0, canRollBack: Bool? = nil,
        harms: [Damage] = []
    ) {
        self.summary = summary
        self.restartedPods = restartedPods
        self.atNextRestart = atNextRestart
        self.seconds = seconds
        self.reshardingSeconds = reshardingSeconds
        self.downtimeSeconds = downtimeSeconds
        self.exposureSeconds = exposureSeconds
        self.clients = clients
        self.coversAllClients = coversAllClients
        self.lostShards = lostShards
        self.canRollBack = canRollBack
        self.harms = harms
    }
}

extension RolloutResult {
    package static func time(_ seconds: Double) -> String {
        if seconds >= 7200, seconds.isFinite { return "\(Digits.shortest(seconds / 3600, 1)) h" }
        return seconds < 1 ? "less than 1 s" : Phrase.workingTime(seconds * 1e9)
    }
}

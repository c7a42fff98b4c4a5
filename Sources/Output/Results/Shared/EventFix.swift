/// The change that helps most with one event. It is offered only if its simulation shows that.
package struct EventFix: Codable, Sendable {
    /// A fix that was simulated.
    package struct Trial: Codable, Sendable {
        /// The words of `what-if` that make the change.
        package var words: [String]
        /// The settings of the question that it leaves as they are today; omitted if there are none.
        @OmittedIfNil package var kept: [String]?
        /// Whether the cluster then recovers with its keys in every run.
        package var recovers: Bool
        /// Whether the downtime is then within `limit`.
        package var meetsLimit: Bool
        /// The median downtime, in ms; omitted if it does not end.
        @OmittedIfNil package var downtime: Double?
        /// The IDs of the events and other figures that get worse; omitted unless it was a finalist.
        @OmittedIfNil package var harms: [String]?
        /// Whether one of those events is not survived.
        package var hasFatalHarm: Bool
        /// A rank for its effort and its price; lower is cheaper.
        package var cost: Int

        package init(
            words: [String], kept: [String]? = nil, recovers: Bool, meetsLimit: Bool, downtime: Double?,
            harms: [String]?,
            hasFatalHarm: Bool,
            cost: Int
        ) {
            self.words = words
            self.kept = kept
            self.recovers = recovers
            self.meetsLimit = meetsLimit
            self.downtime = downtime
            self.harms = harms
            self.hasFatalHarm = hasFatalHarm
            self.cost = cost
        }
    }

    /// The words of `what-if` that make the change; empty if none was found.
    package var words: [String]
    /// The change and its effect in sentences, or a sentence that says that there is none.
    package var text: String
    /// The command that shows all effects of the change.
    @OmittedIfNil package var command: String?
    /// False if the event is within its limit without a fix.
    @OmittedIfNil package var isNeeded: Bool?
    /// The acceptable downtime of the event, in ms.
    @OmittedIfNil package var limit: Double?
    /// The settings of the question that the fix leaves as they are today.
    @OmittedIfNil package var kept: [String]?
    /// The median downtime with the fix, in ms.
    @OmittedIfNil package var downtime: Double?
    /// The IDs of the events and other figures that the fix makes worse.
    @OmittedIfNil package var harms: [String]?
    /// The fraction of a year in which a worker or zone is fatal again, if the fix wears off.
    @OmittedIfNil package var exposure: Double?
    /// Whether the fix needs more workers or servers.
    @OmittedIfNil package var buys: Bool?
    /// The harms and costs of the fix, as sentences.
    @OmittedIfNil package var drawbacks: [String]?
    /// All fixes that were simulated.
    @OmittedIfNil package var tried: [Trial]?

    package init(words: [String] = [], text: String, command: String? = nil) {
        self.words = words
        self.text = text
        self.command = command
    }

    /// The fix and its drawbacks, for a page that has no separate place for them.
    package var paragraph: String {
        ((harms == nil ? [] : ["Best fix:"]) + [text] + (drawbacks ?? [])).joined(separator: " ")
    }
}

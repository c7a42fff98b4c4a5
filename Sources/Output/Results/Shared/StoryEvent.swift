/// A server's own line of CLUSTER NODES before the fault.
package struct InitialNodeLine: Codable, Sendable {
    package var who: String
    /// Nil if the server does not run.
    package var line: String?

    package init(who: String, line: String?) {
        self.who = who
        self.line = line
    }
}

/// One line of a timeline.
package struct StoryEvent: Codable, Sendable {
    /// A line of CLUSTER NODES that changed.
    package struct NodeChange: Codable, Sendable {
        package var before: String
        package var after: String

        package init(before: String, after: String) {
            self.before = before
            self.after = after
        }
    }

    /// In ms after the fault.
    package var time: Double
    /// Nil for an event that no server reports.
    package var who: String?
    package var text: String
    package var clusterNodes: [NodeChange]
    /// A key that is the same for all servers that report the same observation. Recordings omit it.
    @OmittedIfNil package var news: Nullable<String>?
    /// The number of other servers that report the same.
    @OmittedIfNil package var others: Int?
    /// The time at which the last of them does.
    @OmittedIfNil package var until: Double?

    package init(
        time: Double, who: String?, text: String, clusterNodes: [NodeChange], news: Nullable<String>? = nil,
        others: Int? = nil, until: Double? = nil
    ) {
        self.time = time
        self.who = who
        self.text = text
        self.clusterNodes = clusterNodes
        self.news = news
        self.others = others
        self.until = until
    }
}

/// A server's own line of CLUSTER NODES before the fault.
package struct InitialNodeLine: Codable, Sendable {
    /// The server's name.
    package var who: String
    /// The line; nil if the server does not run.
    package var line: String?

    package init(who: String, line: String? = nil) {
        self.who = who
        self.line = line
    }
}

/// One line of a timeline.
package struct StoryEvent: Codable, Sendable {
    /// A line of CLUSTER NODES that changed.
    package struct NodeChange: Codable, Sendable {
        /// The line before the event.
        package var before: String
        /// The line after the event.
        package var after: String

        package init(before: String, after: String) {
            self.before = before
            self.after = after
        }
    }

    /// The time after the fault, in ms.
    package var time: Double
    /// The server that reports the event; nil if none does.
    package var who: String?
    /// The event, as text. In every version of the format, an injected fault begins with `FAULT: `.
    package var text: String
    package var clusterNodes: [NodeChange]
    /// A key that all servers share that report the same change, or null for a server's own action. Recordings omit it.
    @OmittedIfNil package var news: Nullable<String>?
    /// The number of other servers that report the same. They share one event if there are more than 60 servers.
    @OmittedIfNil package var others: Int?
    /// The time at which the last of the `others` reports it, in ms.
    @OmittedIfNil package var until: Double?

    package init(
        time: Double, who: String? = nil, text: String, clusterNodes: [NodeChange], news: Nullable<String>? = nil,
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

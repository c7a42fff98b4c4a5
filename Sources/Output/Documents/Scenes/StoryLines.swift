import Wording

/// Turns the events of one run (`story` of `rehearse.timeline/v1`) into lines of text.
package enum StoryLines {
    package struct Line {
        package let time: Double
        /// The server that acts or observes; nil for an event that belongs to no server.
        package let who: String?
        package let text: String
        package var changes: [StoryEvent.NodeChange]
        /// How many other servers report the same, and when the last one does, ms.
        package var others = 0
        package var until = 0.0
        /// The kind and subject of an observation that several servers can share.
        package var news: String?

        package init(
            time: Double, who: String?, text: String, changes: [StoryEvent.NodeChange], others: Int = 0,
            until: Double = 0.0, news: String? = nil
        ) {
            self.time = time
            self.who = who
            self.text = text
            self.changes = changes
            self.others = others
            self.until = until
            self.news = news
        }

        package var phrase: String {
            others == 0 ? text : "\(text); \(Phrase.count(others, "other")) too, by \(Digits.fixed(until / 1e3, 3)) s"
        }
    }

    /// The line of one event. In a large cluster, the event itself may already cover several servers.
    package static func line(_ event: StoryEvent) -> Line {
        Line(
            time: event.time, who: event.who, text: event.text, changes: event.clusterNodes, others: event.others ?? 0,
            until: event.until ?? 0, news: event.news?.value)
    }

    /// A repetition after this long counts as a new event, ms.
    private static let mergeWindow = 10_000.0

    /// All lines, with identical observations of several servers merged into the first.
    package static func merged(_ story: [StoryEvent]) -> [Line] {
        var lines: [Line] = []
        /// For each observation: the index of its line, when it was last made, and the servers that have made it.
        var observations: [String: (index: Int, latest: Double, observers: Set<String>)] = [:]
        /// The index of each server's last line.
        var lastLineOfServer: [String: Int] = [:]
        for event in story {
            let line = line(event)
            guard let who = line.who, let news = event.news?.value, line.others == 0 else {
                if let who = line.who { lastLineOfServer[who] = lines.count }
                lines.append(line)
                continue
            }
            // Repeated failure reports about a server, and their withdrawals, are not new events (`reported`,
            // `reportWithdrawn`).
            let isReport = news.hasPrefix("report")
            let recent = observations[news].flatMap { line.time - $0.latest < mergeWindow ? $0 : nil }
            guard let recent, !recent.observers.contains(who) || isReport else {
                observations[news] = (lines.count, line.time, [who])
                lastLineOfServer[who] = lines.count
                lines.append(line)
                continue
            }
            observations[news]?.latest = line.time
            if observations[news]?.observers.insert(who).inserted == true {
                lines[recent.index].others += 1
                lines[recent.index].until = line.time
            }
            // A server's last line at a moment gets the changes of all its lines at that moment.
            if let index = lastLineOfServer[who], lines[index].time == line.time {
                lines[index].changes += line.changes
            }
        }
        return lines
    }
}

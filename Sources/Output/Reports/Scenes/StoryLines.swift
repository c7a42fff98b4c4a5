import Results
import Wording

/// The lines of a story in words (`story` of `rehearse.timeline/v1`).
enum StoryLines {
    struct Line {
        let time: Double
        let who: String?
        let text: String
        var changes: [StoryEvent.NodeChange]
        /// How many other servers report the same, and when the last one does, ms.
        var others = 0
        var until = 0.0
        /// The kind and subject of an observation that several servers can share.
        var news: String?

        var phrase: String {
            others == 0 ? text : "\(text); \(Phrase.count(others, "other")) too, by \(Digits.fixed(until / 1e3, 3)) s"
        }
    }

    /// One line without merging. In a large cluster it represents all servers that report the same.
    static func line(_ event: StoryEvent) -> Line {
        Line(
            time: event.time, who: event.who, text: event.text, changes: event.clusterNodes, others: event.others ?? 0,
            until: event.until ?? 0, news: event.news?.value)
    }

    /// A repetition after this long counts as a new event, ms.
    private static let episode = 10_000.0

    /// All lines, with identical observations of several servers merged into the first.
    static func merged(_ story: [StoryEvent]) -> [Line] {
        var lines: [Line] = []
        var known: [String: (index: Int, latest: Double, speakers: Set<String>)] = [:]
        /// The index of each server's last line.
        var positions: [String: Int] = [:]
        for value in story {
            let line = line(value)
            guard let who = line.who, let news = value.news?.value, line.others == 0 else {
                if let who = line.who { positions[who] = lines.count }
                lines.append(line)
                continue
            }
            // Repeated failure reports about a server, and their withdrawals, are not new events (`reported`,
            // `reportWithdrawn`).
            let isReport = news.hasPrefix("report")
            let former = known[news].flatMap { line.time - $0.latest < episode ? $0 : nil }
            guard let former, !former.speakers.contains(who) || isReport else {
                known[news] = (lines.count, line.time, [who])
                positions[who] = lines.count
                lines.append(line)
                continue
            }
            known[news]?.latest = line.time
            if known[news]?.speakers.insert(who).inserted == true {
                lines[former.index].others += 1
                lines[former.index].until = line.time
            }
            // A server's last line at a moment gets the changes of all its lines at that moment.
            if let index = positions[who], lines[index].time == line.time { lines[index].changes += line.changes }
        }
        return lines
    }
}

import Documents
import Wording

/// The main events of a timeline, chosen so that they fit one screen of 80 columns.
struct BriefStory {
    /// The categories of events, in the order in which they get room on the screen.
    private enum Rank: CaseIterable {
        case fault, writes, role, process, failure, detection, recovery, clusterState, platform, action
    }

    private typealias Entry = (line: StoryLines.Line, rank: Rank)

    let result: TimelineResult

    /// The heading and the ending take the rest of the screen.
    private static let maxLines = 18
    private static let screenWidth: Int = 80
    private static let minTextWidth: Int = 16

    /// The rank of each kind of observation that several servers can share. The kind is the first word of a line's
    /// `news`. Kinds that are not listed are gossip about these, and are not shown.
    private static let observations: [Substring: Rank] = [
        "failed": .failure, "suspected": .detection, "voteGranted": .recovery, "voteRefused": .action,
        "stateFail": .clusterState, "stateOk": .clusterState, "failCleared": .clusterState,
    ]

    /// In ms. A line that merges several servers also gives the last one's time, if it is at least this much later.
    private static let noticeableDelay = 500.0

    private static func clock(_ time: Double) -> String { "\(Digits.fixed(time / 1e3, 3)) s" }

    var table: Report.Table {
        let changes = result.scene?.changes ?? []
        let events: [Entry] = StoryLines.merged(result.story).compactMap { line in
            rank(of: line, among: changes).map { (line, $0) }
        }
        let entries = (events + downtimeEntries).sorted { $0.line.time < $1.line.time }
        let rows = entries.map { line, _ in
            let others = line.others > 0 ? " +\(line.others)" : ""
            let isSpreadOut = line.others > 0 && line.until - line.time >= Self.noticeableDelay
            let last = isSpreadOut ? ", the last at \(Self.clock(line.until))" : ""
            return [Self.clock(line.time), (line.who ?? "") + others, line.text + last]
        }
        // The text wraps in the width that the columns for the time and the server leave.
        let columnGap = 2
        let timeWidth = columnGap + (rows.map { $0[0].count }.max() ?? 0)
        let serverWidth = columnGap + (rows.map { $0[1].count }.max() ?? 0)
        let textWidth = max(Self.minTextWidth, Self.screenWidth - timeWidth - serverWidth)
        let heights = rows.map { Phrase.lines(of: $0[2], width: textWidth).count }
        let shown = Self.choose(entries.map(\.rank), heights: heights)
        return Report.Table(header: [], rows: shown.map { rows[$0] }, left: [1, 2])
    }

    /// Returns the indices of the entries to show, taking the most important ranks first. A rank that does not fit
    /// is skipped, unless more than half of the screen is still free. In that case its earliest lines are shown.
    private static func choose(_ ranks: [Rank], heights: [Int]) -> [Int] {
        var shown = [Int]()
        var freeLines = maxLines
        for rank in Rank.allCases {
            let candidates = ranks.indices.filter { ranks[$0] == rank }
            let neededLines = candidates.map { heights[$0] }.reduce(0, +)
            guard neededLines <= freeLines || freeLines > maxLines / 2 else { continue }
            for index in candidates where heights[index] <= freeLines {
                shown.append(index)
                freeLines -= heights[index]
            }
        }
        return shown.sorted()
    }

    /// Nil for a line that is never shown. A server's action is ranked by how its role or state changes at that time.
    private func rank(of line: StoryLines.Line, among changes: [SceneChange]) -> Rank? {
        guard let who = line.who else { return line.text.hasPrefix(StoryPlayback.Line.fault) ? .fault : .platform }
        if let news = line.news { return Self.observations[news.prefix { $0 != " " }] }
        for change in changes where change.time == line.time {
            switch change.event {
            case .role(who, _, _): return .role
            case .state(who, .down): return .process
            case .state(who, _): return .recovery
            default: continue
            }
        }
        return .action
    }

    /// The moments at which write downtime begins and ends.
    private var downtimeEntries: [Entry] {
        guard let scene = result.scene else { return [] }
        var unservedRanges = Set(scene.slots.filter { $0.master == nil }.map(\.slots))
        var entries: [Entry] = []
        // The servers that have started since writes stopped.
        var restartTimes: [String: Double] = [:]
        var stoppedServers: Set<String> = []
        for change in scene.changes {
            if case .state(let server, let state) = change.event {
                if state == .down {
                    stoppedServers.insert(server)
                } else if stoppedServers.remove(server) != nil {
                    restartTimes[server] = change.time
                }
            }
            guard case .slots(let slots, let master, _) = change.event else { continue }
            let wereAllServed = unservedRanges.isEmpty
            if master == nil { unservedRanges.insert(slots) } else { unservedRanges.remove(slots) }
            guard wereAllServed != unservedRanges.isEmpty else { continue }
            var text = wereAllServed ? "WRITES STOP, first on slots \(slots)" : "WRITES RESUME on all slots"
            if let master, let start = restartTimes[master] {
                text += ", last on \(master), which restarted at \(Self.clock(start))"
            }
            restartTimes.removeAll()
            entries.append((StoryLines.Line(time: change.time, who: nil, text: text, changes: []), .writes))
        }
        return entries
    }
}

import ClusterModel
import SystemModel

/// A replication's story, line by line.
struct TimelineReport {
    let model: SystemModel
    let scenario: Scenario
    let seed: Int
    let scene: StoryScene
    let envelope: ResultEnvelope

    private var story: Story { scene.story }

    /// The pod's or process's name; the world's own events have none.
    private func name(of process: Int) -> String { process < 0 ? "" : model.name(ofProcess: process) }

    var document: Document {
        let outcome = story.outcome
        let told: [ResultEnvelope.Entry] = [
            ("model", .text(model.name)),
            ("scenario", .text(scenario.name)), ("seed", .integer(seed)),
            ("replication", .integer(outcome.replication)),
            ("horizon", .milliseconds(story.end)), ("recovered", .boolean(outcome.recovered)),
            ("obstacle", outcome.recovered ? .null : .text(outcome.obstacle.rawValue)),
            ("missing", .texts(story.missing)), ("anySlotUnserved", .milliseconds(outcome.anySlotUnserved)),
            ("elections", .integer(Int(outcome.elections))), ("promotions", .integer(Int(outcome.promotions))),
            ("fatalMachines", .texts(scene.fatalMachines)),
            (
                "before",
                .list(story.cast.map { .object([("who", .text(name(of: $0.process))), ("line", .text($0.line))]) })
            ),
            ("story", .list(story.lines.map(line))),
        ]
        return envelope.document(told + scene.entries)
    }

    private func line(_ line: StoryLine) -> Document {
        let changes = line.changedLines.map { change in
            Document.object([("before", .text(change.before)), ("after", .text(change.after))])
        }
        let shared: [ResultEnvelope.Entry] =
            line.others > 0 ? [("others", .integer(line.others)), ("until", .milliseconds(line.until))] : []
        let told: [ResultEnvelope.Entry] = [
            ("time", .milliseconds(line.time)), ("who", line.process < 0 ? .null : .text(name(of: line.process))),
            ("text", .text(line.text)), ("clusterNodes", .list(changes)),
            ("news", line.news.map(Document.text) ?? .null),
        ]
        return .object(told + shared)
    }
}

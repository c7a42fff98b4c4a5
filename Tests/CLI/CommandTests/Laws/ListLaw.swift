import Results

/// "A fix is honest", for a list of values: the answer ends with advice, and a value that it favours harms no event.
struct ListLaw {
    let session: LawSession
    let question: LawQuestion
    let screen: LawScreen

    func check(_ sides: [DiffResult.Cluster]) throws {
        guard sides.contains(where: { $0.alternative?.obstacle == nil }) else { return }
        let advice: String = sides.last?.alternative?.fix?.text ?? ""
        session.tally.expect(!advice.isEmpty && screen.mentions(advice), .fixIsHonest, "the list ends without advice")
        for side in sides {
            guard let label = side.alternative?.label, Self.favours(label, in: advice) else { continue }
            var worse: Set<String> = side.worseEvents
            // With the default runs, the value alone is judged on another sample.
            if !session.hasDefaultRuns {
                let alone: Set<String> = try session.whatIf([label] + question.event).result.clusters[0].worseEvents
                worse.formUnion(alone)
            }
            session.tally.expect(worse.isEmpty, .fixIsHonest, "\(label) is favoured, but harms \(worse.sorted())")
        }
    }

    private static func favours(_ label: String, in advice: String) -> Bool {
        if let safe = advice.firstMatch(of: #/copes with (.+?)\. /#) { return safe.1.contains(label) }
        return ["Choose \(label):", "\(label) gains the most", "\(label) costs less"].contains { advice.contains($0) }
    }
}

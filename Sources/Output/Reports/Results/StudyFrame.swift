import Wording

/// The common frame around the tables of every study's report.
struct StudyFrame {
    let root: ResultValue

    /// - Parameters:
    ///   - title: "maintenance"
    ///   - subject: what the figures are of, before the model's name: "Maintenance of"
    ///   - details: what a full report adds to the answer.
    ///   - sections: those with nothing to show are left out.
    func report(
        _ title: String, question: String, subject: String, details: [String] = [], sections: [Report.Section]
    ) -> Report {
        let model = root["model"]?.text ?? "A model"
        var report = Report(
            title: "\(model): \(title)", question: question,
            answer: [root["answer"]?.text ?? "The result names no answer."] + details)
        report.caption = caption("\(subject) \(model)")
        Envelope(root: root).fill(&report)
        report.sections = sections.filter { !$0.isEmpty }
        let notes = (root["notes"]?.texts ?? []) + [Envelope(root: root).guesses].compactMap(\.self)
        report.closing = notes.map { .paragraph($0) }
        return report
    }

    private func caption(_ subject: String) -> String {
        let settings = root["set"]?.texts ?? []
        let changes = settings.isEmpty ? "" : ", with \(settings.joined(separator: ", "))"
        return "\(subject)\(changes): \(Phrase.count(root["replications"]?.integer ?? 0, "replication")) a case, "
            + "seed \(root["seed"]?.scalar ?? "?"), \(root["engine"]?.text ?? "?"). "
            + "Ranges in brackets are 95 % intervals."
    }
}

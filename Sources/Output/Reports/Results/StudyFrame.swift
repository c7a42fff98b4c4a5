import Results
import Wording

/// The common frame around the tables of every study's report.
struct StudyFrame {
    let study: StudySummary
    let envelope: Envelope

    /// - Parameters:
    ///   - title: for example, "maintenance".
    ///   - subject: the words before the model's name, such as "Maintenance of".
    ///   - details: the statements that a full report adds to the answer.
    ///   - sections: empty sections are left out.
    func report(
        _ title: String, question: String, subject: String, details: [String] = [], sections: [Report.Section]
    ) -> Report {
        var report = Report(title: "\(study.model): \(title)", question: question, answer: [study.answer] + details)
        report.caption = caption("\(subject) \(study.model)")
        envelope.fill(&report)
        report.sections = sections.filter { !$0.isEmpty }
        let notes = study.notes + [envelope.guesses].compactMap(\.self)
        report.closing = notes.map { .paragraph($0) }
        return report
    }

    private func caption(_ subject: String) -> String {
        let changes = study.set.isEmpty ? "" : ", with \(study.set.joined(separator: ", "))"
        return "\(subject)\(changes): up to \(Phrase.count(study.replications, "run")) of each fault, "
            + "seed \(study.seed), \(study.engine). Ranges in brackets are 95 % intervals."
    }
}

extension StudyFrame {
    init(_ header: ResultHeader, _ study: StudySummary, _ advice: ChangeAdvice?, _ provenance: ResultProvenance) {
        var envelope = Envelope(
            header, provenance, seed: study.seed, replications: study.replications, engine: study.engine,
            settings: study.set, advice: advice)
        envelope.answer = study.answer
        envelope.estimateCount = study.guesses
        self.init(study: study, envelope: envelope)
    }
}

import Documents
import Wording

/// The common frame around the tables of every study's report.
struct StudyFrame {
    let study: StudySummary
    let envelope: Envelope

    /// - Parameters:
    ///   - title: for example, "availability".
    ///   - subject: the words before the model's name, such as "A year of".
    ///   - details: the statements that a full report adds to the answer.
    func report(_ title: String, question: String, subject: String, details: [String] = []) -> Report {
        var report = Report(title: "\(study.model): \(title)", question: question, answer: [study.answer] + details)
        report.caption = caption("\(subject) \(study.model)")
        envelope.fill(&report)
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
        envelope.estimateCount = study.guesses
        self.init(study: study, envelope: envelope)
    }
}

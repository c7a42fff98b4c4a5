package import Documents
import Wording

/// Why an event fails, or where its downtime goes. Every command shows this value for the same event.
package struct Diagnosis: Codable, Sendable {
    package enum Kind: String, CaseIterable, Codable, Sendable { case failure, unfinished, downtime, harmless }

    /// A part of the downtime.
    package struct Stage: Codable, Sendable {
        /// The ID of its cause, such as `detection`.
        package var id: String
        /// Its usual length, in ms.
        package var time: Double
    }

    /// The result that it explains. An event is `unfinished` if its runs were still making progress at their end.
    package var kind: Kind
    /// The ID of the main cause, such as `noQuorum`, `livenessProbe` or `detection`.
    package var cause: String
    /// The explanation as a clause.
    package var text: String
    /// The main cause alone, as a clause.
    package var brief: String
    /// The pods or servers that are involved, in one run.
    package var servers: [String] = []
    /// The workers or hosts that are involved, in that run.
    package var workers: [String] = []
    /// The directives, fields of manifests and keys of `--set` that the result depends on most.
    package var settings: [String] = []
    /// The main parts of the downtime as a clause, if the event fails although writes usually resume.
    @OmittedIfNil package var downtime: String?
    /// The parts of the median downtime, in order; empty if it has no end.
    package var stages: [Stage] = []
    /// Why no replica takes over, as a clause.
    @OmittedIfNil package var noFailover: String?
    /// True if a replica takes over after all, when most of the downtime has passed.
    @OmittedIfEmpty package var isFailoverLate: Bool = false
    /// The servers that stay away although the cluster recovers, and the reason, as a clause.
    @OmittedIfNil package var remains: String?
    /// The key of `--set` for the estimate from which most of the downtime comes, if there is one.
    @OmittedIfNil package var estimate: String?
    /// The cause of a worse result with as much data as fits, as a clause, if the size of the dataset is unknown.
    @OmittedIfNil package var ifFull: String?
    /// The way to repair the damage by hand, in sentences.
    @OmittedIfNil package var repair: String?

    package init(kind: Kind, cause: String, text: String) {
        self.kind = kind
        self.cause = cause
        self.text = text
        brief = text
    }

    /// `noFailover` with its lead.
    package var failoverStatement: String? {
        noFailover.map { "No failover\(isFailoverLate ? " for most of that time" : ""): \($0)" }
    }

    /// The whole explanation, to follow a lead such as "Why: ".
    package var paragraph: String {
        let sentences: [String?] = [
            text, downtime.map { "Downtime: \($0)" }, failoverStatement,
            remains.map { "Afterwards, \($0)" },
            ifFull?.capitalizedFirst,
            estimate.map { "Most of that time is an estimate: set \($0)" },
        ]
        return sentences.compactMap(\.self).joined(separator: ". ") + "."
    }
}

extension Diagnosis {
    /// The cause of a named event, and the estimate behind it.
    package var notes: [AnswerNote] {
        // A failure does not explain the usual downtime, so that gets its own cause.
        let reasons: [AnswerNote] =
            [AnswerNote(.why, Phrase.sentence(text))]
            + [downtime.map { "Downtime: \($0)." }].notes(.why)
            + [failoverStatement.map { "\($0)." }].notes(.why).map { downtime == nil ? $0 : $0.routine }
        let details: [AnswerNote] =
            [estimate.map { "Most of that time is an estimate: set \($0)." }].notes(.assumed)
            + [remains.map { "After the event, \($0)." }].notes(.but)
        return reasons + [ifFull.map(Phrase.sentence)].notes(.but) + details.map(\.routine)
    }
}

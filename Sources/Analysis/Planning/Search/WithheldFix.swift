import Wording

/// A fix that the cluster may need, and that Rehearse can't write or simulate until an obstacle is removed.
package struct WithheldFix: Sendable, Equatable {
    package let kind: Proposal.Kind
    /// The change in a few words.
    let title: String
    /// The obstacle, as a clause.
    package let reason: String

    init(_ fix: Proposal, because reason: String) {
        kind = fix.kind
        title = fix.brief ?? fix.title
        self.reason = reason
    }

    /// Names the fixes and their obstacles, with one sentence for each obstacle; nil if there are none.
    package static func sentences(_ fixes: [WithheldFix]) -> String? {
        let ordered: [WithheldFix] = Proposal.Kind.allCases.compactMap { kind in fixes.first { $0.kind == kind } }
        let sentences: [String] = ordered.map(\.reason).distinct.map { reason in
            let names: [String] = ordered.filter { $0.reason == reason }.map {
                "\($0.kind.traits.id) (\($0.title.lowercasedFirst))"
            }
            let subject: String = names.count == 1 ? "The step \(names[0]) is" : "The steps \(Phrase.list(names)) are"
            return "\(subject) withheld, because \(reason)."
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }
}

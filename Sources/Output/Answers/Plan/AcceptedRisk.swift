import Foundation
import ModelFile
package import SavedText
package import Survival

/// An event whose risk the user accepts: `nfs-stall: the NFS server is redundant`.
package struct AcceptedRisk {
    package let kind: FaultKind
    package let reason: String
    /// It names the rollout of a change, which only `diff` judges.
    let isRollout: Bool

    /// The word that begins such a line of a policy file.
    static let keyword = "accept"

    package init(_ text: String, at place: Place, needsReason: Bool) throws {
        let trimmed = text.trimmingCharacters(in: .whitespaces.union(["\"", "'"]))
        let name = trimmed.prefix { !$0.isWhitespace && !":=,".contains($0) }
        kind = try Gate.kind(named: String(name), place, among: [])
        isRollout = name == "rollout"
        let rest = trimmed.dropFirst(name.count).drop { $0.isWhitespace || ":=,\"'".contains($0) }
        reason = PrintableText.line(of: String(rest))
        guard needsReason, reason.isEmpty else { return }
        throw ModelError([
            Diagnostic(
                at: place, "\(name) is accepted without a reason", "the next reader needs to know why",
                instead: "write \(Self.keyword) \(name): REASON")
        ])
    }
}

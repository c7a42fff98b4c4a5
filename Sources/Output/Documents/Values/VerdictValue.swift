/// Whether a cluster survives a fault. Results written before verdicts existed have none of these fields.
package struct VerdictValue: Codable, Sendable {
    package enum Outcome: String, CaseIterable, Codable, Sendable { case survives, fails, undecided }

    /// Whether the cluster survives the fault.
    @OmittedIfNil package var verdict: Outcome?
    /// How it fails, such as `noQuorum`.
    @OmittedIfNil package var harm: String?
    /// The IDs of the evidence that would decide it, such as `roles`.
    @OmittedIfEmpty package var needs: [String] = []

    package init(verdict: Outcome? = nil, harm: String? = nil, needs: [String] = []) {
        self.verdict = verdict
        self.harm = harm
        self.needs = needs
    }
}

/// A fact that the input does not show, and how to add it.
package struct EvidenceGap: Codable, Sendable {
    /// The fact's ID, such as `roles`.
    package var id: String
    /// The fact, as a clause in lower case.
    package var text: String
    /// The command that shows the fact.
    package var command: String?

    package init(id: String, text: String, command: String? = nil) {
        self.id = id
        self.text = text
        self.command = command
    }
}

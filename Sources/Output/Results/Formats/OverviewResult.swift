/// `rehearse.overview/v1`: one cluster, or all those of a dump.
package struct OverviewResult: CommandResult {
    package static let format = "rehearse.overview/v1"

    package struct Gate: Codable, Sendable {
        package var passed: Bool
        package var conditions: [Condition]

        package init(passed: Bool, conditions: [Condition]) {
            self.passed = passed
            self.conditions = conditions
        }
    }

    package struct Condition: Codable, Sendable {
        package enum Outcome: String, Codable, Sendable {
            case passed, undecided
            case failed = "FAILED"
        }

        package var id: String
        package var cluster: String
        package var verdict: Outcome
        package var found: String
        package var allowed: String
        @OmittedIfNil package var harm: String?
        @OmittedIfNil package var needs: [EvidenceGap]?
        @OmittedIfNil package var runs: Int?

        package init(
            id: String, cluster: String, verdict: Outcome, found: String, allowed: String, harm: String? = nil,
            needs: [EvidenceGap]? = nil, runs: Int? = nil
        ) {
            self.id = id
            self.cluster = cluster
            self.verdict = verdict
            self.found = found
            self.allowed = allowed
            self.harm = harm
            self.needs = needs
            self.runs = runs
        }
    }

    @Inline package var header: ResultHeader
    package var command: String
    package var seed: UInt64
    /// The most runs per event, apart from those of a gate.
    package var replications: Int
    package var complete: Bool
    package var answer: String
    package var clusters: [ClusterOverview]
    package var gate: Gate?
    /// The folder of `--patch`.
    @OmittedIfNil package var patch: String?
    @Inline package var basis: ResultBasis

    package init(
        header: ResultHeader, command: String, seed: UInt64, replications: Int, complete: Bool, answer: String,
        clusters: [ClusterOverview], gate: Gate?, basis: ResultBasis
    ) {
        self.header = header
        self.command = command
        self.seed = seed
        self.replications = replications
        self.complete = complete
        self.answer = answer
        self.clusters = clusters
        self.gate = gate
        self.basis = basis
    }
}

/// The inputs and assumptions of a format whose first release did not have them.
package struct ResultBasis: Codable, Sendable {
    @OmittedIfNil package var inputs: ResultProvenance.Inputs?
    @OmittedIfNil package var assumptions: [ResultProvenance.Assumption]?
    @OmittedIfNil package var notModelled: [String]?
    @OmittedIfNil package var validation: ResultProvenance.Validation?

    /// Joins those of several results, without duplicates.
    package init(joining all: [ResultProvenance]) {
        guard let first = all.first else { return }
        func distinct<Element>(_ elements: [Element], by key: (Element) -> String) -> [Element] {
            var seen = Set<String>()
            return elements.filter { seen.insert(key($0)).inserted }
        }
        inputs = ResultProvenance.Inputs(
            digest: distinct(all.map(\.inputs.digest)) { $0 }.joined(separator: "+"),
            files: distinct(all.flatMap(\.inputs.files)) { $0.path + $0.sha256 })
        assumptions = distinct(all.flatMap(\.assumptions)) { $0.subject + $0.value }
        notModelled = first.notModelled
        validation = .init(
            status: first.validation.status, evidence: distinct(all.flatMap(\.validation.evidence)) { $0 })
    }

    package func provenance(command: String) -> ResultProvenance? {
        guard let inputs, let assumptions, let notModelled, let validation else { return nil }
        return ResultProvenance(
            command: command, inputs: inputs, assumptions: assumptions, notModelled: notModelled, validation: validation
        )
    }
}

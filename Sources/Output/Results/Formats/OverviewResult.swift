// The JSON of the overview, which simulates the standard failures and maintenance for each cluster in the input. `Gate`
// is the outcome of the pass-or-fail conditions of `--fail-on`, and other formats use it too. An `@Inline` property has
// its fields directly in the enclosing JSON object.

/// `rehearse.overview/v1`: one cluster, or all those of a dump.
package struct OverviewResult: CommandResult {
    package static let format = "rehearse.overview/v1"

    package struct Gate: Codable, Sendable {
        /// True if all conditions are met.
        package var passed: Bool
        /// The result of each condition.
        package var conditions: [Condition]

        package init(passed: Bool, conditions: [Condition]) {
            self.passed = passed
            self.conditions = conditions
        }
    }

    package struct SlowRun: Codable, Sendable {
        /// The run's number.
        package var run: Int
        /// The worker, zone or master that it hits.
        package var subject: String?
        /// Its downtime, in ms; null if it does not end.
        package var downtime: Double?
        /// The command that shows it step by step.
        package var command: String?

        package init(run: Int, subject: String? = nil, downtime: Double? = nil, command: String? = nil) {
            self.run = run
            self.subject = subject
            self.downtime = downtime
            self.command = command
        }
    }

    package struct Condition: Codable, Sendable {
        package enum Outcome: String, CaseIterable, Codable, Sendable {
            case passed, undecided
            case failed = "FAILED"
        }

        /// The condition's ID, such as `lose-worker`.
        package var id: String
        /// The cluster's name.
        package var cluster: String
        /// Whether the condition is met.
        package var verdict: Outcome
        /// The result as text.
        package var found: String
        /// The limit as text.
        package var allowed: String
        /// The way in which the cluster fails, such as `noQuorum`.
        @OmittedIfNil package var harm: String?
        /// The facts that would decide an undecided condition.
        @OmittedIfNil package var needs: [EvidenceGap]?
        /// The number of runs behind the verdict.
        @OmittedIfNil package var runs: Int?
        /// Up to ten runs that exceed the limit, slowest first, if they are the reason why the condition does not pass.
        @OmittedIfNil package var slowRuns: [SlowRun]?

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
    /// The command that reproduces the result.
    package var command: String
    /// The random seed.
    package var seed: UInt64
    /// The most runs per event, apart from those of a gate.
    package var replications: Int
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    /// The result in one line.
    package var answer: String
    package var clusters: [ClusterOverview]
    /// The result of `--fail-on`, if it was given.
    package var gate: Gate?
    /// The folder of `--patch`.
    @OmittedIfNil package var patch: String?
    @Inline package var basis: ResultBasis

    package init(
        header: ResultHeader, command: String, seed: UInt64, replications: Int, complete: Bool, answer: String,
        clusters: [ClusterOverview], gate: Gate? = nil, patch: String? = nil, basis: ResultBasis
    ) {
        self.header = header
        self.command = command
        self.seed = seed
        self.replications = replications
        self.complete = complete
        self.answer = answer
        self.clusters = clusters
        self.gate = gate
        self.patch = patch
        self.basis = basis
    }
}

/// The inputs and assumptions of a format whose first release did not have them.
package struct ResultBasis: Codable, Sendable {
    /// The files that were read.
    @OmittedIfNil package var inputs: ResultProvenance.Inputs?
    /// The assumptions, sorted by `kind`.
    @OmittedIfNil package var assumptions: [ResultProvenance.Assumption]?
    /// The limitations of the simulation.
    @OmittedIfNil package var notModelled: [String]?
    /// The comparisons of the simulation with real systems.
    @OmittedIfNil package var validation: ResultProvenance.Validation?

    /// Merges the provenance of several results, without duplicates. The limitations and the validation status are
    /// those of the first.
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

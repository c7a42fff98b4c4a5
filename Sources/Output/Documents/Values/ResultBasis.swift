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

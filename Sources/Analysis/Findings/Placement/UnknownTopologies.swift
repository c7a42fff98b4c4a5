import InputFields
import Kubernetes
import Manifests
import SavedText

extension PossiblePlacements {
    /// Anti-affinity over a label that no worker has.
    var unknownTopologies: [Finding] { roster.sets.flatMap(unknownTopologies) }

    private func unknownTopologies(_ set: StatefulSet) -> [Finding] {
        let rules = set.template.spec.affinity.podAnti
        let labels = workers.map(\.labels)
        var keys: [String] = []
        for key in (rules.required + rules.preferred.map(\.term)).map(\.topologyKey)
        where !keys.contains(key) && !labels.isEmpty && !labels.contains(where: { $0[key] != nil }) {
            keys.append(key)
        }
        let known = labels[0..<min(1, labels.count)].flatMap { $0.entries.map(\.key) }
        return keys.map { key in
            Finding(
                .unknownTopologies, .warning, set.reference,
                "anti-affinity on \(PrintableText.line(of: key)) does not keep any pods apart: no worker has this "
                    + "label",
                advice: Suggestion.nearest(to: key, among: known).map { "did you mean \($0)?" }
                    ?? "add the label to the nodes, or use a label that they have")
        }
    }
}

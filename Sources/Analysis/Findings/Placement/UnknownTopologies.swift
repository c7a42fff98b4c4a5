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
        guard let firstWorker = labels.first else { return [] }
        var keys: [String] = []
        for key in (rules.required + rules.preferred.map(\.term)).map(\.topologyKey) {
            let isUnknown = labels.allSatisfy { $0[key] == nil }
            if isUnknown, !keys.contains(key) { keys.append(key) }
        }
        let known = firstWorker.entries.map(\.key)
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

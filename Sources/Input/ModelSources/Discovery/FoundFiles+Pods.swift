import InputFields
import RedisText
import SavedText

extension FoundFiles {
    /// Takes the output of `kubectl get pods -o wide`; false if the text has none. It may have other replies too.
    @discardableResult
    mutating func takePodTable(_ file: SourceFile) -> Bool {
        guard let table = PodTable(file) else { return false }
        if podTable == nil { podTable = table } else { podTable?.append(table) }
        return true
    }

    /// Gives the listed servers the workers of their pods, or says why the table of pods is not used.
    func usePodTable(for listing: inout ClusterListing?, _ notes: inout Notes, _ log: DiagnosticLog) {
        guard let podTable else { return }
        if manifests.exist {
            notes.warn(
                at: podTable.location, "the table of pods is not used",
                "with manifests, the workers come from Pod objects",
                instead: "pass the output of kubectl get nodes,pods -n NAMESPACE -o yaml in its place, or leave the "
                    + "manifests out")
        } else if listing != nil {
            listing?.place(by: podTable, notes: &notes)
        } else if candidates.listings.winner == nil {
            log.error(
                at: podTable.location, "a table of pods without CLUSTER NODES",
                "it does not show which pods are masters",
                instead: "run kubectl exec POD -- redis-cli CLUSTER NODES > nodes.txt, and pass that file too")
        }
    }
}

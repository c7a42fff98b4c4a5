import InputFields
import SystemModel

extension PossiblePlacements {
    /// Whether the loss of a single worker can leave less than a majority of the masters.
    var majorityOnOneWorker: [Finding] {
        let masters = shape.masters
        let workers = usableWorkers.count
        // If today's placement has this problem, `majorityInOnePlace` reports it.
        guard present?.holdsMajority != true, masters > 1, workers > 0 else { return [] }
        // The masters on the fullest worker, even if they are spread evenly.
        let largest = (masters + workers - 1) / workers
        if !Quorum(of: masters).isKept(losing: largest) {
            let cause =
                workers == 1
                ? "the only worker holds all \(masters) masters"
                : "one of the \(workers) workers always holds at least \(largest) of the \(masters) masters"
            return [
                Finding(
                    .majorityOnOneWorker, .problem, "cluster",
                    "\(cause): if it is lost, there is no quorum and no replica is promoted",
                    advice: "spread the masters over at least three workers")
            ]
        }
        let chance = probabilityOfMajorityOnOneWorker
        guard chance > 0 else { return [] }
        return [
            Finding(
                .majorityOnOneWorker, .warning, "cluster",
                "\(likelihood(chance)) one worker holds so many masters that its loss leaves no quorum",
                advice: "prevent this with topologySpreadConstraints or required anti-affinity")
        ]
    }
}

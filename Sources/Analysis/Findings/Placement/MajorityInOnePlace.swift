import Kubernetes
import ModelFile
import SystemModel

extension CurrentPlacement {
    var majorityInOnePlace: [Finding] {
        let fatalPlaces = placesByKind.lazy.map { $0.filter(holdsMasterMajority) }.first { !$0.isEmpty } ?? []
        let down = model.placedPods?.losing { _ in false }.mastersLost.count ?? 0
        return fatalPlaces.map { place in
            let lost = place.verdict.mastersLost.count
            return Finding(
                .problem, place.object,
                "it holds too many masters: if it is lost, no replica is promoted (it has "
                    + "\(lost - down) of the \(lost + place.verdict.votersLeft)"
                    + (down > 0 ? ", with \(down) down already)" : ")"),
                advice: spreadingAdvice(place))
        }
    }

    private func spreadingAdvice(_ place: FailureDomain) -> String {
        if let spread, spread.replicas.count <= 6 {
            let names = spread.replicas.map(roster.name).joined(separator: ", ")
            guard spread.newlyFatal.isEmpty else {
                return "CLUSTER FAILOVER on \(names) fixes this, but makes the loss of "
                    + "\(spread.newlyFatal.joined(separator: ", ")) fatal instead; to avoid both, spread the pods "
                    + "over more workers or zones"
            }
            return
                "run CLUSTER FAILOVER on \(names) to take over from "
                + "\(spread.replicas.count == 1 ? "its master" : "their masters") (rehearse advise prints the commands)"
        }
        guard model.impairedReplicas.isEmpty else {
            return "first get all replicas in sync, then run this command again"
        }
        return place.count < 3
            ? "spread the masters over at least three \(place.kind)s"
            : "spread the pods evenly: topologySpreadConstraints on \(place.key)"
    }
}

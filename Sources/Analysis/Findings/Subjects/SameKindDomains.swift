import InputFields
import SystemModel

/// The zones of a cluster's workers, or their racks, and what the scheduler may put into one of them.
struct SameKindDomains {
    let odds: PossiblePlacements
    /// The domains of one label; never empty.
    let domains: [FaultDomain]
    private let names: [String: String]

    init(odds: PossiblePlacements, key: String) {
        self.odds = odds
        domains = odds.domains.filter { $0.key == key }
        names = domains.reduce(into: [:]) { names, domain in
            for worker in domain.workers { names[worker] = domain.name }
        }
    }

    /// The domain that a worker is in.
    func name(of worker: String) -> String? { names[worker] }
}

extension PossiblePlacements {
    /// Findings for the first kind of domain that has any, so that those about zones are not repeated for their racks.
    var ofFaultDomains: [Finding] {
        // The findings about the current placement are more specific.
        guard !(present.map { $0.holdsShard || $0.holdsMajority } ?? false) else { return [] }
        var keys: [String] = []
        for key in domains.map(\.key) where !keys.contains(key) { keys.append(key) }
        return keys.lazy.map { Array(FindingList.ofFaultDomains(SameKindDomains(odds: self, key: $0)).joined()) }
            .first { !$0.isEmpty } ?? []
    }
}

import InputFields
import SystemModel

/// The zones of a cluster's workers, or their racks, and what the scheduler may put into one of them.
struct SameKindDomains {
    let placements: PossiblePlacements
    /// The domains of one label; never empty.
    let domains: [FaultDomain]
    private let names: [String: String]

    init(placements: PossiblePlacements, key: String) {
        self.placements = placements
        domains = placements.domains.filter { $0.key == key }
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
        if let present, present.holdsShard || present.holdsMajority { return [] }
        var keys: [String] = []
        for key in domains.map(\.key) where !keys.contains(key) { keys.append(key) }
        return keys.lazy.map { Array(FindingList.ofFaultDomains(SameKindDomains(placements: self, key: $0)).joined()) }
            .first { !$0.isEmpty } ?? []
    }
}

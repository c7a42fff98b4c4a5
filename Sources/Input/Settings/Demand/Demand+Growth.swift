package import SystemModel

/// The growth that neither the user nor a measurement has given.
extension Demand {
    /// The keys in demand.yaml of the data and the requests that lack a growth. A derived amount grows with its source.
    package var unknownGrowths: [String] {
        let amounts: [(key: String, amount: Amount)] = [("keys", keys), ("reads", reads), ("writes", writes)]
        return amounts.reduce(into: []) { unknown, entry in
            let exists: Bool = entry.key == "keys" || (entry.amount.value > 0 && source(of: entry.key) != nil)
            let stated: String = statedAmount(behind: entry.key)
            if exists, entry.amount.growth == .none, !unknown.contains(stated) { unknown.append(stated) }
        }
    }

    /// The workload if the amounts with these keys, and those derived from them, grow by this fraction a month.
    package func growing(_ names: [String], by perMonth: Double) -> Demand {
        var grown: Demand = self
        for (key, path) in Self.growingAmounts where names.contains(statedAmount(behind: key)) {
            grown[keyPath: path].growth = .compound(perMonth: perMonth)
        }
        return grown
    }
}

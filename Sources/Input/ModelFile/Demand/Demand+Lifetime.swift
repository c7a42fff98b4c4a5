import SystemModel

extension Demand {
    /// Fills in the figures that follow from a TTL and the rate of new keys. If neither that rate nor the number of
    /// keys is stated, every write is taken to create a key.
    mutating func completeFromLifetime() {
        let lacksKeys = source(of: "keys") == nil
        let rate = lacksKeys && newKeys.value == 0 ? writes : newKeys
        if source(of: "writes") == nil, newKeys.value > 0 {
            writes = newKeys
            record("writes", QuantityUnit.plain.text(writes.value), from: "guess: one for each new key")
        }
        guard let lifetime, rate.value > 0 else { return }
        if source(of: "expiring") == nil {
            expiring = 1
            record("expiring", "100%", from: "guess: a lifetime is stated")
        }
        guard lacksKeys else { return }
        keys = Amount(rate.value * lifetime / (expiring > 0 ? expiring : 1), growth: rate.growth)
        if case .linear(let perMonth) = rate.growth { keys.growth = .linear(perMonth: perMonth * lifetime) }
        record("keys", QuantityUnit.plain.text(keys.value), from: "new keys per second times their lifetime")
    }

    private mutating func record(_ path: String, _ value: String, from source: String) {
        provenance.removeAll { $0.path == path }
        provenance.append(.init(path: path, value: value, source: source))
    }
}

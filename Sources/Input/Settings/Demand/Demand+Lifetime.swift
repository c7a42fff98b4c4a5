import InputFields
package import SystemModel

/// Derives the number of keys from their TTL (`lifetime`) and the rate at which they are created.
extension Demand {
    // The sources that mark an amount as derived.
    private static let derivedWrites: String = "guess: one for each new key"
    private static let derivedKeys: String = "new keys per second times their lifetime"

    /// The name of the setting from which `key` was derived, such as `newKeys`; `key` itself if it was not derived.
    package func statedAmount(behind key: String) -> String {
        guard [Self.derivedWrites, Self.derivedKeys].contains(source(of: key)) else { return key }
        return newKeys.value > 0 ? "newKeys" : "writes"
    }

    /// Fills in the figures that follow from a TTL and the rate of new keys. If neither that rate nor the number of
    /// keys is stated, every write is taken to create a key.
    mutating func completeFromLifetime() {
        let lacksKeys = source(of: "keys") == nil
        let rate = lacksKeys && newKeys.value == 0 ? writes : newKeys
        if source(of: "writes") == nil, newKeys.value > 0 {
            writes = newKeys
            record("writes", QuantityUnit.plain.text(writes.value), from: Self.derivedWrites)
        }
        guard let lifetime, rate.value > 0 else { return }
        if source(of: "expiring") == nil {
            expiring = 1
            record("expiring", "100%", from: "guess: a lifetime is stated")
        }
        guard lacksKeys else { return }
        // By Little's law, rate × lifetime keys have a TTL. They are the fraction `expiring` of all keys.
        let fraction = expiring > 0 ? expiring : 1
        keys = Amount(rate.value * lifetime / fraction, growth: rate.growth)
        if case .linear(let perMonth) = rate.growth { keys.growth = .linear(perMonth: perMonth * lifetime / fraction) }
        record("keys", QuantityUnit.plain.text(keys.value), from: Self.derivedKeys)
    }

    private mutating func record(_ path: String, _ value: String, from source: String) {
        provenance.removeAll { $0.path == path }
        provenance.append(.init(path: path, value: value, source: source))
    }
}

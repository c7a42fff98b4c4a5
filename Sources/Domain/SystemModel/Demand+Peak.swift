/// A workload file states the normal load, and the peak as a multiple of it. Models are made for the peak.
extension Demand {
    package struct Peak: Sendable, Equatable {
        /// The requests at the peak, as a multiple of the normal load; at least 1.
        package var factor = 1.0
        /// How long it lasts; 0 if that is not stated.
        package var seconds = 0.0
        /// The keys that `atPeak` has added; nil while the amounts are those of the normal load.
        fileprivate var addedKeys: Double?

        package init() {}
    }

    /// The workload with the requests of its peak, and with the keys that are created meanwhile beyond the usual ones.
    package var atPeak: Demand {
        guard peak.factor > 1, peak.addedKeys == nil else { return self }
        // In a steady state, keys with a TTL are created as fast as they expire.
        let usualNewKeys = newKeys.value > 0 ? newKeys.value : lifetime.map { keys.value * expiring / $0 } ?? 0
        let additionalKeys = usualNewKeys * (peak.factor - 1) * min(peak.seconds, lifetime ?? .infinity)
        let addedKeys = additionalKeys > 0 ? wantedKeys + additionalKeys - keys.value : 0
        var busy = withRequests(times: peak.factor)
        busy.keys.value += addedKeys
        busy.peak.addedKeys = addedKeys
        return busy
    }

    /// The inverse of `atPeak`.
    package var atNormalLoad: Demand {
        guard let addedKeys = peak.addedKeys else { return self }
        var normal = withRequests(times: 1 / peak.factor)
        normal.keys.value -= addedKeys
        normal.peak.addedKeys = nil
        return normal
    }

    private func withRequests(times factor: Double) -> Demand {
        var adjusted = self
        for amount in [\Demand.reads, \.writes] {
            adjusted[keyPath: amount].value *= factor
            if case .linear(let perMonth) = self[keyPath: amount].growth {
                adjusted[keyPath: amount].growth = .linear(perMonth: perMonth * factor)
            }
        }
        return adjusted
    }

    /// The workload that gives today's shards the load that each would have with `factor` times as many. More shards
    /// don't divide the requests for a hot key.
    package func withShards(times factor: Double) -> Demand {
        let remaining = hotKey + (1 - hotKey) / factor
        var adjusted = scaled(by: 1 / factor).withRequests(times: remaining * factor)
        adjusted.hotKey = hotKey / remaining
        return adjusted
    }
}

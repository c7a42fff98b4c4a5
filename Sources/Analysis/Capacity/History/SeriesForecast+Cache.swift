import Synchronization

/// Searches read the same history again for each candidate. A forecast depends on its series alone.
extension SeriesForecast {
    private static let cache = Mutex<[[Double]: SeriesForecast]>([:])
    private static let mostCached: Int = 2000

    static func cached(_ series: DailySeries) -> SeriesForecast {
        let key: [Double] = series.points.flatMap { [Double($0.day), $0.peak, $0.usual ?? -1] }
        if let known = cache.withLock({ $0[key] }) { return known }
        let forecast = SeriesForecast(series)
        cache.withLock { forecasts in
            if forecasts.count >= mostCached { forecasts = [:] }
            forecasts[key] = forecast
        }
        return forecast
    }
}

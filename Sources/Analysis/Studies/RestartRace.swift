package import Assessment
import ClusterModel
import DiscreteEvent
package import Statistics
package import SystemModel

/// The race between a server's restart and the failover that replaces it: the probability of a promotion as a function
/// of how long the server is down.
package struct RestartRace: Sendable {
    /// Whether the server comes back at its old address.
    package enum Return: String, Sendable, CaseIterable {
        /// A container or a process that is started again.
        case sameAddress
        /// A pod that is replaced, or a process that is started elsewhere.
        case newAddress
    }

    package struct Point: Sendable {
        /// The time from the server's exit to its restart, ns.
        package let away: Int64
        /// The fraction of runs in which a replica is promoted.
        package let promoted: Share
        /// The time for which at least one slot refuses writes, ns.
        package let outage: Durations
    }

    package struct Curve: Sendable {
        package let how: Return
        package let points: [Point]
        /// The restart delay in ns at which the probability of a promotion reaches 50 %; nil if the points do not cross
        /// 50 %. An end of its confidence interval is infinite if no point bounds it.
        package let crossing: Estimate?
    }

    /// One curve per case of `Return`. Curves and points are missing if the study was interrupted.
    package let curves: [Curve]

    /// - Parameter times: the restart delays to simulate, in ns and ascending. Must not be empty.
    package init(_ model: SystemModel, times: [Int64], _ effort: Effort) {
        var curves: [Curve] = []
        for how in Return.allCases {
            var points: [Point] = []
            for restartDelay in times {
                guard let point = RestartRace.point(model, how, restartDelay, effort) else { break }
                points.append(point)
            }
            if points.isEmpty { break }
            let crossing = RestartRace.crossing(points.map { ($0.away, $0.promoted) })
            curves.append(Curve(how: how, points: points, crossing: crossing))
        }
        self.curves = curves
    }

    private static func point(_ model: SystemModel, _ how: Return, _ restartDelay: Int64, _ effort: Effort) -> Point? {
        let (adjustedModel, action) = experiment(model, how, restartDelay)
        let faults = StandardFaults(adjustedModel)
        let scenario = faults.scenario("restart after a while", action, horizon: faults.horizon + 2 * restartDelay)
        guard let outcomes = effort.lasting(adjustedModel, scenario),
            let promoted = Share(outcomes.count(where: \.promoted), of: outcomes.count),
            let outage = Durations(outcomes.map(\.anySlotOutage))
        else { return nil }
        return Point(away: restartDelay, promoted: promoted, outage: outage)
    }

    /// A model and a fault in which a master is down for `restartDelay` ns. On Kubernetes, one step of the restart gets
    /// the whole time, and the other steps take none.
    private static func experiment(_ model: SystemModel, _ how: Return, _ restartDelay: Int64) -> (SystemModel, Action)
    {
        guard StandardFaults(model).isKubernetes else {
            return (model, .kill(.masters(count: 1), restartAfter: restartDelay, newAddress: how == .newAddress))
        }
        var adjustedModel = model
        let wholeDelay = Distribution.constant(Double(restartDelay))
        let instant = Distribution.constant(0)
        switch how {
        case .sameAddress:
            adjustedModel.environment.kubernetes.containerRestart = wholeDelay
            adjustedModel.environment.kubernetes.registryCheck = instant
            return (adjustedModel, .kill(.masters(count: 1), restartAfter: nil, newAddress: false))
        case .newAddress:
            adjustedModel.environment.kubernetes.sandboxStop = instant
            adjustedModel.environment.kubernetes.removal = instant
            adjustedModel.environment.kubernetes.controller = instant
            adjustedModel.environment.kubernetes.schedule = instant
            adjustedModel.environment.kubernetes.bindToKubelet = instant
            adjustedModel.environment.kubernetes.startRetryProbability = 0
            adjustedModel.environment.kubernetes.imagePull = instant
            adjustedModel.environment.kubernetes.diskMove = instant
            adjustedModel.environment.kubernetes.podStart = wholeDelay
            return (adjustedModel, .deletePod(.masters(count: 1), graceSeconds: nil))
        }
    }

    /// Interpolates linearly between the last point below 50 % and the first above it. The interval covers every point
    /// whose own interval contains 50 %.
    static func crossing(_ points: [(away: Int64, promoted: Share)]) -> Estimate? {
        guard let crossingIndex = points.firstIndex(where: { $0.promoted.value >= 0.5 }), crossingIndex > 0 else {
            return nil
        }
        let lastBelow = points[crossingIndex - 1]
        let firstAbove = points[crossingIndex]
        let rise = firstAbove.promoted.value - lastBelow.promoted.value
        let fraction = rise > 0 ? (0.5 - lastBelow.promoted.value) / rise : 1
        let value = Double(lastBelow.away) + fraction * Double(firstAbove.away - lastBelow.away)
        let low =
            points[..<crossingIndex].last { $0.promoted.interval.high < 0.5 }.map { Double($0.away) } ?? -.infinity
        let high =
            points[crossingIndex...].first { $0.promoted.interval.low > 0.5 }.map { Double($0.away) } ?? .infinity
        return Estimate(value: value, interval: Interval(low: low, high: high))
    }
}

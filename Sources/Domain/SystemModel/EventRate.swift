/// How often something happens to a cluster, per year, with a plausible range.
package struct EventRate: Sendable, Equatable {
    /// The raw values are the keys under `environment.rates`, and appear in JSON.
    package enum Cause: String, Sendable, CaseIterable {
        case workerFailure, zoneFailure, workerUpgrade, rollingRestart, serverCrash, spotInterruption, nfsFailure
        /// A command of the workload blocks a master for about the node timeout, or longer.
        case slowCommand

        package var isPlanned: Bool {
            switch self {
            case .workerUpgrade, .rollingRestart, .spotInterruption: true
            case .workerFailure, .zoneFailure, .serverCrash, .nfsFailure, .slowCommand: false
            }
        }

        /// The thing that the rate is counted for.
        package var unit: String {
            switch self {
            case .workerFailure, .spotInterruption: "worker"
            case .zoneFailure: "zone"
            case .workerUpgrade, .rollingRestart, .slowCommand: "cluster"
            case .serverCrash: "server"
            case .nfsFailure: "NFS server"
            }
        }
    }

    package enum Basis: String, Sendable {
        /// A default from a published figure.
        case published
        /// A default for which no figure was found.
        case estimate
        /// From environment.yaml or `--set`.
        case stated
        /// Counted by `watch`.
        case observed
    }

    package var value: Double
    package var low: Double
    package var high: Double
    package var basis: Basis
    package var source: String

    package init(_ value: Double, low: Double, high: Double, _ basis: Basis, source: String) {
        self.value = value
        self.low = low
        self.high = high
        self.basis = basis
        self.source = source
    }
}

extension SystemModel {
    /// The stated rate, or else the default.
    package func rate(of cause: EventRate.Cause) -> EventRate {
        if let stated = environment.operations.rates[cause] { return stated }
        switch cause {
        case .workerFailure:
            return EventRate(
                0.76, low: 0.16, high: 2.8, .published,
                source: "Ford et al., OSDI 2010, outages of 15 min or more; low: a 2014 study of VMs")
        case .zoneFailure:
            return EventRate(
                0.0475, low: 0.01, high: 0.75, .published,
                source: "two Azure incidents (doi:10.1145/3713082.3730374); high: Google Cloud's 99.9 % per zone")
        case .workerUpgrade:
            return EventRate(
                12, low: 3, high: 52, .published,
                source: "Kubernetes' monthly patches; low: its minor releases; high: AKS's weekly node images")
        case .rollingRestart:
            return EventRate(
                12, low: 4, high: 49, .estimate,
                source: "monthly; Bitnami's chart had 4 server versions and 49 chart versions in 2024")
        case .serverCrash:
            return EventRate(0.5, low: 0.1, high: 2, .estimate, source: "no published figure was found")
        case .spotInterruption: return spotRate
        case .nfsFailure:
            var rate: EventRate = self.rate(of: .workerFailure)
            rate.source = "the same as workerFailure"
            return rate
        case .slowCommand:
            let perYear = commandsNearNodeTimeout.reduce(0) { $0 + $1.perSecond } * 365.25 * 86_400
            return EventRate(
                perYear, low: perYear, high: perYear, .stated, source: "the workload's slow commands, at normal load")
        }
    }
}

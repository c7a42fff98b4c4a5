package import Capacity
package import Documents
import RedisCluster
import SystemModel
import Wording

/// Says how much a cluster holds, if the user has stated no workload.
package struct LargestWorkloadText {
    /// The options that state one.
    package static let example: [String] = ["--set", "data=1GB", "--set", "traffic=10k"]

    private let model: CapacityModel
    private let largest: LargestWorkload
    private var traffic: LargestWorkload.Bound?

    /// Nil if there is a workload, or if none fits.
    package init?(_ model: CapacityModel) {
        guard model.lacksWorkload, let largest = LargestWorkload(model) else { return nil }
        self.model = model
        self.largest = largest
    }

    package func withTraffic(seed: UInt64, shouldStop: @escaping () -> Bool) -> Self {
        var text: Self = self
        text.traffic = largest.traffic(seed: seed, shouldStop: shouldStop)
        return text
    }

    /// "holds up to 9.10Gi of data, or about 60,000 requests a second"
    package var clause: String {
        let data: String? = largest.data.map { bound in
            let amount: String = "\(KubernetesUnits.approximate(bound.amount)) of data"
            return bound.limit.kind == .agreed ? "claims space for \(amount)" : "holds up to \(amount)"
        }
        let requests: String? = traffic.map { bound in
            let amount: String = Phrase.estimate(bound.amount)
            guard let ceiling = bound.ceiling else { return "serves about \(amount) requests a second" }
            return "serves at most \(Phrase.estimate(ceiling)) requests a second, with latency spikes"
        }
        if let data, let requests { return "\(data). Half full, it \(requests)" }
        if let requests, !largest.knowsMemory { return "has no stated limit on its data, and \(requests)" }
        return data ?? requests ?? "has no stated size"
    }

    package var notes: [AnswerNote] {
        let spikes: String? = traffic.flatMap { bound in
            guard bound.ceiling != nil else { return nil }
            let forks: Bool = model.model.conf.appendOnly || !model.directives.savePoints.isEmpty
            let sharing: String = forks ? "while a snapshot or an AOF rewrite shares" : "because of"
            let cause: String = (model.site.coreLimit ?? .infinity) < 2 ? ", probably \(sharing) the CPU limit" : ""
            let onset: String =
                bound.amount < 1
                ? "Even with few requests" : "From about \(Phrase.estimate(bound.amount)) requests a second"
            return "\(onset), the slowest may miss the latency target\(cause)."
        }
        let reasons: [String?] = [("data", largest.data), ("traffic", spikes == nil ? traffic : nil)].map {
            name, bound in
            bound.map { "More \(name) exceeds the \($0.limit.subject.text). Then \($0.limit.consequence)." }
        }
        let doubts: [String?] = [
            Overload(model.model).map { "\($0.clause.capitalizedFirst)." },
            largest.knowsMemory ? nil : "Memory may run out first: the files state no limit for it, and no maxmemory.",
            largest.dataWithinRequest.map {
                "Above \(KubernetesUnits.approximate($0)) of data, pods exceed their memory request and risk eviction."
            },
            spikes,
        ]
        let values: String = model.demand.source(of: "values") == nil ? "Values are strings of 100 B, and " : ""
        let assumed: String =
            "\(values)\(Phrase.use(LargestWorkload.writeFraction)) of the requests are writes. "
            + "Your servers may be half or twice as fast."
        return reasons.notes(.why) + doubts.notes(.but) + [AnswerNote(.assumed, assumed)]
    }

    package var mostData: CapacitySummary.Bound? { largest.data.map(Self.value) }
    package var mostTraffic: CapacitySummary.Bound? { traffic.map(Self.value) }

    private static func value(of bound: LargestWorkload.Bound) -> CapacitySummary.Bound {
        .init(amount: bound.amount.rounded(), limit: bound.limit.name.rawValue)
    }

    /// The overview's line on a cluster without a workload; nil if the input shows no limit.
    static func room(in cluster: SystemModel) -> DataRoom? {
        guard cluster.workload?.isSizeKnown == false, let model = CapacityModel(cluster) else { return nil }
        if let limit = model.limits(model.demand).worstViolation {
            return DataRoom(isUnknown: false, text: "DOES NOT FIT: \(limit.shortage)")
        }
        guard let largest = Self(model)?.largest else { return nil }
        if largest.data == nil, !largest.knowsMemory, cluster.kubernetes != nil {
            return DataRoom(isUnknown: true, text: "no maxmemory or memory limit is stated, so data can fill a worker")
        }
        return largest.data.map {
            let amount: String = "\(KubernetesUnits.approximate($0.amount)) of data in all"
            let bound: String = $0.limit.kind == .agreed ? "is sized for \(amount) (not enforced)" : "allows \(amount)"
            return DataRoom(isUnknown: true, text: "the \($0.limit.place) \(bound). Add yours, as in --set data=1GB")
        }
    }
}

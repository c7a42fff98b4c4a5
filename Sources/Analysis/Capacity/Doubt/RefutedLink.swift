import RedisCluster
package import SystemModel

extension SystemModel {
    /// The usual speeds of links in Gbit/s, beyond the default.
    private static let fasterLinks: [Double] = [2.5, 5, 10, 25, 50, 100]

    /// In Gbit/s, for these bytes per second.
    static func slowestLink(carrying traffic: Double) -> Double? { fasterLinks.first { $0 * 125e6 > traffic } }

    /// A worker that carries more traffic than the default link could has a faster one. This replaces the default by
    /// the slowest usual link that carries the measured traffic.
    package mutating func dropRefutedLink() {
        guard var demand = workload?.demand, demand.isMeasured, let traffic = measuredTraffic(beyondLinkOf: demand),
            let gigabits = Self.slowestLink(carrying: traffic)
        else { return }
        demand.hardware.workerBandwidth = gigabits * 125e6
        demand.hardware.carriedTraffic = traffic
        demand.markRefuted("hardware.workerBandwidth", value: "\(gigabits)Gbit/s")
        workload?.demand = demand
    }

    /// The bytes per second of the busiest worker at the measured load; nil unless they exceed an assumed link.
    private func measuredTraffic(beyondLinkOf demand: Demand) -> Double? {
        let bytes = CommandBytes(demand)
        // This bound saves the time to place the pods of most clusters.
        let ofCluster: Double =
            demand.reads.value * max(bytes.readRequest, bytes.readReply)
            + demand.writes.value * bytes.stream * Double(2 + 2 * shape.replicasPerMaster)
        guard !demand.hasTypedSizes, ofCluster > demand.hardware.workerBandwidth, let model = CapacityModel(self),
            model.assumedLink(behind: .network) != nil, let factor = model.measuredFactor
        else { return nil }
        return model.limits(demand.scaled(by: factor), .worker).first { $0.name == .network && $0.isViolated }?.use
    }
}

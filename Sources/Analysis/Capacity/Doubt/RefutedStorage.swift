import ClusterModel
import RedisCluster
package import SystemModel

extension SystemModel {
    /// Replaces the defaults of the storage with which the servers could not carry their measured load. Call it only if
    /// they were measured with this storage and this AOF policy.
    package mutating func dropRefutedStorage() {
        guard var demand = workload?.demand, demand.isMeasured, conf.appendOnly, isOnNFS || conf.appendFsync == .always,
            let model = CapacityModel(self, placesPods: false), let factor = model.measuredFactor
        else { return }
        let uses: [ServerUse] = model.uses(demand.scaled(by: factor))
        let waiting: Double = uses.largest(\.mainThread.waiting)
        if waiting > 1, model.threadAssumptions.contains(.fsyncTime), !demand.hasTyped(["connections", "pipelining"]) {
            demand.server.fsyncTime = model.commitSeconds.whole / waiting / Demand.longestFsyncOverEstimate
            demand.markRefuted("server.fsyncTime", value: "\(Int(demand.server.fsyncTime * 1e6))us")
        }
        let appended: Double = uses.reduce(0) { $0 + $1.files.growth }
        if isOnNFS, appended > model.storageThroughput, model.assumedLink(behind: .storageBandwidth) != nil,
            !demand.hasTypedSizes, let gigabits = Self.slowestLink(carrying: uses.reduce(0) { $0 + $1.files.written })
        {
            demand.hardware.storageBandwidth = gigabits * 125e6
            demand.markRefuted("hardware.storageBandwidth", value: "\(gigabits)Gbit/s")
        }
        workload?.demand = demand
    }
}

extension Demand {
    /// If the default is refuted, an fsync is estimated at half of the longest time that the measured load allows.
    package static let longestFsyncOverEstimate: Double = 2
    private static let refutedSource: String = "guess: the measured load refutes the default"

    package var refutesFsyncTime: Bool { source(of: "server.fsyncTime") == Self.refutedSource }
    package var refutesStorageLink: Bool { source(of: "hardware.storageBandwidth") == Self.refutedSource }

    mutating func markRefuted(_ path: String, value: String) {
        provenance.removeAll { $0.path == path }
        provenance.append(.init(path: path, value: value, source: Self.refutedSource))
    }

    /// Whether an option sets a size, so that the traffic is no longer the measured one.
    var hasTypedSizes: Bool {
        hasTyped(["keySize", "values", "server.bytesPerWrite", "server.bytesPerRequest", "server.bytesPerReply"])
    }

    fileprivate func hasTyped(_ paths: [String]) -> Bool {
        provenance.contains { $0.origin == .option && paths.contains(where: $0.path.hasPrefix) }
    }
}

extension CapacityModel {
    /// The bytes per second that the NFS server can take. Its own speed is a default too, which is dropped
    /// with that of its link.
    var storageThroughput: Double {
        let link: Double = demand.hardware.storageBandwidth
        return demand.refutesStorageLink ? link : min(link, AppendOnlyStorage.nfsBytesPerSecond)
    }

    /// The bytes per second that a link has been seen to carry; 0 unless that refutes its default.
    package func carriedTraffic(of link: LoadAssumption) -> Double {
        guard link == .storageLink else { return demand.hardware.carriedTraffic }
        guard demand.refutesStorageLink, let measuredFactor else { return 0 }
        return uses(demand.scaled(by: measuredFactor)).reduce(0) { $0 + $1.files.written }
    }
}

package import Recording
import RedisCluster
package import SystemModel
import Wording

/// The differences between a model and a recorded cluster: in version, shards, replicas and simulated directives.
package struct ModelDrift: Sendable {
    package struct Difference: Sendable, Equatable {
        package let setting: String
        package let model: String
        package let cluster: String
        /// The KEY=VALUE that gives the model the cluster's value; nil if no single value describes the cluster.
        package let override: String?
    }

    package private(set) var differences: [Difference] = []
    /// The settings that the recording does not show for every server.
    package private(set) var unknown: [String] = []

    /// A node timeout that is inferred from PFAIL times may be off by this much, in ms.
    private static let inferenceError: Int64 = 250

    package init(of model: SystemModel, from recording: Recording) throws(ReplayError) {
        let recorded = try Reconstruction(recording, base: model)
        let members = Set(recorded.names)
        let servers = FirstViews(recording).servers.filter { members.contains($0.id) }
        compareEngine(model.engine, with: servers, of: members.count)
        compareShape(model.replicaCounts, with: recorded.model.replicaCounts)
        let confs = model.activeShards.joined().map { model.conf(of: $0) }
        for directive in RedisConf.directives where !directive.isHostSpecific {
            let reported = servers.compactMap { server in server.configuration.first { $0.name == directive.name } }
            let isReportedByAll = reported.count == members.count
            if !isReportedByAll, !directive.names(knownTo: recorded.model.engine.version).isEmpty {
                unknown.append(directive.name)
            }
            compare(
                directive.name, model: confs.map { directive.comparableText($0) },
                cluster: reported.map { directive.comparableText(ofReply: $0.value) }, isComplete: isReportedByAll)
        }
        let timeout = recorded.model.conf.nodeTimeout
        if recorded.nodeTimeoutSource == .reckoned, abs(timeout - model.conf.nodeTimeout) > Self.inferenceError {
            addDifference(
                "cluster-node-timeout", "\(model.conf.nodeTimeout)", "\(timeout) (inferred)", value: "\(timeout)")
        }
    }

    /// The drift of several recordings, with each finding once.
    package init(merging drifts: [ModelDrift]) {
        for drift in drifts {
            for difference in drift.differences where !differences.contains(difference) {
                differences.append(difference)
            }
            for setting in drift.unknown where !unknown.contains(setting) { unknown.append(setting) }
        }
    }

    private mutating func addDifference(_ setting: String, _ model: String, _ cluster: String, value: String?) {
        differences.append(
            Difference(setting: setting, model: model, cluster: cluster, override: value.map { "\(setting)=\($0)" }))
    }

    /// A model has one engine, so it can't be confirmed for a cluster that is half upgraded.
    private mutating func compareEngine(_ engine: Engine, with servers: [ObservedServer], of count: Int) {
        let engines = servers.compactMap { ServerVersion(product: $0.product, version: $0.version) }
            .map { Engine.nearest(to: $0).rawValue }
        if !engines.isEmpty, !engines.contains(engine.rawValue) {
            addDifference("engine", engine.rawValue, Self.summary(engines, "server"), value: Self.onlyValue(engines))
        } else if engines.count < count || Self.onlyValue(engines) == nil {
            unknown.append("engine")
        }
    }

    private mutating func compareShape(_ model: [Int], with cluster: [Int]) {
        compare("cluster.masters", model: ["\(model.count)"], cluster: ["\(cluster.count)"], isComplete: true)
        compare(
            "cluster.replicas-per-master", model: model.map { "\($0)" }, cluster: cluster.map { "\($0)" },
            isComplete: true, each: "master")
    }

    /// Records a difference between the values, one per server, of the model and the cluster. Servers change their
    /// roles and addresses, so it does not matter which server has which value.
    ///
    /// - Parameter isComplete: false if `cluster` lacks the values of some servers.
    private mutating func compare(
        _ setting: String, model: [String], cluster: [String], isComplete: Bool, each noun: String = "server"
    ) {
        let isEqual =
            if !isComplete {
                Set(cluster).isSubset(of: model)
            } else if model.count == cluster.count {
                model.sorted() == cluster.sorted()
            } else {
                Set(model) == Set(cluster)
            }
        if !isEqual {
            addDifference(
                setting, Self.summary(model, noun), Self.summary(cluster, noun), value: Self.onlyValue(cluster))
        }
    }

    private static func onlyValue(_ values: [String]) -> String? { Set(values).count == 1 ? values.first : nil }

    /// "5000", or "5000 on 5 servers, 9000 on 1 server".
    private static func summary(_ values: [String], _ noun: String) -> String {
        if let value = onlyValue(values) { return value }
        return Set(values).sorted().map { value in
            "\(value) on \(Phrase.count(values.count { $0 == value }, noun))"
        }.joined(separator: ", ")
    }
}

extension RedisDirective {
    /// The order of save points has no effect.
    fileprivate func comparableText(_ conf: RedisConf) -> String {
        var ordered = conf
        ordered.snapshotRules.sort { ($0.seconds, $0.changes) > ($1.seconds, $1.changes) }
        return text(ordered)
    }

    fileprivate func comparableText(ofReply value: String) -> String {
        var conf = RedisConf()
        return take(&conf, value) ? comparableText(conf) : value
    }
}

extension SystemModel {
    /// The servers of each shard, its master first. As in a recording, shards without slots and replicas that are down
    /// are left out.
    var activeShards: [[Int]] {
        let down = Set(servers.down)
        return (0..<shape.masters).filter { initialState.part(ofMaster: $0) != nil }.map { master in
            [master] + shape.replicas(of: master).filter { !down.contains($0) }
        }
    }

    /// The number of replicas in each of `activeShards`.
    var replicaCounts: [Int] { activeShards.map { $0.count - 1 } }
}

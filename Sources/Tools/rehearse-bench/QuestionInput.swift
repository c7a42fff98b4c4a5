import Foundation
import Randomness

/// The files of a cluster with a workload that is drawn from a seed, and a stand-in for kubectl that serves them.
struct QuestionInput {
    /// The objects, and CLUSTER NODES.
    let files: [String]
    let options: [String]
    /// A folder with the servers' logs of one failover.
    let logs: String
    /// The objects with a node timeout of 4 s.
    let changedObjects: String
    /// Manifests without pods, and 300 workers.
    let withSpareWorkers: String
    /// It has the stand-in.
    let folder: URL

    init(pods: Int, seed: UInt64, in parent: URL) throws {
        var random = RandomStream(seed: seed, runNumber: 0, purpose: .test, entity: UInt64(pods))
        let shards: Int = pods / 2
        var cluster = SpreadCluster(
            masters: shards, replicasPerMaster: 1, workers: 3 * max(1, pods / (8 + random.below(8))))
        cluster.nodeTimeout = [5000, 10_000, 15_000][random.below(3)]
        options = [
            "engine=\(["redis:7.2", "redis:8.2", "valkey:8.1", "valkey:9.0"][random.below(4)])",
            "demand.keys=\(shards * (500_000 + random.below(3_000_000)))",
            "demand.reads=\(shards * (2000 + random.below(20_000)))",
            "demand.writes=\(shards * (500 + random.below(4000)))",
            "demand.keys.growth=\(2 + random.below(5))%/month", "demand.reads.growth=\(1 + random.below(4))%/month",
        ].flatMap { ["--set", $0] }
        folder = parent.appending(path: "\(pods)")
        let (logFolder, changed): (URL, URL) = (folder.appending(path: "logs"), folder.appending(path: "changed"))
        for path in [logFolder, changed] {
            try FileManager.default.createDirectory(at: path, withIntermediateDirectories: true)
        }
        files = try cluster.write(into: folder)
        try cluster.writeLogs(into: logFolder)
        logs = logFolder.path
        withSpareWorkers = try SpreadCluster(masters: shards, replicasPerMaster: 1, workers: 300)
            .writeManifests(into: folder)
        cluster.nodeTimeout = 4000
        changedObjects = try cluster.write(into: changed)[0]
        let kubectl: URL = folder.appending(path: "kubectl")
        try Data(Self.standIn.utf8).write(to: kubectl)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: kubectl.path)
    }

    /// It answers at once, so only the plugin's own work is timed. Each server tells only its role.
    private static let standIn: String = #"""
        #!/bin/sh
        cd "$(dirname "$0")"
        case " $* " in
        *" exec "*) sed "$((${4##*-} + 1))s/ \(master\|slave\) / myself,\1 /" ./*.nodes.txt && echo '== end' ;;
        *" --previous "* | *" events "*) exit 1 ;;
        *" logs "*) cat "logs/$4.log" ;;
        *" nodes,"*) cat ./*-on-*.yaml ;;
        esac

        """#
}

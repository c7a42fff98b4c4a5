import Foundation
import Testing

@Suite("Another workload file keeps what the servers have needed")
struct ReplacedWorkloadTests {
    @Test(arguments: [("peakMemory: 900MB", 2), ("peakMemory: 60MB", 0)])
    func aMeasuredPeakStillCounts(peak: String, status: Int32) throws {
        let scratch = try Scratch()
        let head: String = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: load}\n"
        let amounts: String = "keys: 100k, reads: 100, writes: 10"
        let observed: String = "{server: a, shard: 0, dataMemory: 30MB, residentMemory: 50MB, \(peak)}"
        try scratch.write("model/kubernetes/dump.yaml", ClusterDump(workers: 6).text)
        try scratch.write("model/nodes.txt", ClusterDump.roles())
        try scratch.write("model/demand.yaml", "\(head)spec: {\(amounts), observed: [\(observed)]}\n")
        try scratch.write("plan.yaml", "\(head)spec: {\(amounts)}\n")
        let question: String = "model --demand plan.yaml --set memory=256Mi --set memory-request=256Mi --runs 2"
        let result = try Tool.shell("\"$REHEARSE\" capacity \(question)", in: scratch.url)
        #expect(result.status == status, "\(result)")
    }
}

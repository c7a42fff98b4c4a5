import Capacity
import Documents
import Indirection
import RedisCluster
import Sizing
import SystemModel
import Wording

/// The order for a new design, the reasons for its size, and its harms.
struct DesignText {
    let design: ClusterDesign
    /// The cluster that was read back from the design's files.
    @Indirect private(set) var model: SystemModel
    @Indirect private(set) var demand: Demand
    /// The time for which it is sized.
    let months: Double?

    private var layout: ClusterLayout { design.layout }

    var headline: String {
        let machine: String? = design.worker.machine.map { "\($0.cores) cores and \($0.gibibytes) GiB" }
        let copies: String =
            layout.replicas == 0 ? "without replicas" : "with \(Phrase.count(layout.replicas, "replica")) each"
        return "Order \(layout.workers) workers with \(machine ?? design.worker.summary), in "
            + "\(Phrase.count(layout.zones, "zone")), for \(layout.shards) shards \(copies)."
    }

    var notes: [AnswerNote] {
        var notes: [AnswerNote] =
            [AnswerNote(.why, memory), AnswerNote(.why, room)] + harms.map { AnswerNote(.but, $0) }
        if months ?? 0 > 0, demand.grows {
            notes.insert(AnswerNote(.why, "The period ends with \(Phrase.bytes(design.dataBytes)) of data."), at: 0)
        }
        if design.movesPods { notes.append(AnswerNote(.assumed, "Volumes can move between the workers of a zone.")) }
        if design.linkUse > 0.5, demand.hardware.workerBandwidth == Demand().hardware.workerBandwidth {
            notes.append(AnswerNote(.assumed, "Links carry 1 Gbit/s: set demand.hardware.workerBandwidth."))
        }
        if design.worker.machine != nil {
            notes.append(
                AnswerNote(.assumed, "Allocatable sizes are estimates: set worker-cpu and worker-memory.").routine)
        }
        return notes
    }

    private var isPersistent: Bool { model.conf.appendOnly || model.conf.savePoints }
    private var forks: Bool { layout.replicas > 0 || isPersistent }

    private var memory: String {
        let total: Double = Double(layout.servers) * design.sizes.memoryLimit
        let copies: String = layout.replicas > 0 ? "\(layout.replicas + 1) copies, forks" : "forks"
        return "Pods need \(Digits.fixed(total / max(1, design.dataBytes), 1))x the data, for "
            + "\(forks ? copies : "fragmentation"), buffers and a margin."
    }

    private var room: String {
        if design.hasWorkerPerPod, design.movesPods {
            return
                "Each pod has its own worker, and a spare one\(layout.zones > 1 ? " in each zone" : "") allows drains."
        }
        return "After a \(design.movesPods ? "drain or a loss" : "loss"), a worker can run "
            + "\(Phrase.count(design.maxPodsPerWorker, "busy master"))\(forks ? " with forks" : "")."
    }

    private var harms: [String] {
        var harms: [String] = []
        if layout.replicas == 0 {
            let shards: String = "up to \(design.maxPodsPerWorker) of the \(layout.shards) shards"
            let stopped: String = model.conf.requireFullCoverage ? "all shards" : shards
            harms.append("A lost worker stops \(stopped) until it returns or its pods are replaced.")
            harms.append(
                isPersistent
                    ? "A drain or a restart stops each pod's shard until it has loaded its data."
                    : "That empties its shards, and so does a drain or a restart.")
        } else {
            let pause: String = Phrase.setting(4e6 * Double(design.nodeTimeout))
            harms.append("Wait \(pause) between drains: a replica can't take over again sooner.")
        }
        if !design.movesPods {
            harms.append(
                "With \(layout.workers) workers, a drained worker's pods stay Pending until it returns. "
                    + "Wait until all are Ready before the next drain, or leave out --set workers.")
        }
        if layout.workers >= layout.servers + 2 * layout.zones {
            harms.append("Only \(layout.servers) workers run a pod: leave out --set workers to get their number.")
        }
        if design.hasFailback {
            let domain: String = [("worker", design.workerSafety), ("zone", design.zoneSafety)]
                .filter { $0.1 == .withFailback }.map(\.0).joined(separator: " or a ")
            harms.append(
                "After a drain or a failover, losing a \(domain) can be fatal until the included failback job has run.")
        }
        return harms
    }
}

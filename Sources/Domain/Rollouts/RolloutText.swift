import RedisCluster
import Wording

// The text that users read about a rollout: log lines for actions, and a plan's steps, warnings and cost.

/// Lists up to three names. A longer list becomes a count, such as "4 servers".
private func names(_ names: [String], _ noun: String) -> String {
    names.count > 3 ? "\(names.count) \(noun)s" : Phrase.list(names)
}

extension RolloutAction {
    /// A line for the log of a rollout.
    package var summary: String {
        switch self {
        case .tell(let text), .ask(let text, _): text
        case .handOver(let master, let replica): "hand over from \(master) to \(replica) (CLUSTER FAILOVER)"
        case .replicate(let server, let master): "make \(server) a replica of \(master) (CLUSTER REPLICATE)"
        case .meet(let servers, let other): "connect \(names(servers, "server")) to \(other) (CLUSTER MEET)"
        case .forget(let id, _): "remove the old node ID \(id.text.prefix(8)) (CLUSTER FORGET)"
        case .configure(let servers, let directive, let value):
            "CONFIG SET \(directive) \(value) on \(names(servers, "server"))"
        case .copyFunctions(let libraries, let source, let target):
            "copy the functions of \(Phrase.list(libraries)) from \(source) to \(target) (FUNCTION LOAD)"
        case .moveSlots(let slots, let source, let target, let method):
            "move \(Phrase.count(slots.joined().count, "slot")) from \(source) to \(target), \(method.phrase)"
        case .finishSlot(let slot, _, _):
            "finish the move of slot \(slot) (MIGRATE)"
        case .createCluster: "create the cluster (--cluster create)"
        case .deletePod(let server, _): "replace pod \(server)"
        case .resize(let server, _, let limit): "raise the memory limit of \(server) to \(limit), in place"
        case .expandClaims(let server): "expand the volume of \(server)"
        case .cordon(let workers, let isOn): "\(isOn ? "cordon" : "uncordon") \(names(workers, "worker"))"
        case .scale(let workload, let replicas): "scale \(workload) to \(replicas) replicas"
        case .scaleResource(let resource, let patch): "patch \(resource) with \(patch)"
        case .setStrategy(let workload, nil): "pause automatic updates of \(workload) (updateStrategy: OnDelete)"
        case .setStrategy(let workload, _): "restore the updateStrategy of \(workload)"
        case .pinConfiguration(let maps):
            "give the pods a copy of ConfigMap \(Phrase.list(maps)), so that a crash can't start one with the new files"
        case .applyChange: "apply the changed objects"
        case .revertChange: "restore the changed objects"
        case .finishChange: "check that the objects have the change"
        case .finishRevert: "delete the objects that were added, and check the others"
        }
    }
}

extension RolloutPlan.Section {
    /// The steps for a person to approve. A step that is the same for several servers gets one line.
    package var summaries: [String] {
        var lines: [(text: String, servers: [String])] = []
        for step in steps {
            guard let text = step.summary else { continue }
            if !step.subjects.isEmpty, let index = lines.firstIndex(where: { $0.text == text }) {
                lines[index].servers += step.subjects
            } else {
                lines.append((text, step.subjects))
            }
        }
        return lines.map { line in
            guard !line.servers.isEmpty else { return line.text }
            return "\(line.text) \(names(line.servers, "server"))"
        }
    }
}

extension RolloutStep {
    /// The servers whose names complete `summary`.
    fileprivate var subjects: [String] {
        switch self {
        case .promote, .configure, .raiseMaxmemory, .move, .resize: servers
        default: []
        }
    }

    /// The step's line in the plan. If the step has `subjects`, the line ends in "on" or "of", and the caller appends
    /// them. Nil for a step that changes nothing, or that its section's title describes.
    fileprivate var summary: String? {
        switch self {
        case .note, .awaitStart, .awaitSync, .finishChange, .verify, .verifyWritable, .restoreSettings,
            .restoreCordons:
            nil
        case .manual(let text, _), .addWorkers(_, let text): "you: \(text)"
        case .awaitWorkers(let order): "you: \(order.text)"
        case .promote: "check the lag, and run CLUSTER FAILOVER on"
        case .reassign(let pairs):
            "one at a time, with replica migration suspended, reassign "
                + names(pairs.map { "\($0.replica) to \($0.master)" }, "replica")
        case .attach(let server, let master): RolloutAction.replicate(server, master: master).summary
        case .separateReplicas: "if a whole shard is on one worker, reassign replicas"
        case .secureLayout(let coversZones, let keepsShards):
            "if the loss of a worker\(coversZones ? " or a zone" : "") would now be fatal, move master roles"
                + (keepsShards ? "" : " and reassign replicas")
        case .configure(_, let directive, let value, _): "CONFIG SET \(directive) \(value) on"
        case .raiseMaxmemory: "set maxmemory to 25 % more than used_memory on"
        case .finishMigrations: "move the remaining keys of each open slot, and then change its owner"
        case .reconnect: "run CLUSTER MEET, and reconnect the replicas to their masters"
        case .expandClaims: "expand each claim; restart a pod only if its file system can't grow while it runs"
        case .cordon([]): "uncordon those workers"
        case .cordon(let workers): RolloutAction.cordon(workers, true).summary
        case .uncordon(let worker): "uncordon \(worker)"
        case .move: "one at a time, delete the pods of"
        case .resize(_, _, let limit): "if that needs no restart, raise the memory limit to \(limit) on"
        case .scale(let workload, let replicas): RolloutAction.scale(workload, replicas: replicas).summary
        case .scaleResource(let resource, let patch): RolloutAction.scaleResource(resource, patch: patch).summary
        case .hold: "set updateStrategy to OnDelete until all pods are replaced"
        case .pinConfiguration(let maps): RolloutAction.pinConfiguration(maps).summary
        case .applyChange: RolloutAction.applyChange.summary
        case .replacePods(newVolumes: false):
            "replace one pod at a time; a master with a replica hands over first, and may get its role back"
        case .replacePods: "replace one server at a time with an empty one, which copies its shard's data"
        case .awaitRollout: "wait until every pod has been replaced"
        case .requireWorkers(let label, let value, _, _, let summary): "check that \(label)=\(value) is on \(summary)"
        case .createCluster(let replicas): RolloutAction.createCluster(replicas: replicas).summary
        case .assignRoles: "assign the roles for the workers that the pods are on"
        case .revertChange: RolloutAction.revertChange.summary
        case .restoreRoles: "if roles differ from before, hand over, and reassign replicas with a full resync each"
        case .shrink(let workload, let replicas):
            RolloutAction.scale(workload, replicas: replicas).summary
                + ", and run CLUSTER FORGET for the removed servers"
        case .addShard(let servers, _):
            "join \(names(servers, "server")) as a new shard, and give it one slot once its replicas are in sync"
        case .balanceSlots: "move slots until all shards have as many; check memory, slots and keys for each batch"
        case .drainShards(let count, _):
            "move all slots to \(Phrase.count(count, "shard")); check memory, slots and keys for each batch"
        case .spreadServers(let leaving):
            "give each shard the same number of servers"
                + (leaving.isEmpty ? "" : " without \(names(leaving, "server")), which hand over any master role")
        case .finishRevert: RolloutAction.finishRevert.summary
        }
    }
}

extension RolloutPlan {
    package static func warning(aboutOldClaims names: [String]) -> String {
        "WARNING: the new pods get the existing claims \(Phrase.list(names)). If those have the data of earlier pods, "
            + "delete them first."
    }

    /// The warnings, and the effects on clients that the downtime does not show, as sentences.
    package var cautions: [String] {
        var sentences = (warnings ?? []) + [cost?.singleCopySentence].compactMap(\.self)
        if oneWay != nil { sentences.append("Make a backup first, because --undo ends with the first new server.") }
        if replacesClaims {
            sentences.append("No old volume is deleted. The last lines of apply say how to free them.")
        }
        if steps.contains(where: \.mayChangeRoles), change?.isInstallation != true {
            sentences.append("A handover ends blocking commands, such as BLPOP, with the error UNBLOCKED.")
        }
        guard movesSlots else { return sentences }
        return sentences + [
            "Moving a slot ends its sharded subscriptions.",
            "The forecast assumes small keys. Before a move key by key, apply looks for big ones.",
        ]
    }
}

extension RolloutCost {
    package var singleCopySentence: String? {
        singleCopySeconds.map { "Each shard has only one copy for about \(Phrase.workingTime($0 * 1e9))." }
    }

    package var sentence: String {
        if let failure { return "WARNING: in the simulation, applying this did not succeed (\(failure))." }
        let nanosecondsPerSecond = 1e9
        let minutes = Int((seconds / 60).rounded(.up))
        let durationText = seconds < 45 ? "less than a minute" : "about \(Phrase.count(minutes, "minute"))"
        let downtimeText =
            downtime < 1 ? "less than 1 s" : "about \(Phrase.workingTime(downtime * nanosecondsPerSecond))"
        let clientWaitSentence = ClientWaitText.sentence(
            (clients ?? []).map { ($0.client, $0.seconds) }, downtime: downtime)
        var text = "Applying this takes \(durationText), with \(downtimeText) of downtime on the servers."
        if let clientWaitSentence { text += " \(clientWaitSentence)" }
        if losesKeys { text += " WARNING: a shard loses its keys." }
        return text
    }
}

import SystemModel

/// The scenario's own steps in plain words, with their targets in this run.
extension ClusterSimulation {
    var stepLines: [StoryLine] {
        guard let scenario else { return [] }
        return faults.targets.indices.map { step in
            let action = scenario.timeline[step].action
            return StoryLine(
                time: scenario.timeline[step].at, process: -1, text: "FAULT: \(describe(action, step))",
                changedLines: [])
        }
    }

    private func names(_ servers: [Int]) -> String {
        servers.isEmpty ? "no server" : servers.map(model.name(ofProcess:)).joined(separator: ", ")
    }

    private func describe(_ action: Action, _ step: Int) -> String {
        let whom = names(faults.targets[step])
        return switch action {
        case .deletePod(_, let grace):
            "pod \(whom) is deleted" + (grace.map { " with a grace period of \($0) s" } ?? "")
        case .kill(_, let restart, let newAddress): "\(whom) killed (SIGKILL)" + returning(restart, newAddress)
        case .outOfMemory(_, let need, let duration, let restart):
            switch need {
            case .now: "\(whom) OOM-killed by the kernel" + returning(restart, false)
            case .loaded: "not enough memory for the data of \(whom)" + lasting(duration)
            case .copying: "not enough memory for a copy of the data of \(whom)" + lasting(duration)
            }
        case .terminate(_, let restart, let newAddress):
            "\(whom) terminated (SIGTERM)" + returning(restart, newAddress)
        case .freeze(_, let duration): "\(whom) stopped (SIGSTOP)" + lasting(duration)
        case .fillDisk(_, let duration): "no space left on the volume of \(whom)" + lasting(duration)
        case .crashNode(let target, let duration):
            (losesPower(target, step) ?? "\(location(target)) loses power, with \(whom) on it") + lasting(duration)
        case .cutNode(let target, let duration):
            (isCutOff(target, step) ?? "\(location(target)) is cut off, with \(whom) on it") + lasting(duration)
        case .partition(_, let duration): "packets between the groups are dropped" + lasting(duration)
        case .nfs(let fault, _, let duration): "storage \(describe(fault)) for \(whom)" + lasting(duration)
        case .link(_, _, let delay, let duration):
            "packets between \(whom) " + (delay.map { "are delayed by \(seconds($0))" } ?? "are dropped")
                + lasting(duration)
        case .failover(_, let mode):
            "CLUSTER FAILOVER\(mode == .plain ? "" : " \(mode.rawValue.uppercased())") sent to \(whom)"
        case .replicate, .forget, .reset, .meet, .moveSlots: describe(order: action, whom, names(faults.partners[step]))
        case .loseVolume(_, let restart): "\(whom) killed, its files lost" + returning(restart, false)
        case .rollingRestart(let inTurn):
            "kubectl rollout restart" + (inTurn ? ", one StatefulSet after another" : "")
        case .restartServers(let atOnce, _, let handsOver):
            "all servers are restarted in turn, \(atOnce) at a time, replicas first"
                + (handsOver ? "; masters fail over first" : "")
        case .drain(let target): "kubectl drain \(phrase(target)), with \(whom) on it"
        case .upgradeWorkers(let target, let strategy):
            "\(phrase(target)) are drained one at a time, and "
                + ((strategy ?? model.upgradeStrategy) == .surge ? "replaced by new workers" : "upgraded in place")
        case .uncordon(let target): "kubectl uncordon \(phrase(target))"
        case .shutDownNode(let target): "\(phrase(target)) begins to shut down, with \(whom) on it"
        case .outOfService(let target): "kubectl taint nodes \(phrase(target)) out-of-service"
        case .handOverBeforeStop: "from now on, masters fail over before their pods stop"
        case .create: "redis-cli --cluster create"
        }
    }

    private func describe(order: Action, _ whom: String, _ partners: String) -> String {
        switch order {
        case .replicate: "CLUSTER REPLICATE sent to \(whom), to follow \(partners)"
        case .forget(_, let others): "CLUSTER FORGET of \(whom) sent to \(others == .all ? "all others" : partners)"
        case .reset(_, let isHard): "CLUSTER RESET \(isHard ? "HARD" : "SOFT") sent to \(whom)"
        case .meet: "CLUSTER MEET sent to \(whom), to join \(partners)"
        case .moveSlots(_, _, let amount, let duration):
            "redis-cli moves \(amount.map { "\($0)" } ?? "all") slots from \(whom) to \(partners)"
                + (duration > 0 ? ", which takes \(seconds(duration))" : "")
        default: ""
        }
    }

    private func describe(_ fault: NFSFault) -> String {
        switch fault {
        case .slow(let delay): "is slower by \(seconds(delay)) per request"
        case .stall: "stalls"
        case .drop: "is unreachable"
        case .restart: "is down (restarting)"
        }
    }

    /// The zone or other fault domain that consists of exactly these workers, or else their names.
    private func location(_ target: Target) -> String {
        let workers = Set(target.workers)
        guard workers.count > 1, let domain = model.faultDomains.first(where: { Set($0.workers) == workers })
        else { return phrase(target) }
        return domain.displayName
    }

    private func phrase(_ target: Target) -> String {
        switch target {
        case .node(let name): name
        case .union(let targets): targets.map(phrase).joined(separator: ", ")
        default: "a worker"
        }
    }

    private func lasting(_ duration: Int64?) -> String { duration.map { ", for \(seconds($0))" } ?? ", permanently" }

    private func returning(_ delay: Int64?, _ newAddress: Bool) -> String {
        guard let delay else { return "" }
        return ", restarting after \(seconds(delay))" + (newAddress ? " on a new address" : "")
    }

    private func seconds(_ nanoseconds: Int64) -> String {
        let milliseconds = nanoseconds / 1_000_000
        return milliseconds % 1000 == 0 ? "\(milliseconds / 1000) s" : "\(milliseconds) ms"
    }
}

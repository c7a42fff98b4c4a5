import RedisCluster
import SystemModel

/// Operator commands sent to real servers, following the simulator's rules (ClusterModel/Faults/Orders.swift).
extension LabCluster {
    typealias Command = (process: Int, words: [String])

    /// Sends commands in order to the servers that answer, and returns the time of the first. An error reply is not a
    /// lab error.
    func send(_ commands: [Command]) async -> Moment {
        let commands = commands.filter { servers[$0.process].answers }
        // Connect first, so that connection setup does not delay the commands.
        for process in Set(commands.map(\.process)).sorted() { _ = try? await text(process, "PING") }
        let time = Moment.now
        var next = 0
        while next < commands.count {
            // Consecutive commands for the same server are pipelined.
            let process = commands[next].process
            let end = commands[next...].firstIndex { $0.process != process } ?? commands.count
            let batchEnd = min(end, next + LabCluster.batchSize)
            _ = try? await sendCommands(process, commands[next..<batchEnd].map(\.words))
            next = batchEnd
        }
        return time
    }

    /// The batch size. Between batches the server can answer other clients.
    private static let batchSize = 500

    func replicate(_ replicas: [Int], of master: Int?) async -> Moment {
        guard let name = master.flatMap(name) else { return .now }
        return await send(replicas.map { ($0, ["CLUSTER", "REPLICATE", name.text]) })
    }

    func forget(_ targets: [Int], by others: [Int]) async -> Moment {
        await send(
            targets.flatMap { gone -> [Command] in
                guard let name = servers[gone].formerName ?? servers[gone].name else { return [] }
                return others.filter { $0 != gone }.map { ($0, ["CLUSTER", "FORGET", name.text]) }
            })
    }

    /// Sends CLUSTER RESET. A master with slots is given a key first, so that it refuses the reset as a master with
    /// data does.
    func reset(_ targets: [Int], isHard: Bool, _ roles: [Role]) async -> Moment {
        for process in targets where roles[process].isMaster && roles[process].ownsSlots {
            await writeOwnKey(to: process)
        }
        let time = await send(targets.map { ($0, ["CLUSTER", "RESET", isHard ? "HARD" : "SOFT"]) })
        for process in targets { await learnName(of: process) }
        return time
    }

    func meet(_ targets: [Int], with member: Int?) async -> Moment {
        guard let member else { return .now }
        for process in targets { await learnName(of: process) }
        return await send(targets.map { ($0, ["CLUSTER", "MEET", servers[member].address, String(port)]) })
    }

    /// Moves empty slots as redis-cli does (clusterManagerMoveSlot): first the target, then the source, then the other
    /// masters. redis-cli goes slot by slot; here each server gets all slots at once, or thousands would take minutes.
    func moveSlots(_ wanted: Int?, from sources: [Int], to target: Int?, _ roles: [Role]) async -> Moment {
        guard let target, let name = name(target) else { return .now }
        let owners = sources.filter { $0 != target && roles[$0].isMaster && roles[$0].ownsSlots }
        let slots = owners.map { roles[$0].slots.flatMap { Array($0) } }
        var commands: [Command] = []
        for (index, amount) in ReshardTable.amounts(wanted, of: slots.map(\.count)) {
            let source = owners[index]
            guard let sourceName = self.name(source) else { continue }
            let others = roles.indices.filter { $0 != target && $0 != source && roles[$0].isMaster }
            let moved = slots[index].prefix(amount).map(String.init)
            func addSetSlotCommands(_ process: Int, _ arguments: String...) {
                commands += moved.map { (process, ["CLUSTER", "SETSLOT", $0] + arguments) }
            }
            addSetSlotCommands(target, "IMPORTING", sourceName.text)
            addSetSlotCommands(source, "MIGRATING", name.text)
            for process in [target, source] + others { addSetSlotCommands(process, "NODE", name.text) }
        }
        return await send(commands)
    }

    // MARK: Names and keys

    /// Reads a server's node ID after an action that may have changed it.
    private func learnName(of process: Int) async {
        guard let name = NodeName((try? await text(process, "CLUSTER", "MYID")) ?? ""), name != servers[process].name
        else { return }
        servers[process].formerName = servers[process].name
        servers[process].name = name
    }

    /// Tries key names until one is in this server's slots; the others get MOVED.
    private func writeOwnKey(to process: Int) async {
        for number in 0..<1000 {
            if (try? await text(process, "SET", "\(number)", "")) == "OK" { return }
        }
    }
}

import Glibc
import OperatingSystem
import SystemModel

/// Fault injection. Each function that injects a fault returns the moment just before its system call.
extension LabCluster {
    func signal(_ processes: [Int], _ number: Int32) -> Moment {
        let pids = processes.compactMap { servers[$0].process?.pid }
        let time = Moment.now
        for pid in pids { kill(pid, number) }
        for process in processes {
            if number == SIGSTOP { servers[process].isFrozen = true }
            if number == SIGCONT { servers[process].isFrozen = false }
        }
        return time
    }

    /// Sends CLUSTER FAILOVER to each server. A refusal is a valid reply, not a lab error.
    func failOver(_ processes: [Int], _ mode: FailoverMode) async -> Moment {
        var arguments = ["CLUSTER", "FAILOVER"]
        if mode != .plain { arguments.append(mode.rawValue.uppercased()) }
        return await send(processes.map { ($0, arguments) })
    }

    /// Deletes all files of a stopped server.
    func loseFiles(of process: Int) {
        let path = servers[process].directory
        guard servers[process].process == nil else { return }
        Invocation.inLab(["/bin/rm", "-rf", "--", path]).runBriefly()
        mkdir(path, 0o700)
    }

    func isRunning(_ process: Int) -> Bool { servers[process].process != nil }

    /// True if the server has ended and is reaped.
    func hasEnded(_ process: Int) -> Bool {
        reap()
        return !isRunning(process)
    }
}

import OperatingSystem
import RedisCluster

/// One server of a lab's cluster: an address, a directory, and a process while it runs.
struct LabServer {
    /// As in the model: masters first, then replicas in order.
    let index: Int
    /// Holds nodes.conf and the AOF.
    let directory: String
    /// The server's log. It is outside the data directory, so that slow storage does not delay it.
    let logPath: String
    var address: String
    var name: NodeName?
    /// The previous node ID, which other servers may still know.
    var formerName: NodeName?
    /// Nil before the process starts and after it is reaped.
    var process: ChildProcess?
    var isFrozen = false

    init(index: Int, directory: String, logPath: String, address: String) {
        self.index = index
        self.directory = directory
        self.logPath = logPath
        self.address = address
    }

    /// Whether the process runs and is not frozen.
    var answers: Bool { process != nil && !isFrozen }
}

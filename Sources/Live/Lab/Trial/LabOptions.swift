/// How a lab runs its trials.
package struct LabOptions: Sendable {
    package var trials = 1
    /// The number of clusters that run in parallel.
    package var jobs = 1
    package var seed: UInt64 = 1
    /// The time between the cluster becoming healthy and the fault, ns, plus a random part of the node timeout.
    package var settle: Int64 = 30_000_000_000
    /// The recorder's polling interval for each server, in ns.
    package var interval: Int64 = 50_000_000
    /// The number of hosts: 1, or that of the model, for a network in which packets can be dropped.
    package var hosts = 1
    /// Whether the servers' file I/O is delayed as the environment specifies.
    package var slowStorage = false
    /// The application to run against each trial's cluster.
    package var application: LabApplication?
    /// Where recordings and trials.jsonl are written.
    package var output: String

    package init(output: String) { self.output = output }
}

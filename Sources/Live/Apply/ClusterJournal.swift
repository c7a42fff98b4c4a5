import Dispatch
import FoundationEssentials
import Glibc
import Manifests
import OperatingSystem
import Rollouts
import Synchronization
import SystemModel

/// A ConfigMap beside the servers, so that a rollout can be resumed from any machine. The lock is a lease in it.
final class ClusterJournal: Journal {
    var location: String { name.resource }

    private let client: KubernetesClient
    private let name: ObjectName
    /// The record's key in the ConfigMap. A plan and its recovery share the lock, but not the record.
    private let key: String
    private let lease: Lease
    /// As last read or written; nil if it does not exist. `lock()` replaces this version, so call `read()` first.
    private var configMap: Fragment?
    private let terminal: any ApplyTerminal
    /// The version of the ConfigMap whose lease was seen to end.
    private var expiredLeaseVersion: String?

    init(_ client: KubernetesClient, cluster: String, isRecovery: Bool, terminal: any ApplyTerminal) {
        self.terminal = terminal
        self.client = client
        name = ObjectName(resource: "configmap/rehearse-apply-\(cluster)")
        key = isRecovery ? "recovery" : "rollout"
        lease = Lease(client: client, name: name)
    }

    /// Throws if another run holds the lock. Finding that out can take the length of a lease.
    func read() throws(CallFailure) -> ApplyRecord? {
        configMap = try client.get(name)
        if let holder = configMap?.text("data", "holder"), !holder.isEmpty, try observeLease(of: holder) {
            throw CallFailure(
                "another rehearse apply is running on this cluster (\(Lease.displayName(holder))); wait until it has "
                    + "ended", isFinal: true)
        }
        guard let json = configMap?.text("data", key), !json.isEmpty else { return nil }
        return try .parse(json, at: location)
    }

    /// Returns true if the lease is still held. This can block for the length of a lease, and reads `configMap` again.
    /// The clocks of two machines may differ, so another machine's lease ends once it is seen not to be renewed.
    private func observeLease(of holder: String) throws(CallFailure) -> Bool {
        if let isValid = Lease.isValidOnThisMachine(holder, renewed: configMap?.text("data", "renewed")) {
            return isValid
        }
        let version = configMap?.text("metadata", "resourceVersion")
        guard version != expiredLeaseVersion else { return false }
        terminal.show("waiting up to \(Int(Lease.seconds)) s to see whether \(Lease.displayName(holder)) still runs")
        let deadline = ContinuousClock.now + .seconds(Lease.seconds)
        while .now < deadline {
            if terminal.isInterrupted { throw CallFailure("interrupted", isFinal: true) }
            sleep(2)
            configMap = try client.get(name)
            guard configMap?.text("metadata", "resourceVersion") == version else {
                return configMap?.text("data", "holder")?.isEmpty == false
            }
        }
        expiredLeaseVersion = version
        return false
    }

    func lock() throws(CallFailure) {
        let metadata: Fragment = [
            "name": .string(String(name.resource.trimmingPrefix("configmap/"))),
            "labels": ["app.kubernetes.io/managed-by": "rehearse"],
        ]
        var locked = configMap ?? ["apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata]
        locked[at: ["data", "holder"]] = .string(Lease.holder)
        locked[at: ["data", "renewed"]] = .string("\(Lease.now)")
        // With the resourceVersion that was read, only one of two runs succeeds.
        do { try client.run([configMap == nil ? "create" : "replace", "-f", "-"], input: locked.json) } catch {
            guard error.description.contains(/Conflict|AlreadyExists/) else { throw error }
            throw CallFailure("another rehearse apply has used this cluster in the meantime; run this again")
        }
        configMap = locked
        lease.keepRenewing()
    }

    func confirmLock() throws(CallFailure) { if !lease.isFresh { try lease.renew() } }

    func write(_ record: ApplyRecord?) throws(CallFailure) {
        let json = try record?.json ?? ""
        // Even a failed call may have saved it.
        configMap?[at: ["data", key]] = .string(json)
        try lease.renew(setting: [key: json])
    }

    /// Releases the lock, and deletes the ConfigMap if it has no record. If both fail, the lease expires by itself.
    func unlock() {
        lease.stopRenewing()
        let hasNoRecords = ["rollout", "recovery"].allSatisfy { configMap?.text("data", $0)?.isEmpty ?? true }
        // A successful renewal proves that the lock is still ours, and keeps others out during the deletion.
        if hasNoRecords, (try? lease.renew()) != nil {
            let isDeleted = (try? client.run(["delete", name.resource])) != nil
            if isDeleted { return }
        }
        try? lease.renew(setting: ["holder": ""])
    }
}

/// The right to write a `ClusterJournal`. Every write is conditional on it.
private final class Lease: Sendable {
    static let seconds: Double = 60
    static var now: Int { Int(Date().timeIntervalSince1970) }

    /// Identifies the boot and the PID namespace. Process IDs are comparable only if this value is the same.
    private static let machine: String = {
        let boot = try? OpenFile("/proc/sys/kernel/random/boot_id").read(upTo: 36)
        let namespace = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/ns/pid")
        return (boot.map { String(decoding: $0, as: UTF8.self) } ?? UUID().uuidString) + (namespace ?? "")
    }()
    static let holder: String = {
        var name = [CChar](repeating: 0, count: 256)
        gethostname(&name, name.count - 1)
        let host = String(decoding: name.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
        return "process \(getpid()) on \(host), \(machine)"
    }()

    /// A holder is saved as `process PID on HOST, MACHINE`. Other versions of Rehearse parse that too, so it is a fixed
    /// format. People see it without the machine.
    static func displayName(_ holder: String) -> Substring { holder.prefix { $0 != "," } }

    /// Nil for a holder on another machine. The lease of a process that has died here ends at once.
    static func isValidOnThisMachine(_ holder: String, renewed: String?) -> Bool? {
        guard holder.hasSuffix(machine), let pid = holder.split(separator: " ").compactMap({ pid_t($0) }).first else {
            return nil
        }
        guard let time = renewed.flatMap(Double.init), Double(now) < time + seconds else { return false }
        return kill(pid, 0) == 0 || errno != ESRCH
    }

    private let client: KubernetesClient
    private let name: ObjectName
    private let lastRenewal = Atomic<Int>(0)
    private let stop = DispatchSemaphore(value: 0)

    init(client: KubernetesClient, name: ObjectName) {
        self.client = client
        self.name = name
    }

    /// Whether less than half of the lease has passed since its last renewal.
    var isFresh: Bool { Double(Self.now - lastRenewal.load(ordering: .relaxed)) < Self.seconds / 2 }

    func renew(setting data: [String: String] = [:]) throws(CallFailure) {
        let time = Self.now
        let test: Fragment = ["op": "test", "path": "/data/holder", "value": .string(Self.holder)]
        let writes = (Array(data) + [("renewed", "\(time)")]).map { key, value -> Fragment in
            ["op": "add", "path": .string("/data/\(key)"), "value": .string(value)]
        }
        do { try client.patch(name, type: "json", Fragment.list([test] + writes).json) } catch {
            guard try client.get(name)?.text("data", "holder") != Self.holder else { throw error }
            throw CallFailure("another rehearse apply has taken the lock, or \(name.resource) is gone", isFinal: true)
        }
        lastRenewal.store(time, ordering: .relaxed)
    }

    /// A manual step or a Helm upgrade may take longer than the lease.
    func keepRenewing() {
        Threads.detach { [self] in
            while stop.wait(timeout: .now() + Self.seconds / 4) == .timedOut { try? renew() }
        }
    }

    func stopRenewing() { stop.signal() }
}

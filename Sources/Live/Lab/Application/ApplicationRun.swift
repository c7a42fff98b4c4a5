import Glibc
import OperatingSystem
import RESP
import RedisClient
import RequestTap

/// The user's application, running against a lab's cluster. It connects through a `RequestTap`, a proxy that counts the
/// answered and failed requests of each shard in its ledger.
///
/// `close` must be called. If this process exits without it, the cleanup process of `LabDirectory` kills the program.
final class ApplicationRun: Sendable {
    private let tap: RequestTap
    private let process: ChildProcess
    /// The server index of each shard's master, in the order of the ledger's `parts`.
    private let masters: [Int]
    /// The path of the file that receives the application's output.
    private let output: String

    /// How long the program may take to send its first request.
    private static let firstRequestTimeout = Duration.seconds(60)
    /// How long the application is observed before the fault, to measure its usual pauses.
    private static let baselinePeriod = Duration.seconds(3)
    /// The time between SIGTERM and SIGKILL.
    private static let terminationGracePeriod = Duration.seconds(5)

    /// Starts the application, and returns once it is using the cluster.
    ///
    /// - Parameter output: the file for the application's output.
    static func begin(
        _ application: LabApplication, on cluster: LabCluster, output: String
    ) async throws -> ApplicationRun {
        let program = try application.program()
        let (tap, masters) = try await cluster.tap()
        do {
            let endpoint = await cluster.applicationEndpoint
            let environment = endpoint.environment(application.environment) + [cluster.directory.mark]
            let arguments = application.command.dropFirst().map(endpoint.filled)
            var invocation = Invocation.inLab([program] + arguments)
            invocation.environment = environment
            let process = try invocation.start(loggingTo: output)
            cluster.directory.killOnCleanup(process)
            let run = ApplicationRun(tap, process, masters, output)
            do {
                try await run.awaitFirstRequest()
                return run
            } catch {
                await run.close()
                throw error
            }
        } catch {
            await tap.close()
            throw error
        }
    }

    private init(_ tap: RequestTap, _ process: ChildProcess, _ masters: [Int], _ output: String) {
        self.tap = tap
        self.process = process
        self.masters = masters
        self.output = output
    }

    private func awaitFirstRequest() async throws {
        var waitLimit = RetryLimit(ApplicationRun.firstRequestTimeout)
        while try await tap.ledger.parts.allSatisfy({ $0.answered == 0 }) {
            // `reap` does not block. It returns whether the process has exited.
            if process.reap() { throw failure("it exited before the cluster answered it") }
            if waitLimit.isOver() { throw failure("it did not request any key within 60 s") }
            try await Task.sleep(for: .milliseconds(50))
        }
        try await Task.sleep(for: ApplicationRun.baselinePeriod)
        if process.reap() { throw failure("it exited before the fault") }
    }

    private func failure(_ why: String) -> LabError {
        let lastOutput = LogTail.lastLines(of: output, 3)
        let detail = lastOutput.isEmpty ? "" : "; its last output was \"\(lastOutput)\" (see \(output))"
        return .ofApplication(
            why + detail,
            instead: "make it send requests continuously to REDIS_URL, REDIS_HOST and REDIS_PORT, or REDIS_NODES")
    }

    /// Records the time of the fault.
    func markFault(at time: UInt64) async throws { try await tap.markFault(at: time) }

    /// Starts a proxy for any server address that is new.
    func follow(_ cluster: LabCluster) async throws {
        for address in await cluster.addresses { try await tap.startProxy(for: address.host) }
    }

    /// Waits up to `limit` until every shard answers again, and returns the outcome.
    func outcome(within limit: Duration) async throws -> ApplicationOutcome {
        var waitLimit = RetryLimit(limit)
        let waitStart = Moment.now.monotonic
        var hasEnded = process.reap()
        while !hasEnded, try await !tap.ledger.isServed(since: waitStart), !waitLimit.isOver() {
            try await Task.sleep(for: .milliseconds(50))
            hasEnded = process.reap()
        }
        return ApplicationOutcome(
            try await tap.ledger, masters: masters, end: Moment.now.monotonic, hasEnded: hasEnded)
    }

    /// Stops the program and its children, with SIGTERM first.
    func close() async {
        // Never signal a program that has exited, because its pid may have been reused. `LabDirectory` ends its
        // children.
        if !process.reap() {
            process.send(SIGTERM)
            var waitLimit = RetryLimit(ApplicationRun.terminationGracePeriod)
            while !process.reap() {
                if waitLimit.isOver() { process.send(SIGKILL) }
                // The wait is not cancelled if the lab is interrupted.
                await Task { await pause(.milliseconds(10)) }.value
            }
        }
        await tap.close()
    }
}

extension LabCluster {
    /// A tap in front of the current servers, and the master for each part of its ledger.
    fileprivate func tap() async throws -> (RequestTap, masters: [Int]) {
        guard let prefix = tapPrefix else { throw LabError.applicationOnSeveralHosts }
        let roles = try await currentRoles()
        let masters = roles.indices.filter { roles[$0].isMaster && roles[$0].ownsSlots }
        // The shard of each slot, or -1 if no master owns it.
        var shardOfSlot = [Int16](repeating: -1, count: KeySlot.count)
        for (shard, master) in masters.enumerated() {
            for slot in roles[master].slots.joined() { shardOfSlot[slot] = Int16(shard) }
        }
        let keys = CommandKeys(try await ask(0, ["COMMAND"]))
        let tap = RequestTap(port: port, prefix: prefix, keys, RequestLedger(shards: shardOfSlot))
        for address in addresses { try await tap.startProxy(for: address.host) }
        return (tap, masters)
    }

    fileprivate var applicationEndpoint: LabApplication.Endpoint {
        let prefix = tapPrefix ?? ("", "")
        let hosts = addresses.map { RequestTap.standIn(for: $0.host, prefix) }
        return LabApplication.Endpoint(hosts: hosts, port: port)
    }
}

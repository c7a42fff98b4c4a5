import Glibc
import LiveCluster
import Randomness
import Recording
import RedisCluster
import Synchronization
package import SystemModel

/// Runs trials of one scenario on real clusters. Each trial gets a fresh cluster, and several run in parallel.
///
/// A trial is a set of nested steps, each of which cleans up its own resource: `attemptTrial` owns the cluster,
/// `runTrial` the user's application, and `record` the recorder that watches the `Trial`.
package struct Lab: Sendable {
    package let binary: ServerBinary
    package let model: SystemModel
    package let scenario: Scenario
    package let options: LabOptions
    private let storage: SlowStorageSettings?

    /// Progress reported to the caller.
    package enum Progress: Sendable {
        case finished(TrialLine)
        case failed(trial: Int, why: String, isTriedAgain: Bool)
    }

    /// The number of attempts for a trial whose cluster does not become healthy.
    private static let attempts = 3

    /// Throws LabError if the scenario or the model can't run in a lab.
    package init(
        _ binary: ServerBinary, _ model: SystemModel, _ scenario: Scenario, _ options: LabOptions
    ) throws(LabError) {
        try LabSite.check(model, scenario, hosts: options.hosts)
        if let application = options.application {
            _ = try application.program()
            guard options.hosts == 1 else { throw .applicationOnSeveralHosts }
        }
        storage = options.slowStorage ? try SlowStorageSettings(model.environment, model.deployment) : nil
        self.binary = binary
        self.model = model
        self.scenario = scenario
        self.options = options
    }

    /// Runs all trials and returns how many completed. Cancelling the task stops running trials and cleans up.
    package func run(onProgress: @escaping @Sendable (Progress) -> Void) async throws -> Int {
        let writer = try TrialWriter(directory: options.output, scenario: scenario.name)
        let counter = Counter()
        return try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<min(options.jobs, options.trials) {
                group.addTask {
                    var completed = 0
                    while !Task.isCancelled {
                        let index = counter.take()
                        guard index < options.trials else { break }
                        if try await runWithRetries(writer.first + index, writer, onProgress) { completed += 1 }
                    }
                    return completed
                }
            }
            return try await group.reduce(0, +)
        }
    }

    /// Hands out 0, 1, 2...
    private final class Counter: Sendable {
        private let next = Atomic<Int>(0)
        func take() -> Int { next.add(1, ordering: .relaxed).oldValue }
    }

    /// Runs one trial, with retries, and returns whether it completed. Throws if the user's application fails or the
    /// results can't be written, because a retry would not help.
    private func runWithRetries(
        _ number: Int, _ writer: TrialWriter, _ onProgress: @Sendable (Progress) -> Void
    ) async throws -> Bool {
        for attempt in 1...Lab.attempts {
            let line: TrialLine
            do {
                line = try await attemptTrial(number, writer)
            } catch let error as LabError where error.isApplication {
                throw error
            } catch {
                unlink(writer.path(of: number))
                unlink(writer.outputPath(of: number))
                if Task.isCancelled { return false }
                if let error = error as? RecordingError { throw LabError.unwritable(error.file, error.what) }
                onProgress(.failed(trial: number, why: "\(error)", isTriedAgain: attempt < Lab.attempts))
                continue
            }
            try await writer.append(line)
            onProgress(.finished(line))
            return true
        }
        return false
    }

    /// Runs a trial on its own cluster, which is removed before this returns or throws.
    private func attemptTrial(_ number: Int, _ writer: TrialWriter) async throws -> TrialLine {
        // Seed the addresses from the clock, so that two labs with the same seed don't collide.
        var addressRandom = RandomStream(key: UInt64(bitPattern: Moment.now.wall) &* 1_000_003 &+ UInt64(number))
        let cluster = try await LabCluster(binary, model, hosts: options.hosts, storage, rng: &addressRandom)
        do {
            let outcome = try await runTrial(number, on: cluster, writer)
            await cluster.close()
            return resultLine(number, writer.name(of: number), outcome)
        } catch {
            await cluster.close()
            throw error
        }
    }

    private func runTrial(_ number: Int, on cluster: LabCluster, _ writer: TrialWriter) async throws -> TrialOutcome {
        var rng = RandomStream(seed: options.seed, runNumber: UInt64(number), purpose: .fault, entity: 0)
        try await cluster.start()
        try await cluster.create()
        try await Task.sleep(for: .nanoseconds(options.settle))
        try await cluster.awaitHealth(within: .seconds(60))
        guard let application = options.application else { return try await record(number, on: cluster, writer, &rng) }
        let run = try await ApplicationRun.begin(application, on: cluster, output: writer.outputPath(of: number))
        do {
            var outcome = try await record(number, on: cluster, writer, &rng, run)
            outcome.application = try await run.outcome(within: .nanoseconds(scenario.horizon))
            await run.close()
            return outcome
        } catch {
            await run.close()
            throw error
        }
    }

    private func record(
        _ number: Int, on cluster: LabCluster, _ writer: TrialWriter, _ rng: inout RandomStream,
        _ application: ApplicationRun? = nil
    ) async throws -> TrialOutcome {
        let path = writer.path(of: number)
        let recorder = try await LiveRecorder.start(
            seeds: await cluster.addresses, options: RecordingOptions(interval: .nanoseconds(options.interval)),
            to: LiveRecorder.Destination(path: path, mode: .replace))
        do {
            // Wait a random fraction of the node timeout (converted from ms to ns), so that the fault is not in phase
            // with any periodic activity of the servers.
            let extraWait = rng.uniform() * Double(model.conf.nodeTimeout) * 1e6
            try await Task.sleep(for: .nanoseconds(Lab.recordedBefore + Int64(extraWait)))
            let trial = Trial(scenario, on: cluster, rng: rng) { event in
                try await application?.markFault(at: event.moment.monotonic)
                try await application?.follow(cluster)
                try await recorder.note(
                    event.displayName, action: event.action.rawValue, targets: event.names + event.partnerNames,
                    mode: event.detail, at: event.moment.monotonic)
            }
            let outcome = try await trial.run()
            try await recorder.stop()
            return outcome
        } catch {
            _ = try? await recorder.stop()
            throw error
        }
    }

    /// How long the healthy cluster is recorded before the fault, ns, plus a random part of the node timeout.
    private static let recordedBefore: Int64 = 1_000_000_000

    private func resultLine(_ number: Int, _ recordingName: String, _ outcome: TrialOutcome) -> TrialLine {
        TrialLine(
            number: number, seed: options.seed, scenario: scenario.name,
            parameters: scenario.parameters.map { "\($0.name)=\($0.value)" }, binary: binary,
            nodeTimeout: model.conf.nodeTimeout, masters: model.shape.masters,
            replicasPerMaster: model.shape.replicasPerMaster, recording: recordingName, outcome: outcome)
    }
}

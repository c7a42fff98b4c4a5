import Capacity
import Results
import Statistics
import SystemModel

/// Converts the sizing to a result.
extension CapacityReport {
    var result: CapacityResult {
        let envelope = envelope
        let storage = CapacityResult.Storage(
            nfs: plan.model.site.onNFS, commitsPerSecond: number(plan.commitsPerSecond, 3),
            writtenPerSecond: number(plan.bytesToStorage))
        var result = CapacityResult(
            header: envelope.header, model: plan.model.model.name, path: modelPath.joined(separator: " "),
            set: overrides,
            engine: plan.model.model.engine.rawValue, seed: UInt64(plan.seed), replications: plan.runCount,
            verdict: headline.text, fits: plan.isEnough, unknown: plan.unknown.map(\.rawValue),
            memoryNeeded: memoryNeeded,
            demand: workload, limits: plan.limits.map(limit), servers: plan.now.map(usage(ofServer:)),
            workers: plan.workers.map(usage(ofWorker:)), storage: storage, answers: plan.answers.map(responseTimes),
            pods: plan.fits.map(podFit), checkedAgainst: checks.server, checks: checks.checks.map(formulaCheck),
            advice: envelope.advice(ending.change),
            coreLimit: plan.model.site.coreLimit.flatMap { $0 < 2 ? number($0, 3) : nil },
            later: months > 0 ? sizing.map(future) : nil,
            provenance: envelope.provenance)
        if let sizing {
            result.sizes = SizeRows(sizing: sizing, model: plan.model).rows
            result.trends = UsageTrend.all(of: plan.model, sizing: sizing).map(trend)
            result.losses = LossLoad.worst(of: plan.model, sizing: sizing).map(load)
            result.unsolved = sizing.unsolved.map(\.limit.name)
        }
        return result
    }

    /// Rounds a value for JSON; nil if it is missing or not finite.
    private func number(_ value: Double?, _ decimals: Int = 0) -> Double? { value?.finite(decimals: decimals) }

    private func date(in months: Double) -> String? { demand.asOf.map { "\($0.adding(months: months))" } }

    private func future(_ sizing: Sizing) -> FutureCapacity {
        func needed(_ resource: Sizing.Resource) -> Double? { sizing[resource]?.needed }
        let then = demand.after(months: months)
        return FutureCapacity(
            months: months.rounded(decimals: 2), date: date(in: months), keys: number(then.keys.value),
            readsPerSecond: number(then.reads.value, 3), writesPerSecond: number(then.writes.value, 3),
            shards: Int(needed(.shards) ?? 0), servers: sizing.servers,
            server: FutureCapacity.Server(
                memoryRequest: needed(.memoryRequest) ?? needed(.memoryLimit), memoryLimit: needed(.memoryLimit),
                maxmemory: needed(.maxMemory), volume: needed(.volume), cores: needed(.cpuRequest)),
            worker: FutureCapacity.Worker(
                count: Int(needed(.workers) ?? 0), memory: needed(.workerMemory), cores: needed(.workerCores)))
    }

    private func trend(_ trend: UsageTrend) -> ResourceTrend {
        let decimals = trend.resource == .cpuRequest ? 4 : 0
        let points = trend.points.map { point in
            ResourceTrend.Point(
                months: point.months.rounded(decimals: 3), use: point.use.rounded(decimals: decimals),
                low: point.range.lowerBound.rounded(decimals: decimals),
                high: point.range.upperBound.rounded(decimals: decimals), limit: number(point.limit, decimals))
        }
        return ResourceTrend(resource: trend.resource.rawValue, points: points)
    }

    private func load(after loss: LossLoad) -> LoadAfterLoss {
        let workers = loss.workers.map { worker, load in
            LoadAfterLoss.Worker(
                name: worker.name, pods: load.pods, largest: load.largest.rounded(), podsWithAll: load.podsWithAll,
                largestWithAll: load.largestWithAll.rounded(), room: number(worker.room))
        }
        return LoadAfterLoss(
            kind: loss.kind.rawValue, name: loss.name, workers: workers, podsWithoutWorker: loss.homeless,
            shardsLost: loss.shardsLost)
    }

    private var workload: CapacityResult.Workload {
        let expected = demand.expectations
        return CapacityResult.Workload(
            asOf: demand.asOf.map { "\($0)" }, keys: demand.keys.value.rounded(),
            readsPerSecond: demand.reads.value.rounded(decimals: 3),
            writesPerSecond: demand.writes.value.rounded(decimals: 3),
            connectionsPerServer: demand.connections.value.rounded(),
            pipelining: demand.pipelining.rounded(decimals: 2),
            expectations: CapacityResult.Expectations(
                quantile: number(expected.quantile, 6), latency: number(expected.latency, 9),
                timeout: number(expected.timeout, 9), availability: number(expected.availability, 9)))
    }

    private func limit(_ forecast: LimitForecast) -> CapacityLimit {
        let limit = forecast.limit
        return CapacityLimit(
            name: limit.name, subject: limit.subject, consequence: limit.consequence,
            kind: CapacityLimit.Kind(rawValue: limit.kind.rawValue) ?? .hard,
            unit: limit.unit.inResults, use: Numeral(limit.use, decimals: 6),
            capacity: Numeral(limit.capacity, decimals: 6),
            exceeded: forecast.isExceeded, factor: number(forecast.factor, 6),
            interval: forecast.factorInterval.map { Bounds(low: number($0.low, 6), high: number($0.high, 6)) },
            headroomPercent: number(forecast.headroom * 100, 3), months: number(forecast.months, 3),
            date: forecast.months.flatMap(date(in:)))
    }

    private func usage(ofServer use: ServerUse) -> ServerUsage {
        let site = plan.model.site
        let maxMemory = plan.model.directives.maxMemory
        let states = use.stacks().map { stack in
            ServerUsage.MemoryState(
                state: stack.state.rawValue, resident: stack.resident.rounded(),
                parts: stack.parts.map { ServerUsage.MemoryPart(name: $0.name, bytes: $0.bytes.rounded()) })
        }
        let memory = ServerUsage.Memory(
            request: number(site.memoryRequest), limit: number(site.memoryLimit),
            maxmemory: maxMemory > 0 ? number(maxMemory) : nil, used: use.memory.used.rounded(), states: states)
        let network = ServerUsage.Network(
            clientsIn: number(use.network.clientsIn), clientsOut: number(use.network.clientsOut),
            replicationIn: number(use.network.replicationIn), replicationOut: number(use.network.replicationOut),
            busIn: number(use.network.bus), busOut: number(use.network.bus))
        return ServerUsage(
            name: use.server.name, shard: use.server.shard, role: use.server.isMaster ? .master : .replica,
            worker: use.server.worker.map { site.workers[$0].name }, keys: use.keys.rounded(),
            readsPerSecond: use.reads.rounded(decimals: 3), writesPerSecond: use.writes.rounded(decimals: 3),
            memory: memory,
            thread: number(use.thread, 6), forkPause: number(use.forkPause, 6),
            backlogSeconds: number(use.backlogSeconds, 3),
            files: files(use.files), network: network)
    }

    private func files(_ files: FileUse) -> ServerUsage.Files {
        ServerUsage.Files(
            volume: number(plan.model.volumeBytes), snapshot: number(files.snapshot), kept: number(files.kept),
            largestAppendOnly: number(files.largestAppendOnly), rewritePeak: number(files.rewritePeak),
            snapshotPeak: number(files.snapshotPeak), growthPerSecond: number(files.growth, 3),
            rewritesPerDay: number(files.rewritesPerDay, 3), snapshotsPerDay: number(files.snapshotsPerDay, 3),
            writtenPerSecond: number(files.written, 3))
    }

    private func usage(ofWorker worker: CapacityPlan.WorkerUse) -> WorkerUsage {
        let situations = worker.situations.map { situation in
            WorkerUsage.Situation(
                lost: situation.lost, pods: situation.pods, masters: situation.masters,
                steady: number(situation.steady),
                largest: number(situation.largest), largestWithAll: number(situation.largestWithAll),
                threads: number(situation.threads, 6), sent: number(situation.sent),
                received: number(situation.received),
                shardsLost: situation.shardsLost)
        }
        return WorkerUsage(
            name: worker.name, memory: number(worker.memoryBytes), cores: number(worker.cores, 3),
            situations: situations)
    }

    private func responseTimes(in situation: String, _ answers: LoadStudy.Answers) -> CapacityResult.ResponseTimes {
        func seconds(_ nanoseconds: Double) -> Double? { number(nanoseconds / 1e9, 9) }
        let quantiles = answers.quantiles.map { name, estimate in
            let interval = Bounds(low: seconds(estimate.interval.low), high: seconds(estimate.interval.high))
            return (name, CapacityResult.ResponseTimes.Quantile(seconds: seconds(estimate.value), interval: interval))
        }
        return CapacityResult.ResponseTimes(
            situation: situation, quantiles: OrderedMap(quantiles), failedShare: number(answers.failed.value, 9),
            longestFreeze: number(answers.longestFreeze / 1e9, 6),
            commitsPerSecond: number(answers.commitsPerSecond, 3),
            storageBusy: number(answers.storageBusy, 6), requests: answers.requests,
            simulatedSeconds: number(answers.seconds, 3))
    }

    private func podFit(_ fit: PodFit) -> CapacityResult.PodFit {
        func count(_ count: PodFit.Count) -> CapacityResult.PodFit.Count {
            CapacityResult.PodFit.Count(least: count.least, most: count.most, reason: count.reason)
        }
        return CapacityResult.PodFit(
            lost: fit.lost, asTheyAre: count(fit.pods), withVolumes: count(fit.podsWithVolumes))
    }

    private func formulaCheck(_ check: FormulaCheck) -> CapacityResult.FormulaCheck {
        CapacityResult.FormulaCheck(
            formula: check.name, case: check.setting, unit: check.unit, measured: number(check.measured, 3),
            predicted: number(check.formula, 3), errorPercent: number(check.error * 100, 3))
    }
}

extension LimitUse.Unit {
    var inResults: CapacityLimit.Unit {
        switch self {
        case .bytes: .bytes
        case .bytesPerSecond: .bytesPerSecond
        case .share: .share
        case .seconds: .seconds
        }
    }
}

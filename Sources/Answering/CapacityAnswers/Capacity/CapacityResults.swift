import Capacity
import ClusterAnswers
import Documents
import Statistics
import SystemModel
import Wording

/// Converts the report to its JSON form, `CapacityResult`. Each helper copies and rounds one part; the fields and their
/// units are documented on the result's types.
extension CapacityReport {
    /// - Parameter grownSince: the earlier date of the stated figures, if they were projected from there.
    func result(
        summary: CapacitySummary, order: CapacityOrder?, cures: [CapacityCure], cache: CacheSummary?,
        grownSince: CivilDate?, gate: GateResult?, isInterrupted: Bool
    ) -> CapacityResult {
        let envelope = envelope
        let storage = CapacityResult.Storage(
            nfs: plan.model.site.onNFS, commitsPerSecond: rounded(plan.commitsPerSecond, decimals: 3),
            writtenPerSecond: rounded(plan.bytesToStorage))
        // Below two cores, a forked child competes with its server. A higher limit is not reported.
        let lowCoreLimit: Double? = plan.model.site.coreLimit.flatMap { cores in
            cores < 2 ? rounded(cores, decimals: 3) : nil
        }
        let history: HistoryText? = HistoryText(plan)
        let undecided: Set<LimitUse.Name> = headline.undecidedLimits
        let limits: [CapacityLimit] = plan.limits.map {
            limit($0, isUndecided: undecided.contains($0.limit.name), range: history?.dates(of: $0))
        }
        let sizes: [ResourceSize]? = sizing.map { SizeRows(sizing: $0, model: plan.model).rows }
        let trends: [UsageTrend] =
            sizing.map { UsageTrend.all(of: plan.model, sizing: $0, history: plan.history) } ?? []
        let losses: [LossLoad] = sizing.map { LossLoad.worst(of: plan.model, sizing: $0) } ?? []
        let fits: Bool? = headline.endlessResync?.isToday == true ? false : plan.isEnough
        return CapacityResult(
            header: envelope.header, model: plan.model.model.name, path: modelPath.joined(separator: " "),
            set: overrides, engine: plan.model.model.engine.rawValue, seed: UInt64(plan.seed),
            replications: plan.runCount, verdict: headline.text, summary: summary, fits: fits,
            unknown: plan.unknown.map(\.rawValue), memoryNeeded: memoryNeeded, demand: workload(grownSince: grownSince),
            limits: limits, servers: plan.now.map(usage(ofServer:)), workers: plan.workers.map(usage(ofWorker:)),
            storage: storage, answers: plan.answers.map(responseTimes), pods: plan.fits.map(podFit),
            checkedAgainst: checks.server, checks: checks.checks.map(formulaCheck),
            advice: envelope.advice(change), coreLimit: lowCoreLimit,
            later: months > 0 ? sizing.map(future) : nil, sizes: sizes, trends: trends.map(trend),
            losses: losses.map(load), unsolved: sizing == nil ? [] : unsolved, breakingPoints: eventLimits,
            failingEvents: failingEvents, placementFix: placementFix, history: history?.summary(months: months),
            order: order, cures: cures, growthCases: growthCases, defect: plan.model.model.defect?.rawValue,
            restartRisk: plan.model.model.restartRisk?.clause, monthlyGrowth: monthlyGrowth,
            cache: cache, notes: notes, gate: gate, interrupted: isInterrupted, provenance: envelope.provenance)
    }

    private var monthlyGrowth: String? {
        let (now, next): (Demand, Demand) = (plan.model.demand, plan.model.demand.after(months: 1))
        let amounts: KeyValuePairs<String, KeyPath<Demand, Demand.Amount>> = [
            "keys": \.keys, "reads": \.reads, "writes": \.writes,
        ]
        let clauses: [String] = amounts.compactMap { name, path in
            let growth: Double = next[keyPath: path].value / now[keyPath: path].value - 1
            return growth.isFinite && growth > 0 ? "the \(name) by \(Phrase.use(growth))" : nil
        }
        return clauses.isEmpty ? nil : "The expected growth raises \(Phrase.list(clauses)) a month."
    }

    /// Rounds a value for JSON; nil if it is missing or not finite.
    private func rounded(_ value: Double?, decimals: Int = 0) -> Double? { value?.finite(decimals: decimals) }

    private func date(in months: Double) -> String? { demand.asOf.map { "\($0.adding(months: months))" } }

    /// The workload at the requested time, and the sizes that it needs.
    private func future(_ sizing: SizeTable) -> FutureCapacity {
        func needed(_ resource: SizedResource) -> Double? { sizing[resource]?.needed }
        let futureDemand = demand.atNormalLoad.after(months: months)
        return FutureCapacity(
            months: months.rounded(decimals: 2), date: date(in: months), keys: rounded(futureDemand.keys.value),
            readsPerSecond: rounded(futureDemand.reads.value, decimals: 3),
            writesPerSecond: rounded(futureDemand.writes.value, decimals: 3),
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
                high: point.range.upperBound.rounded(decimals: decimals),
                limit: rounded(point.limit, decimals: decimals))
        }
        return ResourceTrend(resource: trend.resource.rawValue, points: points)
    }

    private func load(after loss: LossLoad) -> LoadAfterLoss {
        let workers = loss.workers.map { worker, load in
            LoadAfterLoss.Worker(
                name: worker.name, pods: load.pods, largest: load.largest.rounded(), podsWithAll: load.podsWithAll,
                largestWithAll: load.largestWithAll.rounded(), room: rounded(worker.room))
        }
        return LoadAfterLoss(
            kind: loss.kind.rawValue, name: loss.name, workers: workers, podsWithoutWorker: loss.homeless,
            shardsLost: loss.shardsLost)
    }

    private func workload(grownSince: CivilDate?) -> CapacityResult.Workload {
        let demand = demand.atNormalLoad
        let expected = demand.expectations
        return CapacityResult.Workload(
            asOf: demand.asOf.map { "\($0)" }, keys: demand.keys.value.rounded(),
            readsPerSecond: demand.reads.value.rounded(decimals: 3),
            writesPerSecond: demand.writes.value.rounded(decimals: 3),
            connectionsPerServer: demand.connections.value.rounded(),
            pipelining: demand.pipelining.rounded(decimals: 2),
            expectations: CapacityResult.Expectations(
                quantile: rounded(expected.quantile, decimals: 6), latency: rounded(expected.latency, decimals: 9),
                timeout: rounded(expected.timeout, decimals: 9),
                availability: rounded(expected.availability, decimals: 9)),
            grownSince: grownSince?.description,
            peak: demand.peak.factor > 1 ? demand.peak.factor.rounded(decimals: 4) : nil)
    }

    private func limit(_ forecast: LimitForecast, isUndecided: Bool, range: LimitDates?) -> CapacityLimit {
        let limit = forecast.limit
        return CapacityLimit(
            name: limit.name.rawValue, subject: limit.subject.text, noun: limit.subject.noun,
            consequence: limit.consequence,
            kind: CapacityLimit.Kind(rawValue: limit.kind.rawValue) ?? .hard,
            unit: limit.unit.inResults, use: Numeral(limit.use, decimals: 6),
            capacity: Numeral(limit.capacity, decimals: 6),
            exceeded: forecast.isExceeded, factor: rounded(forecast.factor, decimals: 6),
            interval: forecast.factorInterval.map {
                Bounds(low: rounded($0.low, decimals: 6), high: rounded($0.high, decimals: 6))
            },
            headroomPercent: rounded(forecast.headroom * 100, decimals: 3),
            months: rounded(forecast.months, decimals: 3),
            date: forecast.months.flatMap(date(in:)), undecided: isUndecided, range: range)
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
            request: rounded(site.memoryRequest), limit: rounded(site.memoryLimit),
            maxmemory: maxMemory > 0 ? rounded(maxMemory) : nil, used: use.memory.used.rounded(), states: states)
        let network = ServerUsage.Network(
            clientsIn: rounded(use.network.clientsIn), clientsOut: rounded(use.network.clientsOut),
            replicationIn: rounded(use.network.replicationIn), replicationOut: rounded(use.network.replicationOut),
            busIn: rounded(use.network.bus), busOut: rounded(use.network.bus))
        return ServerUsage(
            name: use.server.name, shard: use.server.shard, role: use.server.isMaster ? .master : .replica,
            worker: use.server.worker.map { site.workers[$0].name }, keys: use.keys.rounded(),
            readsPerSecond: use.reads.rounded(decimals: 3), writesPerSecond: use.writes.rounded(decimals: 3),
            memory: memory,
            thread: rounded(use.thread, decimals: 6), forkPause: rounded(use.forkPause, decimals: 6),
            backlogSeconds: rounded(use.backlogSeconds, decimals: 3),
            files: files(use.files), network: network)
    }

    private func files(_ files: FileUse) -> ServerUsage.Files {
        ServerUsage.Files(
            volume: rounded(plan.model.volumeBytes), snapshot: rounded(files.snapshot), kept: rounded(files.kept),
            largestAppendOnly: rounded(files.largestAppendOnly), rewritePeak: rounded(files.rewritePeak),
            snapshotPeak: rounded(files.snapshotPeak), growthPerSecond: rounded(files.growth, decimals: 3),
            rewritesPerDay: rounded(files.rewritesPerDay, decimals: 3),
            snapshotsPerDay: rounded(files.snapshotsPerDay, decimals: 3),
            writtenPerSecond: rounded(files.written, decimals: 3))
    }

    private func usage(ofWorker worker: CapacityPlan.WorkerUse) -> WorkerUsage {
        let situations = worker.situations.map { situation in
            WorkerUsage.Situation(
                lost: situation.lost, pods: situation.pods, masters: situation.masters,
                steady: rounded(situation.steady),
                largest: rounded(situation.largest), largestWithAll: rounded(situation.largestWithAll),
                threads: rounded(situation.threads, decimals: 6), sent: rounded(situation.sent),
                received: rounded(situation.received),
                shardsLost: situation.shardsLost)
        }
        return WorkerUsage(
            name: worker.name, memory: rounded(worker.memoryBytes), cores: rounded(worker.cores, decimals: 3),
            situations: situations)
    }

    private func responseTimes(in situation: CapacityPlan.Children, _ answers: LoadStudy.Answers)
        -> CapacityResult.ResponseTimes
    {
        func seconds(_ nanoseconds: Double) -> Double? { rounded(nanoseconds / 1e9, decimals: 9) }
        let quantiles = answers.quantiles.map { name, estimate in
            let interval = Bounds(low: seconds(estimate.interval.low), high: seconds(estimate.interval.high))
            return (name, CapacityResult.ResponseTimes.Quantile(seconds: seconds(estimate.value), interval: interval))
        }
        return CapacityResult.ResponseTimes(
            situation: situation.rawValue, quantiles: OrderedMap(quantiles),
            failedShare: rounded(answers.failed.value, decimals: 9),
            longestFreeze: rounded(answers.longestFreeze / 1e9, decimals: 6),
            commitsPerSecond: rounded(answers.commitsPerSecond, decimals: 3),
            storageBusy: rounded(answers.storageBusy, decimals: 6), requests: answers.requests,
            simulatedSeconds: rounded(answers.seconds, decimals: 3))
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
            formula: check.name, case: check.setting, unit: check.unit, measured: rounded(check.measured, decimals: 3),
            predicted: rounded(check.formula, decimals: 3), errorPercent: rounded(check.error * 100, decimals: 3))
    }
}

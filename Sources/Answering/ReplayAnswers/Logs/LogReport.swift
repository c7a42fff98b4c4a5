import Assessment
import ClusterAnswers
import Documents
import InputFields
import LogIncidents
import LogLines
import ModelFile
import RedisCluster
import Replay
import Requests
import SavedText
import Scenarios
import Studies
import SystemModel
import Wording

/// The incidents in logs as a result of `replay`, with one entry of `recordings` for each.
struct LogReport {
    private let request: LogRequest
    private let loaded: LoadedModel?
    private let options: ReplayOptions
    private let cluster: LoggedCluster
    private let logs: ClusterLogs
    private let finder: IncidentFinder
    private let citations: LogCitations

    /// Only the worst incidents are simulated.
    private static let replayedCount: Int = 4

    init(_ request: LogRequest, _ loaded: LoadedModel?, _ options: ReplayOptions) throws(MixedLines) {
        self.request = request
        self.loaded = loaded
        self.options = options
        cluster = LoggedCluster(loaded, overrides: request.cluster?.absoluteOverrides ?? request.overrides)
        let names: [String] = LogCitations.shortNames(of: request.files.map(\.path))
        let scanner: LogScanner = request.scanner
        logs = try ClusterLogs(scanner.logs, files: names, known: cluster.servers, hasZones: scanner.hasZones)
        finder = IncidentFinder(logs, events: request.events, settings: cluster.settings)
        citations = LogCitations(logs: logs, fileNames: names, hasYears: scanner.hasYears, hasZones: scanner.hasZones)
    }

    func result(failsOnDrift: Bool) -> ReplayResult {
        let incidents: [Incident] = finder.incidents
        var severities: [(loss: Int, downtime: Int)] = incidents.map(\.severity)
        if let index = finder.lastingIncident { severities[index].loss = .max }
        let worst: [Int] = Array(
            incidents.indices.sorted { severities[$0] > severities[$1] }.prefix(Self.replayedCount))
        let replays: [IncidentReplay] = replays(of: worst.map { incidents[$0] })
        let entries: [ReplayedRecording] = incidents.enumerated().map { index, incident in
            entry(incident, worst.firstIndex(of: index).map { replays[$0] })
        }
        let summary: LogSummary = summary(worst: worst.first)
        let (verdict, reason) = verdict(of: replays, worst.map { incidents[$0] })
        let envelope = ResultEnvelope(
            "replay", arguments: request.arguments + ["--runs", "\(options.runCount)", "--seed", "\(options.seed)"],
            inputs: (loaded?.inputFiles(scenario: nil) ?? []) + request.files + request.eventFiles,
            settings: request.overrides,
            assumptions: loaded?.assumptions ?? [], evidence: SimulatorLimitations.evidence(for: cluster.model))
        let environment: String = request.cluster?.name ?? "built-in defaults"
        let isComplete: Bool = !options.shouldStop()
        let check: ModelCheck? = modelCheck
        let gate: DriftGate? = check.map { DriftGate(check: $0, cluster: environment, isComplete: isComplete) }
        return ReplayResult(
            header: envelope.header, verdict: verdict.inResults, reasons: [reason], environment: environment,
            seed: options.seed, replications: options.runCount, complete: isComplete, unreadable: 0,
            recordings: entries, stages: [], transitions: [], bands: [],
            scene: worst.first.flatMap {
                IncidentScene(incident: incidents[$0], logs: logs, cluster: cluster).timeline
            },
            logs: summary, modelCheck: check, gate: failsOnDrift ? gate?.result : nil, provenance: envelope.provenance)
    }

    /// A terminal shows the first incident meanwhile.
    private func replays(of incidents: [Incident]) -> [IncidentReplay] {
        func replay() -> [IncidentReplay] {
            incidents.map { IncidentReplay($0, in: logs, cluster.forReplay, timeout: finder.timeout, options) }
        }
        guard let worst = incidents.first, let input = request.cluster else { return replay() }
        let finding = { "\(citations.date(worst.start.likely)): \(IncidentText(worst, in: logs).summary)" }
        return StudyOptions(input, seed: Int(options.seed), threads: options.jobs).showing(
            finding, "Comparing it with the simulation", during: replay)
    }

    private func summary(worst: Int?) -> LogSummary {
        let end: EndState? = EndState(logs, finder.finalStates, loaded, model: cluster.model)
        let repair: RepairAdvice? = end?.damage.flatMap(repair).map(RepairAdvice.init)
        return LogOverview(request: request, cluster: cluster, finder: finder, citations: citations).summary(
            expectedServers: loaded?.model.shape.nodes ?? 3, worst: worst, end: end, repair: repair,
            advice: worst.flatMap { advice(on: finder.incidents[$0]) })
    }

    private func advice(on incident: Incident) -> IncidentAdvice? {
        guard let loaded, let input = request.cluster, cluster.nodeTimeout != nil else { return nil }
        return IncidentAdvice(on: incident, loaded, StudyOptions(input, seed: Int(options.seed), threads: options.jobs))
    }

    /// Nil if the simulated cluster recovers by itself.
    private func repair(of observed: Damage) -> RepairPlan? {
        var damage: Damage = observed
        // The commands name the namespace themselves.
        damage.kubectlOptions = (request.cluster?.host.kubectlOptions ?? []).filter { $0 != "--no-exec" }
        if let index = damage.kubectlOptions.firstIndex(of: "-n") {
            damage.kubectlOptions.removeSubrange(index..<min(index + 2, damage.kubectlOptions.count))
        }
        let effort = Effort(runCount: 1, seed: options.seed, threads: options.jobs, shouldStop: options.shouldStop)
        return try? RepairSearch(damage, effort).plan(runs: Array(0..<SampleSize(damage.model).pilotRuns))
    }

    private func verdict(of replays: [IncidentReplay], _ incidents: [Incident]) -> (ReplayVerdict, String) {
        guard let worst = replays.first else { return (.tooLittleData, "the logs show no incident") }
        if let index = replays.firstIndex(where: { $0.verdict == .disagrees }), index > 0 {
            return (
                .disagrees,
                "in the incident at \(citations.date(incidents[index].start.likely)), \(replays[index].reason)"
            )
        }
        guard worst.verdict == .agrees else { return (worst.verdict, worst.reason) }
        if request.scanner.droppedUntil != nil { return (.tooLittleData, "older lines were left out") }
        let outages: Int = finder.incidents.filter { !$0.periods.isEmpty }.count
        if outages > replays.count {
            let reason: String = "only \(replays.count) of \(outages) outages were compared: pass a shorter period"
            return (.tooLittleData, reason)
        }
        for (replay, incident) in zip(replays, incidents) where replay.verdict != .agrees && !incident.periods.isEmpty {
            let began: String = citations.date(incident.start.likely)
            return (.tooLittleData, "the worst incident fits, but in the one at \(began), \(replay.reason)")
        }
        return unexplainedEnd(after: incidents).map { (.tooLittleData, $0) } ?? (worst.verdict, worst.reason)
    }

    /// Why the servers' final states don't confirm the simulation, in which only the stopped servers stay down.
    private func unexplainedEnd(after replayed: [Incident]) -> String? {
        let victims: [String] = replayed.flatMap { IncidentText($0, in: logs).victims }
        let damage: FinalState? = finder.finalStates.first { state in
            let isSimulated: Bool = [.stopped, .unreachable].contains(state.condition) && victims.contains(state.name)
            return ![.well, .syncing, .removed].contains(state.condition) && !isSimulated
        }
        if let damage { return "the stages fit, but the simulation does not show that \([damage].clause)" }
        if finder.incidents.contains(where: { $0.periods.isEmpty && !$0.losses.isEmpty }) {
            return "the stages fit, but a loss of data was not simulated"
        }
        return logs.entries[...].first(.unknownWarning).map { _ in "the stages fit, but some warnings are unknown" }
    }

    private var modelCheck: ModelCheck? {
        guard loaded != nil else { return nil }
        var differences: [ModelCheck.Difference] = []
        let written: Engine = cluster.model.engine
        if cluster.isConfigured, let engine = logs.engine(at: .max - 1), engine != written {
            differences.append(.init(setting: "engine", model: written.rawValue, cluster: engine.rawValue))
        }
        if let timeout = cluster.nodeTimeout, let fitting = finder.reckonedTimeout, !fitting.contains(timeout) {
            let range: String = "\(fitting.lowerBound) to \(fitting.upperBound)"
            differences.append(.init(setting: "cluster-node-timeout", model: "\(timeout)", cluster: range))
        }
        return ModelCheck(
            differences: differences, unknown: ["the configuration"], suggested: [], overridden: [], forecast: nil)
    }

    // MARK: Incidents

    /// - Parameter replayed: nil unless it is one of the worst incidents.
    private func entry(_ incident: Incident, _ replayed: IncidentReplay?) -> ReplayedRecording {
        let text = IncidentText(incident, in: logs)
        let downtime: LoggedDowntime = incident.downtime
        let margin: Double? = downtime.longest.map { (longest: Int) -> Double in
            Double(max(downtime.likely - downtime.shortest, longest - downtime.likely))
        }
        let source: ReplayedRecording.TimeoutSource? = cluster.nodeTimeout == nil ? nil : cluster.timeoutSource
        let caveats: [String] =
            replayed.map { $0.verdict == .agrees ? [] : [$0.reason] }
            ?? ["only the \(Self.replayedCount) worst incidents are compared"]
        let replay: StageReplay? = replayed?.replay
        return ReplayedRecording(
            path: request.files[incident.evidence.first?.file ?? 0].path,
            engine: (replayed?.model ?? cluster.model).engine.rawValue, masters: cluster.model.shape.masters, nodes: [],
            nodeTimeout: cluster.nodeTimeout, nodeTimeoutSource: source, noted: false, done: [text.summary],
            victims: text.victims, caveats: caveats, repeatable: replay != nil,
            downtime: .init(
                measured: Double(downtime.likely), margin: margin, ended: downtime.hasEnded,
                predicted: replay?.downtime.inResults),
            pingsKnown: false, replications: replay?.downtime.runCount ?? 0,
            timingSurprise: replay?.timingSurprise.finite(decimals: 6), missing: [],
            stages: replayed == nil ? [] : stages(of: incident, replay), transitions: [],
            incident: details(of: incident, text, replayed))
    }

    private func details(of incident: Incident, _ text: IncidentText, _ replayed: IncidentReplay?) -> LoggedIncident {
        let downtime: LoggedDowntime = incident.downtime
        let losses: [LoggedIncident.Loss] = incident.losses.map { loss in
            LoggedIncident.Loss(
                kind: loss.kind.rawValue, server: logs.name(of: loss.server), isCertain: loss.isCertain,
                summary: text.clause(loss), why: text.cause(of: loss), evidence: loss.evidence.map(citations.line))
        }
        let shards: Set<Int> = Set(incident.faults.compactMap { cluster.shard(of: $0.outage) })
        let reported: [PodEvent] =
            incident.events.compactMap(\.evidence) + incident.faults.compactMap(\.event) + incident.unlogged
        let logged: [LogEntry] = incident.evidence.filter { $0.kind != .started || reported.isEmpty }
            .sorted { $0.time < $1.time }
        return LoggedIncident(
            began: citations.date(incident.start.likely), beginning: incident.start.basis.rawValue,
            ending: incident.end?.basis.rawValue, shortest: Double(downtime.shortest),
            longest: downtime.longest.map(Double.init), cause: incident.cause.rawValue,
            events: incident.events.map(\.kind.rawValue), losses: losses, noFailover: incident.obstacle?.rawValue,
            promoted: text.promoted, slots: shards.sorted().compactMap(cluster.slots), summary: text.summary,
            why: text.why,
            evidence: reported.prefix(1).compactMap(citations.line) + logged.prefix(4).map(citations.line),
            timeline: replayed == nil ? [] : incident.lines(in: logs).map(citations.line),
            origin: replayed == nil ? nil : origin(of: incident), usesLoggedReturn: replayed?.usesLoggedReturn ?? false,
            nextStep: text.nextStep)
    }

    /// The event from which the times of the stages count.
    private func origin(of incident: Incident) -> String? {
        guard let fault = incident.masterFaults.first else { return nil }
        if fault.origin.basis == .unknown { return "the first sign" }
        return fault.endsProcess ? "the exit" : "the fault"
    }

    private func stages(of incident: Incident, _ replay: StageReplay?) -> [ReplayedRecording.Stage] {
        guard let fault = incident.masterFaults.first else { return [] }
        let observed: [Stage: ClosedRange<Int64>] = incident.stages(since: fault.origin)
        return Stage.allCases.compactMap { stage in
            let compared: RecordingReplay.ComparedStage? = replay?.stages.first { $0.stage == stage }
            guard observed[stage] != nil || compared?.share ?? 0 >= 0.5 else { return nil }
            var bounds: ClosedRange<Int64>? = observed[stage]
            if let range = bounds, range.contains(0) { bounds = 0...range.upperBound }
            let timing = ReplayedRecording.Timing(
                after: bounds?.lowerBound.inMilliseconds, before: bounds?.upperBound.inMilliseconds,
                rank: compared?.rank?.finite(decimals: 6), predicted: compared?.prediction.inResults ?? .init())
            return ReplayedRecording.Stage(stage: stage.name, words: StageReplay.phrase(stage), timing: timing)
        }
    }
}

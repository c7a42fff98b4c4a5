import InputFields
import LogIncidents
import LogLines
import ModelFile
import RedisCluster
import Replay
import Requests
import Results
import SavedText
import Scenarios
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
    private let fileNames: [String]

    /// Only the worst incidents are simulated.
    private static let replayedCount: Int = 4

    init(_ request: LogRequest, _ loaded: LoadedModel?, _ options: ReplayOptions) {
        self.request = request
        self.loaded = loaded
        self.options = options
        cluster = LoggedCluster(loaded, overrides: request.cluster?.absoluteOverrides ?? request.overrides)
        fileNames = Self.shortNames(of: request.files.map(\.path))
        logs = ClusterLogs(request.scanner.logs, files: fileNames, known: cluster.servers)
        finder = IncidentFinder(
            logs, events: request.events, nodeTimeout: cluster.nodeTimeout, masters: cluster.model.shape.masters)
    }

    /// Leaves out the folders that all paths share, and control characters.
    private static func shortNames(of paths: [String]) -> [String] {
        var parts: [ArraySlice<Substring>] = paths.map { $0.split(separator: "/")[...] }
        while !parts.isEmpty, parts.allSatisfy({ $0.count > 1 && $0.first == parts[0].first }) {
            parts = parts.map { $0.dropFirst() }
        }
        return parts.map { path in
            String(path.joined(separator: "/").unicodeScalars.filter { $0.properties.generalCategory != .control })
        }
    }

    var result: ReplayResult {
        let incidents: [Incident] = finder.incidents
        let severities: [Int] = incidents.map(\.severity)
        let worst: [Int] = Array(
            incidents.indices.sorted { severities[$0] > severities[$1] }.prefix(Self.replayedCount))
        let replays: [IncidentReplay] = worst.map {
            IncidentReplay(incidents[$0], in: logs, cluster, timeout: finder.timeout, options)
        }
        var entries: [ReplayedRecording] = incidents.map(entry)
        for (index, replay) in zip(worst, replays) { add(replay, of: incidents[index], to: &entries[index]) }
        for index in entries.indices where !worst.contains(index) {
            entries[index].caveats = ["only the \(Self.replayedCount) worst incidents are compared"]
        }
        var summary = LogSummary(servers: logs.servers.map(\.name), period: period, notes: notes)
        summary.worst = worst.first
        if let index = worst.first, let loaded, let input = request.cluster, cluster.nodeTimeout != nil {
            summary.advise(
                on: incidents[index], loaded, StudyOptions(input, seed: Int(options.seed), threads: options.jobs))
        }
        let (verdict, reason) = verdict(of: replays, worst.map { incidents[$0] })
        let envelope = ResultEnvelope(
            "replay", arguments: request.arguments + ["--runs", "\(options.runCount)", "--seed", "\(options.seed)"],
            inputs: (loaded?.inputFiles(scenario: nil) ?? []) + request.files + request.eventFiles,
            settings: request.overrides,
            assumptions: loaded?.assumptions ?? [], evidence: SimulatorLimitations.evidence(for: cluster.model))
        var result = ReplayResult(
            header: envelope.header, verdict: verdict, reasons: [reason],
            environment: request.cluster?.name ?? "built-in defaults", seed: options.seed,
            replications: options.runCount, complete: !options.shouldStop(), unreadable: 0, recordings: entries,
            stages: [], transitions: [], bands: [], modelCheck: modelCheck, provenance: envelope.provenance)
        result.scene = worst.first.flatMap {
            IncidentScene(incident: incidents[$0], logs: logs, cluster: cluster).timeline
        }
        result.logs = summary
        return result
    }

    private func verdict(of replays: [IncidentReplay], _ incidents: [Incident]) -> (ReplayResult.Verdict, String) {
        guard let worst = replays.first else { return (.tooLittleData, "the logs show no incident") }
        if let index = replays.firstIndex(where: { $0.verdict == .disagrees }), index > 0 {
            return (.disagrees, "in the incident at \(date(incidents[index].start.likely)), \(replays[index].reason)")
        }
        guard worst.verdict == .agrees else { return (worst.verdict, worst.reason) }
        if request.scanner.droppedUntil != nil { return (.tooLittleData, "older lines were left out") }
        let outages: Int = finder.incidents.filter { !$0.periods.isEmpty }.count
        if outages > replays.count {
            let reason: String = "only \(replays.count) of \(outages) outages were compared: pass a shorter period"
            return (.tooLittleData, reason)
        }
        for (replay, incident) in zip(replays, incidents) where replay.verdict != .agrees && !incident.periods.isEmpty {
            let began: String = date(incident.start.likely)
            return (.tooLittleData, "the worst incident fits, but in the one at \(began), \(replay.reason)")
        }
        return (worst.verdict, worst.reason)
    }

    private var modelCheck: ModelCheck? {
        guard loaded != nil else { return nil }
        var check = ModelCheck(differences: [], unknown: ["the configuration"], suggested: [], overridden: [])
        let written: Engine = cluster.model.engine
        if cluster.isConfigured, let engine = LoggedCluster.engine(in: logs, at: .max - 1), engine != written {
            check.differences.append(.init(setting: "engine", model: written.rawValue, cluster: engine.rawValue))
        }
        if let timeout = cluster.nodeTimeout, let fitting = finder.reckonedTimeout, !fitting.contains(timeout) {
            let range: String = "\(fitting.lowerBound) to \(fitting.upperBound)"
            check.differences.append(.init(setting: "cluster-node-timeout", model: "\(timeout)", cluster: range))
        }
        return check
    }

    // MARK: Incidents

    private func entry(_ incident: Incident) -> ReplayedRecording {
        let text = IncidentText(incident, in: logs)
        let downtime: LoggedDowntime = incident.downtime
        let margin: Double? = downtime.longest.map { (longest: Int) -> Double in
            Double(max(downtime.likely - downtime.shortest, longest - downtime.likely))
        }
        let source: ReplayedRecording.TimeoutSource? = cluster.nodeTimeout == nil ? nil : cluster.timeoutSource
        var entry = ReplayedRecording(
            path: request.files[incident.evidence.first?.file ?? 0].path, engine: cluster.model.engine.rawValue,
            masters: cluster.model.shape.masters, nodes: [], nodeTimeout: cluster.nodeTimeout,
            nodeTimeoutSource: source, noted: false, done: [text.summary], victims: text.victims,
            caveats: [], repeatable: false, pingsKnown: false, replications: 0, missing: [], stages: [],
            transitions: [],
            downtime: .init(measured: Double(downtime.likely), margin: margin, ended: downtime.hasEnded))
        var details = LoggedIncident(
            began: date(incident.start.likely), beginning: incident.start.basis.rawValue,
            cause: incident.cause.rawValue,
            summary: text.summary)
        details.ending = incident.end?.basis.rawValue
        details.shortest = Double(downtime.shortest)
        details.longest = downtime.longest.map(Double.init)
        details.noFailover = incident.obstacle?.rawValue
        details.promoted = text.promoted
        let shards = Set(incident.faults.compactMap { cluster.shard(of: $0.outage) })
        details.slots = shards.sorted().compactMap(cluster.slots)
        details.why = text.why
        details.nextStep = text.nextStep
        details.evidence =
            incident.faults.prefix(1).compactMap(\.event).compactMap(line)
            + incident.evidence.sorted { $0.time < $1.time }.prefix(4).map(line)
        entry.incident = details
        return entry
    }

    private func add(_ replayed: IncidentReplay, of incident: Incident, to entry: inout ReplayedRecording) {
        entry.engine = replayed.model.engine.rawValue
        entry.incident?.timeline = incident.lines(in: logs).map(line)
        entry.incident?.usesLoggedReturn = replayed.usesLoggedReturn
        if replayed.verdict != .agrees { entry.caveats = [replayed.reason] }
        guard let fault = incident.masterFaults.first else { return }
        entry.incident?.origin = fault.endsProcess ? "the exit" : "the fault"
        if fault.origin.basis == .unknown { entry.incident?.origin = "the first sign" }
        let observed: [Stage: ClosedRange<Int64>] = incident.stages(since: fault.origin)
        entry.stages = Stage.allCases.compactMap { stage in
            let compared: RecordingReplay.ComparedStage? = replayed.replay?.stages.first { $0.stage == stage }
            guard observed[stage] != nil || compared?.share ?? 0 >= 0.5 else { return nil }
            var bounds: ClosedRange<Int64>? = observed[stage]
            if let range = bounds, range.contains(0) { bounds = 0...range.upperBound }
            let timing = ReplayedRecording.Timing(
                after: bounds?.lowerBound.inMilliseconds, before: bounds?.upperBound.inMilliseconds,
                rank: compared?.rank?.finite(decimals: 6), predicted: compared?.prediction.inResults ?? .init())
            return ReplayedRecording.Stage(stage: stage.name, words: StageReplay.phrase(stage), timing: timing)
        }
        guard let replay = replayed.replay else { return }
        entry.repeatable = true
        entry.replications = options.runCount
        entry.timingSurprise = replay.timingSurprise.finite(decimals: 6)
        entry.downtime?.predicted = replay.downtime.inResults
    }

    private func line(_ entry: LogEntry) -> LoggedIncident.Line {
        LoggedIncident.Line(
            clock: clock(entry.time), server: logs.servers[entry.server].name, file: fileNames[entry.file],
            line: entry.line, text: entry.message.text)
    }

    private func line(_ event: PodEvent) -> LoggedIncident.Line? {
        guard case .file(let path, let number, _) = event.location else { return nil }
        return LoggedIncident.Line(
            clock: event.time.map { String(clock($0).prefix(8)) } ?? "", server: event.pod,
            file: Self.shortNames(of: [path])[0], line: number, text: event.kind.text)
    }

    // MARK: The logs

    private func clock(_ time: Int) -> String {
        let time: Int = max(0, time)
        let parts: [Substring] = [time / 3_600_000 % 24, time / 60_000 % 60, time / 1000 % 60].map {
            "0\($0)".suffix(2)
        }
        return "\(parts.joined(separator: ":")).\("00\(time % 1000)".suffix(3))"
    }

    private func date(_ time: Int) -> String {
        let day: String = CivilDate(days: max(0, time) / LogTime.day).description
        return "\(day.suffix(request.scanner.hasYears ? 10 : 5)) \(clock(time).prefix(8))"
    }

    private var period: String {
        let periods: [ClosedRange<Int>] = logs.servers.flatMap(\.periods)
        guard let first = periods.map(\.lowerBound).min(), let last = periods.map(\.upperBound).max() else {
            return "no line of a cluster"
        }
        let end: Substring = date(last).suffix(first / LogTime.day == last / LogTime.day ? 8 : 19)
        return "\(date(first)) to \(end)\(request.scanner.hasZones ? " UTC" : "")"
    }

    private var notes: [String] {
        func some(_ names: [String]) -> String {
            Phrase.list(names.prefix(3) + (names.count > 3 ? ["\(names.count - 3) more"] : []))
        }
        var notes: [String] = Set(logs.clockOffsets).subtracting([0]).sorted().prefix(5).map { offset in
            let names: [String] = zip(logs.servers, logs.clockOffsets).filter { $1 == offset }.map(\.0.name)
            let cause: String = offset == LogTime.zoneOffset(near: offset) ? "time zone" : "clock"
            return
                "The order of the protocol shows that the \(cause) of \(some(names)) is "
                + "\(Phrase.duration(Double(abs(offset)) * 1e6)) "
                + "\(offset > 0 ? "ahead" : "behind"). The times here are corrected."
        }
        if logs.hasMixedLines { notes.append("The lines don't name their servers: use kubectl logs --prefix.") }
        if let time = request.scanner.droppedUntil {
            notes.append(
                "The logs have too many events, so those until \(date(time)) were left out. Pass that part alone.")
        }
        if !request.emptyFiles.isEmpty {
            notes.append("No server's lines are in \(some(Self.shortNames(of: request.emptyFiles))).")
        }
        if logs.servers.isEmpty {
            notes.append("Only the logs of servers in cluster mode are read. If they are empty, pass a longer period.")
        } else if !logs.hasMixedLines, logs.servers.count < (loaded?.model.shape.nodes ?? 3) {
            notes.append("Some servers' logs are missing, so this answer is partial.")
        }
        let outages: [Incident] = finder.incidents.filter { !$0.periods.isEmpty }
        if outages.count > Self.replayedCount {
            notes.append("The verdict covers only the \(Self.replayedCount) worst incidents.")
        }
        let trace: LogEntry? = logs.entries[...].last(
            .cleared, .clearedMaster, .clearedReplica, .manualTimedOut, .suspected, .masterLost)
        if finder.incidents.isEmpty, let trace = trace.map(line) {
            notes.append("\(trace.file):\(trace.line) says \"\(trace.text)\", so other lines may show an incident.")
        }
        let warnings: [LogEntry] = logs.entries[...].all(.slowDisk, .writeError, .slowScript)
        for kind in [LogMessage.Kind.writeError, .slowDisk, .slowScript] {
            if kind == .slowDisk, finder.incidents.contains(where: { $0.cause == .slowDisk }) { continue }
            guard let last = warnings[...].last(kind).map(line) else { continue }
            notes.append("\(last.file):\(last.line) says \"\(last.text)\", which can stop writes without a failover.")
        }
        return notes
    }
}

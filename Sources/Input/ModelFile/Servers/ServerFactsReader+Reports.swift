import ModelSources
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// Matches each report (a server's replies to INFO and CONFIG GET) with a server of the model, and copies its facts
/// into that server's record. Servers are given by number, with the masters first.
///
/// A report has one of three forms: a ServerReport document (`isDocument`), pasted CONFIG GET (`isForAllServers`), or
/// pasted INFO, which may not show its server.
extension ServerFactsReader {
    private static let recaptureAdvice = "save CLUSTER NODES and INFO at the same time, or use rehearse import"

    /// - Parameter isHypothetical: the model is another cluster than the reported one, for example after a resize.
    mutating func readReports(isHypothetical: Bool) {
        let reports = directory.reports.filter { !$0.isForAllServers }
        readConflictingAnswers()
        guard !isHypothetical else {
            if reports.contains(where: \.hasWholeConfig) {
                for server in servers { markConfigurationKnown(of: server) }
            }
            return
        }
        var matched: [Int: [ServerReport]] = [:]
        var unnamed: [ServerReport] = []
        for report in reports {
            if let server = lookup.server(namedBy: report) {
                matched[server, default: []].append(report)
            } else if !report.isDocument {
                unnamed.append(report)
            } else if report.error == nil, !isLeftOut(report) {
                warn(
                    at: report.location, "a report of a server that is not in the cluster", "it is not used",
                    instead: Self.recaptureAdvice)
            }
        }
        match(unnamed, into: &matched)
        if let report = reports.first(where: { !$0.isDocument && $0.info["cluster_state"] == "fail" }),
            model.servers.down.isEmpty, model.initialState.unownedSlots == 0
        {
            doubt(
                Array(servers), "CLUSTER INFO shows cluster_state:fail, but the input shows no failed server",
                at: report.location, instead: Self.recaptureAdvice)
        }
        for (server, serverReports) in matched.sorted(by: { $0.key < $1.key }) {
            for report in serverReports {
                // `readState` needs the server's own directives to decide whether it refuses writes.
                readConfiguration(report, of: server)
                readState(report, of: server)
                readReplicas(report, of: server, except: matched)
            }
        }
        if reports.contains(where: \.isDocument), directory.usesReportedSettings { markUnqueried(matched) }
    }

    /// Whether the report is from a node that CLUSTER NODES lists, but that the model omits.
    private func isLeftOut(_ report: ServerReport) -> Bool { listing?.leftOut.contains { $0.id == report.id } ?? false }

    /// Marks every server's configuration as unknown if pasted replies to CONFIG GET disagree, because those replies
    /// don't say which server has which value.
    private mutating func readConflictingAnswers() {
        let answers = directory.reports.filter(\.isForAllServers)
        for directive in ServerReport.directives where directive.isSimulated {
            guard Set(answers.compactMap { $0.config?[directive.name] }).count > 1,
                !conf.given.contains(where: { $0.name == directive.name && $0.source == .option })
            else { continue }
            let clause = "the CONFIG GET replies differ in \(directive.name)"
            for server in servers { unread[server, default: []].append(clause) }
            warn(
                at: answers[0].location, clause, "they don't say which server has which value",
                instead: "use rehearse import or kubectl rehearse, which query each server")
        }
    }

    // MARK: Pasted INFO

    /// Matches reports that don't name their server. A report that shows a problem is never dropped: it is assigned to
    /// one of the servers that may have printed it, and the health of the others becomes unknown.
    private mutating func match(_ reports: [ServerReport], into matched: inout [Int: [ServerReport]]) {
        var ambiguous: [(report: ServerReport, candidates: [Int])] = []
        for report in reports {
            let candidates = lookup.candidates(for: report)
            if candidates.count == 1 {
                matched[candidates[0], default: []].append(report)
            } else if showsProblem(report) {
                ambiguous.append((report, candidates))
            }
        }
        for (report, candidates) in ambiguous where report.isMaster != nil {
            let unmatchedCandidates = candidates.filter { matched[$0] == nil }
            if let server = unmatchedCandidates.first(where: { $0 == lookup.observer }) ?? unmatchedCandidates.first {
                matched[server] = [report]
            }
        }
        for (report, candidates) in ambiguous {
            let uncertainServers = candidates.isEmpty ? Array(servers) : candidates.filter { matched[$0] == nil }
            let master = report.info["master_host"].map { "\($0):\(report.info["master_port"] ?? "")" }
            let subject = master.map { "a replica of \(YAMLNode.shortened($0))" } ?? "a server"
            doubt(
                uncertainServers, "INFO shows that \(subject) is not healthy, but not which one", at: report.location,
                instead: Self.recaptureAdvice)
        }
    }

    private func showsProblem(_ report: ServerReport) -> Bool {
        if let health = report.replicaHealth, health != .ready { return true }
        if refusal(report, model.conf)?.value != nil { return true }
        guard let replicas = report.connectedReplicas else { return false }
        return replicas.count(where: \.isOnline) < model.shape.replicasPerMaster
    }

    /// Takes the health of replicas that have no report of their own from their master's list.
    private mutating func readReplicas(_ report: ServerReport, of master: Int, except matched: [Int: [ServerReport]]) {
        guard let connected = report.connectedReplicas, master < model.shape.masters else { return }
        let replicas = model.shape.replicas(of: master)
        var unaccountedReplicas = replicas.filter { matched[$0] == nil && model.servers[$0].health.value == .ready }
        var hasUnrecognized = false
        var unrecognizedOnline = 0
        for entry in connected {
            guard let replica = lookup.server(at: entry.host, port: entry.port), replicas.contains(replica) else {
                hasUnrecognized = true
                if entry.isOnline { unrecognizedOnline += 1 }
                continue
            }
            guard unaccountedReplicas.contains(replica) else { continue }
            unaccountedReplicas.removeAll { $0 == replica }
            update(replica) { $0.report(entry.isOnline ? .ready : .cannotTakeOver(.neverSynced), from: .server) }
        }
        // A replica that its master does not list has no link, unless an unrecognized entry may be that replica.
        if !hasUnrecognized {
            for replica in unaccountedReplicas {
                update(replica) { $0.report(.cannotTakeOver(.linkDown), from: .server) }
            }
        } else if unrecognizedOnline < unaccountedReplicas.count {
            doubt(
                unaccountedReplicas, "INFO of \(model.name(ofProcess: master)) lists fewer replicas online than it has",
                at: report.location, instead: Self.recaptureAdvice)
        }
    }

    // MARK: One server

    private mutating func markConfigurationKnown(of server: Int) {
        update(server) { $0.configuration = .server }
        unread[server] = []
    }

    private mutating func readConfiguration(_ report: ServerReport, of server: Int) {
        if report.hasWholeConfig {
            markConfigurationKnown(of: server)
        } else if report.listsDifferences, directory.redisConf == nil {
            unread[server, default: []].append("the reports list differences from a redis.conf that is missing")
        } else if report.listsDifferences {
            update(server) { $0.configuration = .server }
        }
        let directives = report.config ?? report.directivesOfInfo
        for (name, value) in directives.sorted(by: { $0.key < $1.key }) {
            guard let directive = RedisDirective.named(name), directive.isSimulated else { continue }
            if let text = directive.accepted(value, by: model.engine) {
                update(server) { $0.set(name, to: Fact(text, .server)) }
            } else if !conf.given.contains(where: { $0.name == name && $0.source == .option }) {
                unread[server, default: []].append("\(name) \(YAMLNode.shortened(value)) can't be simulated")
            }
        }
        readNeedForReplicas(report, of: server)
    }

    /// INFO has `min_slaves_good_slaves` only if `min-replicas-to-write` is on, which shows a CONFIG SET that the files
    /// lack. The value is then at least 1, but otherwise unknown.
    private mutating func readNeedForReplicas(_ report: ServerReport, of server: Int) {
        let directive: String = "min-replicas-to-write"
        guard report.config == nil, report.info["min_slaves_good_slaves"] != nil,
            model.conf(of: server).minReplicasToWrite == 0,
            !conf.given.contains(where: { $0.name == directive && $0.source == .option })
        else { return }
        update(server) { record in
            record.set(directive, to: Fact("1", .server))
            record.configuration = min(record.configuration, .assumed)
        }
    }

    private mutating func readState(_ report: ServerReport, of server: Int) {
        let isMaster = server < model.shape.masters
        if let reportsMaster = report.isMaster, reportsMaster != isMaster, model.evidence.roles.source != .assumed {
            guard model.servers[server].health.value == .ready else { return }
            let role = reportsMaster ? "master" : "replica"
            return doubt(
                [server], "\(model.name(ofProcess: server)) reports that it is a \(role)",
                at: report.location, instead: Self.recaptureAdvice)
        }
        if isMaster, report.isMaster != false, report.isLoading {
            update(server) { $0.report(.down, from: .server) }
            warn(
                at: report.location, "\(model.name(ofProcess: server)) is loading its data",
                "it answers every write with LOADING", instead: "try again when it has finished")
        } else if let health = report.isMaster == true ? .ready : report.replicaHealth {
            update(server) { $0.report(health, from: .server) }
        }
        // Values from --set replace those that the server reported.
        var serverConf = model.conf(of: server)
        for given in conf.given where given.source == .option {
            guard let directive = RedisDirective.named(given.name) else { continue }
            _ = directive.take(&serverConf, directive.text(model.conf))
        }
        if let refusal = refusal(report, serverConf), model.servers[server].writeRefusal.value == nil {
            update(server) { $0.writeRefusal.merge(refusal) }
        }
    }

    /// Why the server refuses writes. The fact's value is nil if it accepts them, and the result itself is nil if the
    /// report does not show that.
    private func refusal(_ report: ServerReport, _ serverConf: RedisConf) -> Fact<WriteRefusal?>? {
        let isOutOfMemory = report.isOutOfMemory(
            limit: memorySetting("maxmemory", report), policy: memorySetting("maxmemory-policy", report))
        let cannotSave = report.cannotSave(serverConf)
        if isOutOfMemory == true { return Fact(.outOfMemory, .server) }
        if cannotSave == true { return Fact(.cannotSave, .server) }
        return isOutOfMemory == nil || cannotSave == nil ? nil : Fact(nil, .server)
    }

    /// The value from `--set`, or else the server's own. If a report lists only differences, other values come from
    /// redis.conf.
    private func memorySetting(_ name: String, _ report: ServerReport) -> String? {
        let written = conf.others.last { $0.name == name }
        let common = written.flatMap {
            RedisDirective.named(name)?.accepted($0.arguments.joined(separator: " "), by: model.engine)
        }
        if case .option? = written?.location { return common }
        let reported = report.directivesOfInfo[name]
        if let configured = report.config?[name] { return configured }
        if report.listsDifferences { return common ?? reported }
        return reported ?? common
    }

    /// If servers were queried, a running server that gave no configuration is marked as unknown, unless the user names
    /// a file.
    private mutating func markUnqueried(_ matched: [Int: [ServerReport]]) {
        let hasOtherSourceOfConfiguration = directory.redisConf?.isNamed == true || conf.origin == .server
        var unreachable: [Int] = []
        var withoutConfigGet: [Int] = []
        for server in servers {
            let reports = matched[server] ?? []
            if reports.contains(where: { $0.hasWholeConfig || $0.listsDifferences }) { continue }
            if model.servers[server].health.value != .ready {
                // This server can't become a master, so its settings have no effect.
                unread[server] = []
                update(server) { $0.configuration = max($0.configuration, .assumed) }
            } else if !hasOtherSourceOfConfiguration {
                if reports.allSatisfy(\.info.isEmpty) {
                    unreachable.append(server)
                } else {
                    withoutConfigGet.append(server)
                }
            }
        }
        let error = unreachable.lazy.compactMap { matched[$0]?.first?.error }.first
        let reason = error.map { " (\(YAMLNode.shortened($0)))" } ?? ""
        let clauses = [
            (unreachable, "\(model.names(of: unreachable)) could not be queried\(reason)"),
            (withoutConfigGet, "\(model.names(of: withoutConfigGet)) did not answer CONFIG GET"),
        ]
        for (unknown, clause) in clauses {
            guard let first = unknown.first else { continue }
            for server in unknown { unread[server, default: []].append(clause) }
            warn(
                at: (matched[first]?.first ?? directory.reports[0]).location, clause,
                "\(unknown.count == 1 ? "its" : "their") configuration is unknown",
                instead: "try again with access to every server, or pass the servers' redis.conf on the command line")
        }
    }
}

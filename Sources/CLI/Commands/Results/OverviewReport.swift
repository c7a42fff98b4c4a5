import Advice
import Capacity
import Clients
import Kubernetes
import ModelFile
import RedisCluster
import Statistics
import SystemModel
import Wording

/// One cluster as `rehearse CLUSTER` shows it.
struct OverviewReport {
    let loaded: LoadedModel
    /// Distinguishes it from other clusters in the same files; nil if it is the only one.
    let name: String?
    let study: OverviewStudy
    let applications: [ClientStudy.Row]
    /// The limit that is reached first; nil if no demand is given.
    let growth: LimitForecast?
    let paths: [String]
    let settings: [String]
    /// Replications per event.
    let replications: Int

    private typealias Entry = ResultEnvelope.Entry
    private var model: SystemModel { loaded.model }
    private var timeout: Int64 { model.conf.nodeTimeout }

    /// Named after its workloads, because the folder's name differs between the two sides of a diff.
    var cluster: String {
        guard case .kubernetes(let deployment) = model.deployment, deployment.roster.sets.count <= 3 else {
            return name ?? model.name
        }
        let home = deployment.roster.sets.first?.namespace ?? "default"
        let names = deployment.roster.sets.map(\.name).joined(separator: "+")
        return home == "default" ? names : "\(home)/\(names)"
    }

    private func status(_ event: OverviewEvent) -> OverviewEvent.Status { event.status(nodeTimeout: timeout) }

    /// Half the median's interval, as a share of it; what is below a second is known well enough.
    func isKnown(within width: Double) -> Bool {
        study.events.allSatisfy { event in
            let median = event.downtime.p50
            guard median.value.isFinite, median.value > 1e9 else { return true }
            return median.interval.high - median.interval.low <= 2 * width * median.value
        }
    }

    // MARK: The headline

    /// For the title of a ticket.
    var headline: String {
        guard let worst = study.events.first else { return "nothing is known yet" }
        if let outage = PresentOutage(loaded) { return outage.clause }
        let what = model.conf.requireFullCoverage ? "all writes stop" : "some slots refuse writes"
        func until(_ event: OverviewEvent) -> String { event.rescue == nil && event.lasts ? "it is back" : "you act" }
        if status(worst) == .down {
            return "if \(worst.words), " + (worst.hangs ? "kubectl hangs" : "\(what) until \(until(worst))")
        }
        // A median that ends says nothing of the other half.
        if let unsafe = study.events.max(by: { $0.endless < $1.endless }), unsafe.endless > 0 {
            return
                "if \(unsafe.words), \(what) until \(until(unsafe)) in \(Phrase.percent(unsafe.endless)) of the cases"
        }
        let count = study.events.count == 2 ? "both events" : "all \(study.events.count) events"
        let condition = study.events.contains(where: \.dependsOnRoles) ? "if the roles are as assumed, " : ""
        guard study.events.contains(where: { status($0) == .warn }) else { return "\(condition)survives \(count)" }
        let longest = Phrase.duration(worst.downtime.p50.value)
        return "\(condition)writes come back by themselves after \(count); "
            + (worst.hangs ? "kubectl hangs: \(worst.words)" : "longest downtime: \(worst.words) (\(longest))")
    }

    // MARK: For programs

    var document: Document {
        let notice = RoleNotice("overview", loaded, arguments: paths, settings: settings)
        let counts = OverviewEvent.Status.allCases.map { status in
            (status.rawValue, Document.integer(study.events.count { self.status($0) == status }))
        }
        return .object([
            ("name", .text(cluster)), ("headline", .text(headline)),
            ("platform", .text(StandardFaults(model).isKubernetes ? "kubernetes" : "processes")), notice.entry,
            ("counts", .object(counts + [("unknown", .integer(growth == nil ? 1 : 0))])),
            ("masters", .integer(model.shape.masters)), ("servers", .integer(model.shape.nodes)),
            ("machines", .integer(StandardFaults(model).machines.count)),
            ("events", .list(study.events.map(event))), ("fixes", .list(fixes)),
            ("applications", .list(applications.map(application))), ("growth", growth.map(document) ?? .null),
            ("guesses", .integer(loaded.guessed.count)), ("complete", .boolean(study.isComplete)),
        ])
    }

    private func event(_ event: OverviewEvent) -> Document {
        var entries: [Entry] = [
            ("id", .text(event.kind.rawValue)), ("words", .text(event.words)),
            ("subject", event.subject.map { .text($0) } ?? .null), ("subjects", .texts(event.subjects)),
            ("alike", .integer(event.alike)),
            ("of", .integer(event.of)), ("status", .text(status(event).rawValue)),
            ("survived", .share(event.recovered)),
            ("downtime", .durations(event.downtime)),
            (
                "ends",
                .text(
                    event.hangs
                        ? "never"
                        : !event.isDown ? "alone" : event.rescue == nil && event.lasts ? "withTheFault" : "afterAction")
            ),
            ("limit", .number(event.limit(nodeTimeout: timeout) / 1e6, decimals: 0)),
            ("withoutReplica", .share(event.withoutReplica)), ("withoutPod", .share(event.withoutPod)),
            ("withoutKeys", .share(event.withoutKeys)),
            ("dependsOnRoles", .boolean(event.dependsOnRoles)), ("then", event.rescue?.document ?? .null),
        ]
        if let fix = event.fix {
            entries.append(
                (
                    "fix",
                    .object([
                        ("step", .integer(fix.step)), ("survived", .share(fix.recovered)),
                        ("downtime", .durations(fix.downtime)),
                    ])
                ))
        }
        return .object(entries)
    }

    private var fixes: [Document] {
        zip(study.steps, study.prices).enumerated().map { index, step in
            .object([
                ("id", .integer(index + 1)), ("title", .text(step.0.title)),
                ("price", step.1.map { .text($0.asPrice) } ?? .null),
                ("condition", condition(of: step.0)), ("apply", .texts(step.0.apply)),
            ])
        }
    }

    private func condition(of step: Proposal) -> Document {
        let roles = RoleDoubtWords.adviceHoldsOnlyIf(model).map { "This helps only if \($0)." }
        let all = [roles, step.condition].compactMap(\.self)
        return all.isEmpty ? .null : .text(all.joined(separator: " "))
    }

    private func application(_ row: ClientStudy.Row) -> Document {
        .object([("client", .text(row.client.name)), ("back", .durations(row.back))])
    }

    private func document(_ limit: LimitForecast) -> Document {
        .object([
            ("what", .text(limit.limit.subject)), ("factor", .number(limit.factor, decimals: 3)),
            ("months", limit.months.map { .number($0, decimals: 1) } ?? .null),
        ])
    }
}

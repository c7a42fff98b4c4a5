import Alternatives
import Assessment
import DiscreteEvent
package import ModelFile
import RedisCluster
import SavedText
import Scenarios
package import Survival
package import SystemModel
import Wording

/// Turns a chain of events, such as `drain then kill-master`, into a simulation for one version of the cluster.
///
/// A single event that the overview also has reuses the overview's runs. Any other chain becomes one scenario, which
/// joins the timelines of its events. A "place" here is a worker or a zone.
/// A derived event is a variant of a scenario, such as the same fault on a replica.
package struct ChainReader {
    package enum Simulation {
        /// An event of the overview, simulated for every worker or master that it can hit.
        case kind(FaultKind)
        /// An event of the overview, simulated for one worker or zone.
        case fault(Fault)
        /// Any other chain, with the model whose layout it needs.
        case scenario(Scenario, on: SystemModel)
    }

    /// The time between two events if the user gives none, in ns.
    private static let defaultDelay: Double = 30e9
    /// The longest duration or delay, in ns. Servers that can't reach each other keep the simulation busy.
    private static let longestTime: Double = 24 * 3600e9
    /// The events that mean the same in a cluster without NFS, or without Kubernetes.
    private static let counterparts: [String: String] = [
        "nfs-stall": "disk-stall", "delete-master": "kill-master", "delete-replica": "kill-replica",
        "lose-pod": "kill-master", "delete-pvc": "lose-volume",
    ]
    /// The largest value of an event's `count` parameter.
    private static let maxCount: Int = 16

    let question: WhatIfQuestion
    let loaded: LoadedModel
    let state: ClusterState
    /// The choices that were made for the user, as clauses.
    package var assumptions: [AssumedClause] = []

    package init(question: WhatIfQuestion, loaded: LoadedModel, state: ClusterState) {
        self.question = question
        self.loaded = loaded
        self.state = state
    }

    private mutating func assume(_ clause: String, isRoutine: Bool = false) {
        assumptions.append(AssumedClause(clause, isRoutine: isRoutine))
    }

    /// Prepares the chain without running it, and adds its choices to `assumptions`.
    package mutating func simulation(of chain: [AskedEvent]) throws(QuestionError) -> Simulation {
        if chain.count == 1, let overviewSimulation = simulationOfOverview(chain[0]) { return overviewSimulation }
        var combined = Scenario(name: chain.text, question: chain.text, parameters: [], timeline: [], horizon: 0)
        var startNanoseconds: Int64 = 0
        var usedPlaces: [String] = chain.compactMap { ($0["node"] ?? $0["zone"])?.value }
        let hitsOneServer: [Bool] = try chain.indices.map { index throws(QuestionError) in
            try template(of: chain[index]).hitsOneServer && chain[index]["count"] == nil
                && !targetsLostWorkers(index, in: chain)
        }
        let chosen = try ChainVictims(chain, hitsOneServer: hitsOneServer, of: question, in: loaded.model)
        assumptions += chosen.assumptions
        for (index, var event) in chain.enumerated() {
            // The previous event's step, as it is numbered once the timeline is sorted.
            let previousStep: Int = combined.timeline.count { $0.at <= startNanoseconds } - 1
            let victim: Target? =
                switch chosen.victims[index] {
                case .server(let server)?: .process(server)
                case .successor?: .successorOf(step: previousStep)
                case nil: nil
                }
            if index > 0 {
                // A lag is there at once, so the next event need not wait for it.
                let delay: Double = chain[index - 1].name == AskedEvent.replicationLag ? 0 : Self.defaultDelay
                startNanoseconds += Int64(try event["after"].map(duration) ?? delay)
                if event["after"] == nil, delay > 0 { assume("the events begin 30 s apart") }
                event.parameters.removeAll { ["after", "shard"].contains($0.name) }
            }
            for var part in try scenarios(of: event, hitting: victim, avoiding: &usedPlaces) {
                guard chain.count == 1 || victim != nil || !part.timeline.contains(where: \.action.refersToStep) else {
                    throw question.error(
                        at: event.positions, "its steps refer to each other, so it can't be chained")
                }
                let firstStep: Int = combined.timeline.count { $0.at <= startNanoseconds }
                part.timeline = event.derived?.adapting(part.timeline, firstStep: firstStep) ?? part.timeline
                if targetsLostWorkers(index, in: chain), let pods = combined.podsOfLostWorkers(at: startNanoseconds) {
                    part.timeline[0].action = .deletePod(pods, graceSeconds: 0)
                }
                assumptions += part.networkAssumptions(in: loaded.model)
                combined.timeline += part.timeline.map {
                    Scenario.Step(at: startNanoseconds + $0.at, action: $0.action)
                }
                combined.horizon = max(combined.horizon, startNanoseconds + part.horizon)
            }
        }
        combined.timeline.sort { $0.at < $1.at }
        let laidOutModel = chain.reduce(loaded) { model, event in
            model.withLayout(forScenario: event.derived?.scenario ?? event.name)
        }
        let needsWrites: Bool = combined.needsWrites || combined.events(in: loaded.model).contains(where: \.needsWrites)
        let model: SystemModel = needsWrites ? laidOutModel.withWrites.model : laidOutModel.model
        if model.environment.load != loaded.model.environment.load {
            assume(
                "each master takes \(Int(model.environment.load)) writes a second (writes=N sets the total)")
        }
        return .scenario(combined, on: model)
    }

    /// Nil unless the overview has the same event, whose runs can then be used.
    private func simulationOfOverview(_ event: AskedEvent) -> Simulation? {
        guard let kind = FaultKind(rawValue: event.name) else { return nil }
        let isUsersScenario = loaded.isScenarioGiven && loaded.firstScenario == event.name
        if isUsersScenario { return nil }
        let faults = state.faults(of: kind)
        guard let parameter = event.parameters.first else { return faults.isEmpty ? nil : .kind(kind) }
        guard event.parameters.count == 1 else { return nil }
        let fault = faults.first { fault in
            if case .loseDomain(let domain) = fault {
                return domain.kind == parameter.name && domain.name == parameter.value
            }
            return kind != .loseZone && parameter.name == "node" && fault.workers == [parameter.value]
        }
        return fault.map(Simulation.fault)
    }

    /// Parses the value as a duration, in ns.
    private func duration(_ parameter: AskedEvent.Parameter) throws(QuestionError) -> Double {
        guard let time = AmountUnit.duration.parse(parameter.value), time <= Self.longestTime else {
            let example = UInt16(parameter.value).map { "\($0)s" } ?? "10min"
            // In a form such as `replication-lag=30`, the event and its parameter are one word.
            let name: String =
                question.chains.joined().first { $0.position == parameter.position }?.name ?? parameter.name
            throw question.error(
                at: parameter.position, "expected a duration with its unit, up to 24h", use: ["\(name)=\(example)"])
        }
        return time
    }

    // MARK: Scenarios

    /// The scenario with its default parameters.
    func template(of event: AskedEvent) throws(QuestionError) -> Scenario {
        var name = event.derived?.scenario ?? event.name
        if state.kubernetes == nil { name.replace("-worker", with: "-host") }
        let needsReplicas: Bool = event.derived?.hitsReplicas == true || name == AskedEvent.replicationLag
        if needsReplicas, !loaded.model.shape.isReplicated {
            throw question.error(at: event.position, "the cluster has no replicas", adding: "replicas=1")
        }
        do { return try loaded.scenario(named: name) } catch {
            let exists = loaded.scenarioNames.contains(name)
            let reason = exists ? "\(error)" : "the cluster has no such event: \(error.diagnostics[0].why)"
            if name == "lose-zone" { throw question.error(at: event.position, reason, adding: "zones=3") }
            if name == "lose-nfs" { throw question.error(at: event.position, reason, adding: "storage=nfs") }
            if event.cutsWorker { throw question.error(at: event.position, reason, adding: "workers=3") }
            guard !exists, let other = Self.counterparts[event.name] else {
                throw question.error(at: event.position, reason)
            }
            var counterpart: AskedEvent = event
            counterpart.name = other
            throw question.error(at: event.positions, reason, use: counterpart.words)
        }
    }

    /// `for` also sets the time until a killed server is started again.
    private func extraParameters(of template: Scenario) -> [String] {
        guard template.hitsOneServer, case .kill = template.timeline[0].action,
            !template.parameters.contains(where: { $0.name == "for" })
        else { return template.extraParameters }
        return template.extraParameters + ["for"]
    }

    /// One scenario, or with `count` one for each worker or zone. A derived event has yet to be adapted.
    ///
    /// - Parameters:
    ///   - victim: the server that the chain has chosen, if any.
    ///   - used: the workers and zones that the chain names or has hit. This event's are added.
    private mutating func scenarios(of event: AskedEvent, hitting victim: Target?, avoiding used: inout [String])
        throws(QuestionError) -> [Scenario]
    {
        let template = try template(of: event)
        let extras: [String] = extraParameters(of: template)
        let cutsPod: Bool = template.isOneCut && extras.contains("pod") && event["pod"] != nil
        let placeParameter = cutsPod ? nil : template.placeParameter
        let overrides: [String] = try overrides(of: event, template) + bootOverride(of: event)
        let count = extras.contains("count") ? try count(of: event) : 1
        // Several workers or zones need a scenario each. Several servers are one target of a single scenario.
        let scenarioCount = placeParameter == nil ? 1 : count
        var scenarios: [Scenario] = []
        var chosenPlaces: [String] = []
        for index in 0..<scenarioCount {
            var scenarioOverrides = overrides
            if let placeParameter {
                let name: String
                if index == 0, let stated = event[placeParameter.name] {
                    name = stated.value
                } else {
                    name = try nextPlace(
                        placeParameter.name, preferring: placeParameter.value, besides: used, for: event)
                    chosenPlaces.append(name)
                }
                used.append(name)
                let prefix = "scenario.\(placeParameter.name)="
                scenarioOverrides.removeAll { $0.hasPrefix(prefix) }
                scenarioOverrides.append(prefix + name)
            }
            var scenario: Scenario
            do { scenario = try loaded.scenario(named: template.name, overrides: scenarioOverrides) } catch {
                throw question.error(at: event.positions, error.diagnostics[0].why)
            }
            if template.hitsOneServer || cutsPod {
                let target: Target? = try target(of: event, count: count, extras: extras)
                let action: Action = scenario.timeline[0].action
                scenario.timeline[0].action =
                    (victim ?? target).flatMap { action.hitting($0) ?? action.cutting($0) } ?? action
            }
            if extras.contains("for"), let time = try event["for"].map(duration) {
                if case .kill(let target, _, let moves) = scenario.timeline[0].action {
                    scenario.timeline[0].action = .kill(target, restartAfter: Int64(time), newAddress: moves)
                } else {
                    let workers = Target.union(scenario.timeline[0].action.targets)
                    scenario.timeline.append(Scenario.Step(at: Int64(time), action: .uncordon(workers)))
                }
                scenario.horizon += Int64(time)
            }
            scenarios.append(scenario)
        }
        recordAssumptions(event, template, victims: chosenPlaces)
        return scenarios
    }

    /// States the boot time of a reboot. The simulation adds it only to the outage of a Kubernetes worker, so a host
    /// gets it as the duration.
    private mutating func bootOverride(of event: AskedEvent) -> [String] {
        guard event.derived == .rebootWorker else { return [] }
        let seconds = Int(max(1, (loaded.model.environment.kubernetes.reboot.quantile(0.5) / 1e9).rounded()))
        if state.kubernetes != nil {
            assume("a boot takes about \(seconds) s (environment.kubernetesTimings.reboot)")
        } else if event["for"] == nil {
            assume("a boot takes \(seconds) s (for=2min sets another time)")
            return ["scenario.for=\(seconds)s"]
        }
        return []
    }

    /// Records the choices that were made for the user.
    private mutating func recordAssumptions(_ event: AskedEvent, _ template: Scenario, victims: [String]) {
        if !victims.isEmpty {
            let names: [String] = victims.map { $0 == SystemNames.nodeOfMaster ? "a master's worker" : $0 }
            let remark = state.situations.isKnown ? " (the riskiest)" : ""
            assume("\(event.name) hits \(Phrase.list(names))\(remark)", isRoutine: true)
        }
        if let explanation = event.derived?.explanation { assume(explanation, isRoutine: event.derived != .loseVolume) }
        for clause in template.timeline.first?.action.storageAssumptions(in: loaded.model) ?? [] { assume(clause) }
        let defaults: [String] = template.parameters.filter { parameter in
            ["loss", "down", "up", "from", "to", "by", "servers"].contains(parameter.name)
                && event[parameter.name] == nil
        }.map { "\($0.name)=\($0.value)" }
        if !defaults.isEmpty { assume("\(event.name) has \(Phrase.list(defaults))") }
        // A scenario's question begins with a sentence on what happens. The answer describes a network fault itself.
        if event.derived == nil, FaultKind(rawValue: event.name) == nil, !event.isNetworkFault,
            let end = template.question.firstRange(of: ". ")
        {
            assume("\(event.name) is \"\(template.question[..<end.lowerBound])\"", isRoutine: true)
        }
        if event["for"] == nil, let time = template.parameters.first(where: { $0.name == "for" })?.value,
            event.derived != .rebootWorker
        {
            assume("\(event.name) lasts \(time)")
        }
    }

    /// The `--set` options for the event's parameters, after checking that the scenario accepts them together.
    private func overrides(of event: AskedEvent, _ template: Scenario) throws(QuestionError) -> [String] {
        let extras: [String] = extraParameters(of: template)
        let ends: [AskedEvent.Parameter] = ["from", "to"].compactMap { event[$0] }
        if event.isNetworkFault, ends.count == 1, let end = ends.first,
            let other = template.parameters.first(where: { ["from", "to"].contains($0.name) && $0.value != end.value })
        {
            throw question.error(
                at: end.position, "name both ends of the link", use: ["from=\(end.value)", "to=\(other.value)"])
        }
        let parameters: [AskedEvent.Parameter] = event.parameters.filter { !extras.contains($0.name) }
        let texts: [String] = try parameters.map { parameter throws(QuestionError) in
            try override(parameter, of: event, template, extras: extras)
        }
        func problem(with texts: [String]) -> Diagnostic? {
            do { _ = try loaded.scenario(named: template.name, overrides: texts) } catch { return error.diagnostics[0] }
            return nil
        }
        guard let found = problem(with: texts), !texts.isEmpty else { return texts }
        // The wrong word is the last one without which the scenario is valid, or else the first that is invalid alone.
        let sole: Int? = texts.indices.last { index in problem(with: texts.filter { $0 != texts[index] }) == nil }
        let index: Int = sole ?? texts.firstIndex { problem(with: [$0]) != nil } ?? 0
        let reported: Diagnostic = sole == nil ? problem(with: [texts[index]]) ?? found : found
        let wrong: AskedEvent.Parameter = parameters[index]
        var value: String = template.parameters.first { $0.name == wrong.name }?.value ?? ""
        if problem(with: [texts[index] + "%"]) == nil { value = wrong.value + "%" }
        // In a form such as `packet-loss=5`, the event and its parameter are one word.
        let name: String = wrong.position == event.position ? event.name : wrong.name
        throw question.error(at: wrong.position, "\(reported.why); \(reported.instead)", use: ["\(name)=\(value)"])
    }

    /// The `--set` option for one parameter, after checking that the scenario declares it.
    private func override(
        _ parameter: AskedEvent.Parameter, of event: AskedEvent, _ template: Scenario, extras: [String]
    ) throws(QuestionError) -> String {
        guard let defaultValue = template.parameters.first(where: { $0.name == parameter.name })?.value else {
            let names = template.parameters.map(\.name) + extras
            if parameter.name == "for", question.chains.joined().allSatisfy({ $0.position >= event.position }),
                let peak = question.peak(before: parameter.position)
            {
                throw question.error(
                    at: parameter.position, "\(event.name) has no duration; that of a peak comes before the event",
                    movingAheadWith: peak.position)
            }
            if parameter.name == "for", extras.contains("pod") {
                let freeze = event.derived?.hitsReplicas == true ? "freeze-replica" : "freeze-master"
                throw question.error(
                    at: [parameter.position, event.position],
                    "\(event.name) has no duration; \(freeze) keeps a server away for a time",
                    use: [freeze, "for=\(parameter.value)"])
            }
            if event.cutsWorker, let other = parameter.networkEvent, parameter.position != event.position {
                throw question.error(
                    at: [parameter.position, event.position], "it is a parameter of \(other)",
                    use: [other, "\(parameter.name)=\(parameter.value)"])
            }
            let accepted = names.isEmpty ? "no parameters" : "only \(Phrase.list(names))"
            throw question.error(at: parameter.position, "\(event.name) takes \(accepted)")
        }
        let endless = ["forever", "never"]
        let takesDuration =
            endless.contains(defaultValue) || (defaultValue != "0" && AmountUnit.duration.parse(defaultValue) != nil)
        var value = parameter.value
        if takesDuration, !endless.contains(value) { value = AmountUnit.duration.text(try duration(parameter)) }
        return "scenario.\(parameter.name)=\(value)"
    }

    private func count(of event: AskedEvent) throws(QuestionError) -> Int {
        guard let parameter = event["count"] else { return 1 }
        guard let count = Int(parameter.value), (1...Self.maxCount).contains(count) else {
            throw question.error(
                at: parameter.position, "expected a number from 1 to \(Self.maxCount)", use: ["count=2"])
        }
        return count
    }

    /// The unused worker or zone whose loss is worst after the earlier ones, by the rules of quorum and replicas.
    ///
    /// - Parameter kind: "node" or "zone".
    private func nextPlace(
        _ kind: String, preferring defaultValue: String, besides used: [String], for event: AskedEvent
    )
        throws(QuestionError) -> String
    {
        let workers = state.servers.compactMap(\.worker.value) + state.usableWorkers
        let candidates = [defaultValue] + (kind == "zone" ? state.zones.map(\.name) : workers)
        let situation = state.situations.likeliest
        func harm(_ name: String) -> (fatal: Int, lostShards: Int, lostMasters: Int) {
            let lostWorkers = (used + [name]).flatMap { place in
                state.zones.first { $0.name == place }?.workers ?? [place]
            }
            let loss = situation.losing { situation.workers[$0].map(lostWorkers.contains) ?? false }
            return (loss.recovers ? 0 : 1, loss.shardsWithoutCopy.count, loss.mastersLost.count)
        }
        let unused = candidates.filter { !used.contains($0) }
        // If the scheduler places the pods, the scenario's own choice is the best.
        let worst = state.situations.isKnown ? unused.max { harm($0) < harm($1) } : unused.first
        guard let name = worst else {
            throw question.error(at: event.position, "no other \(kind) is left; \(kind)=NAME hits one again")
        }
        return name
    }
}

import DiscreteEvent
import ModelFile
import SavedText
import SystemModel

/// Reads a scenario file and checks it against the model it is for.
struct ScenarioReader {
    private static let stepLimit = 1000

    let model: SystemModel
    let log: DiagnosticLog

    struct Reading {
        var scenario: Scenario
        var summary: ScenarioSummary
    }

    /// Nil, with errors logged, if the file is not a valid scenario of the model.
    func read(file: ScenarioFile, _ overrides: [Override]) -> Reading? {
        guard let root = document(of: file), let fields = Fields(root, "a scenario", log) else { return nil }
        FileHeader.check(fields, kind: "Scenario")
        if let name = FileHeader.name(fields), name != file.name {
            log.error(
                at: root.location, "the name \(YAMLNode.shortened(name))",
                "it must match the name of the file, \(file.name)",
                instead: "write name: \(file.name), or rename the file")
        }
        let spec = fields.require("spec", "it defines the scenario", instead: "add spec: with question and timeline")
            .flatMap { Fields($0, "spec", log) }
        fields.finish()
        guard let spec else { return nil }
        return read(spec, name: file.name, overrides)
    }

    private func document(of file: ScenarioFile) -> YAMLNode? {
        do throws(Diagnostic) {
            let documents = try YAMLReader.documents(of: try file.source.get())
            if documents.count == 1 { return documents[0] }
            log.error(
                at: documents.dropFirst().first?.location ?? .start(of: file.path),
                documents.isEmpty ? "an empty file" : "a second document",
                "a scenario file must have exactly one document",
                instead: documents.isEmpty
                    ? "write apiVersion, kind, metadata and spec" : "give each scenario its own file")
        } catch {
            log.add(error)
        }
        return nil
    }

    private func read(_ spec: Fields, name: String, _ overrides: [Override]) -> Reading? {
        let names = SystemNames(model)
        let question = spec.take("question").flatMap { Scalars.text($0, "question", log) } ?? "What does \(name) do?"
        var parameters = ScenarioParameters(spec.take("parameters"), overrides, names: names, log: log)
        let timeline = spec.require("timeline", "nothing would happen", instead: "add timeline: with at least one step")
            .map { parameters.substitute(in: $0) }
        let until = spec.take("until").map { parameters.substitute(in: $0) }
        let expectations = ExpressionList.expectations(spec.take("expect"), log)
        let observed = ObservedReader(log: log).read(spec.take("observed"))
        spec.finish()
        if log.errors.isEmpty { parameters.refuseUnused() }
        guard log.errors.isEmpty else { return nil }
        let steps = timeline.map(withoutNever).flatMap { self.steps($0, names) }
        guard let steps, log.errors.isEmpty, let horizon = horizon(until, steps) else { return nil }
        let plain = question.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        var scenario = Scenario(
            name: name, question: plain, parameters: parameters.parameters.map { ($0.name, $0.value.text ?? "") },
            timeline: Self.fromFirstStep(steps), horizon: horizon)
        scenario.expectations = expectations
        scenario.observed = observed
        let summary = ScenarioSummary(
            name: name, question: plain,
            parameters: parameters.parameters.map {
                ScenarioSummary.Parameter(
                    name: $0.name, type: $0.kind.rawValue, value: $0.value.text ?? "",
                    choices: parameters.choices(of: $0), description: $0.description)
            })
        return Reading(scenario: scenario, summary: summary)
    }

    /// Removes the steps that a parameter disables with `at: never`.
    private func withoutNever(_ timeline: YAMLNode) -> YAMLNode {
        guard let elements = timeline.elements else { return timeline }
        let left = elements.filter { $0["at"]?.text?.lowercased() != "never" }
        return left.isEmpty ? timeline : YAMLNode(content: .sequence(left), location: timeline.location)
    }

    private func steps(_ timeline: YAMLNode, _ names: SystemNames) -> [Scenario.Step]? {
        guard let elements = timeline.elements, !elements.isEmpty, elements.count <= Self.stepLimit else {
            log.error(
                at: timeline.location, "\(timeline.displayName) as timeline",
                "a list of 1 to \(Self.stepLimit) steps is needed",
                instead: "write - at: 0s, and a verb under it")
            return nil
        }
        var steps: [Scenario.Step] = []
        var earlier = EarlierSteps()
        for element in elements {
            let targets = TargetReader(shape: model.shape, names: names, earlier: earlier, log: log)
            if let label = element["as"], let text = label.text, earlier.labels.contains(text) {
                log.error(
                    at: label.location, "a second step called \(YAMLNode.shortened(text))",
                    "sameAs could mean either", instead: "give each step a unique label")
            }
            guard let (step, label) = StepReader(model: model, targets: targets, log: log).read(element) else {
                earlier.add(nil, label: nil)
                continue
            }
            if let last = steps.last, step.at < last.at {
                log.error(
                    at: element.location, "a step that is earlier than the one above it",
                    "steps must be in chronological order",
                    instead: "sort them by at")
            }
            if step.action == .create, !steps.isEmpty {
                log.error(
                    at: element.location, "create after another step", "the cluster doesn't exist before create",
                    instead: "make it the first step")
            }
            steps.append(step)
            earlier.add(step.action, label: label)
        }
        return steps.count == elements.count ? steps : nil
    }

    /// The steps with times relative to the first step.
    private static func fromFirstStep(_ steps: [Scenario.Step]) -> [Scenario.Step] {
        let start = steps.first?.at ?? 0
        return steps.map { Scenario.Step(at: $0.at - start, action: $0.action) }
    }

    /// In ns. The horizon is not extended for faults that last longer.
    private static let longestWait: Int64 = 3_600_000_000_000

    /// When observation ends, in ns after the first step.
    private func horizon(_ until: YAMLNode?, _ steps: [Scenario.Step]) -> Int64? {
        var horizon = defaultHorizon
        let span = (steps.last?.at ?? 0) - (steps.first?.at ?? 0)
        if let until {
            guard let fields = Fields(until, "until", log) else { return nil }
            let node = fields.require("atMost", "a run needs a time limit", instead: "add atMost: 60s")
            fields.finish()
            guard let node, let limit = Scalars.duration(node, "atMost", log) else { return nil }
            guard limit > span else {
                log.error(
                    at: node.location, "\(node.displayName) as atMost",
                    "the run would end before the last step has happened",
                    instead: "write more than \(DurationText.text(ofNanoseconds: Double(span)))")
                return nil
            }
            if let late = steps.last?.at, late >= limit {
                log.error(
                    at: node.location, "\(node.displayName) as atMost",
                    "the last step is at \(DurationText.text(ofNanoseconds: Double(late)))",
                    instead: "write a longer time, or put the first step at 0s")
                return nil
            }
            horizon = limit
        } else if span >= horizon {
            horizon += span
        }
        guard until == nil else { return horizon }
        // Allow time for recovery after a fault ends, unless the fault lasts very long.
        let start = steps.first?.at ?? 0
        let last =
            steps.map { step -> Int64 in
                let duration = step.action.duration ?? 0
                return step.at - start + (duration <= Self.longestWait ? duration : 0) + longestRestart(step.action)
            }.max() ?? 0
        return max(horizon, last + defaultHorizon / 2)
    }

    /// The longest time that a rolling restart of bare processes or an upgrade of workers may take, in ns.
    private func longestRestart(_ action: Action) -> Int64 {
        if case .upgradeWorkers(let workers, _) = action {
            return Int64(min(workers.workers.count, model.shape.nodes)) * UpgradeProcedure(model).timeBetweenDrains
        }
        guard case .restartServers(let atOnce, let downtime, _) = action else { return 0 }
        let process = model.environment.process
        let loading = [process.startUp, process.loading, process.fullCopy].reduce(0) { $0 + $1.quantile(0.99) }
        let rounds = Int64((model.shape.nodes + atOnce - 1) / atOnce + 1)
        // Whole seconds, because results print this time.
        let seconds = (downtime + Int64(loading)) / 1_000_000_000 + 30
        let (time, isEndless) = (seconds * 1_000_000_000).multipliedReportingOverflow(by: rounds)
        let day = 24 * Self.longestWait
        return isEndless ? day : min(time, day)
    }

    private var defaultHorizon: Int64 { model.standardHorizon }
}

import Alternatives
package import Patching
import RedisCluster
package import Requests
import SavedText
import Settings
package import Sizing
import SystemModel

/// The validated command-line options for a new cluster that is designed to meet a `--goal`.
package struct DesignSettings {
    let name: String
    let namespace: String
    package let inputs: PlannedInputs
    /// The dimensions that the user has fixed, which the search for a design must keep.
    package let fixed: DesignSpace.Fixed
    /// The `--set` options that set neither the workload nor one of the `choices`.
    let modelOverrides: [String]

    /// A dimension of the design that the user can fix with `--set KEY=N`. Otherwise the search chooses it.
    private typealias Choice = (key: String, field: WritableKeyPath<DesignSpace.Fixed, Int?>, range: ClosedRange<Int>)

    private static var choices: [Choice] {
        [
            ("cluster.masters", \.shards, 3...DesignSpace.maxShards),
            ("cluster.replicas-per-master", \.replicas, 0...5),
            ("cluster.workers", \.workers, 3...600), ("cluster.zones", \.zones, 1...9),
            ("cluster-node-timeout", \.nodeTimeout, 500...600_000),
        ]
    }

    /// The reads and the writes are assumed parts of the word `traffic`.
    package let splitsTraffic: Bool

    /// The word `data` depends on the engine and on the size of a value, so the options are read twice.
    package init(_ request: GoalRequest) throws {
        let draft = try Self(request, like: nil)
        var sample = SystemModel(
            name: draft.name, engine: draft.engine, conf: draft.engine.defaults,
            shape: ClusterShape(masters: 3, replicasPerMaster: 0),
            deployment: .processes(ProcessDeployment(hosts: ["host"], placement: [0, 0, 0], storage: .local)),
            environment: Environment())
        sample.workload = Workload(
            demand: draft.inputs.demand, directives: SizingDirectives(), volumeBytes: nil, isSizeKnown: true,
            derived: [])
        let overrides: [String] = request.input.overrides
        let isSame: Bool =
            try AlternativeReader.keys(for: overrides) == AlternativeReader.keys(for: overrides, like: sample)
        self = isSame ? draft : try Self(request, like: sample)
    }

    private init(_ request: GoalRequest, like sample: SystemModel?) throws {
        name = try Self.validatedDNSLabel(request.release ?? "redis", option: "--release")
        namespace = try Self.validatedDNSLabel(request.namespace ?? "redis", option: "--namespace")
        var fixed = DesignSpace.Fixed()
        var otherOverrides = [String]()
        let keys: [String] = try AlternativeReader.keys(for: request.input.overrides, like: sample)
        splitsTraffic = keys.count > request.input.overrides.count
        for text in keys {
            if let size = text.wholeMatch(of: /worker-(cpu|memory)=(.+)/) {
                if size.1 == "cpu" { fixed.workerCores = Double(size.2) } else { fixed.workerBytes = Double(size.2) }
                continue
            }
            guard let choice = Self.choices.first(where: { text.hasPrefix("\($0.key)=") }) else {
                otherOverrides.append(text)
                continue
            }
            guard let value = Int(text.dropFirst(choice.key.count + 1)), choice.range.contains(value) else {
                let range = "\(choice.range.lowerBound) to \(choice.range.upperBound)"
                throw Self.error(
                    at: .option(text), "expected a whole number from \(range)", instead: "use a value in that range")
            }
            fixed[keyPath: choice.field] = value
        }
        self.fixed = fixed
        modelOverrides = DemandReader.split(otherOverrides).model
        inputs = try PlannedInputs(
            overrides: otherOverrides, demandFile: request.input.demand, today: request.input.host.today)
        try validate(hasChart: request.chart != nil)
    }

    private func validate(hasChart: Bool) throws {
        guard inputs.demand.keys.value > 0 else {
            throw ModelError([
                Diagnostic(
                    at: .option("data"), "no workload", "a new cluster needs the amount of its data",
                    instead: "add --set data=50GB, or pass a file with --demand")
            ])
        }
        let choiceKeys = Self.choices.map(\.key).joined(separator: ", ")
        for (name, value, location) in inputs.directives {
            if DesignManifests.isReserved(name) || name == "cluster-node-timeout" {
                // The option may hold a password, so it is not repeated.
                throw Self.error(
                    at: .start(of: "--set \(name)"), "the design sets \(name) itself",
                    instead: "edit the generated files, then check them again with --policy")
            }
            if value.contains(where: \.isNewline) {
                throw Self.error(at: location, "a directive must be one line", instead: "use one --set for each")
            }
        }
        for (path, _, location) in inputs.environment {
            if path.first == "cluster" || path.starts(with: ["kubernetes", "placement"]) {
                throw Self.error(
                    at: location, "the design decides the layout", instead: "constrain it with \(choiceKeys)")
            }
            if hasChart, path == ["engine"] {
                throw Self.error(at: location, "the chart's image decides the engine", instead: "set it with --values")
            }
        }
    }

    /// The engine of the manifests, by default Redis 8.8. An unknown name is reported later, when the model is read.
    var engine: Engine {
        inputs.environment.last { $0.path == ["engine"] }.flatMap { Engine(rawValue: $0.value) }
            ?? Engine.nearest(to: ServerVersion(.redis, 8, 8))
    }

    /// The user's directives; the last one of a name counts.
    var directives: [(name: String, value: String)] {
        let given = inputs.directives
        return given.enumerated().compactMap { index, directive -> (name: String, value: String)? in
            let isOverriddenLater = given[(index + 1)...].contains { $0.name == directive.name }
            if isOverriddenLater { return nil }
            // redis.conf needs quotes for an empty value.
            return (directive.name, directive.value.isEmpty ? "\"\"" : directive.value)
        }
    }

    /// The options that choose this design again.
    package static func options(choosing layout: ClusterLayout) -> String {
        // In the order of `choices`, without the node timeout, which is not part of a layout.
        let values = [layout.shards, layout.replicas, layout.workers, layout.zones]
        return zip(choices, values).map { choice, value in "--set \(choice.key)=\(value)" }.joined(separator: " ")
    }

    private static func validatedDNSLabel(_ text: String, option: String) throws -> String {
        guard text.wholeMatch(of: /[a-z]([-a-z0-9]{0,38}[a-z0-9])?/) != nil else {
            throw UsageError(
                "\(option) \(PrintableText.line(of: text)): expected a letter followed by up to 39 lower-case "
                    + "letters, digits and hyphens")
        }
        return text
    }

    private static func error(at location: InputLocation, _ why: String, instead: String) -> ModelError {
        ModelError([Diagnostic(at: location, "not possible with --goal", why, instead: instead)])
    }
}

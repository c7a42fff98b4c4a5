package import InputFields
import Manifests
package import SavedText
import Settings
package import SystemModel

/// The `--set` options and the workload of a cluster that has no files yet, as documents to write.
package struct PlannedInputs {
    package let demand: Demand
    /// The options that set directives of redis.conf, in order.
    package private(set) var directives: [(name: String, value: String, location: InputLocation)] = []
    /// The options that set values of environment.yaml, by their paths below `spec`.
    package private(set) var environment: [(path: [String], value: String, location: InputLocation)] = []
    /// The demand file that was read, if there is one.
    package private(set) var files: [InputFile] = []
    private let demandRoot: YAMLNode

    package init(overrides: [String], demandFile: String?, today: CivilDate?) throws(ModelError) {
        let log = DiagnosticLog()
        let (demandOverrides, others) = DemandReader.split(overrides)
        for override in others.compactMap({ Override($0, log: log) }) {
            switch override.reach {
            case .directive(let name): directives.append((name, override.value, override.location))
            case .environment(let path): environment.append((path, override.value, override.location))
            case .parameter, .demand:
                log.error(
                    at: override.location, "a scenario's parameter", "a goal has no scenario", instead: "remove it")
            }
        }
        try log.throwIfFailed()
        var root = Self.document("Demand", named: "planned", spec: [:]).node(at: .start(of: "--set"))
        let stated: Demand
        if let demandFile {
            var read: [InputFile] = []
            let input = InputFiles()
            stated = try DemandReader.read(demandFile, in: input, overrides: demandOverrides) { read.append($0) }
            files = read
            do { root = try YAMLReader.documents(of: input.read(named: demandFile)).first ?? root } catch {
                throw ModelError([error])
            }
        } else {
            stated = try DemandReader.read(overrides: demandOverrides)
        }
        demand = stated.advanced(to: today)
        let edits = DemandReader.growthLast(demandOverrides) + Self.settings(from: stated, to: demand)
        demandRoot = edits.reduce(root) { DemandReader.apply($1, to: $0, log) }
        try log.throwIfFailed()
    }

    /// The options that bring the stated workload up to date.
    private static func settings(from stated: Demand, to current: Demand) -> [String] {
        guard let today = current.asOf, today != stated.asOf else { return [] }
        // A derived amount stays unstated, so that it keeps following its source.
        let grown = Demand.growingAmounts.filter { key, path in
            current[keyPath: path] != stated[keyPath: path] && stated.statedAmount(behind: key) == key
        }
        return ["demand.asOf=\(today)"]
            + grown.map { key, path in "demand.\(key)=\(Int(current[keyPath: path].value.rounded(.up)))" }
    }

    /// demand.yaml. With `months`, its amounts are those after that time, and no longer grow.
    package func demandText(after months: Double?) -> String {
        guard let months, demand.grows else { return Fragment.file(of: [Fragment(demandRoot)]) }
        let later = demand.after(months: months)
        let amounts = [
            ("keys", later.keys), ("reads", later.reads), ("writes", later.writes), ("connections", later.connections),
        ]
        var root = demandRoot
        for (key, amount) in amounts where amount.growth != .none {
            let value = Fragment.plain("\(Int(min(amount.value, 1e18).rounded(.up)))")
            root = root.replacing(["spec", key], by: value.node(at: root.location)) ?? root
        }
        var document = Fragment(root)
        document[at: ["spec", "asOf"]] = nil
        return Fragment.file(of: [document], comments: ["The workload, projected to the time given with --in."])
    }

    /// environment.yaml, with the options laid over `spec`.
    package func environmentText(named name: String, spec: Fragment, comments: [String]) -> String {
        var spec = spec
        for setting in environment { spec[at: setting.path] = .string(setting.value) }
        return Fragment.file(of: [Self.document("Environment", named: name, spec: spec)], comments: comments)
    }

    private static func document(_ kind: String, named name: String, spec: Fragment) -> Fragment {
        [
            "apiVersion": .string(FileHeader.apiVersion), "kind": .string(kind), "metadata": ["name": .string(name)],
            "spec": spec,
        ]
    }
}

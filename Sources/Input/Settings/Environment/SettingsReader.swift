import DiscreteEvent
import InputFields
import SavedText
package import SystemModel

/// Reads the sections of an environment into its settings, and records the source of each number.
///
/// There is one method for each section, and one helper for each type of value. A helper stores the value at a key path
/// of `environment`, keeps the default if the key is omitted, and appends to `environment.provenance`.
package struct SettingsReader {
    private(set) var environment = Environment()
    private let log: DiagnosticLog

    /// The source of a duration that the file omits.
    package static let builtIn = "guess (built in, the file doesn't say)"

    /// The source of an omitted dataset time, until a workload gives the dataset's size.
    package static let noDataset = "guess (the dataset is assumed to be empty: set its size in demand.yaml)"

    init(log: DiagnosticLog) { self.log = log }

    mutating func read(_ spec: Fields) {
        readNetwork(spec)
        readProcess(spec)
        readDisk(spec)
        readNFS(spec)
        readKubernetes(spec)
        readDisturbances(spec)
        readNumber(spec, "load", "load", in: 0...1_000_000, "a number of writes per second per master", \.load)
        rejectNegligibleLoad(spec)
        readWait(spec)
    }

    private mutating func readWait(_ spec: Fields) {
        guard let node = spec.take("wait"), let flag = Scalars.boolean(node, "wait", log) else { return }
        environment.clientsWait = flag
        recordSource("wait", "\(flag)", sourceOfScalar(nil, node))
    }

    /// Below one write per 1000 s, a simulation of minutes can't be distinguished from one without load.
    private func rejectNegligibleLoad(_ spec: Fields) {
        guard environment.load > 0, environment.load < 0.001, let node = spec.take("load") else { return }
        log.error(
            at: node.location, "a load of \(environment.load)", "that is less than one write in 1000 s",
            instead: "write 0, or 0.001 or more")
    }

    private mutating func readNetwork(_ spec: Fields) {
        let fields = spec.section("network", "the network section")
        readDurations(
            fields, "network",
            [
                ("withinHost", \.network.withinHost), ("betweenHosts", \.network.betweenHosts),
                ("staleNeighbour", \.network.staleNeighbour), ("unreachableAfter", \.network.unreachableAfter),
            ])
        readFlag(fields, "network", "delayedAcknowledgements", \.network.delayedAcknowledgements)
        readCount(fields, "network", "linearSynTimeouts", in: 0...127, \.network.linearSynTimeouts)
        readChoice(fields, "network", "backend", \.network.backend)
        fields?.finish()
    }

    private mutating func readProcess(_ spec: Fields) {
        let fields = spec.section("process", "the process section")
        readDurations(
            fields, "process",
            [
                ("wakeUp", \.process.wakeUp), ("tickCost", \.process.tickCost), ("packetCost", \.process.packetCost),
                ("connectCost", \.process.connectCost), ("startUp", \.process.startUp),
            ])
        readDurations(
            fields, "process",
            [
                ("loading", \.process.loading), ("fullCopy", \.process.fullCopy), ("emptying", \.process.emptying),
            ],
            byDefault: SettingsReader.noDataset)
        readNumber(
            fields, "busyNeighbours", SettingPath.busyNeighbours, in: 0...1, "a fraction of a worker's CPUs",
            \.process.busyNeighbours)
        // If it is omitted, it is reported only if it matters (`withBusyNeighbours`).
        environment.provenance.removeAll {
            $0.path == SettingPath.busyNeighbours && $0.source == Environment.Provenance.defaultSource
        }
        fields?.finish()
    }

    private mutating func readDisk(_ spec: Fields) {
        let fields = spec.section("disk", "the disk section")
        readDurations(fields, "disk", [("save", \.disk.save), ("sync", \.disk.sync)])
        fields?.finish()
    }

    private mutating func readNFS(_ spec: Fields) {
        let fields = spec.section("nfs", "the nfs section")
        readDurations(
            fields, "nfs",
            [
                ("rtt", \.nfs.rtt), ("commit", \.nfs.commit), ("service", \.nfs.service), ("grace", \.nfs.grace),
                ("lease", \.nfs.lease), ("thaw", \.nfs.thaw), ("fullGrace", \.nfs.fullGrace),
                ("recall", \.nfs.recall), ("notification", \.nfs.notification), ("reclaim", \.nfs.reclaim),
            ])
        readChoice(fields, "nfs", "export", \.nfs.export)
        readChoice(fields, "nfs", "version", \.nfs.version)
        readChoice(fields, "nfs", "server", \.nfs.server)
        fields?.finish()
    }

    private mutating func readKubernetes(_ spec: Fields) {
        let section = "kubernetesTimings"
        let fields = spec.section(section, "the kubernetesTimings section")
        readDurations(
            fields, section,
            [
                ("schedule", \.kubernetes.schedule), ("bindToKubelet", \.kubernetes.bindToKubelet),
                ("podStart", \.kubernetes.podStart), ("startRetry", \.kubernetes.startRetry),
                ("removal", \.kubernetes.removal), ("sandboxStop", \.kubernetes.sandboxStop),
                ("controller", \.kubernetes.controller),
                ("containerRestart", \.kubernetes.containerRestart), ("registryCheck", \.kubernetes.registryCheck),
                ("imagePull", \.kubernetes.imagePull), ("diskMove", \.kubernetes.diskMove),
                ("leaseRenew", \.kubernetes.leaseRenew),
                ("nodeMonitorPeriod", \.kubernetes.nodeMonitorPeriod), ("toleration", \.kubernetes.toleration),
                ("endpoints", \.kubernetes.endpoints), ("kubeProxy", \.kubernetes.kubeProxy),
                ("dnsCache", \.kubernetes.dnsCache), ("reboot", \.kubernetes.reboot),
            ])
        readMonitorGrace(fields, section)
        readNumber(
            fields, "startRetryProbability", "\(section).startRetryProbability", in: 0...1, "a probability",
            \.kubernetes.startRetryProbability, byDefault: SettingsReader.builtIn)
        fields?.finish()
    }

    private mutating func readDisturbances(_ spec: Fields) {
        let section = "disturbances"
        let fields = spec.section(section, "the disturbances section")
        readDurations(
            fields, section,
            [
                ("forkPause", \.disturbances.forkPause), ("copyOnWritePause", \.disturbances.copyOnWritePause),
                ("storageStall", \.disturbances.storageStall), ("networkLoss", \.disturbances.networkLoss),
            ])
        let rates: [(String, WritableKeyPath<Environment, Double>)] = [
            ("forkPausesPerMonth", \.disturbances.forkPausesPerMonth),
            ("copyOnWritePausesPerMonth", \.disturbances.copyOnWritePausesPerMonth),
            ("storageStallsPerMonth", \.disturbances.storageStallsPerMonth),
            ("networkLossesPerMonth", \.disturbances.networkLossesPerMonth),
        ]
        for (key, setting) in rates {
            readNumber(fields, key, "\(section).\(key)", in: 0...100_000_000, "a number of times a month", setting)
        }
        fields?.finish()
    }

    private mutating func readMonitorGrace(_ fields: Fields?, _ section: String) {
        let path = "\(section).nodeMonitorGrace"
        guard let node = fields?.take("nodeMonitorGrace") else {
            return recordSource(path, "40s before 1.32, 50s since", Environment.Provenance.defaultSource)
        }
        guard let reading = DistributionReader(noun: path, log: log).read(node) else { return }
        environment.kubernetes.nodeMonitorGrace = reading.distribution
        recordSource(path, reading.distribution.description, sourceOfDistribution(reading.source, node))
    }

    private mutating func readDurations(
        _ fields: Fields?, _ section: String, _ settings: [(String, WritableKeyPath<Environment, Distribution>)],
        byDefault origin: String = SettingsReader.builtIn
    ) {
        for (key, setting) in settings {
            let path = "\(section).\(key)"
            guard let node = fields?.take(key) else {
                recordSource(path, environment[keyPath: setting].description, origin)
                continue
            }
            guard let reading = DistributionReader(noun: path, log: log).read(node) else { continue }
            environment[keyPath: setting] = reading.distribution
            recordSource(path, reading.distribution.description, sourceOfDistribution(reading.source, node))
        }
    }

    private mutating func readFlag(
        _ fields: Fields?, _ section: String, _ key: String, _ setting: WritableKeyPath<Environment, Bool>
    ) {
        let path = "\(section).\(key)"
        guard let node = fields?.take(key) else {
            return recordSource(path, "\(environment[keyPath: setting])", Environment.Provenance.defaultSource)
        }
        guard let (value, statedSource) = valueAndSource(node, path), let flag = Scalars.boolean(value, path, log)
        else {
            return
        }
        environment[keyPath: setting] = flag
        recordSource(path, "\(flag)", sourceOfScalar(statedSource, node))
    }

    private mutating func readCount(
        _ fields: Fields?, _ section: String, _ key: String, in range: ClosedRange<Int>,
        _ setting: WritableKeyPath<Environment, Int>
    ) {
        let path = "\(section).\(key)"
        guard let node = fields?.take(key) else {
            return recordSource(path, "\(environment[keyPath: setting])", Environment.Provenance.defaultSource)
        }
        guard let (value, statedSource) = valueAndSource(node, path),
            let count = Scalars.count(value, path, in: range, log)
        else {
            return
        }
        environment[keyPath: setting] = count
        recordSource(path, "\(count)", sourceOfScalar(statedSource, node))
    }

    private mutating func readChoice<Value: RawRepresentable & CaseIterable>(
        _ fields: Fields?, _ section: String, _ key: String, _ setting: WritableKeyPath<Environment, Value>
    ) where Value.RawValue == String {
        let path = "\(section).\(key)"
        guard let node = fields?.take(key) else {
            return recordSource(path, environment[keyPath: setting].rawValue, Environment.Provenance.defaultSource)
        }
        guard let (value, statedSource) = valueAndSource(node, path),
            let choice = Scalars.choice(value, path, Value.self, log)
        else {
            return
        }
        environment[keyPath: setting] = choice
        recordSource(path, choice.rawValue, sourceOfScalar(statedSource, node))
    }

    private mutating func readNumber(
        _ fields: Fields?, _ key: String, _ path: String, in range: ClosedRange<Double>, _ noun: String,
        _ setting: WritableKeyPath<Environment, Double>, byDefault source: String = Environment.Provenance.defaultSource
    ) {
        guard let node = fields?.take(key) else {
            return recordSource(path, "\(environment[keyPath: setting])", source)
        }
        guard let (value, statedSource) = valueAndSource(node, path) else { return }
        let text = value.text ?? ""
        // Only the load may have a unit, as in 500/s.
        let isRate = path == "load"
        let parsed = isRate ? UnitText.rate(text) : parseNumber(text, in: range)
        guard let number = parsed, range.contains(number) else {
            let unit = isRate ? "" : ", without a unit"
            log.error(
                at: value.location, "\(value.displayName) as \(path)",
                "\(noun) from \(Int(range.lowerBound)) to \(Int(range.upperBound)) is needed\(unit)",
                instead: "write a number in that range")
            return
        }
        environment[keyPath: setting] = number
        recordSource(path, "\(number)", sourceOfScalar(statedSource, node))
    }

    /// A fraction may also be written as a percentage.
    private func parseNumber(_ text: String, in range: ClosedRange<Double>) -> Double? {
        let number = range.upperBound == 1 ? UnitText.share(text) : try? NumberText.value(text)
        return number.flatMap { range.contains($0) ? $0 : nil }
    }

    /// Reads a value that is not a distribution: either a bare value or `{value: ..., source: ...}`.
    private func valueAndSource(_ node: YAMLNode, _ path: String) -> (value: YAMLNode, source: String?)? {
        guard node.entries != nil else { return (node, nil) }
        guard let fields = Fields(node, path, log) else { return nil }
        let source = fields.text("source")
        let value = fields.require("value", "a value is required", instead: "add value: ...")
        fields.finish()
        return value.map { ($0, source) }
    }

    /// A distribution without a stated source is treated as an estimate.
    private func sourceOfDistribution(_ statedSource: String?, _ node: YAMLNode) -> String {
        if case .option = node.location { return "--set" }
        return statedSource ?? QuantityReader.missingSource
    }

    /// A flag, choice or plain number is the user's decision, so its default source is its line in the file.
    private func sourceOfScalar(_ statedSource: String?, _ node: YAMLNode) -> String {
        if case .option = node.location { return "--set" }
        return statedSource ?? node.location.fileAndLine
    }

    private mutating func recordSource(_ path: String, _ value: String, _ source: String) {
        environment.provenance.append(Environment.Provenance(path: path, value: value, source: source))
    }
}

extension Environment {
    /// Whether servers load nothing at startup because the dataset's size is not given.
    package var isDatasetUnknown: Bool {
        process.loadsNothing && provenance.contains { $0.source == SettingsReader.noDataset }
    }
}

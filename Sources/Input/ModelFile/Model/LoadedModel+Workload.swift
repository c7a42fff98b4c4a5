import DiscreteEvent
import InputFields
import Settings
package import SystemModel

/// Fills in the settings that depend on the dataset if environment.yaml omits them: the times to load, copy and flush
/// the data, the write rate and the forks. They are derived from the workload (`demand`).
extension LoadedModel {
    /// The source given for times derived from the workload, whose numbers are rarely measured.
    static let workloadDatasetSource = "guess (the dataset of demand.yaml)"
    static let copyTimeSource = "guess (at least as long as process.loading)"

    /// The times that environment.yaml omits.
    private var omittedSettings: [Workload.Setting] {
        Workload.Setting.allCases.filter { source(of: $0) == SettingsReader.noDataset }
    }

    private func source(of setting: Workload.Setting) -> String? {
        model.environment.provenance.first { $0.path == setting.rawValue }?.source
    }

    /// The workload, with the list of settings to derive from it. Nil if the user describes the dataset only by its
    /// loading time.
    package var workload: Workload? {
        var derived = Set(omittedSettings)
        guard demand != nil || derived.contains(.loading) else { return nil }
        var demand = demand ?? Demand()
        let masters = Double(model.shape.masters)
        func setWrites(perMaster load: Double, from source: String) {
            demand.writes.value = load * masters
            demand.provenance.removeAll { $0.path == "writes" }
            demand.provenance.append(
                .init(path: "writes", value: QuantityUnit.plain.text(load * masters), source: source))
        }
        switch originOfWrites(in: demand) {
        case .workload: derived.insert(.load)
        case .environment: setWrites(perMaster: normalLoad, from: source(of: .load) ?? "default")
        case .assumption:
            derived.insert(.load)
            setWrites(perMaster: SystemModel.defaultLoad, from: Environment.Provenance.defaultSource)
        }
        if demand.peak.factor > 1 { derived.insert(.load) }
        let changesStorage = model.environment.provenance.contains { setting in
            setting.origin == .option
                && (setting.path.hasPrefix("nfs.") || setting.path.hasPrefix("disk."))
        }
        // Words such as `storage=local` arrive here as an fsync time of 0.
        let dropsFsyncTime: Bool = demand.origin(of: "server.fsyncTime") == .option && demand.server.fsyncTime == 0
        if dropsFsyncTime { demand.forgetMeasuredStorage() }
        // Another setting of the same storage does not show that its stalls are gone.
        if changesStorage, demand.origin(of: "server.fsyncTime") != .option { demand.server.fsyncTime = 0 }
        let isSizeKnown = demand.source(of: "keys") != nil
        if isSizeKnown {
            let notStated = [SettingsReader.builtIn, Environment.Provenance.defaultSource, Self.workloadDatasetSource]
            derived.formUnion([.forkPause, .forkPausesPerMonth].filter { notStated.contains(source(of: $0) ?? "") })
        }
        return Workload(
            demand: demand.atPeak, directives: acceptedSizingDirectives, volumeBytes: dataVolumeBytes,
            isSizeKnown: isSizeKnown, derived: derived)
    }

    /// The writes per master outside the peak. A rate that was derived from a workload is that of its peak.
    private var normalLoad: Double { model.environment.load / (model.workload?.demand.peak.factor ?? 1) }

    /// The input that decides the write rate: demand.yaml, environment.yaml, or neither.
    private enum OriginOfWrites { case workload, environment, assumption }

    /// `demand.writes` and `environment.load` state the same rate. `--set` wins, and otherwise the higher one. If
    /// neither is known, a cluster with keys is assumed to take some writes.
    private func originOfWrites(in demand: Demand) -> OriginOfWrites {
        let load = normalLoad
        let loadSource = source(of: .load) ?? Environment.Provenance.defaultSource
        let loadOrigin: ValueOrigin = ValueOrigin(loadSource)
        if loadOrigin == .option { return .environment }
        if let source = demand.source(of: "writes") {
            let isWorkloadRateHigher = demand.writes.value > load * Double(model.shape.masters)
            // An import has written the same measurement to both files, and only the workload is measured again.
            let isCopy = ValueOrigin.isOneImport(writes: source, load: loadSource)
            let origin: ValueOrigin = demand.origin(of: "writes")
            let yieldsToHistory = origin == .history && (loadOrigin.yieldsToHistory || loadOrigin == .omitted)
            return origin == .option || isWorkloadRateHigher || isCopy || yieldsToHistory
                ? .workload : .environment
        }
        let isLoadStated = loadOrigin != .omitted && loadOrigin != .guess
        let keepsLoad = isLoadStated || demand.keys.value == 0 || load >= SystemModel.defaultLoad
        return keepsLoad ? .environment : .assumption
    }

    /// Takes a model whose settings have been derived from the workload, and records their source.
    package func withDerivedSettings(_ derived: SystemModel) -> LoadedModel {
        var loaded = replacingModel(by: derived)
        let environment = derived.environment
        for setting in Workload.Setting.allCases where derived.workload?.derived.contains(setting) == true {
            guard setting == .load || derived.workload?.isSizeKnown == true else { continue }
            let value =
                switch setting {
                case .loading: environment.process.loading.description
                case .fullCopy: environment.process.fullCopy.description
                case .emptying: environment.process.emptying.description
                case .load: QuantityUnit.plain.text(environment.load)
                case .forkPause: environment.disturbances.forkPause.description
                case .forkPausesPerMonth: QuantityUnit.plain.text(environment.disturbances.forkPausesPerMonth)
                }
            loaded.record(setting, value, from: Self.workloadDatasetSource)
        }
        loaded.guessed = ModelInterpretation.guesses(of: loaded.model)
        return loaded
    }

    /// The model with the default write rate if its rate is 0. A rate of 0 from `--set` is kept.
    package var withWrites: LoadedModel {
        guard model.environment.load == 0, ValueOrigin(source(of: .load)) != .option else { return self }
        var loaded = self
        loaded.model.environment.load = SystemModel.defaultLoad
        loaded.record(.load, QuantityUnit.plain.text(SystemModel.defaultLoad), from: "guess: this event needs writes")
        return loaded
    }

    private mutating func record(_ setting: Workload.Setting, _ value: String, from origin: String) {
        model.environment.recordDefault(setting.rawValue, value, origin, insteadOf: source(of: setting) ?? "")
    }

    /// Without a workload the dataset is assumed to be empty, and this is reported. If the loading time is given, full
    /// resyncs take as long.
    var withoutDemand: LoadedModel {
        let omitted = omittedSettings
        guard !omitted.isEmpty else { return self }
        guard omitted.contains(.loading) else {
            return omitted.contains(.fullCopy) ? withResyncTimes : self
        }
        var loaded = self
        loaded.assumed.insert(
            ModelStatement(
                "dataset",
                "it is assumed to be empty, so a server is back as soon as it starts; set its size in demand.yaml, or "
                    + "its loading time with environment.process.loading"
            ),
            // Insert after the reader's other assumptions and before the plain defaults.
            at: max(0, assumed.count - ModelInterpretation.defaults(of: model).count))
        return loaded
    }

    /// A copy in which a full resync takes as long as loading the data. The transfer time is unknown, and left out.
    private var withResyncTimes: LoadedModel {
        var loaded = self
        let loading = model.environment.process.loading
        loaded.model.environment.process.fullCopy = loading
        loaded.model.environment.recordDefault(
            "process.fullCopy", loading.description, LoadedModel.copyTimeSource,
            insteadOf: SettingsReader.noDataset)
        loaded.guessed = ModelInterpretation.guesses(of: loaded.model)
        return loaded
    }
}

extension Demand {
    /// The time and the stalls of fsyncs hold only for the storage that they were measured on.
    package mutating func forgetMeasuredStorage() {
        if origin(of: "server.fsyncTime") != .option { server.fsyncTime = 0 }
        for index in observed.servers.indices { observed.servers[index].delaysFsyncs = false }
    }
}

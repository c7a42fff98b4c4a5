package import DiscreteEvent
import SystemModel

/// How long the dataset keeps a server busy at startup or during a full resync.
extension LoadedModel {
    /// The source given for times derived from the workload, whose numbers are rarely measured.
    static let workloadDatasetSource = "guess (the dataset of demand.yaml)"

    private typealias Setting = (path: String, time: WritableKeyPath<Environment.Process, Distribution>)

    /// The settings that environment.yaml omits.
    private var omittedSettings: [Setting] {
        let settings: [Setting] = [
            ("process.loading", \.loading), ("process.fullCopy", \.fullCopy), ("process.emptying", \.emptying),
        ]
        return settings.filter { setting in
            model.environment.provenance.contains {
                $0.path == setting.path && $0.source == SettingsReader.noDataset
            }
        }
    }

    /// Returns the model with the times that environment.yaml omits derived from its workload.
    package func withDataset(
        loading: Distribution, fullCopy: Distribution, emptying: Distribution
    ) -> LoadedModel {
        var stated = Environment.Process()
        (stated.loading, stated.fullCopy, stated.emptying) = (loading, fullCopy, emptying)
        var loaded = self
        for (path, time) in omittedSettings {
            let value = stated[keyPath: time]
            loaded.model.environment.process[keyPath: time] = value
            loaded.model.environment.recordDefault(
                path, value.description, Self.workloadDatasetSource, insteadOf: SettingsReader.noDataset)
        }
        loaded.guessed = ModelInterpretation.guesses(of: loaded.model)
        return loaded
    }

    /// Without a workload the dataset is assumed to be empty, and this is reported. If the loading time is given, full
    /// resyncs take as long.
    var withoutDemand: LoadedModel {
        let open = omittedSettings
        guard !open.isEmpty else { return self }
        guard open.contains(where: { $0.path == "process.loading" }) else {
            return open.contains { $0.path == "process.fullCopy" } ? withResyncTimes : self
        }
        var loaded = self
        loaded.assumed.insert(
            CheckReport.Line(
                "dataset",
                "it is assumed to be empty, so a server is back as soon as it starts; set its size in demand.yaml, or "
                    + "its loading time with environment.process.loading"
            ),
            // Insert after the reader's other assumptions and before the plain defaults.
            at: max(0, assumed.count - ModelInterpretation.defaults(of: model).count))
        return loaded
    }

    /// A replica loads its copy as fast as a starting server loads its data; the transfer time is unknown.
    private var withResyncTimes: LoadedModel {
        var loaded = self
        let loading = model.environment.process.loading
        loaded.model.environment.process.fullCopy = loading
        loaded.model.environment.recordDefault(
            "process.fullCopy", loading.description, "guess (at least as long as process.loading)",
            insteadOf: SettingsReader.noDataset)
        loaded.guessed = ModelInterpretation.guesses(of: loaded.model)
        return loaded
    }
}

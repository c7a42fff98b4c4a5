import Indirection
import ModelSources
import SavedText
import Settings

/// The files of a model, its environment and the `--set` options: everything that a model is assembled from.
struct ReaderInput {
    let directory: ModelDirectory
    /// The environment as it is stated, with `--set` applied.
    @Indirect private(set) var file: EnvironmentFile
    let overrides: [Override]
    let log: DiagnosticLog
}

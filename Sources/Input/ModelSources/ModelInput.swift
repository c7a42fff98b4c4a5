package import Manifests
package import SavedText
package import SystemModel

/// Everything that the reading of a model depends on.
package struct ModelInput: Sendable {
    /// A directory, files, or both; `-` is standard input.
    package var paths: [String]
    /// The `--set` options, as KEY=VALUE. Those of scenario parameters are left to
    /// `LoadedModel.scenario(named:overrides:)`.
    package var overrides: [String]
    package var files: InputFiles
    /// A workload file that replaces any among the paths.
    package var demand: String?
    package var history = HistoryInput()
    /// The date to which the workload grows from its `asOf`; nil leaves it as stated.
    package var today: CivilDate?
    /// A patch under evaluation. It is applied after the patch folders among the paths.
    package var patch: ModelPatch?
    package var edits = InputEdits()
    /// Plans the steps that `--set` names, such as `hook`, for an input without them. The words are further overrides.
    package var planSteps: (@Sendable (ModelInput) throws(ModelError) -> (words: [String], patch: ModelPatch))?
    /// The result of `planSteps`. It is applied after `edits`, and before `patch`.
    package var steps: ModelPatch?
    /// Further overrides from a live cluster. The user's overrides win, and only those cause warnings.
    package var observed: [String] = []
    /// Sizing uses more directives than the simulation.
    package var isForSizing = false
    package var context = ReadingContext.none
    /// These are shared between readings of the same cluster, which only makes them quicker.
    package var traces = TraceCache()
    package var parsed = ParsedFiles()

    package init(
        _ paths: [String], overrides: [String] = [], files: InputFiles = InputFiles(), patch: ModelPatch? = nil
    ) {
        self.paths = paths
        self.overrides = overrides
        self.files = files
        self.patch = patch
    }

    /// The paths as messages name them: standard input and a rendered chart by their own names.
    package var location: String { paths.map(files.path).joined(separator: " ") }

    /// The files, with the new texts of the patches.
    var patchedFiles: InputFiles {
        var files = files
        for change in [patch, steps] { files.edited.merge(change?.texts ?? [:]) { own, _ in own } }
        return files
    }
}

package import ModelSources
import Parallelism
package import SystemModel

/// Reads a model again with a patch.
package struct ModelRereader: Sendable {
    /// The model comes from `--chart`, so a patch's values take effect.
    package let rendersChart: Bool
    /// Nil if the result can't be read.
    package let read: @Sendable (ModelPatch) -> LoadedModel?
    private let confirmations = Memo<Edits, Bool>()

    /// A cache key: a list of file edits, and the name of the cluster that they apply to.
    package struct Edits: Equatable, Sendable {
        let cluster: String
        let change: FileChange

        package init(_ change: FileChange, of loaded: LoadedModel) {
            cluster = loaded.model.name
            self.change = change
        }
    }

    package init(rendersChart: Bool = false, read: @escaping @Sendable (ModelPatch) -> LoadedModel?) {
        self.rendersChart = rendersChart
        self.read = read
    }

    /// Caches the result of `check`, which tests whether the last of the edits takes effect when the model is read
    /// again. Many plans begin with the same edits, so this saves many readings.
    package func confirms(_ edits: Edits, by check: () -> Bool) -> Bool { confirmations.value(for: edits, check) }
}

extension PatchOutcome {
    /// - Parameter after: the cluster after the patch; nil if the patch should not fix its placement and roles.
    package init(from loaded: LoadedModel, to after: SystemModel?, settings: [String]) {
        self.init(from: loaded.model, in: loaded.editable.namespace, to: after, settings: settings)
    }
}

package import ModelSources
import Parallelism
package import SystemModel

/// Reads a model again with a patch.
package struct ModelRereader: Sendable {
    /// The model comes from `--chart`, so a patch's values take effect.
    package let rendersChart: Bool
    /// Nil if the result can't be read.
    package let read: @Sendable (ModelPatch) -> LoadedModel?
    private let effects = Memo<Edits, Bool>()

    /// The edits of one of the input's clusters.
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

    /// Whether the last of some edits has its effect. `check` runs once for them, because many plans begin alike.
    package func confirms(_ edits: Edits, by check: () -> Bool) -> Bool { effects.value(for: edits, check) }
}

extension PatchOutcome {
    /// - Parameter after: nil if its placement is only an example.
    package init(from loaded: LoadedModel, to after: SystemModel?, settings: [String]) {
        self.init(from: loaded.model, in: loaded.editable.namespace, to: after, settings: settings)
    }
}

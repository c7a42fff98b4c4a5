import Dataset
import ModelFile
import SavedText

/// How every command reads a model: its files (`ModelReader`), and the times that its own demand makes of the dataset.
enum ModelWithDataset {
    static func read(_ paths: [String], overrides: [String] = []) throws(ModelError) -> LoadedModel {
        try ModelReader.read(paths, overrides: overrides).withDataset
    }

    /// For sizing, where more directives count; those of a live cluster come before the user's.
    static func readToSize(
        _ paths: [String], observed: [String] = [], overrides: [String]
    ) throws(ModelError) -> LoadedModel {
        try ModelReader.readToSize(paths, observed: observed, overrides: overrides).withDataset
    }
}

package import Foundation
package import ModelFile
package import SavedText
import Scenarios

/// A model in its own directory that a test may break. It is a copy from Tests/Fixtures/FixedModels, or starts empty.
///
/// The models in Tests/Fixtures/FixedModels don't change with the shipped ones, so line numbers in tests stay valid.
package final class ScratchModel {
    package let path: String

    private static let fixed = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .appendingPathComponent("Fixtures/FixedModels").path

    /// A copy of a model in Tests/Fixtures/FixedModels, or an empty directory if the name is nil.
    package convenience init(copyOf name: String? = nil) throws {
        try self.init(at: name.map { "\(Self.fixed)/\($0)" })
    }

    /// A copy of the model at a path.
    package init(at original: String?) throws {
        let temporary = FileManager.default.temporaryDirectory
        path = temporary.appendingPathComponent("rehearse-model-\(UUID().uuidString)").path
        if let original {
            try FileManager.default.copyItem(atPath: original, toPath: path)
        } else {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        }
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    package func write(_ text: String, to file: String) throws { try write(Data(text.utf8), to: file) }

    package func write(_ data: Data, to file: String) throws {
        let url = URL(fileURLWithPath: "\(path)/\(file)")
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try data.write(to: url)
    }

    /// Replaces a text that the file must contain.
    package func replace(_ old: String, by new: String, in file: String) throws {
        let text = try String(contentsOfFile: "\(path)/\(file)", encoding: .utf8)
        guard text.contains(old) else { throw MissingText(text: old, file: file) }
        try write(text.replacingOccurrences(of: old, with: new), to: file)
    }

    package struct MissingText: Error {
        package var text: String
        package var file: String
    }

    package func read(_ overrides: [String] = []) throws -> LoadedModel {
        try ModelReader.read(directory: path, overrides: overrides)
    }

    /// All errors of the model and of its scenarios, with paths relative to it.
    package func errors(_ overrides: [String] = []) throws -> [String] {
        do {
            return try read(overrides).scenarioListing().errors.map(relative)
        } catch let error as ModelError {
            return error.diagnostics.map(relative)
        }
    }

    package func relative(_ diagnostic: Diagnostic) -> String {
        diagnostic.description.replacingOccurrences(of: path + "/", with: "").replacingOccurrences(of: path, with: ".")
    }
}

import Advice
import Dataset
import Findings
import ModelFile
import Synchronization
import SystemModel

extension ModelOptions {
    /// Reads the model again with a patch. With `--chart`, Helm renders the patch's values.
    ///
    /// - Parameter overrides: `--set` options, if they are not the command line's.
    func rereader(overrides: [String]? = nil) -> ModelRereader {
        let (paths, overrides, chart) = (paths, overrides ?? self.overrides, try? chart())
        let renderings = Memo<String, String?>()
        return ModelRereader(rendersChart: chart != nil) { patch in
            var texts: [String: String] = [:]
            if let chart, let values = patch.values {
                guard let text = renderings.value(for: values, { try? chart.render(extraValues: values) }) else {
                    return nil
                }
                texts[chart.name] = text
            }
            return try? ModelReader.read(paths, overrides: overrides, with: texts, patch: patch).withDataset
        }
    }

    /// Evaluates advice as the owner of the files would apply it.
    func changeReader(of loaded: LoadedModel, overrides: [String]? = nil) -> ChangeReader {
        let (rereader, readings) = (rereader(overrides: overrides), Memo<FileChange, PatchedModel>())
        return { change in readings.value(for: change) { loaded.reading(with: change, rereader) } }
    }
}

extension LoadedModel {
    fileprivate func reading(with change: FileChange, _ rereader: ModelRereader) -> PatchedModel {
        let files = ChangedFiles(change, of: self, rereader: rereader)
        let lines = files.lines(template: model.podTemplate)
        let obstacles = files.omissions.filter(\.lines.isEmpty).map { "\($0.what) can't be set: \($0.why)" }
        guard files.omissions.isEmpty, let changed = rereader.read(files.patch) else {
            return PatchedModel(model: nil, lines: lines) { obstacles }
        }
        return PatchedModel(model: changed.model, lines: lines) {
            let problems = changed.findings.filter { $0.severity == .problem }
            guard !problems.isEmpty else { return [] }
            let known = Set(findings.filter { $0.severity == .problem }.map(\.sentence))
            return problems.filter { !known.contains($0.sentence) }.map { "\($0.object): \($0.sentence)" }
        }
    }

    /// Where the servers of each StatefulSet keep nodes.conf.
    var homes: [DataDirectory] { serverDirectories.map { DataDirectory(directory: $0.directory, volume: $0.volume) } }
}

/// Caches the results for a few keys.
private final class Memo<Key: Equatable & Sendable, Value: Sendable>: Sendable {
    private let known = Mutex<[(key: Key, value: Value)]>([])

    func value(for key: Key, _ compute: () -> Value) -> Value {
        if let entry = known.withLock({ $0.first { $0.key == key } }) { return entry.value }
        let value = compute()
        known.withLock { $0.append((key, value)) }
        return value
    }
}

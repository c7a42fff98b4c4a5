import Advice
import Dataset
import Findings
import ModelFile
import SystemModel

extension LoadedModel {
    /// Reads the model again with a change written into its files: what is advised is tried as its owner would have it.
    ///
    /// - Parameters:
    ///   - paths: that it was read from.
    ///   - overrides: `--set` options, which hold for the changed files too.
    func changeReader(_ paths: [String], _ overrides: [String]) -> ChangeReader {
        { change in
            let files = self.files(with: change)
            guard files.unwritten.isEmpty, !files.isEmpty,
                let changed = try? ModelReader.read(paths, overrides: overrides, with: files.texts).withDataset
            else { return nil }
            return ChangedReading(model: changed.model) {
                let problems = changed.findings.filter { $0.severity == .problem }
                guard !problems.isEmpty else { return [] }
                let known = Set(self.findings.filter { $0.severity == .problem }.map(\.sentence))
                return problems.filter { !known.contains($0.sentence) }.map { "\($0.object): \($0.sentence)" }
            }
        }
    }
}

extension LoadedModel {
    /// Where the servers of each set keep nodes.conf.
    var homes: [ServerHome] { serverHomes.map { ServerHome(directory: $0.directory, volume: $0.volume) } }
}

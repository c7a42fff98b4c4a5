import ArgumentParser
import FoundationEssentials
import HelmCharts

/// The positional arguments of a command: a model's files and a scenario, as in `rehearse run MODEL drain` or `rehearse
/// run drain MODEL`.
struct PositionalArguments {
    let paths: [String]
    /// The last word, or else the first, if it is a name rather than a file.
    let scenario: String?

    /// - Parameter model: the model to use if no file is named. If nil, the first word is taken as a file.
    init(_ arguments: [String], ifNone model: String? = nil) {
        var paths = arguments
        let requiredPaths = model == nil ? 1 : 0
        if paths.count > requiredPaths, Self.endsWithScenario(paths) {
            scenario = paths.removeLast()
        } else if paths.count > 1, let first = paths.first, PositionalArguments.isName(first) {
            scenario = paths.removeFirst()
        } else {
            scenario = nil
        }
        self.paths = (paths.isEmpty ? [model].compactMap(\.self) : paths).map(ShippedModels.path)
    }

    /// Rejects a second scenario name: a word before the last one that is not a file either.
    func refuseSecondScenario() throws {
        guard let scenario, let first = paths.first, let last = paths.last, paths.count > 1,
            let other = [first, last].first(where: PositionalArguments.isName)
        else { return }
        if let setting = [scenario, other].first(where: { $0.contains("=") }) {
            throw ValidationError("\"\(setting)\" is neither a file nor a scenario; a setting needs --set")
        }
        throw ValidationError("there is no file \"\(other)\", and only one scenario can be run: \(scenario)")
    }

    private static func endsWithScenario(_ arguments: [String]) -> Bool {
        guard let last = arguments.last else { return false }
        // In `rehearse run drain drain`, the model is a folder that has the scenario's name.
        let repeatsFolder = arguments.dropLast().contains(last) && isWord(last)
        return isName(last) || repeatsFolder
    }

    /// Whether the argument is a plain word that names neither a file nor a shipped model.
    private static func isName(_ word: String) -> Bool {
        isWord(word) && !FileManager.default.fileExists(atPath: word) && ShippedModels.path(word) == word
    }

    /// False for anything that looks like a path, standard input or a chart.
    private static func isWord(_ word: String) -> Bool {
        word != "-" && !word.contains("/") && !word.contains(".") && !ChartSource.isWord(word)
    }

    /// The scenario named by a positional argument or by `--scenario`.
    func scenario(or option: String?) throws -> String? {
        if let option, let scenario, option != scenario {
            throw ValidationError("both --scenario \(option) and \(scenario) are given: specify only one")
        }
        return option ?? scenario
    }
}

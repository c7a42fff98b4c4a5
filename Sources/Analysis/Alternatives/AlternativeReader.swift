import Dataset
package import ModelFile
import RedisCluster
package import SavedText

/// Reads a model whose `--set` options may be words, near misses or relative amounts. These refer to the cluster
/// without them, so that is read first.
package enum AlternativeReader {
    /// A `--set` option that the readers don't take as it is.
    private struct Option {
        let text: String
        let name: SettingName
        let value: String

        /// Nil if the readers take the option, or if they must report it as unknown.
        init?(_ text: String) {
            guard let equals = text.firstIndex(of: "=") else { return nil }
            let key = text[..<equals].trimmed
            self.text = text
            value = text[equals...].dropFirst().trimmed
            // redis.conf has a `timeout` too, for idle clients. It takes a number without a unit.
            let isNodeTimeout = key == "timeout" && Int(value) == nil
            let isKnown = Override(text, log: DiagnosticLog()) != nil
            guard !isKnown || isNodeTimeout || KeySetting.needsTranslation(key, value) else { return nil }
            let meanings = SettingName.meanings(of: key, value: value)
            guard meanings.count == 1 else { return nil }
            name = meanings[0]
        }
    }

    package static func read(_ input: ModelInput) throws(ModelError) -> LoadedModel {
        try read(input, with: draft(for: input))
    }

    /// - Parameter draft: the result of `draft(for:)` for the same paths and options.
    package static func read(_ input: ModelInput, with draft: InputDraft?) throws(ModelError) -> LoadedModel {
        guard let draft else { return try ModelReader.read(input) }
        var edited = input
        let replaced = Set(draft.overrides.map(key(of:)))
        edited.overrides =
            input.overrides.filter { Option($0) == nil && !replaced.contains(key(of: $0)) } + draft.overrides
        edited.edits = draft.objects
        return try ModelReader.read(edited)
    }

    /// Nil if the readers take all options as they are.
    package static func draft(for input: ModelInput) throws(ModelError) -> InputDraft? {
        let options = input.overrides.compactMap(Option.init)
        guard let last = options.last else { return nil }
        var plain = input
        // A directive may exist only in the version that a word chooses.
        plain.overrides = input.overrides.filter { Option($0) == nil && RedisDirective.named(key(of: $0)) == nil }
        plain.patch = nil
        let today = try ModelReader.read(plain).withDataset
        var settings: [Setting] = []
        for option in options {
            do { settings.append(try Setting(option.name, option.value, for: today)) } catch {
                throw error.located(at: option.text)
            }
        }
        do {
            var draft = try InputDraft(settings, for: today)
            // A key that comes after all words wins, so that commands can add their own.
            let later = Set(input.overrides.reversed().prefix { $0 != last.text }.map(key(of:)))
            draft.overrides.removeAll { later.contains(key(of: $0)) }
            return draft
        } catch {
            throw (error as? SettingError ?? SettingError("\(error)")).located(at: last.text)
        }
    }

    /// The options for a cluster that does not exist yet, with keys in place of words.
    package static func keys(for overrides: [String]) throws(ModelError) -> [String] {
        try overrides.map { text throws(ModelError) in
            guard let option = Option(text) else { return text }
            guard case .word(let word) = option.name else { return "\(option.name.text)=\(option.value)" }
            guard let key = word.key else {
                throw SettingError(
                    "\(word.name) changes an existing cluster, and a new one is designed from its workload",
                    correction: ["demand.keys=40M", "demand.writes=20k"]
                ).located(at: text)
            }
            guard case .amount(let unit, let range, _, _) = word.values else { return "\(key)=\(option.value)" }
            do throws(SettingError) {
                let amount = try word.amount(option.value, unit, in: range, today: nil)
                return "\(key)=\(Int(amount / (word.bareUnit ?? 1)))"
            } catch {
                throw error.located(at: text)
            }
        }
    }

    private static func key(of option: String) -> String { String(option.prefix { $0 != "=" }) }
}

extension SettingError {
    fileprivate func located(at option: String) -> ModelError {
        let options = correction.map { "--set \(ShellArgument.quoted($0))" }.joined(separator: " ")
        let advice = correction.isEmpty ? "leave it out" : "write \(options)"
        return ModelError([Diagnostic(at: .option(option), "can't be used", reason, instead: advice)])
    }
}

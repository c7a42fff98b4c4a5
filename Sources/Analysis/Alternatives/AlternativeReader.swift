import Dataset
package import ModelFile
package import ModelSources
import RedisCluster
package import SavedText
import Settings

/// Reads a model whose `--set` options need translating before `ModelReader` (the "readers") takes them: words such
/// as `workers=4` (see `Word`), inexact names, and relative amounts such as `maxmemory=2x`. These depend on the
/// cluster without them, so that is read first. A key is a name that the readers know, such as `cluster.masters`.
package enum AlternativeReader {
    /// A `--set` option that the readers don't take as it is.
    private struct Option {
        let text: String
        let name: SettingName
        let value: String

        var isWord: Bool { if case .word = name { true } else { false } }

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
        edited.overrides = overrides(input.overrides, with: draft)
        edited.edits = draft.objects
        return try ModelReader.read(edited)
    }

    /// Nil if the readers take all options as they are.
    package static func draft(for input: ModelInput) throws(ModelError) -> InputDraft? {
        let all = input.overrides.compactMap(Option.init)
        // Words refer to the cluster with all keys, so keys that need a translation get it first.
        let options = all.contains(where: \.isWord) ? all.filter(\.isWord) : all
        guard let last = options.last else { return nil }
        var plain = input
        plain.overrides.removeAll(where: options.map(\.text).contains)
        plain.patch = nil
        let keysDraft = try draft(for: plain)
        // A directive may exist only in the version that a word chooses.
        if options.contains(where: { $0.name.key == "engine" }) {
            plain.overrides.removeAll { RedisDirective.named(key(of: $0)) != nil }
        }
        let today = try read(plain, with: keysDraft).withDataset
        // A key that comes after these options wins, so that commands can add their own.
        let laterOptions = input.overrides.reversed().prefix { $0 != last.text }
        let laterKeys = Set(laterOptions.map { Option($0)?.name.text ?? key(of: $0) })
        var settings: [Setting] = []
        for option in options where option.name.key.map(laterKeys.contains) != true {
            do { settings.append(try Setting(option.name, option.value, for: today)) } catch {
                throw error.located(at: option.text)
            }
        }
        do {
            var draft = try InputDraft(settings, for: today)
            draft.overrides = merging(
                keysDraft?.overrides ?? [], with: draft.overrides.filter { !laterKeys.contains(key(of: $0)) })
            return draft
        } catch {
            let problem = error as? SettingError ?? SettingError("\(error)")
            throw problem.located(at: (options.last { $0.name.text == problem.word } ?? last).text)
        }
    }

    /// The options as the readers get them. They lack the edits of objects.
    package static func overrides(_ typed: [String], with draft: InputDraft?) -> [String] {
        merging(typed.filter { Option($0) == nil }, with: draft?.overrides ?? [])
    }

    /// Two lists of options, without the earlier ones whose key comes again.
    package static func merging(_ earlier: [String], with later: [String]) -> [String] {
        let replaced = Set(later.map(key(of:)))
        return earlier.filter { !replaced.contains(key(of: $0)) } + later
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

import Dataset
import DiscreteEvent
import InputFields
import Manifests
package import ModelFile
package import ModelSources
import Parallelism
import RedisCluster
package import SavedText
import Settings
package import SystemModel

/// Translates `--set` options that `ModelReader` does not accept, and then reads the model.
///
/// `ModelReader` accepts keys, which are exact names such as `cluster.masters`. Users can also write words such as
/// `workers=4` (see `Word`), inexact names, and relative amounts such as `maxmemory=2x`. Their meaning depends on the
/// current cluster. So `draft(for:)` first reads the cluster without those options, and turns them into an `InputDraft`
/// of keys and edited Kubernetes objects. `read(_:with:)` then applies the draft.
package enum AlternativeReader {
    /// A `--set` option that needs translation.
    private struct Option {
        let text: String
        let name: SettingName
        let value: String

        var isWord: Bool { if case .word = name { true } else { false } }

        /// Nil if `ModelReader` gets the option unchanged, because it is valid or its name is unknown or ambiguous.
        init?(_ text: String) {
            guard let equals = text.firstIndex(of: "=") else { return nil }
            let key = text[..<equals].trimmed
            self.text = text
            value = text[equals...].dropFirst().trimmed
            // redis.conf has a `timeout` too, for idle clients. It takes a number without a unit.
            let isNodeTimeout = key == "timeout" && Int(value) == nil
            guard !Override.isKey(key) || isNodeTimeout || KeySetting.needsTranslation(key, value) else { return nil }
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
        var edited = input
        if let planSteps = input.planSteps {
            var plain: ModelInput = input
            (plain.planSteps, plain.patch) = (nil, nil)
            let (words, steps) = try planSteps(plain)
            (edited.planSteps, edited.steps) = (nil, steps)
            edited.overrides = merging(input.overrides, with: words)
            return try words.isEmpty ? read(edited, with: draft) : read(edited)
        }
        if let draft {
            edited.overrides = overrides(input.overrides, with: draft)
            edited.edits = draft.objects
        }
        var loaded = try ModelReader.read(edited)
        if loaded.learnedTimings != nil {
            // The recorded servers had today's data, whatever the options ask about.
            var recorded: ModelInput = input
            recorded.overrides = input.overrides.filter { $0.hasPrefix("environment.redis.") }
            (recorded.patch, recorded.steps) = (nil, nil)
            let today: LoadedModel = ((try? ModelReader.read(recorded)) ?? loaded).withDataset
            loaded = loaded.learning(besidesLoading: today.model.environment.process.loading.quantile(0.5))
        }
        if loaded.demand?.history != nil, let today = draft?.today ?? unchanged(input) {
            loaded = loaded.withHistory(explainedBy: today)
        }
        guard let draft, draft.newShape != nil || draft.movesSlots else { return loaded }
        return loaded.measured(on: draft.today.model, movesSlots: draft.movesSlots)
    }

    /// The cluster without the input's options and patches; nil if these change only the workload, or are needed to
    /// read it.
    private static func unchanged(_ input: ModelInput) -> LoadedModel? {
        var plain = input
        plain.overrides = DemandReader.split(input.overrides).demand
        (plain.patch, plain.steps, plain.planSteps) = (nil, nil, nil)
        plain.paths.removeAll(where: PatchIndex.folders(among: input.paths).contains)
        let isPatched: Bool = plain.paths != input.paths || input.patch != nil || input.steps != nil
        guard plain.overrides != input.overrides || isPatched else { return nil }
        return try? ModelReader.read(plain).withDataset
    }

    /// Translates the input's options; nil if none needs translation.
    ///
    /// Words are evaluated on the cluster that all keys describe, wherever these are on the command line. If a word and
    /// a key set the same value, the word wins, unless the key comes after the last word.
    ///
    /// - Parameter bases: keeps the clusters on which words are evaluated, for inputs that differ only in options.
    package static func draft(for input: ModelInput, reusing bases: Bases = Bases()) throws(ModelError) -> InputDraft? {
        try draft(for: input, isResizedLater: false, bases)
    }

    /// Clusters by their `--set` options, and by the names of the words that follow.
    package struct Bases: Sendable {
        fileprivate struct Key: Equatable {
            let overrides: [String]
            let words: [String]
        }

        fileprivate let known = Memo<Key, LoadedModel>(capacity: 8)

        package init() {}
    }

    private static func draft(for input: ModelInput, isResizedLater: Bool, _ bases: Bases) throws(ModelError)
        -> InputDraft?
    {
        let translatable = input.overrides.compactMap(Option.init)
        // If there are words, this call translates only those, and the recursive call below translates the keys.
        let options = translatable.contains(where: \.isWord) ? translatable.filter(\.isWord) : translatable
        guard let lastOption = options.last else { return nil }
        var baseInput = input
        baseInput.overrides.removeAll(where: options.map(\.text).contains)
        // The same draft is used with each patch that the planner tries, so it must not depend on one.
        (baseInput.patch, baseInput.steps, baseInput.planSteps) = (nil, nil, nil)
        let keysDraft = try draft(for: baseInput, isResizedLater: options.contains { $0.name.text == "shards" }, bases)
        let baseKey = Bases.Key(overrides: baseInput.overrides, words: options.map(\.name.text))
        // A directive may exist only in the version that a word chooses.
        if options.contains(where: { $0.name.key == "engine" }) {
            baseInput.overrides.removeAll { RedisDirective.named(key(of: $0)) != nil }
        }
        let today = try bases.known.value(for: baseKey) { () throws(ModelError) in
            try read(baseInput, with: keysDraft).withDataset
        }
        // Commands append keys of their own, which must win over the user's words.
        let laterOptions = input.overrides.reversed().prefix { $0 != lastOption.text }
        let laterKeys = Set(laterOptions.map { Option($0)?.name.text ?? key(of: $0) })
        var settings: [Setting] = []
        for option in options {
            if let optionKey = option.name.key, laterKeys.contains(optionKey) { continue }
            do { settings.append(try Setting(option.name, option.value, for: today)) } catch {
                throw error.located(at: option.text)
            }
        }
        do {
            var draft = try InputDraft(settings, for: today, isResizedLater: isResizedLater)
            // The edit of a word can also set keys other than its own.
            let keysOfEdits = draft.overrides.filter { !laterKeys.contains(key(of: $0)) }
            draft.overrides = merging(keysDraft?.overrides ?? [], with: keysOfEdits)
            return draft
        } catch {
            let problem = error as? SettingError ?? SettingError("\(error)")
            let faultyOption = options.last { $0.name.text == problem.word } ?? lastOption
            throw problem.located(at: faultyOption.text)
        }
    }

    /// The user's options, with the draft's keys in place of the translated ones. Edits of objects are not included.
    package static func overrides(_ typed: [String], with draft: InputDraft?) -> [String] {
        merging(typed.filter { Option($0) == nil }, with: draft?.overrides ?? [])
    }

    /// Two lists of options, without the earlier ones whose key comes again.
    package static func merging(_ earlier: [String], with later: [String]) -> [String] {
        let replaced = Set(later.map(key(of:)))
        return earlier.filter { !replaced.contains(key(of: $0)) } + later
    }

    /// The options for a cluster that does not exist yet, with keys in place of words.
    ///
    /// - Parameter sample: a cluster with the engine and the kind of keys by which `data` is converted.
    package static func keys(for overrides: [String], like sample: SystemModel? = nil) throws(ModelError) -> [String] {
        try overrides.map { text throws(ModelError) -> [String] in
            guard let option = Option(text) else { return [text] }
            guard case .word(let word) = option.name else { return ["\(option.name.text)=\(option.value)"] }
            let designWords: [String] = ["data", "traffic", "worker-cpu", "worker-memory"]
            guard let key = word.key ?? designWords.first(where: { $0 == word.name }) else {
                throw SettingError(
                    "\(word.name) changes an existing cluster, and a new one is designed from its workload",
                    correction: ["data=50GB", "traffic=200k"]
                ).located(at: text)
            }
            guard case .amount(let unit, let range, _, _) = word.values else { return ["\(key)=\(option.value)"] }
            do throws(SettingError) {
                let amount = try word.amount(option.value, unit, in: range, today: nil)
                switch key {
                case "data":
                    return ["demand.keys=\(AmountUnit.count.text(max(1, amount / (sample?.bytesPerKey ?? 200))))"]
                case "traffic":
                    let writes: Double = amount * InputDraft.usualWriteFraction
                    return ["demand.reads=\(unit.text(amount - writes))", "demand.writes=\(unit.text(writes))"]
                case "worker-cpu", "worker-memory": return ["\(key)=\(amount)"]
                default: return ["\(key)=\(Int(amount / (word.bareUnit ?? 1)))"]
                }
            } catch {
                throw error.located(at: text)
            }
        }.flatMap(\.self)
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

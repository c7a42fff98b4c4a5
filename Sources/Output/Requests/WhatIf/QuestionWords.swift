import Alternatives
import Planning
import SavedText

/// Rewrites the arguments of `what-if`, so that each setting, step and event is one word.
///
/// Users may write freely: `with 3 workers` becomes `workers=3`, and `kill master` becomes `kill-master`. `normalised`
/// splits the arguments, drops filler words, joins words that belong together, and expands short forms.
struct QuestionWords {
    /// The names of the model's scenarios, which are valid events too.
    let scenarios: [String]

    private static let fillers: Set<String> = [
        "and", "with", "a", "an", "the", "we", "to", "of", "on", "had", "have", "from", "between",
    ]

    func normalised(_ arguments: [String]) -> [String] {
        var rest = arguments.flatMap(Self.parts)[...]
        var words: [String] = []
        while var word = rest.popFirst() {
            if Self.fillers.contains(word.lowercased()) { continue }
            if let counted = countedEvent([word] + rest.prefix(2)) {
                words += counted
                rest.removeFirst(2)
                continue
            }
            while let next = rest.first, let joined = joining(word, next) {
                word = joined
                rest.removeFirst()
            }
            words.append(Self.spelledOut(word))
        }
        return words
    }

    /// An event with its count, for `kill 2 masters` or `2 workers die`; nil for other words.
    private func countedEvent(_ words: [String]) -> [String]? {
        guard words.count == 3, let numberIndex = words.prefix(2).firstIndex(where: { Int($0) != nil }) else {
            return nil
        }
        let singularNoun = words[numberIndex + 1].replacing(/s$/, with: "")
        let verb = words[numberIndex == 0 ? 2 : 0]
        // `3 workers drain` is a change and an event.
        if numberIndex == 0, AskedEvent.usual.contains(verb) { return nil }
        return AskedEvent.name(meantBy: verb + singularNoun, scenarios: scenarios).map {
            [$0, "count=\(words[numberIndex])"]
        }
    }

    /// One argument may have several settings, but the value of a single one may contain spaces and commas.
    private static func parts(of argument: String) -> [String] {
        let name = argument.prefix { $0 != "=" }.trimmed
        let isOneSetting = argument.count { $0 == "=" } == 1 && !name.contains(" ")
        if isOneSetting { return [argument.trimmed] }
        // A comma separates words if another NAME= follows it. So do all commas of an argument that has no "=" and does
        // not start like a number, such as `hook,pdb`.
        return argument.replacing(/,(?=[a-zA-Z][\w.-]*=)|^[^=\d+][^=]*$/) { $0.output.replacing(",", with: " ") }
            .split(whereSeparator: \.isWhitespace).map(String.init)
    }

    /// Two words that are meant as one: `timeout = 2s`, `for 10min`, `3 workers`, `kill master`, `1ms, 20ms`.
    private func joining(_ word: String, _ next: String) -> String? {
        let isValue = Self.startsLikeNumber(next)
        if next.hasPrefix("=") { return word + next }
        if next.contains("=") { return nil }
        if word.contains("=") { return Self.continuesValue(of: word, with: next) ? word + next : nil }
        // `kill master`
        if AskedEvent.name(meantBy: word + next, scenarios: scenarios) != nil { return "\(word)-\(next)" }
        // `3 workers`
        if word.first?.isNumber == true, Self.isSetting(next, value: word) { return "\(next)=\(word)" }
        if ["for", "after", "valkey", "redis"].contains(word), isValue { return "\(word)=\(next)" }
        if ["no", "without"].contains(word) { return "no-\(next)" }
        // `local storage`, or `storage local`
        if Self.isChoice(word, of: next) { return "\(next)=\(word)" }
        if Self.isChoice(next, of: word) { return "\(word)=\(next)" }
        // `workers 3`
        if isValue, Self.isSetting(word, value: next) { return "\(word)=\(next)" }
        return nil
    }

    /// Whether the next word belongs to the value of a setting: `timeout= 2s`, `timeout=1s, 2s` or `timeout=2 s`.
    private static func continuesValue(of setting: String, with next: String) -> Bool {
        // `save=` is complete, because an empty value disables snapshots.
        if setting.hasSuffix("="), setting != "save=" { return true }
        if startsLikeNumber(next) { return setting.hasSuffix(",") }
        guard setting.last?.isNumber == true else { return false }
        return [AmountUnit.duration, .bytes].contains { unit in unit.parse("1" + next) != nil }
    }

    private static func startsLikeNumber(_ word: String) -> Bool { word.first?.isNumber == true || word.first == "+" }

    private static func isChoice(_ value: String, of setting: String) -> Bool {
        Word.all.contains { $0.name == setting && $0.choices.contains(value) }
    }

    private static func isSetting(_ name: String, value: String) -> Bool {
        !SettingName.meanings(of: name, value: value).isEmpty
    }

    /// Short forms with one meaning: `valkey:9`, `no-pdb`, `hook=yes`, `event=drain`.
    private static func spelledOut(_ written: String) -> String {
        let word = written.replacing(/[,?]$/, with: "").replacing(/^(event|scenario|step|fix|with)=/, with: "")
        if word.wholeMatch(of: /valkey|(valkey|redis)[:=]?[\d.]+/) != nil {
            return "version=" + word.replacing("=", with: ":")
        }
        if word.hasPrefix("no-"), !word.contains("=") { return "\(word.dropFirst("no-".count))=none" }
        if word == "anti-affinity" { return "anti-affinity=required" }
        // A step that is switched on, such as `hook=yes`, becomes the ID of the step.
        let parts = word.split(separator: "=").map(String.init)
        guard parts.count == 2, Names.boolean(parts[1]) == true, !isSetting(parts[0], value: parts[1]) else {
            return word
        }
        return Proposal.Kind(meantBy: parts[0])?.traits.id ?? word
    }
}

extension Proposal.Kind {
    private static let aliases: [String: Proposal.Kind] = [
        "prestop": .handOver, "prestophook": .handOver, "readiness": .dataBeforeNext, "readinessprobe": .dataBeforeNext,
        "poddisruptionbudget": .disruptionBudget, "addnode": .anotherWorker, "failbackjob": .failback,
        "livenessprobe": .liveness, "startupprobe": .liveness,
    ]

    /// The step whose ID or alias has the same letters as the word.
    init?(meantBy word: String) {
        let letters = Names.letters(of: word)
        guard
            let kind = Self.allCases.first(where: { Names.letters(of: $0.traits.id) == letters })
                ?? Self.aliases[letters]
        else { return nil }
        self = kind
    }
}

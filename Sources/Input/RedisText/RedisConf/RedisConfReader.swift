import ContainerScripts
package import InputFields
package import RedisCluster
package import SavedText
package import SystemModel

/// Builds the configuration of the servers from a redis.conf, command-line options and `--set`, later ones winning.
/// A source never overrides one of higher precedence; see `Origin`.
///
/// Simulated directives go into `conf` and `given`; the rest go into `others` and `settings`.
package struct RedisConfReader {
    /// The precedence of the next directives. Set it first: it keeps its value, also after reports and `--set`.
    package var source = Origin.manifest
    /// The source that describes the whole configuration, with defaults for the directives that it omits.
    private var completeSource = Origin.assumed
    /// Configuration that exists but was not read; `directive` is nil if it may set any.
    private var unread: [(directive: String?, clause: String)] = []
    /// Values that lost to a different one of higher precedence.
    private var overridden: [Given] = []

    package private(set) var conf: RedisConf
    /// The directives in order. If one is given twice only the last is kept, except for save points, which accumulate.
    package private(set) var given: [Given] = []
    /// Directives that affect neither the model nor its sizing.
    private(set) var ignored: [IgnoredField] = []
    /// Directives that are not simulated, with their arguments; sizing uses some of them. If one is given twice, the
    /// last wins.
    package private(set) var others: [(name: String, arguments: [String], location: InputLocation)] = []
    /// The values of `others` in the files, by name, even if a server's answer or `--set` overrides them.
    package private(set) var writtenOthers: [String: String] = [:]
    package var settings = ServerSettings()
    /// The directives with a value that the servers would not start with.
    package var refusedValues: [(String, InputLocation)] = []
    /// Directives whose last value is known only inside the pods.
    private var runtimeOnlyNames: Set<String> = []
    /// Warnings about skipped input that may matter.
    private var remarks: [Diagnostic] = []
    /// Directives that Rehearse doesn't know but the servers may.
    private var unknownDirectives: [(name: String, location: InputLocation)] = []
    package let engine: Engine
    /// The version whose directives are valid; nil if unknown, which allows those of any version.
    private let release: ServerVersion?
    private let log: DiagnosticLog
    /// The current text comes from a Secret, and is never quoted.
    private var isHidden = false
    /// The servers read the text as it is, without variable substitution.
    package var isLiteral = false

    /// The most remarks that are reported.
    private static let remarkLimit = 20

    /// Starts with the engine's defaults and its known directives.
    package init(engine: Engine = .redis70, log: DiagnosticLog) {
        self.init(engine: engine, release: engine.version, log: log)
    }

    /// For servers whose version differs from the engine whose rules they follow.
    package init(engine: Engine, release: ServerVersion?, log: DiagnosticLog) {
        self.engine = engine
        self.release = release
        self.log = log
        conf = engine.defaults
    }

    /// For servers whose cluster mode is enabled outside redis.conf.
    package mutating func enableCluster() { conf.clusterEnabled = true }

    /// How reliably the whole configuration is known. The `origin` strings below are only names for messages.
    package var origin: Origin { unread.isEmpty ? completeSource : .unknown }
    package var hasUnreadDirectives: Bool { unread.contains { $0.directive == nil } }

    package var unreadDirectives: [String] { unread.compactMap(\.directive) }
    package var unreadClauses: [String] { unread.map(\.clause) }

    /// Records that a source describes the whole configuration. `.server` also clears the earlier unread marks.
    package mutating func markComplete(_ source: Origin) {
        completeSource = max(completeSource, source)
        if source == .server { unread = [] }
    }

    /// Records configuration that could not be read, unless a source of higher precedence replaces it.
    package mutating func markUnread(_ clause: String, directive: String? = nil) {
        let replacingSource = given.first { $0.name == directive }?.source ?? completeSource
        if replacingSource <= source { unread.append((directive, PrintableText.line(of: clause))) }
    }

    package mutating func read(_ text: RedisConfText) {
        defer { isHidden = false }
        var lookalikes = LookalikeCharacters()
        for written in text.lines {
            let line = plain(written, &lookalikes)
            isHidden = line.isHidden
            let content = line.text.trimmed
            if content.isEmpty || content.first == "#" { continue }
            guard let words = RedisConfText.words(of: line.text) else {
                log.error(
                    at: line.start, "an unclosed quote, or text directly after a quote",
                    "redis-server would not start",
                    instead: "close the quote and leave a space after it")
                continue
            }
            guard let name = words.first else { continue }
            let location = line.location(column: words.count > 1 ? words[1].column : name.column)
            apply(
                name.text, words.dropFirst().map(\.text), directiveLocation: line.location(column: name.column),
                valueLocation: location, origin: line.origin, isFileLine: true)
        }
    }

    /// Replaces lookalike characters in a line, and reports each kind once.
    private mutating func plain(_ line: RedisConfText.Line, _ lookalikes: inout LookalikeCharacters)
        -> RedisConfText.Line
    {
        let reportedCount = lookalikes.replacements.count
        var plain = line
        plain.text = lookalikes.plain(line.text)
        for replacement in lookalikes.replacements[reportedCount...] {
            remark(
                at: line.location(column: replacement.column - 1), replacement.what,
                LookalikeCharacters.Replacement.why,
                instead: replacement.instead)
        }
        return plain
    }

    private func displayValue(_ value: String) -> String {
        isHidden ? "(in a Secret, not shown)" : YAMLNode.shortened(ShellText.plain(value))
    }

    /// Marks a value as known only inside the pods, and drops it from `others`. `conf` and `given` keep theirs.
    package mutating func forget(_ name: String) {
        guard let directive = RedisDirective.named(name) else { return }
        others.removeAll { RedisDirective.named($0.name)?.name == directive.name }
        runtimeOnlyNames.insert(directive.name)
    }

    package func isUnknown(_ name: String) -> Bool { runtimeOnlyNames.contains(name) }

    /// Resolves a relative `dir` against a directory.
    package mutating func begin(in directory: String) {
        if !conf.directory.hasPrefix("/") { conf.directory = "\(directory)/\(conf.directory)" }
    }

    /// Takes a file path that is fully known only in the pod: `/data/$(POD_NAME)`.
    package mutating func takePodPath(_ name: String, _ value: String, at location: InputLocation, origin: String) {
        guard let directive = supportedDirective(name), directive.isHostSpecific, directive.take(&conf, value) else {
            return
        }
        given.removeAll { $0.name == directive.name }
        given.append(
            Given(
                name: directive.name, value: PrintableText.line(of: value), location: location, origin: origin,
                source: source, editableLocation: location))
    }

    /// Applies a directive whose arguments are one string, as in environment.yaml and `--set`: `save: 3600 1`, or
    /// empty.
    package mutating func apply(_ name: String, value: String, at location: InputLocation, origin: String) {
        let words = RedisConfText.words(of: value)?.map(\.text) ?? [value]
        apply(
            name, words.isEmpty ? [""] : words, directiveLocation: location, valueLocation: location, origin: origin,
            isFileLine: false)
    }

    /// - Parameter isFileLine: the directive is a line of a redis.conf, so `save` adds to the earlier save points.
    private mutating func apply(
        _ written: String, _ arguments: [String], directiveLocation: InputLocation, valueLocation: InputLocation,
        origin: String,
        isFileLine: Bool
    ) {
        let name = written.lowercased()
        guard let directive = supportedDirective(name) else {
            return reportUnknown(written, name, at: directiveLocation)
        }
        guard directive.isSimulated else {
            return recordUnsimulated(
                directive, name, arguments, directiveLocation: directiveLocation, valueLocation: valueLocation)
        }
        guard let arguments = isFileLine && name == "save" ? savePoints(arguments, at: valueLocation) : arguments else {
            return
        }
        let value = arguments.map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " ")
        if isLiteral, name == "dir", !ShellText.isKnown(value) {
            return log.error(
                at: valueLocation, "dir \(displayValue(value))",
                "redis-server does not expand variables, and exits if there is no such directory",
                instead: "pass it on the command line: --dir /data/$(POD_NAME)")
        }
        do throws(InvalidValue) {
            // Nothing expands a `$` in literal text, so it must not be mistaken for a per-pod variable.
            let arguments = isLiteral ? arguments.map(ShellText.literal) : arguments
            let text = try directive.value(of: arguments, for: release ?? engine.version)
            var updatedConf = conf
            guard directive.take(&updatedConf, text) else { throw directive.bound }
            let setting = Given(
                name: directive.name, value: value, location: directiveLocation, origin: origin, source: source,
                editableLocation: directiveLocation)
            merge(setting, of: directive, giving: updatedConf, isFileLine: isFileLine)
        } catch {
            guard isLiteral || ShellText.isKnown(value), !value.contains("{{") else {
                if !directive.isHostSpecific { markUnknownValue(of: directive) }
                return remark(
                    at: valueLocation, "\(name) \(displayValue(value))",
                    "its value is known only at run time, so it is ignored", instead: "set it with --set \(name)=VALUE")
            }
            // Several options in one word are parsed as arguments of the first.
            let hasJoinedOptions = arguments.dropFirst().contains { $0.hasPrefix("--") }
            log.error(
                at: valueLocation, "\(name) \(displayValue(value))", error.why,
                instead: hasJoinedOptions ? "pass each option as a separate argument" : error.instead)
        }
    }

    package mutating func markUnknownValue(of directive: RedisDirective) {
        markUnread("only the running servers know the value of \(directive.name)", directive: directive.name)
    }

    /// Takes a setting unless a source of higher precedence has set the directive. Paths and ports are exempt: they
    /// follow the container.
    private mutating func merge(
        _ setting: Given, of directive: RedisDirective, giving updatedConf: RedisConf, isFileLine: Bool
    ) {
        var setting = setting
        var updatedConf = updatedConf
        let earlier = given.first { $0.name == directive.name }
        if let earlier, earlier.source != source, !directive.isHostSpecific {
            let losingSetting = earlier.source < source ? earlier : setting
            if losingSetting.source > .assumed, directive.differs(conf, updatedConf) {
                overridden.append(losingSetting)
            }
            if earlier.source > source { return }
        }
        if source == .server || source == .assumed { setting.editableLocation = earlier?.editableLocation }
        setting.writtenValue = source == .manifest || source == .file ? setting.value : earlier?.writtenValue
        // The save lines of one source accumulate, except that `save ""` clears them.
        if isFileLine, setting.name == "save", let earlier, earlier.source == source,
            ![setting.value, earlier.value].contains("\"\"")
        {
            setting.value = "\(earlier.value) \(setting.value)"
            updatedConf.snapshotRules = conf.snapshotRules + updatedConf.snapshotRules
        }
        conf = updatedConf
        given.removeAll { $0.name == directive.name }
        given.append(setting)
        if source > .assumed { unread.removeAll { $0.directive == directive.name } }
    }

    /// Versions that take one pair per line ignore other `save` lines, but the first line always replaces the default
    /// points. Nil if the line has no effect.
    private mutating func savePoints(_ arguments: [String], at location: InputLocation) -> [String]? {
        guard let release, !Engine.nearest(to: release).rules.savesInOneLine, arguments.count != 2, arguments != [""]
        else { return arguments }
        remark(
            at: location, "save \(displayValue(arguments.joined(separator: " ")))",
            "\(release.server) takes one pair per line, and ignores this one", instead: "write a line for each pair")
        return given.contains { $0.name == "save" } ? nil : [""]
    }

    // MARK: Unsimulated and unknown directives

    /// Nil if the servers don't know the name.
    private func supportedDirective(_ name: String) -> RedisDirective? {
        guard let directive = RedisDirective.named(name) else { return nil }
        // An unknown version may be the newest.
        let version = release ?? ServerVersion(engine.version.product, .max, 0)
        return directive.names(knownTo: version).contains(name) ? directive : nil
    }

    /// A directive that is not simulated. The last call wins, whatever its `source`.
    private mutating func recordUnsimulated(
        _ directive: RedisDirective, _ name: String, _ arguments: [String], directiveLocation: InputLocation,
        valueLocation: InputLocation
    ) {
        if name == "include" {
            markUnread("the included file \(displayValue(arguments.joined(separator: " "))) is missing")
            return remark(
                at: valueLocation, "include \(displayValue(arguments.joined(separator: " ")))",
                "the file is not part of the model, so its settings are unknown",
                instead: "put a copy of it next to this file")
        }
        if directive.use == .nothing {
            ignored.append(IgnoredField(path: "redis.conf: \(name)", count: 1, first: directiveLocation))
        }
        let arguments = isLiteral ? arguments.map(ShellText.literal) : arguments
        // Sizing would quote an invalid value, so one from a Secret is rejected here.
        guard !isHidden || directive.use != .sizing || (try? directive.value(of: arguments, for: engine.version)) != nil
        else {
            return remark(
                at: valueLocation, "\(name) \(displayValue(""))", "redis-server would not start with it",
                instead: "check its value")
        }
        runtimeOnlyNames.remove(directive.name)
        others.append((name, arguments, valueLocation))
        settings.add(name, arguments, at: valueLocation)
        let writtenValue = arguments.joined(separator: " ")
        // Advice only changes the buffer limit of replicas, so other client classes must not overwrite it.
        let clientClass = name == "client-output-buffer-limit" ? writtenValue.split(separator: " ").first : nil
        let isNonReplicaLimit = clientClass.map { $0 != "replica" && $0 != "slave" } ?? false
        if source == .manifest || source == .file, !isNonReplicaLimit { writtenOthers[name] = writtenValue }
        // Values that scripts fill in, or that newer versions may accept, are not errors.
        let hasFinalValue = arguments.allSatisfy { ShellText.isKnown($0) && !$0.contains("{{") }
        guard hasFinalValue, let release, RedisDirective.isCovered(release) else { return }
        do {
            _ = try directive.value(of: arguments, for: release)
        } catch {
            if source != .server { refusedValues.append((directive.name, valueLocation)) }
            let value = directive.isSecret ? "" : " " + displayValue(arguments.joined(separator: " "))
            remark(
                at: valueLocation, name + value, "\(release.server) would not start with it: \(error.why)",
                instead: error.instead)
        }
    }

    /// A directive that the servers don't know is an error, unless they may be newer than Rehearse knows. Text after
    /// `=` or `:` is a value and may be a password.
    private mutating func reportUnknown(_ written: String, _ name: String, at location: InputLocation) {
        let separator = written.first { "=:".contains($0) }
        let written = String(written.prefix { !"=:".contains($0) })
        if let separator, !isHidden, RedisDirective.named(written.lowercased()) != nil {
            let suffix = separator == "=" ? "=..." : ": with a colon"
            return log.error(
                at: location, written + suffix,
                "redis-server takes a directive and its value as two words, with nothing but a space between them",
                instead: "write \(written), a space, and the value")
        }
        if name == "sentinel" {
            return log.error(
                at: location, "sentinel", "a Sentinel is not a node of a Redis Cluster",
                instead: "delete it, or name the StatefulSet of the cluster in environment.yaml")
        }
        // Settings of modules have a dot: `search.timeout`.
        if name.contains("."), release.map({ Engine.nearest(to: $0).rules.knowsModulesDirectives }) ?? true {
            return ignored.append(IgnoredField(path: "redis.conf: \(name)", count: 1, first: location))
        }
        guard let release, RedisDirective.isCovered(release) else {
            settings.add(isHidden ? "in-a-secret" : written.lowercased(), [], at: location)
            if !isHidden, !unknownDirectives.contains(where: { $0.name == name }),
                unknownDirectives.count < Self.remarkLimit
            {
                unknownDirectives.append((String(name.prefix { !"=:".contains($0) }), location))
            }
            return
        }
        guard !log.isFull else { return log.omit() }
        let (why, instead) =
            isHidden
            ? ("\(release.server) would not start with it", "check the line (its text is not shown here)")
            : RedisDirectives.refusal(of: name, release)
        let what = isHidden ? displayValue("") : "\"\(YAMLNode.shortened(written))\""
        log.error(at: location, "unknown directive \(what)", why, instead: instead)
    }

    private mutating func remark(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        guard remarks.count < Self.remarkLimit else { return }
        remarks.append(Diagnostic(at: location, what, why, instead: instead))
    }

    package var notes: Notes { Notes(ignored: ignored, warnings: warnings + conflicts) }

    /// One warning for all values that the running servers override, and one for those that a named file overrides.
    private var conflicts: [Diagnostic] {
        [Origin.server, .file].compactMap { source in
            let pairs = given.filter { $0.source == source }.compactMap { winner in
                overridden.last { $0.name == winner.name }.map { (loser: $0, winner: winner) }
            }
            guard let first = pairs.first else { return nil }
            let written = pairs.map { "\($0.loser.name) \(YAMLNode.shortened($0.loser.value))" }
            let values = pairs.map { YAMLNode.shortened($0.winner.value) }.joined(separator: ", ")
            return Diagnostic(
                at: first.loser.location,
                "\(written.joined(separator: ", ")) \(pairs.count == 1 ? "is" : "are") ignored",
                source == .server ? "the running servers have \(values)" : "\(first.winner.origin) has \(values)",
                instead: "--set \(first.loser.name)=VALUE tries another value")
        }
    }

    /// Warnings about missing include files and values that servers reject, and one warning for all directives that may
    /// be newer than Rehearse knows.
    var warnings: [Diagnostic] {
        guard let first = unknownDirectives.first else { return remarks }
        let names = unknownDirectives.map { YAMLNode.shortened($0.name) }
        let isSingle = names.count == 1
        let server = release?.server ?? "the image's server"
        let knownNames = RedisDirectives.allNames(of: release ?? engine.version)
        let suggestion = isSingle ? Suggestion.nearest(to: first.name, among: knownNames) : nil
        let noun = isSingle ? "directive" : "directives"
        let pronoun = isSingle ? "it" : "them"
        return remarks + [
            Diagnostic(
                at: first.location, "unknown \(noun) \(names.joined(separator: ", "))",
                "\(server) may support \(pronoun), but the simulation ignores \(pronoun)",
                instead: suggestion.map { "did you mean \"\($0)\"?" } ?? "look for a typo if the server does not start")
        ]
    }
}

package import ContainerScripts
package import Indirection
package import InputFields
package import Kubernetes
import ModelSources
import RedisCluster
package import RedisText
import SavedText
package import Settings
package import SystemModel

/// Reads the configuration of a StatefulSet's servers: the file that their command names, or else a mounted file that
/// looks like a redis.conf.
///
/// The initialiser traces the container's start scripts into `start`. Call `read(_:)` next, to fill `conf`. Anything
/// that the manifests don't determine is marked as unread in `conf`, and assumptions are listed in `notes`.
package struct PodConfigurationReader {
    @Indirect private(set) var finder: RedisSetFinder
    @Indirect package private(set) var set: StatefulSet
    @Indirect package private(set) var container: Container
    @Indirect package private(set) var start: ServerStart
    let variables: ContainerVariables
    let branches: BranchedDirectives
    /// The files show every directive, though maybe not its value.
    private(set) var showsAllSettings = false
    /// Some directives come from included files.
    private(set) var includesFiles = false
    /// Nil unless the scripts of one of Bitnami's cluster images start the server.
    let bitnami: BitnamiImage?
    package var conf: RedisConfReader
    /// The configuration before the answers of running servers override it.
    package private(set) var writtenConfiguration: WrittenConfiguration?
    package var notes = Notes()
    /// The manifests contain neither the configuration nor any file that resembles one.
    private var lacksConfiguration = false
    let engine: Engine
    /// The version whose options the servers accept; nil if unknown.
    let release: ServerVersion?
    /// The number of pods in all StatefulSets of the cluster.
    let count: Int

    package init(
        _ finder: RedisSetFinder, _ set: StatefulSet, _ container: Container, _ engine: Engine, ofAll count: Int
    ) {
        self.finder = finder
        self.set = set
        self.container = container
        self.engine = engine
        self.count = count
        let start = finder.start(of: container, in: set)
        self.start = start
        variables = finder.variables(of: container, set.namespace)
        bitnami = BitnamiImage(container, start, variables)
        release = ContainerServer(of: container, in: finder.manifests).release(under: engine)
        conf = RedisConfReader(engine: engine, release: release, log: finder.log)
        branches = BranchedDirectives(start, pods: set.replicas, server: release ?? engine.version) { ordinal in
            finder.start(of: container, in: set, hostname: set.podName(ordinal: ordinal))
        }
    }

    /// The port that the other servers connect to.
    package var announcedPort: Int { number("cluster-announce-port") ?? listeningPort }

    /// The TLS port if the plain one is turned off.
    var listeningPort: Int { conf.conf.port == 0 ? number("tls-port") ?? 0 : conf.conf.port }

    /// The numeric value of a directive that is not simulated; nil for 0, which means unset.
    func number(_ directive: String) -> Int? {
        conf.others.last { $0.name == directive }?.arguments.first.flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
    }

    /// The display name of the text that scripts write.
    static let scriptOrigin = "the start script"

    var location: InputLocation { finder.location(of: set) }
    /// The file as the scripts write it. A redis.conf next to the manifests replaces it, unless the scripts start from
    /// a file in a ConfigMap.
    var written: WrittenFile? {
        guard let written = start.written, finder.directory.redisConf != nil else { return start.written }
        let baseFile = written.original.flatMap { finder.configuration(at: $0.path, in: $0.container, of: set) }
        return baseFile?.node == nil ? nil : written
    }
    var commandLocation: InputLocation { finder.locationOfCommand(of: container, in: set) }
    /// The start command whose effect is unknown. Nil if it was traced, or is Bitnami's, whose rules are built in.
    private var unknownCommand: String? { bitnami == nil ? start.untracedCommand : nil }
    private var object: String { "statefulset/\(set.name)" }

    mutating func assume(_ text: String) { notes.assume("redis.conf", text) }

    /// Fills `conf`. Later sources win: the image's defaults, the file, the image's variables, the command's options,
    /// the replies of running servers, and `--set`.
    ///
    /// Call it once: it also adds findings to `notes`, and logs an error if the servers are not in cluster mode.
    package mutating func read(_ overrides: [Override]) {
        // If the server's own command is visible, no image script reads these variables.
        let isCommandKnown = unknownCommand == nil
        if !isCommandKnown { apply(ImageConventions.defaults(variables)) }
        // This counts only if the readers below mark nothing as unread.
        conf.markComplete(.manifest)
        let isConfigKnown = readConfiguration()
        if !isCommandKnown { apply(ImageConventions.overrides(variables)) }
        if let bitnami { readOptions(of: bitnami) } else { readOptions() }
        readBranches()
        if !start.directory.isEmpty { conf.begin(in: start.directory) }
        // These two describe the files, so they come before the servers' replies, which can clear the unread marks.
        showsAllSettings = !conf.hasUnreadDirectives
        writtenConfiguration = WrittenConfiguration(
            conf, access: access, aclFile: aclLines, isComplete: showsAllSettings && isCommandKnown)
        conf.read(finder.directory.reports)
        for override in overrides { conf.apply(override) }
        resolveClusterMode(isConfigKnown: isConfigKnown)
        if start.untracedCommand != nil { checkNodeList(variables) }
        warnOfMissingScript()
        if lacksConfiguration { warnOfDefaultTimeout() }
        // Serious findings need the servers' actual configuration, not an assumed one.
        let usesOnlyOptions = start.untracedCommand == nil && start.file == nil
        notes.findings += ConnectionFindings(self, isConfigKnown: isConfigKnown || usesOnlyOptions).all
        notes.findings += maxmemoryAboveLimit
    }

    private mutating func warnOfMissingScript() {
        guard let path = unknownCommand, path.hasPrefix("/"), ShellText.isKnown(path),
            let file = finder.configuration(at: path, in: container, of: set), file.node == nil
        else { return }
        notes.warn(
            at: commandLocation, "the start script \(PrintableText.line(of: path)) is missing",
            "\(file.object) or its key is not among the manifests, and no server starts without it",
            instead: "add it to the input, and check that the cluster has it")
    }

    /// Most forecasts depend on the node timeout.
    private mutating func warnOfDefaultTimeout() {
        guard !conf.given.contains(where: { $0.name == "cluster-node-timeout" }) else { return }
        notes.warn(
            at: location, "cluster-node-timeout is assumed to be the default, \(conf.conf.nodeTimeout) ms",
            "the manifests don't show the servers' configuration",
            instead: "pass the servers' redis.conf or the output of CONFIG GET '*' on the command line, or add "
                + "--set cluster-node-timeout=MILLISECONDS")
    }

    /// Bitnami's images create the cluster from the servers that a variable lists.
    private mutating func checkNodeList(_ variables: ContainerVariables) {
        let names = ["REDIS_NODES", "VALKEY_NODES"]
        guard let name = names.first(where: { variables[$0] != nil }), let list = variables[name] else { return }
        let listedCount = list.split { $0.isWhitespace || $0 == "," || $0 == ";" }.count
        guard listedCount > 0, listedCount != count else { return }
        let setsHave = count == set.replicas ? "set has" : "sets have"
        notes.findings.append(
            Finding(
                .wrongNodeList, .warning, object,
                "\(name) lists \(listedCount) nodes, and the \(setsHave) \(count) pods: "
                    + "all of them are assumed to belong to the cluster",
                advice: "compare with CLUSTER NODES, and write cluster: {masters: ..., replicasPerMaster: ...} under "
                    + "spec in environment.yaml"))
    }

    mutating func apply(_ settings: [ImageConventions.Setting]) {
        for setting in settings {
            conf.apply(
                setting.directive, value: setting.value, at: location, origin: "variable \(setting.variable)")
        }
    }

    // MARK: The file

    /// Reads the configuration file into `conf`. Here and below, the result is `isConfigKnown`: the text is certainly
    /// the servers' whole file, so a missing directive can justify a finding. False is not an error, and does not make
    /// the configuration unknown for the gates. Only `conf.markUnread` does that.
    private mutating func readConfiguration() -> Bool {
        if let file = finder.directory.redisConf, file.isNamed { return readUserFile(file) }
        return readOwnConfiguration()
    }

    /// Reads the configuration that the manifests show.
    mutating func readOwnConfiguration() -> Bool {
        if let bitnami {
            readFiles(of: bitnami)
            // The script also sets bind, protected-mode and the passwords.
            return false
        }
        guard let written else { return readFile(start.file, in: container) }
        return read(written)
    }

    /// True if every line of the file is known.
    mutating func read(_ written: WrittenFile) -> Bool {
        notes.findings += written.findings(start.file ?? "", of: object)
        if written.isConditional {
            assume("lines that the start script writes conditionally are assumed to be written")
        }
        if hasUnsupportedLines(written) { conf.markUnread("the start script changes the configuration at run time") }
        var isConfigKnown =
            start.untracedCommand == nil && written.unsupportedEdits.isEmpty && written.lines.allSatisfy(\.isKnown)
        if let original = written.original {
            isConfigKnown = readFile(original.path, in: original.container) && isConfigKnown
        } else if let untracedCommand = unknownCommand {
            reportAssumption("what \(untracedCommand) does", "the lines that the start script writes")
        }
        let literalLines = written.lines.filter { $0.isKnown && !branches.isSet(by: $0.text) }.map(\.text)
        read(
            RedisConfText(lines: literalLines, at: commandLocation, origin: Self.scriptOrigin), at: start.file ?? "",
            from: "")
        for line in written.lines where !line.isKnown { skipRuntimeSetting(line.text.trimmed) }
        return isConfigKnown
    }

    /// Whether a script may set a simulated directive in a way that can't be followed.
    private func hasUnsupportedLines(_ written: WrittenFile) -> Bool {
        !written.unsupportedEdits.isEmpty || written.hasConditionalEdits
            || written.conditionalLines.contains { line in
                let name = line.split(whereSeparator: \.isWhitespace).first?.lowercased() ?? ""
                guard !branches.contains(name) else { return false }
                return name == "include" || RedisDirectives.find(name, engine)?.isHostSpecific == false
            }
    }

    /// Reads the file that is mounted at a path, or else the best substitute. True if it is certainly the servers'
    /// configuration.
    ///
    /// - Parameter path: nil if no file is named.
    mutating func readFile(_ path: String?, in container: Container) -> Bool {
        let literalPath = path.flatMap { ShellText.isKnown($0) ? $0 : nil }
        let mountedFile = literalPath.flatMap { finder.configuration(at: $0, in: container, of: set) }
        if let mountedFile, let text = finder.text(of: mountedFile) {
            conf.isLiteral = start.untracedCommand == nil && written == nil
            read(text, mountedFile.map, mountedFile.key)
            conf.isLiteral = false
            if let untracedCommand = unknownCommand {
                reportAssumption("what \(untracedCommand) does", "\(mountedFile.key) of \(mountedFile.object)")
            }
            return start.untracedCommand == nil
        }
        if let file = finder.directory.redisConf {
            conf.read(file.text)
            if let untracedCommand = unknownCommand {
                conf.markUnread("the manifests don't show what \(untracedCommand) does")
            }
            let reason =
                mountedFile.map { "\($0.object) is not among the manifests" } ?? "no ConfigMap is mounted for it"
            assume("the pods are assumed to read \(file.path) (\(reason))")
            return start.untracedCommand == nil
        }
        if let path = literalPath, unknownCommand == nil, let mountedFile {
            lacksConfiguration = true
            conf.markUnread("\(mountedFile.object) or its key \(mountedFile.key) is not among the manifests")
            notes.warn(
                at: location, "the configuration \(path) of StatefulSet \(set.name)",
                "\(mountedFile.object) or its key is not among the manifests",
                instead: finder.directory.isFolder
                    ? "add it, or put redis.conf into kubernetes/"
                    : "add cm to kubectl get, or pass a redis.conf as well")
            return false
        }
        if path == nil, start.untracedCommand == nil {
            assume("no file is specified: the defaults of \(engine.server), and the container's own options")
            return false
        }
        readLikeliest(for: path)
        return false
    }

    /// Reads the text that most looks like a redis.conf: from a ConfigMap that the pods mount, else from any.
    private mutating func readLikeliest(for path: String?) {
        let unknown = unknownCommand.map { "what \($0) does" } ?? "the contents of \(path ?? "")"
        guard let likely = finder.likelyConfiguration(of: set, engine) else {
            lacksConfiguration = true
            reportAssumption(unknown, "the defaults of \(engine.server), since no ConfigMap looks like a redis.conf")
            return
        }
        read(finder.text(likely.node, ofConfigMap: likely.map), likely.map, likely.key)
        reportAssumption(
            unknown, "\(likely.key) of ConfigMap \(likely.map)\(likely.isMounted ? ", which the pods mount" : "")")
    }

    /// Marks the configuration as unread, and reports the assumption that replaces the unknown part.
    private mutating func reportAssumption(_ unknown: String, _ assumption: String) {
        let unknown = PrintableText.line(of: unknown)
        conf.markUnread("the manifests don't show \(unknown)")
        // The configuration that the servers report replaces the assumption.
        guard !finder.directory.reports.contains(where: \.hasWholeConfig) else { return }
        assume("\(assumption); the manifests don't show \(unknown)")
        notes.findings.append(
            Finding(
                .assumedConfiguration, .note, object,
                "the manifests don't show \(unknown); its configuration is assumed to be \(assumption)",
                advice: Finding.askingServers))
    }

    /// Reads the value `key` of the ConfigMap or Secret `map`, with the edits that the start script makes to it.
    private mutating func read(_ original: RedisConfText, _ map: String, _ key: String) {
        let edits = written?.original?.edits ?? []
        let (text, runtimeLines) = original.edited(by: edits, origin: Self.scriptOrigin)
        read(text, at: "\(map)/\(key)", from: map)
        for line in runtimeLines { skipRuntimeSetting(line.trimmed) }
    }

    /// - Parameter map: the ConfigMap that holds the text; empty if none does.
    private mutating func read(_ text: RedisConfText, at path: String, from map: String) {
        let expanded = text.withIncludes(at: path, finder.log) { pattern in
            guard start.writtenFile(pattern) != nil else {
                return finder.included(pattern, from: map, main: path, in: container, of: set)
            }
            return lines(ofFile: pattern).map { lines in
                var text = RedisConfText(lines: lines, at: commandLocation, origin: Self.scriptOrigin)
                // The script may have copied it from a Secret.
                for index in text.lines.indices { text.lines[index].isHidden = true }
                return [IncludedFile(path: pattern, text: text)]
            }
        }
        includesFiles = includesFiles || expanded.lines.map(\.text) != text.lines.map(\.text)
        conf.read(expanded)
    }

    // MARK: Options

    /// Reads the options whose values are known.
    private mutating func readOptions() {
        if start.options.last == "-" || (start.file == nil && start.options.first == "-") {
            assume("the configuration that the server reads from standard input is not among the manifests")
            conf.markUnread("the server reads configuration from its standard input")
        }
        let server = release ?? engine.version
        let lines = ServerCommandLine.lines(of: start.options, hasFile: start.file != nil, for: server)
        if let file = misplacedFile(in: lines, server) {
            finder.log.error(
                at: commandLocation, "the file \(YAMLNode.shortened(file)) after options",
                "redis-server takes a configuration file as its first argument only, and would not start",
                instead: "write redis-server \(YAMLNode.shortened(file)) before the options")
            return
        }
        read(options: start.options, hasFile: start.file != nil, at: commandLocation, origin: "the container's command")
    }

    /// - Parameter isHidden: the options come from a Secret.
    mutating func read(
        options: [String], hasFile: Bool, at location: InputLocation, origin: String, isHidden: Bool = false
    ) {
        let lines = ServerCommandLine.lines(of: options, hasFile: hasFile, for: release ?? engine.version)
            .filter { !branches.isSet(by: $0) }
        var text = RedisConfText(
            lines: lines.filter { isHidden || ShellText.isKnown($0) }, at: location, origin: origin)
        for index in text.lines.indices { text.lines[index].isHidden = isHidden }
        read(text, at: origin, from: "")
        for line in lines where !isHidden && !ShellText.isKnown(line) {
            let words = (RedisConfText.words(of: line) ?? []).map(\.text)
            skipRuntimeSetting("--" + words.joined(separator: " "))
            conf.checkValueCount(of: words, at: location)
            // A variable after an option's value may expand to further options.
            if words.first != "bind", let extra = words.dropFirst(2).first(where: { $0.hasPrefix("$") }) {
                conf.markUnread("the options in \(YAMLNode.shortened(extra)) are known only at run time")
            }
        }
    }

    /// A file name that the server would parse as an extra value of the preceding option.
    private func misplacedFile(in lines: [String], _ server: ServerVersion) -> String? {
        guard start.file == nil else { return nil }
        return lines.lazy.compactMap { line -> String? in
            let words = (RedisConfText.words(of: line) ?? []).map(\.text)
            guard words.count > 2, let last = words.last, last.hasSuffix(".conf"),
                let option = RedisDirective.named(words[0].lowercased()),
                (try? option.value(of: Array(words.dropFirst()), for: server)) == nil
            else { return nil }
            return last
        }.first
    }

    /// Handles a setting whose value has an unresolved variable. An unsimulated one goes into `conf.settings` as
    /// written, for the access checks. For a path, it is enough to know that each pod has its own. Any other value is
    /// read from a Secret in the input, or else reported as ignored.
    mutating func skipRuntimeSetting(_ setting: String) {
        let words = RedisConfText.words(of: String(setting.drop { $0 == "-" }))?.map(\.text) ?? []
        guard let name = words.first?.lowercased() else { return }
        conf.forget(name)
        if ShellText.isKnown(name), RedisDirectives.find(name, engine) == nil {
            // Without a shell, only Kubernetes' own $(NAME) references are expanded in an option.
            let isLiteral = setting.hasPrefix("--") && !start.hasShell && !setting.contains("$(")
            conf.settings.add(
                name, words.dropFirst().map { isLiteral ? ShellText.literal($0) : $0 }, at: commandLocation)
        }
        if name == "include" || !ShellText.isKnown(name) {
            conf.markUnread(
                "the effect of \(YAMLNode.shortened(name == "include" ? setting : words[0])) is known only at run time")
        }
        guard let directive = RedisDirectives.find(name, engine) else { return }
        if ["dir", "cluster-config-file"].contains(directive.name), words.count > 1 {
            return conf.takePodPath(name, words[1], at: commandLocation, origin: Self.scriptOrigin)
        }
        if let line = finder.hiddenVariables(of: container, set.namespace).reveal(words.joined(separator: " ")) {
            var text = RedisConfText(lines: [line], at: commandLocation, origin: "a Secret")
            text.lines[0].isHidden = true
            return conf.read(text)
        }
        if !directive.isHostSpecific { conf.markUnknownValue(of: directive) }
        assume("\(PrintableText.line(of: setting)) is ignored: its value is known only at run time")
    }
}

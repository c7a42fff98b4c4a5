import FoundationEssentials
import Manifests
import ModelFile
import ModelSources
import OperatingSystem
import SavedText

/// Finds out whether a chart's objects depend on something that only an install knows.
///
/// For each such unknown, it renders the chart with the opposite answer. If that changes an object that can affect the
/// servers, the rendering has a gap.
struct InstallProbes {
    /// The values of each object that can affect the servers, by their paths.
    private typealias Fields = [ObjectKey: [String: String]]

    /// A piece of a template.
    private struct Site {
        let file: SourceFile
        let range: Range<String.Index>
    }

    private enum Name: String {
        case release = ".Release.Name"
        case namespace = ".Release.Namespace"
    }

    private let source: ChartSource
    private let files: ChartFiles
    private let values: [Helm.Values]
    private let rendered: String

    /// With more calls of `lookup` than this, each is tried only alone and with all others.
    private static let combinedLookups: Int = 3
    /// The most APIs, and the most names, that are tried one by one.
    private static let singleTrials: Int = 8
    private static let keptPassword: String = "kept-password-0"

    init(_ source: ChartSource, rendered: String) throws {
        self.source = source
        self.rendered = rendered
        files = try ChartFiles(source.chart)
        values = try source.valueLayers
    }

    func gaps() throws -> [GeneratedText.Gap] {
        var gaps: [GeneratedText.Gap] = []
        func add(_ id: String, _ clause: String, _ site: Site?) {
            gaps.append(GeneratedText.Gap(id, clause, at: site.map(location) ?? .start(of: source.chart)))
        }
        if !files.isComplete { add("chart", "some of the chart's files can't be inspected; \(remedy)", nil) }
        if let site = try decisiveLookup() {
            add("chart/lookup", "the chart's objects depend on a lookup in the cluster; \(remedy)", site)
        }
        if try dependsOnAPIs() {
            add(
                "chart/apis", "the chart's objects depend on the cluster's APIs; \(remedy)",
                sites(of: "APIVersions").first)
        }
        if source.target.version == nil, let site = sites(of: "KubeVersion").first,
            try ["1.28.0", "1.99.0"].contains(where: { try changesObjects(options: ["--kube-version=\($0)"]) == true })
        {
            add("chart/version", "the chart's objects depend on the version of Kubernetes; pass the Nodes too", site)
        }
        let hasObjectsAmongCRDs: Bool = files.texts.contains { file in
            ("/" + file.path).contains("/crds/")
                && file.lines.contains { $0.hasPrefix("kind:") && !$0.contains("CustomResourceDefinition") }
        }
        if hasObjectsAmongCRDs, try changesObjects(options: ["--include-crds"]) == true {
            add(
                "chart/crds", "the chart has objects in crds/; pass the output of \(source.command) --include-crds", nil
            )
        }
        if source.release == nil, let site = try dependence(on: .release) {
            add("release", "the chart's objects depend on the release's name; state it with --release", site)
        }
        if source.namespace == nil, let site = try dependence(on: .namespace) {
            add("namespace", "the chart's objects depend on the namespace; state it with -n", site)
        }
        return gaps
    }

    /// Helm 3 asks the cluster for its APIs only with `--validate`, which Helm 4 refuses beside `--dry-run`.
    private var remedy: String {
        let isHelm3: Bool = (try? Renderer.run(["helm", "version", "--short"]))?.output.hasPrefix("v3.") == true
        return "pass the output of \(source.command) --dry-run=server\(isHelm3 ? " --validate" : "") instead"
    }

    // MARK: Unknowns

    /// Offline, `lookup` finds nothing. Its stand-in here is `true`, which fails as soon as a template looks into it.
    /// Charts look up Secrets to keep their passwords, so a Secret counts only if it has another effect.
    private func decisiveLookup() throws -> Site? {
        let calls: [Site] = sites(of: "lookup").filter(Self.isCall)
        let others: [Site] = calls.filter { !Self.isOfSecret($0) }
        if let inValues = others.first(where: { !isInChart($0) }) { return inValues }
        var groups: [[Site]] = others.map { [$0] } + (others.count > 1 ? [others] : [])
        if others.count == Self.combinedLookups { groups += [[0, 1], [0, 2], [1, 2]].map { $0.map { others[$0] } } }
        for group in groups where try changesObjects(replacing: group, by: "or true") != false { return group[0] }
        if let first = others.first, !optionalAPIs.isEmpty,
            try changesObjects(replacing: others, by: "or true", options: [Self.option(adding: optionalAPIs)]) != false
        {
            return first
        }
        let secrets: [Site] = secretLookups
        return try !secrets.isEmpty && dependsOnSecrets(secrets) ? secrets[0] : nil
    }

    private var secretLookups: [Site] {
        sites(of: "lookup").filter { Self.isCall($0) && Self.isOfSecret($0) && isInChart($0) }
    }

    private static func isOfSecret(_ site: Site) -> Bool {
        site.file.text[site.range.upperBound...].prefixMatch(of: /\s+"v1"\s+"Secret"/) != nil
    }

    /// Without a lookup, every upgrade replaces the passwords that the chart generates.
    var looksUpSecrets: Bool { !secretLookups.isEmpty }

    /// The Secret that is found has every key that the templates name. Their value is a password, and then each word
    /// with which the templates compare it.
    private func dependsOnSecrets(_ calls: [Site]) throws -> Bool {
        func found(_ data: String, type: String) throws -> Fields? {
            let secret: String = "\"data\" (dict \(data)) \"metadata\" (dict) \"type\" \"\(type)\""
            return try fields(replacing: calls, by: "or (dict \(secret) \"items\" (list (dict \(secret))))")?
                .filter { $0.key.kind != "Secret" }
        }
        let keys: [Substring] = templates.flatMap { template in
            template.text.matches(of: /"([\w.-]{1,40})"|\.data\.(\w+)/).compactMap { $0.1 ?? $0.2 }
        }
        let own: Fields = Self.fields(of: rendered).filter { $0.key.kind != "Secret" }
        return try ([Self.keptPassword] + words(comparedWith: "\"Secret\"").map(\.text)).contains { value in
            let encoded: String = Data(value.utf8).base64EncodedString()
            let data: String = Set(keys).sorted().map { "\"\($0)\" \"\(encoded)\"" }.joined(separator: " ")
            guard let changed = try found(data, type: value) else {
                return try found("", type: value).map { Set($0.keys) != Set(own.keys) } ?? false
            }
            return try differ(own, changed) { [value, encoded].contains(where: $0.contains) }
        }
    }

    private var templates: [SourceFile] { files.texts.filter { ("/" + $0.path).contains("/templates/") } }

    /// The APIs of add-ons that the chart names.
    private var optionalAPIs: [String] {
        guard !sites(of: "APIVersions").isEmpty else { return [] }
        let names: [String] = sites(of: "/v").flatMap { site -> [String] in
            Self.line(of: site).matches(of: /["' ]([a-z0-9.-]+\/v\d\w*(?:\/\w+)?)/).map { String($0.1) }
        }
        return Set(names.filter(ChartTarget.isOptional)).sorted()
    }

    private static func option(adding apis: [String]) -> String { "--api-versions=" + apis.joined(separator: ",") }

    /// Offline, Helm knows no API of an add-on, but all that Kubernetes has ever had.
    private func dependsOnAPIs() throws -> Bool {
        let checks: [Site] = sites(of: "APIVersions.Has")
        let optional: [String] = optionalAPIs
        let checked: [String] = optional.filter { api in checks.contains { Self.line(of: $0).contains(api + "\"") } }
        let singles: [[String]] = checked.count > 1 ? checked.prefix(Self.singleTrials).map { [$0] } : []
        for apis in [optional] + singles where !apis.isEmpty {
            if try changesObjects(options: [Self.option(adding: apis)]) == true { return true }
        }
        let computed: [Site] = checks.filter(isInChart).compactMap { site in
            guard site.file.text[site.range.upperBound...].prefixMatch(of: /\s+\(/) != nil else { return nil }
            let receiver = site.file.text[..<site.range.lowerBound].reversed().prefix {
                $0.isLetter || "$._".contains($0)
            }
            let start: String.Index = site.file.text.index(site.range.lowerBound, offsetBy: -receiver.count)
            return Site(file: site.file, range: start..<site.range.upperBound)
        }
        if !computed.isEmpty, try changesObjects(replacing: computed, by: "or true") == true {
            return true
        }
        let served: [String] = source.target.apis
        let removed: [Site] = checks.filter(isInChart).compactMap { site in
            guard let name = site.file.text[site.range.upperBound...].prefixMatch(of: /\s+"([\w.]+\/v\w+)"/)?.1,
                !served.contains(String(name)), !ChartTarget.isOptional(String(name)), !name.contains(".openshift.")
            else { return nil }
            return Site(file: site.file, range: name.startIndex..<name.endIndex)
        }
        return try !removed.isEmpty && changesObjects(replacing: removed, by: "absent/v1") == true
    }

    /// A comparison through which a guessed name decides the objects. If the name reaches it through a variable or a
    /// helper, the chart is rendered under each name with which it may be compared.
    private func dependence(on name: Name) throws -> Site? {
        if let site = comparison(of: name.rawValue) { return site }
        let neutral: String = "unnamed"
        func text(under value: String) throws -> String? {
            var named: ChartSource = source
            if name == .release { named.release = value } else { named.namespace = value }
            guard case .output(let text) = try named.template(values) else { return nil }
            return text
        }
        let candidates: [ComparedWords.Word] = words(comparedWith: name.rawValue)
        guard !candidates.isEmpty, let base = try text(under: neutral) else { return nil }
        let repeated: String = try text(under: neutral) ?? base
        let decisive: ComparedWords.Word? = try candidates.first { candidate in
            func renamed(_ text: String) -> Fields { Self.fields(of: text.replacing(neutral, with: candidate.text)) }
            guard let named = try text(under: candidate.text) else { return false }
            return try differ(renamed(base), Self.fields(of: named), renamed(repeated))
        }
        return decisive.map { Site(file: $0.file, range: $0.range) }
    }

    private func words(comparedWith unknown: String) -> [ComparedWords.Word] {
        let defaults: [SourceFile] = files.texts.filter { ("/" + $0.path).hasSuffix("/values.yaml") }
        let words = ComparedWords(
            templates: templates, paths: files.paths.filter { !("/" + $0).contains("/templates/") },
            values: values.compactMap(\.source) + defaults)
        return Array(words.words(comparedWith: unknown).prefix(Self.singleTrials))
    }

    /// A template that compares the release's name or namespace with something, or uses it as a key. The usual helper
    /// that shortens names, `contains $name .Release.Name`, is no such template.
    private func comparison(of field: String) -> Site? {
        sites(of: field).first { site in
            let line: Substring = Self.line(of: site)
            let (before, after) = (line[..<site.range.lowerBound], line[site.range.upperBound...])
            guard after.first?.isLetter != true, Self.isInAction(site) else { return false }
            return before.contains(/\b(eq|ne|has)\s+\$?$/)
                || before.contains(/\b(eq|ne|hasPrefix|hasSuffix|regexMatch|index|get|hasKey)\s+[^\s()]+\s+\$?$/)
                || before.contains(/\bcontains\s+"[^"]*"\s+\$?$/)
                || after.prefixMatch(of: /\s*\|\s*(eq|ne|contains|hasPrefix|hasSuffix|regexMatch)\b/) != nil
        }
    }

    // MARK: Templates

    /// The places of a word in the chart and in the values, which `tpl` may take for templates.
    private func sites(of word: String) -> [Site] {
        (files.texts + values.compactMap(\.source)).filter { TextBytes.has(word, in: $0.text) }.flatMap { file in
            file.text.utf8.ranges(of: word.utf8).map { Site(file: file, range: $0) }
        }
    }

    private func isInChart(_ site: Site) -> Bool {
        files.texts.contains { $0.path == site.file.path && $0.text == site.file.text }
    }

    private static func line(of site: Site) -> Substring {
        let text: String = site.file.text
        let start = text[..<site.range.lowerBound].lastIndex(where: \.isNewline).map(text.index(after:))
        return text[(start ?? text.startIndex)...].prefix { !$0.isNewline }
    }

    /// Whether the site is between {{ and }}, outside a comment.
    private static func isInAction(_ site: Site) -> Bool {
        let before: Substring = site.file.text[..<site.range.lowerBound].suffix(2000)
        guard let start = before.ranges(of: "{{").last else { return false }
        let action: Substring = before[start.upperBound...]
        return !action.contains("}}") && !action.drop { "- ".contains($0) }.hasPrefix("/*")
    }

    private static func isCall(_ site: Site) -> Bool {
        let previous: Character = site.file.text[..<site.range.lowerBound].last ?? "x"
        return (previous.isWhitespace || "{(|=".contains(previous))
            && site.file.text[site.range.upperBound...].first?.isWhitespace == true && isInAction(site)
    }

    private func location(of site: Site) -> InputLocation {
        let path: String = isInChart(site) ? "\(source.chart)/\(site.file.path)" : site.file.path
        let line: Int = site.file.text[..<site.range.lowerBound].count(where: \.isNewline) + 1
        return .file(path, line: line, column: Self.line(of: site)[..<site.range.lowerBound].count + 1)
    }

    // MARK: Renderings

    /// Nil if Helm fails.
    private func changesObjects(replacing sites: [Site] = [], by text: String = "", options: [String] = []) throws
        -> Bool?
    {
        guard let changed = try fields(replacing: sites, by: text, options: options) else { return nil }
        return try differ(Self.fields(of: rendered), changed)
    }

    /// Random values and checksums don't count.
    ///
    /// - Parameters:
    ///   - repeated: a second rendering like the first, which reveals the random values. Nil makes one if needed.
    ///   - isExpected: whether a changed value is harmless.
    private func differ(
        _ own: Fields, _ changed: Fields, _ repeated: Fields? = nil, isExpected: (String) -> Bool = { _ in false }
    ) throws -> Bool {
        guard Set(changed.keys) == Set(own.keys) else { return true }
        let differences: [(key: ObjectKey, path: String)] = own.flatMap { key, fields in
            let other: [String: String] = changed[key, default: [:]]
            return Set(fields.keys).union(other.keys).filter { path in
                other[path] != fields[path] && !path.contains("checksum") && !isExpected(other[path] ?? "")
            }.map { (key, $0) }
        }
        guard !differences.isEmpty else { return false }
        guard let again = try repeated ?? fields() else { return true }
        return differences.contains { again[$0.key]?[$0.path] == own[$0.key]?[$0.path] }
    }

    private func fields(replacing sites: [Site] = [], by text: String = "", options: [String] = []) throws -> Fields? {
        var edits: [String: String] = [:]
        for (path, sites) in Dictionary(grouping: sites, by: \.file.path) {
            let original: String = sites[0].file.text
            let starts: [String.Index] = [original.startIndex] + sites.map(\.range.upperBound)
            let ends: [String.Index] = sites.map(\.range.lowerBound) + [original.endIndex]
            edits[path] = zip(starts, ends).map { original[$0..<$1] }.joined(separator: text)
        }
        let copy: String? = edits.isEmpty ? nil : try files.copy(with: edits)
        guard case .output(let output) = try source.template(values, of: copy, options: options) else { return nil }
        return Self.fields(of: output + source.companions.map { "\n---\n\($0.valuesText)" }.joined())
    }

    private static func fields(of text: String) -> Fields {
        let objects = ListedObject.all(in: (try? YAMLReader.documents(of: SourceFile(path: "chart", text: text))) ?? [])
        let use = ObjectUse(objects)
        var fields: Fields = [:]
        func add(_ node: YAMLNode, at path: String, of key: ObjectKey) {
            let children: [(String, YAMLNode)] =
                node.entries?.map { ($0.key, $0.value) } ?? (node.elements ?? []).enumerated().map { ("\($0)", $1) }
            if children.isEmpty, path != "/apiVersion" { fields[key, default: [:]][path] = node.text ?? "" }
            for (name, child) in children { add(child, at: "\(path)/\(name)", of: key) }
        }
        for object in objects where use.mayAffectServers(object.node) { add(object.node, at: "", of: object.key) }
        return fields
    }
}

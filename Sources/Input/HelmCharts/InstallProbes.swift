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

    private let source: ChartSource
    private let files: ChartFiles
    private let values: [Helm.Values]
    private let rendered: String

    /// With more calls of `lookup` than this, each is tried only alone and with all others.
    private static let combinedLookups: Int = 3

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
        if source.release == nil, let site = comparison(of: ".Release.Name") {
            add("release", "the chart's objects depend on the release's name; state it with --release", site)
        }
        if source.namespace == nil, let site = comparison(of: ".Release.Namespace") {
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
    /// Charts look up Secrets to keep their passwords, so a Secret counts only if it adds or removes an object.
    private func decisiveLookup() throws -> Site? {
        let calls: [Site] = sites(of: "lookup").filter(Self.isCall)
        func isOfSecret(_ site: Site) -> Bool {
            site.file.text[site.range.upperBound...].prefixMatch(of: /\s+"v1"\s+"Secret"/) != nil
        }
        let others: [Site] = calls.filter { !isOfSecret($0) }
        if let inValues = others.first(where: { !isInChart($0) }) { return inValues }
        var groups: [[Site]] = others.map { [$0] } + (others.count > 1 ? [others] : [])
        if others.count == Self.combinedLookups { groups += [[0, 1], [0, 2], [1, 2]].map { $0.map { others[$0] } } }
        for group in groups where try changesObjects(replacing: group, by: "or true") != false { return group[0] }
        let secrets: [Site] = calls.filter { isOfSecret($0) && isInChart($0) }
        guard !secrets.isEmpty,
            let found = try fields(replacing: secrets, by: #"or (dict "data" (dict) "metadata" (dict))"#)
        else { return nil }
        let changed: Set<ObjectKey> = Set(found.keys).symmetricDifference(Self.fields(of: rendered).keys)
        return changed.contains { $0.kind != "Secret" } ? secrets[0] : nil
    }

    /// Offline, Helm knows no API of an add-on, but all that Kubernetes has ever had.
    private func dependsOnAPIs() throws -> Bool {
        let checks: [Site] = sites(of: "APIVersions.Has")
        guard !sites(of: "APIVersions").isEmpty else { return false }
        let names: [String] = sites(of: "/v").flatMap { site -> [String] in
            Self.line(of: site).matches(of: /["' ]([a-z0-9.-]+\/v\d\w*(?:\/\w+)?)/).map { String($0.1) }
        }
        let optional: [String] = Set(names.filter(ChartTarget.isOptional)).sorted()
        if !optional.isEmpty, try changesObjects(options: ["--api-versions=" + optional.joined(separator: ",")]) == true
        {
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
        let own: Fields = Self.fields(of: rendered)
        if changed == own { return false }
        // A second rendering reveals the random values.
        guard Set(changed.keys) == Set(own.keys), let again = try fields() else { return true }
        return own.contains { key, fields in
            Set(fields.keys).union(changed[key, default: [:]].keys).contains { path in
                changed[key]?[path] != fields[path] && again[key]?[path] == fields[path]
            }
        }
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

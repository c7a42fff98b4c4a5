package import SavedText
import SystemModel

/// A Helm release as a Flux HelmRelease or an Argo CD Application describes it.
package struct GitOpsRelease: Sendable {
    package let kind: String
    package let name: String
    package let namespace: String?
    private let object: YAMLNode
    /// The input's objects, whose ConfigMaps and Secrets may contain the release's values.
    private let others: [YAMLNode]

    /// Nil for any other object.
    package init?(_ object: YAMLNode, among others: [YAMLNode] = []) {
        let spec = object["spec"]
        let objectName = object["metadata"]?["name"]?.text ?? ""
        self.object = object
        self.others = others
        kind = object["kind"]?.text ?? ""
        switch (kind, object["apiVersion"]?.text ?? "") {
        case ("HelmRelease", let group) where group.contains("fluxcd.io/"):
            let target = spec?["targetNamespace"]?.text
            // Flux's default release name is [TARGET_NAMESPACE-]NAME.
            name = spec?["releaseName"]?.text ?? target.map { "\($0)-\(objectName)" } ?? objectName
            namespace = target ?? object["metadata"]?["namespace"]?.text
        case ("Application", let group) where group.hasPrefix("argoproj.io/"):
            name = Self.sources(of: object).first?["helm"]?["releaseName"]?.text ?? objectName
            namespace = spec?["destination"]?["namespace"]?.text
        default: return nil
        }
    }

    /// An Application's sources, apart from those that only provide files for another.
    private static func sources(of application: YAMLNode) -> [YAMLNode] {
        let all = application["spec"]?["sources"]?.elements ?? [application["spec"]?["source"]].compactMap(\.self)
        return all.filter { $0["chart"] != nil || $0["helm"] != nil || $0["path"] != nil }
    }

    /// The one release among some documents; nil if there is none.
    ///
    /// - Parameter wanted: the name of `--release`, which chooses among several.
    package static func find(in documents: [YAMLNode], beside otherDocuments: [YAMLNode], named wanted: String?)
        throws(ModelError) -> Self?
    {
        let objects = ListedObject.all(in: documents)
        let others = ListedObject.all(in: documents + otherDocuments).map(\.node)
        let all = objects.compactMap { GitOpsRelease($0.node, among: others) }
        if all.isEmpty, let other = objects.first(where: { ["ApplicationSet", "HelmChart"].contains($0.key.kind) }) {
            throw refusal(
                other.node, "\(other.key.kind) is not read", instead: "save its values as a file, and pass that with -f"
            )
        }
        guard all.count > 1 else { return all.first }
        let chosen = all.filter { release in wanted.map { $0 == release.name } ?? release.mentionsServers }
        guard chosen.count == 1 else {
            let names = all.prefix(10).map { YAMLNode.shortened($0.name) }.joined(separator: ", ")
            throw refusal(all[1].object, "several releases (\(names))", instead: "choose one with --release")
        }
        return chosen[0]
    }

    var mentionsServers: Bool { ["redis", "valkey"].contains(where: object.mentions) }

    private static func refusal(_ node: YAMLNode, _ problem: String, instead: String) -> ModelError {
        ModelError([
            Diagnostic(
                at: node.location, problem, "the chart would not be rendered as it is deployed", instead: instead)
        ])
    }

    /// The layers of its values. Later ones win.
    ///
    /// - Parameter chart: the chart's folder, which may have values files.
    package func values(chart: String) throws(ModelError) -> [YAMLNode] {
        let spec = object["spec"]
        let sources = Self.sources(of: object)
        let helm = sources.first?["helm"]
        let unsupported = [
            ("postRenderers", spec?["postRenderers"]), ("fileParameters", helm?["fileParameters"]),
            ("a plugin", sources.first?["plugin"]), ("a second source", sources.dropFirst().first),
            ("kubeVersion", helm?["kubeVersion"]), ("apiVersions", helm?["apiVersions"]),
            ("helm.namespace", helm?["namespace"]), ("commonMetadata", spec?["commonMetadata"]),
        ]
        for case (let name, let node?) in unsupported where !node.isBlank {
            throw Self.refusal(
                node, "\(name) can't be applied",
                instead: "pass the output of helm get manifest or argocd app manifests, without --chart")
        }
        var layers: [YAMLNode] = []
        for file in (helm?["valueFiles"] ?? spec?["chart"]?["spec"]?["valuesFiles"])?.elements ?? [] {
            layers += try values(inFile: file, of: chart)
        }
        let references: [YAMLNode] = spec?["valuesFrom"]?.elements ?? []
        for reference in references where reference["targetPath"] == nil { layers += try values(from: reference) }
        if let inline = spec?["values"] ?? helm?["valuesObject"] ?? helm?["values"] {
            layers += try Self.parsed(inline)
        }
        // In Flux, a reference with a targetPath overrides all other values (fluxcd/pkg, chartutil/values.go).
        for reference in references where reference["targetPath"] != nil { layers += try values(from: reference) }
        for parameter in helm?["parameters"]?.elements ?? [] {
            let value = parameter["value"] ?? parameter
            layers.append(
                try Self.setting(
                    parameter["name"] ?? parameter, to: value, isText: parameter["forceString"]?.text == "true"))
        }
        return layers
    }

    /// `$values/PATH` is in another repository, which is taken to be the current directory.
    private func values(inFile node: YAMLNode, of chart: String) throws(ModelError) -> [YAMLNode] {
        let name = node.text ?? ""
        let path = name.hasPrefix("$") ? String(name.drop { $0 != "/" }.dropFirst()) : "\(chart)/\(name)"
        guard SourceFile.exists(path) else {
            throw Self.refusal(
                node, "the values file \(PrintableText.line(of: path)) is missing",
                instead: "put a copy there, or an empty file if there is none")
        }
        do { return try YAMLReader.documents(of: SourceFile.read(path)) } catch { throw ModelError([error]) }
    }

    /// The values that an entry of Flux's `valuesFrom` takes from a ConfigMap or a Secret.
    private func values(from reference: YAMLNode) throws(ModelError) -> [YAMLNode] {
        let kind = reference["kind"]?.text ?? ""
        let name = reference["name"]?.text ?? ""
        let key = reference["valuesKey"]?.text ?? "values.yaml"
        let sourceObject = others.last { $0["kind"]?.text == kind && $0["metadata"]?["name"]?.text == name }
        let sourceNamespace = sourceObject?["metadata"]?["namespace"]?.text ?? ""
        let referencedValues = sourceObject.flatMap {
            kind == "Secret" ? SecretKeys([$0]).configuration(key, of: name, sourceNamespace) : $0["data"]?[key]
        }
        // The text of a password changes nothing that is simulated.
        if let path = reference["targetPath"], path.text?.lowercased().hasSuffix("password") == true {
            return [try Self.setting(path, to: Fragment.string("placeholder").node(at: path.location), isText: true)]
        }
        guard let referencedValues else {
            throw Self.refusal(
                reference, "the values in \(YAMLNode.shortened("\(kind) \(name)")) are missing",
                instead: "pass the file that has this object too; if it does not exist, one with empty values")
        }
        guard let path = reference["targetPath"] else { return try Self.parsed(referencedValues) }
        // Flux takes a value in quotes for a string.
        guard let quoted = referencedValues.text?.wholeMatch(of: /(["'])(.*)\1/)?.2 else {
            return [try Self.setting(path, to: referencedValues, isText: false)]
        }
        return [try Self.setting(path, to: Fragment.string(String(quoted)).node(at: path.location), isText: true)]
    }

    /// Values may be a mapping, or YAML in a string.
    private static func parsed(_ node: YAMLNode) throws(ModelError) -> [YAMLNode] {
        guard let text = node.text else { return node.isNull ? [] : [node] }
        guard let documents = try? YAMLReader.documents(of: SourceFile(path: "values", text: text)) else {
            throw refusal(node, "values that are not valid YAML", instead: "correct them")
        }
        return documents.map { Fragment($0).node(at: node.location) }
    }

    /// The values of `helm --set PATH=VALUE`.
    private static func setting(_ path: YAMLNode, to value: YAMLNode, isText: Bool) throws(ModelError) -> YAMLNode {
        guard let name = path.text, !name.contains("["), let text = value.text, !text.hasPrefix("{") else {
            throw refusal(path, "a parameter that sets a list, or has no value", instead: "move it into the values")
        }
        // Split at dots, except those that a backslash escapes.
        let keys = name.matches(of: /(?:\\.|[^.\\])+/).map { String($0.output.filter { $0 != "\\" }) }
        let isBooleanNullOrInteger =
            !isText && (["true", "false", "null"].contains(text) || Int(text).map(String.init) == text)
        var values = Fragment.map([])
        values[at: keys] = isBooleanNullOrInteger ? .plain(text) : .string(text)
        return values.node(at: path.location)
    }
}

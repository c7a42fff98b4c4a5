import InputFields
package import SavedText

/// A source of manifests that must be rendered first: a Helm chart, a kustomization, a template.
package struct UnrenderedManifests {
    /// Its display name: `Helm chart kubernetes/redis`.
    package var name: String
    /// A diagnostic that names the command to render it. It is an error if no other file has the servers.
    package var refusal: Diagnostic
    /// It is one file of a chart whose Chart.yaml was not found.
    package var isHelmTemplate: Bool = false

    /// - Parameters:
    ///   - folder: the chart's folder.
    ///   - chart: the contents of Chart.yaml.
    ///   - tree: the manifests' file tree.
    static func chart(in folder: String, _ chart: YAMLNode?, _ tree: FileTree) -> UnrenderedManifests {
        let directory = tree.path(folder)
        let path = ShellArgument.quoted(directory)
        let lacksDependencies =
            chart?["dependencies"]?.elements?.isEmpty == false && !SourceFile.exists(directory + "/charts")
        let buildCommand = lacksDependencies ? "helm dependency build \(path) && " : ""
        return UnrenderedManifests(
            name: "Helm chart \(directory)",
            refusal: Diagnostic(
                at: .start(of: directory + "/Chart.yaml"), "a Helm chart that is not rendered",
                "its templates need its values to become manifests",
                instead: "run \(buildCommand)rehearse --chart \(path) -f VALUES.yaml; for an installed release, "
                    + "helm get manifest RELEASE prints the manifests"))
    }

    static func kustomization(_ build: KustomizeBuild) -> UnrenderedManifests {
        UnrenderedManifests(
            name: "kustomization \(build.folder)", refusal: kustomization(in: build.folder, at: .start(of: build.file)))
    }

    static func kustomization(in folder: String, at location: InputLocation) -> Diagnostic {
        Diagnostic(
            at: location, "a kustomization that is not rendered", "only kustomize can tell which objects it deploys",
            instead: "run kubectl kustomize \(ShellArgument.quoted(folder)) | rehearse -")
    }

    static func template(at location: InputLocation, _ file: String, _ tree: FileTree) -> UnrenderedManifests {
        UnrenderedManifests(
            name: "template \(tree.path(file))",
            refusal: Diagnostic(
                at: location, "a template that is not rendered", "only helm fills in {{ }}",
                instead:
                    "run helm template NAME CHART > \(ShellArgument.quoted(unusedFileName("rendered", tree))), "
                    + "with the "
                    + "directory of its chart as CHART"
            ), isHelmTemplate: true)
    }

    /// A chart whose file is named on the command line or piped in.
    static func chart(named path: String, at location: InputLocation) -> Diagnostic {
        let folder: String = PathText.folder(of: path)
        let target = path == SourceFile.standardInput ? "FOLDER" : ShellArgument.quoted(folder)
        return Diagnostic(
            at: location, "a Helm chart that is not rendered",
            "its templates need its values to become manifests",
            instead: "run rehearse --chart \(target) -f VALUES.yaml")
    }

    /// An OpenShift template, whose parameters are not filled in yet.
    static func openShift(_ template: YAMLNode, at path: String) -> UnrenderedManifests {
        let file = path == SourceFile.standardInput ? "FILE" : ShellArgument.quoted(path)
        return UnrenderedManifests(
            name: "OpenShift template \(path)",
            refusal: Diagnostic(
                at: template.location, "an OpenShift Template that is not processed",
                "its objects are created when its parameters are filled in",
                instead: "run oc process --local -f \(file) -o yaml | rehearse run -, with -p NAME=VALUE for parameters"
            ))
    }

    static func refuseTemplate(_ file: SourceFile) throws(Diagnostic) {
        guard let location = templateAction(in: file) else { return }
        throw Diagnostic(
            at: location, "a template that is not rendered", "only helm fills in {{ }}",
            instead: "run helm template NAME CHART | rehearse run -")
    }

    /// The location of the first `{{` that is followed by Helm syntax on its line; nil if there is none.
    static func templateAction(in file: SourceFile) -> InputLocation? {
        let helmMarkers = [".Values.", ".Release.", ".Chart.", "include \"", "template \""]
        guard TextBytes.has("{{", in: file.text), helmMarkers.contains(where: file.text.contains) else { return nil }
        for (index, line) in file.lines.enumerated() {
            guard let start = line.firstRange(of: "{{"), helmMarkers.contains(where: line[start.upperBound...].contains)
            else {
                continue
            }
            let column = line[..<start.lowerBound].unicodeScalars.count + 1
            return .file(file.path, line: index + 1, column: column)
        }
        return nil
    }

    /// A manifest file name that is not in use yet.
    private static func unusedFileName(_ name: String, _ tree: FileTree) -> String {
        let candidates = [name, "\(name)-rendered"] + (2...9).map { "\(name)-rendered-\($0)" }
        let unusedName = candidates.first { !SourceFile.exists(tree.path($0 + ".yaml")) }
        return tree.path((unusedName ?? name) + ".yaml")
    }
}

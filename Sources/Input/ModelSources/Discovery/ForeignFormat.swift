import FoundationEssentials
package import SavedText

/// A format that describes a deployment, and that only its own tool can turn into manifests.
package enum ForeignFormat {
    private static let fromHelm =
        "pass the chart with --chart PATH -f VALUES.yaml, or the output of helm get manifest RELEASE"
    private static let fromCluster = "run kubectl rehearse -n NAMESPACE on the deployed cluster"

    private static let formats: [(name: String, suffixes: [String], instead: String)] = [
        ("Terraform", [".tf", ".tf.json", ".tfvars", ".tfstate", ".tofu", ".hcl"], fromHelm),
        ("Helmfile", ["helmfile.yaml", "helmfile.yml", ".gotmpl"], "pass the output of helmfile template"),
        ("Jsonnet", [".jsonnet", ".libsonnet"], "pass the output of jsonnet, or the files of tk export"),
        ("CUE", [".cue"], "pass the output of cue export --out yaml"),
        ("Pulumi", ["pulumi.yaml"], fromCluster), ("Bicep", [".bicep"], fromCluster),
        ("Jinja", [".j2", ".jinja", ".jinja2"], "pass the rendered file"),
        ("source code", [".ts", ".js", ".py", ".go"], "pass the manifests that it generates, or \(fromCluster)"),
    ]

    package static func refusal(inFolder path: String) -> Diagnostic? {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.sorted().lazy.compactMap { refusal(of: "\(path)/\($0)") }.first
    }

    /// Nil for any other file.
    ///
    /// - Parameter lines: its text, if it has been read.
    static func refusal(of path: String, lines: [Substring] = []) -> Diagnostic? {
        let hasTerraformBlock = lines.prefix(200).contains { line in
            line.contains("{")
                && ["resource \"", "provider \"", "module \"", "terraform {"].contains(where: line.hasPrefix)
        }
        let terraform = formats[0]
        let bySuffix = formats.first { $0.suffixes.contains(where: path.lowercased().hasSuffix) }
        let format = hasTerraformBlock ? terraform : bySuffix
        return format.map { format in
            Diagnostic(
                at: .start(of: path), "a \(format.name) file", "Rehearse does not read this format",
                instead: format.instead)
        }
    }
}

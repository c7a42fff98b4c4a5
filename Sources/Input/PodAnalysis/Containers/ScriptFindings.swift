import ContainerScripts
import InputFields
import SavedText

extension Finding {
    /// Advice for when the manifests don't show the configuration: ask a server.
    static let askingServers =
        "save the output of CONFIG GET '*' from a server, and pass that file or the servers' redis.conf on the "
        + "command line"
}

extension WrittenFile {
    /// Changes by start scripts that are not modelled, or that would fail in the pod.
    func findings(_ path: String, of object: String) -> [Finding] {
        let path = PrintableText.line(of: path)
        // A line whose first word is unknown could be any directive.
        let unknown = lines.filter { !$0.isKnown }.map(\.text.trimmed)
        let nameless = unknown.first { line in !ShellText.isKnown(line.prefix { $0 != " " }) }
        var unmodelled = unsupportedEdits
        if let nameless { unmodelled.append("it adds \(YAMLNode.shortened(nameless))") }
        let unmodelledFindings = unmodelled.map { command in
            Finding(
                .unmodelledEdit, .warning, object,
                "the start script changes \(path) in a way that is not modelled: \(command)",
                advice: Finding.askingServers)
        }
        let refusedFindings = refused.map { command in
            Finding(
                .readOnlyEdit, .warning, object,
                "the start script can't change \(path), which is mounted read-only from a ConfigMap: \(command)",
                advice: "copy the file to another volume first, change the copy, and start the server with it")
        }
        return unmodelledFindings + refusedFindings
    }
}

import ContainerScripts
import Kubernetes
import Manifests

/// A container whose server is started by the scripts of Bitnami's redis-cluster or valkey-cluster image. The rules
/// were read from those scripts for Redis 7.4 to 8.8 and Valkey 8.0 to 9.0.
struct BitnamiImage {
    let layout: BitnamiLayout
    /// The container's variables, including those that its own script sets.
    let variables: ContainerVariables
    /// The arguments of run.sh, which it passes to the server.
    let arguments: [String]
    /// Whether the image's name contains "bitnami". A renamed image may have been built with its own configuration.
    let isOriginal: Bool
    private let version: String?

    /// Nil for other containers.
    init?(_ container: Container, _ start: ServerStart, _ variables: ContainerVariables) {
        guard start.untracedCommand != nil, start.denied == nil else { return nil }
        let variables = variables.overridden(by: start.assignedVariables)
        let name = container.image.split(separator: "/").last ?? ""
        let isOriginal = container.image.contains("bitnami")
        let layout = BitnamiLayout.allCases.first { layout in
            if start.untracedWords.contains(layout.runScript) { return true }
            // Without a command, the image's default command runs the script.
            return container.command.isEmpty && container.arguments.isEmpty
                && name.hasPrefix("\(layout.rawValue)-cluster")
                && (isOriginal || variables.isSet(layout.variable("NODES")))
        }
        guard let layout else { return nil }
        self.layout = layout
        self.variables = variables
        self.isOriginal = isOriginal
        arguments = Array(start.untracedWords.drop { $0 != layout.runScript }.dropFirst())
        version = ImageVersion(of: container.image).written
    }

    /// The value of a variable, named without its prefix; nil if it is empty or unknown.
    subscript(name: String) -> String? { variables[layout.variable(name)].flatMap { $0.isEmpty ? nil : $0 } }

    /// Whether a variable is set to a value that only the pod knows, also through a file.
    func isUnknown(_ name: String) -> Bool {
        let variable = layout.variable(name)
        return variables.isSet(variable) && variables[variable] == nil || variables.isSet(variable + "_FILE")
    }

    /// Each start announces the pod's address, and updates the peers' addresses in nodes.conf.
    var hasDynamicAddresses: Bool { self["CLUSTER_DYNAMIC_IPS"].map(ImageConventions.isYes) ?? true }

    /// A pod that starts without nodes.conf runs `--cluster create`, which succeeds if all servers are empty.
    var mayCreateCluster: Bool {
        isUnknown("CLUSTER_CREATOR") || self["CLUSTER_CREATOR"].map(ImageConventions.isYes) == true
    }

    /// The names that the script resolves before it starts the server.
    var peerNames: [String] {
        guard hasDynamicAddresses else { return [] }
        return (self["NODES"] ?? "").split { $0.isWhitespace || $0 == "," || $0 == ";" }.map(String.init)
    }

    /// The scripts of early images wrote cluster-enabled into the file, which the chart now does.
    var mayEnableCluster: Bool { version.flatMap { Int($0.prefix { $0 != "." }) }.map { $0 < 7 } ?? false }

    /// Late builds of Redis 7.4 began to pass `*_EXTRA_FLAGS` to the server, so older tags may ignore them.
    var passesExtraFlags: Bool {
        guard let version else { return true }
        let numbers = version.split(separator: ".").compactMap { Int($0) }
        return !numbers.lexicographicallyPrecedes(layout == .redis ? [8] : [8, 1])
    }
}

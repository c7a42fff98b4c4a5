package import SavedText

extension YAMLReader {
    /// The documents of a file that may be a listing of a whole namespace.
    package static func manifests(of file: SourceFile) throws(Diagnostic) -> [YAMLNode] {
        var nodes = 0
        return try manifests(of: file, counting: &nodes)
    }

    /// Reads one of several files, whose values count towards a common limit.
    package static func manifests(of file: SourceFile, counting nodes: inout Int) throws(Diagnostic) -> [YAMLNode] {
        try documents(of: file, counting: &nodes, leavingOut: UnreadFields.of)
    }
}

/// The fields of kubectl listings that are never read. A namespace may have thousands of pods that are not servers, and
/// only their use of worker resources matters.
enum UnreadFields {
    /// Shorter texts are parsed completely.
    private static let minimumBytes = 100_000

    /// Nil for a short text.
    static func of(_ text: String) -> YAMLSkippedKeys? {
        guard text.utf8.count >= minimumBytes else { return nil }
        return YAMLSkippedKeys(
            everywhere: ["metadata": ["managedFields"]], inItems: otherPodFields, ofKind: "Pod",
            without: serverKeywords, text)
    }

    /// A pod that contains one of these may be a server, or manage servers. First letters are left out, so that "edis"
    /// matches both "Redis" and "redis".
    private static let serverKeywords = ["edis", "EDIS", "alkey", "ALKEY", "6379", "luster", "keydb"]

    private static let otherPodFields: [String: Set<String>] = [
        "metadata": ["annotations", "managedFields"],
        "spec": ["securityContext", "imagePullSecrets"],
        "containers": containerFields, "initContainers": containerFields,
        "volumes": ["projected", "configMap", "secret", "downwardAPI"],
        "status": ["podIPs", "hostIPs"],
        "containerStatuses": statusFields, "initContainerStatuses": statusFields,
        "conditions": ["lastProbeTime", "lastTransitionTime", "message", "observedGeneration"],
    ]

    private static let containerFields: Set<String> = [
        "command", "args", "env", "envFrom", "volumeMounts", "volumeDevices", "livenessProbe", "readinessProbe",
        "startupProbe", "lifecycle", "securityContext",
    ]
    private static let statusFields: Set<String> = [
        "containerID", "image", "imageID", "lastState", "state", "volumeMounts", "user",
    ]
}

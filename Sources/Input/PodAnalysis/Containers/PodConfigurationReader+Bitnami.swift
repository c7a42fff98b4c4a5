import ContainerScripts
import InputFields
package import Kubernetes
import Manifests
import ModelSources
import RedisText
import SavedText
package import SystemModel

/// Follows the scripts of Bitnami's cluster images: a file, variables that change it, an included file, and options.
///
/// Later sources win: etc/redis.conf or etc/redis-default.conf, the variables, mounted-etc/overrides.conf, and
/// `REDIS_EXTRA_FLAGS`. A mounted-etc/redis.conf replaces the first three.
extension PodConfigurationReader {
    /// The variables that set simulated directives.
    private static let simulatedVariables = ["AOF_ENABLED", "RDB_POLICY", "RDB_POLICY_DISABLED", "OVERRIDES_FILE"]

    /// Reads everything except the options.
    mutating func readFiles(of image: BitnamiImage) {
        let layout = image.layout
        if isMounted(layout.replacement) {
            _ = readFile(layout.replacement, in: container)
            // Only the variables of cluster mode still apply.
            let settings = ImageConventions.overrides(image.variables)
            return apply(settings.filter { ["tls-cluster", "tls-replication"].contains($0.directive) })
        }
        if let written, !isMounted(layout.configuration) {
            _ = read(written)
        } else if let path = [layout.configuration, layout.defaultConfiguration].first(where: isMounted) {
            _ = readFile(path, in: container)
        } else {
            readBuiltInFile(of: image)
        }
        applyVariables(of: image)
        let overrides = image["OVERRIDES_FILE"] ?? layout.overrides
        if isMounted(overrides) { _ = readFile(overrides, in: container) }
    }

    /// Whether a ConfigMap or a Secret may put a file at a path.
    private func isMounted(_ path: String) -> Bool {
        guard let file = finder.configuration(at: path, in: container, of: set) else { return false }
        // An object that is missing from the manifests may have any key.
        let isObjectInManifests =
            file.isSecret
            ? finder.secrets.keys(of: file.map, set.namespace) != nil : finder.configMap(file.map, set.namespace) != nil
        return file.node != nil || !isObjectInManifests
    }

    /// The image's own file has the server's defaults, apart from these lines.
    private mutating func readBuiltInFile(of image: BitnamiImage) {
        let directory = image.layout.dataDirectory
        let lines = [
            ("cluster-enabled", "yes"), ("dir", directory), ("cluster-config-file", "\(directory)/nodes.conf"),
            ("appendonly", "yes"),
        ]
        for (name, value) in lines { conf.apply(name, value: value, at: location, origin: "Bitnami's image") }
        let isHiddenByVolume = RedisSetFinder.innermostMount(over: image.layout.configuration, in: container) != nil
        // The built-in file may not be the one in use: the image is renamed, a volume hides it, or the user gave one.
        guard !image.isOriginal || isHiddenByVolume || finder.directory.redisConf != nil else { return }
        _ = readFile(image.layout.configuration, in: container)
    }

    private mutating func applyVariables(of image: BitnamiImage) {
        // Without AOF_ENABLED, the image's script sets appendonly to yes, but only if the file already has such a line.
        if image["AOF_ENABLED"] == nil, conf.given.contains(where: { $0.name == "appendonly" }) {
            conf.apply("appendonly", value: "yes", at: location, origin: "Bitnami's image")
        }
        apply(ImageConventions.overrides(image.variables))
        for name in Self.simulatedVariables where image.isUnknown(name) {
            conf.markUnread("the value of \(image.layout.variable(name)) is known only at run time")
        }
    }

    /// The options that run.sh gives the server. They override every file.
    mutating func readOptions(of image: BitnamiImage) {
        addAccessSettings(of: image)
        let flagsVariable = image.layout.variable("EXTRA_FLAGS")
        let flagsFromSecret = finder.hiddenVariables(of: container, set.namespace).reveal("${\(flagsVariable)}")
        if let flags = image["EXTRA_FLAGS"] ?? flagsFromSecret, !flags.isEmpty {
            let entry = finder.node(of: container, in: set)?["env"]?.elements?.last {
                $0["name"]?.text == flagsVariable
            }
            read(
                options: ShellText.split(flags), hasFile: true, at: entry?["value"]?.location ?? location,
                origin: "variable \(flagsVariable)", isHidden: image["EXTRA_FLAGS"] == nil)
            if !image.passesExtraFlags {
                markUnknown(
                    "whether the image passes \(flagsVariable) to the server",
                    "older builds ignore it; it is assumed to apply")
            }
        } else if image.isUnknown("EXTRA_FLAGS") {
            markUnknown("the value of \(flagsVariable)", "its options override the configuration")
        } else if !image.variables.isComplete {
            markUnknown("all variables of the container", "a ConfigMap or Secret in envFrom may set \(flagsVariable)")
        }
        read(options: image.arguments, hasFile: true, at: commandLocation, origin: "the container's command")
    }

    /// The password, the ACL file and the disabled commands, which the scripts take from variables.
    private mutating func addAccessSettings(of image: BitnamiImage) {
        if image["PASSWORD"] != nil || image.isUnknown("PASSWORD") {
            for name in ["requirepass", "masterauth"] {
                conf.settings.add(name, ["$\(image.layout.variable("PASSWORD"))"], at: location)
            }
        }
        if let path = image["ACLFILE"] { conf.settings.add("aclfile", [path], at: location) }
        for command in ShellText.split(image["DISABLE_COMMANDS"] ?? "", at: ", ") {
            conf.settings.add("rename-command", [command, ""], at: location)
        }
    }

    /// Records that part of the configuration is unknown, and warns unless a running server has reported all of it.
    private mutating func markUnknown(_ subject: String, _ why: String) {
        let clause = "the manifests don't show \(subject)"
        conf.markUnread(clause)
        guard !finder.directory.reports.contains(where: \.hasWholeConfig) else { return }
        notes.warn(at: location, clause, why, instead: Finding.askingServers)
    }

    /// Whether the start script writes the peers' current addresses into nodes.conf. Names that a script computes are
    /// usually those of load balancers, which nodes.conf does not contain.
    package var refreshesPeers: Bool {
        guard let bitnami, bitnami.hasDynamicAddresses else { return false }
        return finder.variables(of: container, set.namespace)[bitnami.layout.variable("NODES")] != nil
    }

    /// Nil unless the start script waits for the names of the cluster's pods.
    package func peerLookup(among roster: PodRoster) -> PeerLookup? {
        // The pod names in entries of the form POD.SERVICE, where SERVICE is that of a StatefulSet.
        // A name without a dot, or with another domain, belongs to a Service and always resolves.
        let listedPods = (bitnami?.peerNames ?? []).compactMap { name -> String? in
            let dnsLabels = name.split { $0 == "." || $0 == ":" }.map(String.init)
            return dnsLabels.count > 1 && roster.sets.contains { $0.serviceName == dnsLabels[1] } ? dnsLabels[0] : nil
        }
        let allPods = finder.manifests.objects.statefulSets.filter { $0.namespace == roster.namespace }
            .flatMap { set in (0..<set.replicas).map { set.podName(ordinal: $0) } }
        guard allPods.contains(where: Set(listedPods).contains) else { return nil }
        return PeerLookup(
            unlistedPods: Set(allPods).subtracting(listedPods),
            needsReadiness: publishesUnreadyPods(service: set.serviceName) == false)
    }
}

import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// Classifies the changed fields whose effect depends on their values. The table in `FieldRule` says which function
/// judges which field. `old` and `new` are the two versions of the cluster; `field.new` is nil for a removed field.
///
/// `.simulated` means that the model covers the change. The text of any other class is the reason shown to the user.
extension VersionPair {
    /// Substrings that mark a label or annotation on which a controller or a webhook acts.
    private static let activeLabels: [String] = [
        "istio", "linkerd", "hashicorp.com", "kuma.io", "dapr.io", "cni.", "cilium.io", "-bandwidth", "apparmor",
        "inject", "reloader.", "helm.sh/hook", "sync-options", "fluxcd.io/force", "load-balancer", "loadbalancer",
        "metallb", "external-dns", "pod-security.kubernetes.io/enforce", "node-selector", "opstreelabs.in",
    ]

    func judgeLabel(_ field: FieldDifference) -> FieldClass {
        let name = field.path.parts.last?.lowercased() ?? ""
        let isOffInBothVersions = [field.old, field.new].allSatisfy { ["false", "disabled", nil].contains($0?.text) }
        // Without its opt-out, a pod gets any proxy that its namespace asks for.
        let removesOptOut = name.contains("inject") && field.new == nil
        return Self.activeLabels.contains(where: name.contains) && (!isOffInBothVersions || removesOptOut)
            ? .notUnderstood("a controller or a webhook acts on it")
            : .harmless("it matters only to selectors, which are checked")
    }

    func judgeRetention(_ field: FieldDifference) -> FieldClass {
        // redis-operator's keepAfterDelete is false by default, whereas the policies default to Retain.
        let stopsKeeping = field.old?.text == "true" && field.new?.text != "true"
        return stopsKeeping || ["Delete", "Recycle", "false"].contains(field.new?.text)
            ? .notUnderstood("it lets Kubernetes delete the servers' data") : .harmless("it deletes no data")
    }

    /// An object such as a Namespace or a claim is added or deleted as a whole.
    func judgeExistence(_ field: FieldDifference) -> FieldClass {
        let key = field.object.key
        let podsStopUsingIt = old.uses(key) && !new.uses(key)
        guard field.new == nil, key.isState, !podsStopUsingIt else { return .simulated }
        // If the claim templates change, the rule for the templates judges the volumes.
        let oldTemplates = old.deployment.roster.sets.map(\.volumeClaimTemplates)
        let newTemplates = new.deployment.roster.sets.map(\.volumeClaimTemplates)
        if key.kind != "Namespace", oldTemplates != newTemplates { return .simulated }
        return .notUnderstood("a deployment that prunes objects deletes it, and with it the servers' data")
    }

    func judgeClaimSize(_ field: FieldDifference) -> FieldClass {
        let name =
            field.object.new?.at("spec.storageClassName")?.text
            ?? new.deployment.objects.storageClasses.first(where: \.isDefault)?.name
        let storageClass = new.all[ObjectKey("StorageClass", nil, name ?? "")]?.node
        return storageClass?["allowVolumeExpansion"]?.text == "true"
            ? .harmless("its storage class can expand it")
            : .notUnderstood("the input does not show that its storage class can expand it")
    }

    func judgeVolume(_ field: FieldDifference) -> FieldClass {
        // The keys below `volumes`, of which the first is the volume's type or `name`.
        let keys = field.path.keys.dropFirst(WorkloadPath.podSpec.count + 1)
        let modelledKeys = [
            "name", "configMap", "secret", "projected", "downwardAPI", "emptyDir", "hostPath", "persistentVolumeClaim",
        ]
        if keys.last == "sizeLimit", let limit = field.new?.amount, limit < (field.old?.amount ?? .infinity) {
            return .notUnderstood("the kubelet evicts a pod whose files exceed it")
        }
        return modelledKeys.contains(keys.first ?? "name") || field.new == nil
            ? .simulated : .notUnderstood("the volume may be missing, or have other files")
    }

    /// Judges a change of the service account or service links, which matters only if a script may use them.
    func judgeAPIAccess() -> FieldClass {
        let sources = new.pods + new.loaded.editable.configMaps.compactMap { $0["data"] }
        let usesAPI = ["kubectl ", "/serviceaccount", "_SERVICE_HOST"].contains { word in
            sources.contains { $0.mentions(word) }
        }
        return usesAPI
            ? .notUnderstood("the pods' scripts may depend on it") : .harmless("the pods don't call Kubernetes")
    }

    func judgePullPolicy(_ field: FieldDifference) -> FieldClass {
        field.new?.text == "Never" ? .notUnderstood("a worker may lack the image") : .simulated
    }

    func judgePullSecret(_ field: FieldDifference) -> FieldClass {
        let keepsImages = old.deployment.containers.map(\.image) == new.deployment.containers.map(\.image)
        return field.new == nil && keepsImages && !new.deployment.containers.allSatisfy(\.hasOfficialImage)
            ? .notUnderstood("the workers may need it to pull the image")
            : .harmless("the images are assumed to be available")
    }

    /// Judges a change of `runAsUser`, which matters if the new user is not root and the files outlive the pod. The
    /// kubelet makes files on a disk writable for `fsGroup`, but not those on NFS or in a hostPath.
    func judgeFileOwner() -> FieldClass {
        func setting(_ name: String, _ version: ServerObjects) -> [String?] {
            if let resource = version.resource { return [resource.at("spec.podSecurityContext.\(name)")?.text] }
            return zip(version.workloads, version.pods).map { workload, pod in
                (workload.server?.at("securityContext.\(name)") ?? pod.at("securityContext.\(name)"))?.text
            }
        }
        let users = setting("runAsUser", new)
        guard users != setting("runAsUser", old), users.contains(where: { $0 != "0" }),
            old.deployment.files.contains(where: { $0.identity >= .worker })
        else { return .simulated }
        let isOnDisks = !new.deployment.dataOnNFS && new.deployment.files.allSatisfy { $0.dataset != .worker }
        let changesOwner = new.pods.contains { $0["initContainers"]?.mentions("chown") == true }
        let kubeletGrantsAccess = isOnDisks && !setting("fsGroup", new).contains(nil)
        return changesOwner || kubeletGrantsAccess
            ? .simulated : .notUnderstood("another user may be unable to write the existing files")
    }

    func judgeSidecarProbe(_ field: FieldDifference) -> FieldClass {
        guard let value = field.new, field.path.keys.last == "port" || field.path.keys.contains("exec") else {
            return .harmless("it only tunes the probe of a sidecar")
        }
        let ports = new.pods.flatMap { $0.list("containers") }.flatMap { $0["ports"]?.texts ?? [] }
        return ports.contains(value.text ?? "")
            ? .harmless("the pod declares that port")
            : .notUnderstood("a pod is not Ready while a probe of its sidecar fails")
    }

    // MARK: Scripts and variables

    /// Scripts are traced when a model is read, so a changed one usually counts as simulated. The exceptions are a
    /// script that could not be traced, and new commands that may remove data.
    func judgeScript(_ field: FieldDifference) -> FieldClass {
        func lines(_ node: YAMLNode?) -> [Substring] {
            (node?.texts ?? []).joined(separator: " ").split(whereSeparator: \.isNewline).map {
                $0.drop(while: \.isWhitespace)
            }
        }
        func onlyWaitsOrLogs(_ line: Substring) -> Bool {
            let isSimple = !line.contains { ">|;&`(".contains($0) }
            return line.hasPrefix("#") || isSimple && (line.hasPrefix("sleep ") || line.hasPrefix("echo "))
        }
        let oldActions = lines(field.old).filter { !onlyWaitsOrLogs($0) }
        let newActions = lines(field.new).filter { !onlyWaitsOrLogs($0) }
        guard oldActions != newActions else { return .simulated }
        // A line such as `rename-command FLUSHALL ""` names a command without running it.
        let added = Set(newActions).subtracting(oldActions).filter { !$0.contains("rename-command") }
        let words: [Substring] = added.joined(separator: " ").lowercased().split {
            $0.isWhitespace || ";&|()".contains($0)
        }
        func isUsed(_ command: String) -> Bool { words.contains { $0 == command || $0.hasSuffix("/bin/\(command)") } }
        if let command = ["rm", "mv", "dd", "truncate", "-delete", "flushall", "flushdb"].first(where: isUsed) {
            return .notUnderstood("a new line has \(command), which may remove the servers' data")
        }
        // Look for a part of this script that is untraced in both versions. A new one is reported separately.
        let prefixes = unreadIDPrefixes(of: field)
        let oldClauses = old.loaded.model.evidence.unread.map(\.clause)
        let untraced = new.loaded.model.evidence.unread.first {
            prefixes.contains(where: $0.id.hasPrefix) && oldClauses.contains($0.clause)
        }
        return untraced.map { .notUnderstood($0.clause) } ?? .simulated
    }

    /// How the IDs of the `UnreadItem`s begin that can come from this field.
    private func unreadIDPrefixes(of field: FieldDifference) -> [String] {
        let keys = field.path.keys
        if let container = field.container, !isOfServer(field) { return ["sidecar/\(container)", "init/\(container)"] }
        if keys.contains("lifecycle") { return ["hook/"] }
        if keys.contains(where: { $0.hasSuffix("Probe") }) { return keys.contains("exec") ? ["probe/"] : [] }
        // A script outside the containers is in a ConfigMap, and any of the three may run it.
        return field.container == nil ? ["script/", "hook/", "probe/"] : ["script/"]
    }

    /// The variables of Bitnami's images that the readers follow, or that only tune threads and the first start.
    private static let imageVariables: [String] = [
        "NODES", "AOF_ENABLED", "RDB_POLICY", "OVERRIDES_FILE", "EXTRA_FLAGS", "PORT", "TLS_", "DISABLE_COMMANDS",
        "ACLFILE", "PASSWORD", "IO_THREADS", "DNS_RETRIES", "CLUSTER_CREATOR", "CLUSTER_REPLICAS", "CLUSTER_DNS_",
        "CLUSTER_SLEEP_",
    ]

    func judgeVariable(_ field: FieldDifference) -> FieldClass {
        let name = field.path.item(of: "env") ?? field.path.parts.last ?? ""
        if name == "PATH" || name.hasPrefix("LD_") { return .notUnderstood("it changes which code the container runs") }
        guard !new.deployment.containers.allSatisfy(\.hasOfficialImage) else { return .simulated }
        // The image's own scripts may read it.
        if name.contains("PASS"), new.configuration?.logins.hasPassword != true {
            // An added variable differs in both its `name` and its `value` field, and each is judged separately.
            let allowsNoPassword = name == "ALLOW_EMPTY_PASSWORD" && ["yes", name].contains(field.new?.text)
            return allowsNoPassword ? .simulated : .passwordChange
        }
        guard name.hasPrefix("REDIS_") || name.hasPrefix("VALKEY_") else { return .simulated }
        let nameWithoutPrefix = String(name.drop { $0 != "_" }.dropFirst())
        return Self.imageVariables.contains(where: nameWithoutPrefix.hasPrefix)
            ? .simulated : .notUnderstood("the image's scripts may read it")
    }

    // MARK: ConfigMaps and Secrets

    /// The directives of a configuration file are classified one by one.
    func judgeConfigMap(_ field: FieldDifference) -> FieldClass {
        guard field.path.parts.count == 2, let key = field.path.parts.last else { return .simulated }
        if key.hasSuffix(".conf") || key.hasSuffix(".acl") { return .simulated }
        if [field.old, field.new].allSatisfy({ $0?.mentions("-----BEGIN") == true }) { return .tlsChange }
        // An upper-case key is taken to be an environment variable, and any other a script.
        return key == key.uppercased() ? judgeVariable(field) : judgeScript(field)
    }

    func judgeSecret(_ field: FieldDifference) -> FieldClass {
        guard field.path.parts.count == 2, let key = field.path.parts.last else {
            // Until now, something else has provided the Secret.
            return field.object.old == nil && old.uses(field.object.key) ? .passwordChange : .simulated
        }
        let before = field.object.old?.secretValues[key]
        let after = field.object.new?.secretValues[key]
        guard before != after else { return .harmless("the value stays") }
        guard let before, let after, !key.hasSuffix(".conf"), !key.hasSuffix(".acl") else { return .simulated }
        if generated.isSuperset(of: [before, after]) {
            return .harmless("the chart generates it, and keeps it in an upgrade")
        }
        let references = new.references.filter { $0.object == field.object.key }
        guard references.contains(where: { $0.key == nil || $0.key == key }) else {
            return .harmless("the servers don't use this key")
        }
        return [".crt", ".key", ".pem"].contains(where: key.hasSuffix) ? .tlsChange : .passwordChange
    }
}

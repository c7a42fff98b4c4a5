import ContainerScripts
package import InputFields
import Kubernetes
import Manifests
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// The one place that decides whether the pods of a workload get as far as a running server: they are admitted, the
/// kubelet creates their containers, their scripts succeed, and the server can write its files.
package struct ServerStartup {
    package private(set) var notes = Notes()
    private let pods: PodConfigurationReader
    /// The commands of the init containers and of the start script.
    private var commands: [ShellRun.Command] = []

    /// Parts of the names of drivers whose new volumes only root may write.
    private static let diskDrivers = ["ebs", "pd.csi", "gce-pd", "disk", "rbd", "cinder", "longhorn", "vsphere"]
    private static let writeAdvice = "use a path on a writable volume, such as the data volume or an emptyDir"

    package init(_ pods: PodConfigurationReader, isOnOpenShift: Bool) {
        self.pods = pods
        guard pods.set.replicas > 0, let pod = pods.finder.podSpec(of: pods.set) else { return }
        func rights(_ containers: [Container], _ key: String) -> [ContainerRights] {
            zip(containers, pod[key]?.elements ?? []).map {
                ContainerRights(container: $0, node: $1, pod: pod, isOnOpenShift: isOnOpenShift)
            }
        }
        let spec = pods.set.template.spec
        let initContainers = rights(spec.initContainers, "initContainers")
        let mainContainers = rights(spec.containers, "containers")
        if !isOnOpenShift { checkAdmission(of: initContainers + mainContainers) }
        // Init containers come first: the server's checks search their `commands` for mkdir, chown and the like.
        for container in initContainers { checkScript(container) }
        for containerRights in mainContainers {
            if containerRights.container.name == pods.container.name {
                checkServerContainer(containerRights)
            } else {
                // Without its sidecar, a pod is never Ready.
                report(containerRights.creation.withoutCertainty, at: containerRights.node.location)
            }
        }
    }

    /// Only the first failure is reported, because nothing runs after it.
    private mutating func report(
        _ result: AccessResult, id: String = "start", rule: Rule = .failedStart, at location: InputLocation
    ) {
        guard notes.findings.isEmpty else { return }
        switch result {
        case .works: break
        case .unknown(let reason):
            notes.doubt(
                id, "it may be that no server starts: \(reason)", of: pods.set.reference, at: location,
                settledBy: .readyPods)
        case .fails(let reason, let advice):
            let sentence = "\(PrintableText.line(of: reason)): no server ever starts"
            notes.findings.append(
                Finding(rule, .problem, pods.set.reference, sentence, advice: advice, causing: .noStart))
        }
    }

    // MARK: Containers

    /// Checks the Pod Security level. A violation is not certain, because a webhook may add the missing fields, or the
    /// namespace may be exempt.
    private mutating func checkAdmission(of containers: [ContainerRights]) {
        let namespace = pods.finder.manifests.objects.namespaces.first { $0.name == pods.set.namespace }
        guard namespace?.labels["pod-security.kubernetes.io/enforce"] == "restricted", pods.operatorKind == nil,
            let field = containers.compactMap(\.missingRestriction).first
        else { return }
        report(.unknown("the namespace's Pod Security level requires \(field)"), at: pods.location)
    }

    /// Reports whether the container is created and its script succeeds, and adds the script's commands to `commands`.
    @discardableResult
    private mutating func checkScript(_ rights: ContainerRights) -> ScriptOutcome {
        let container = rights.container
        let finder = pods.finder
        let set = pods.set
        report(rights.creation, at: rights.node.location)
        let outcome = ScriptOutcome(
            of: container, variables: finder.startVariables(of: container, in: set),
            script: { finder.script(at: $0, in: container, of: set) }, obstacle: rights.obstacle)
        commands += outcome.commands
        if let fatal = outcome.fatal {
            let result = AccessResult.fails(
                "the container \(YAMLNode.shortened(container.name)) exits, because \(fatal.clause)",
                advice: fatal.path == nil
                    ? "run the script with sh, or give its volume defaultMode: 0755"
                    : "remove the command that fails, or let it write to a writable volume, such as an emptyDir")
            report(fatal.isCertain ? result : result.withoutCertainty, rule: .failedScript, at: rights.node.location)
        }
        // The exit may depend on files of an earlier start, so Ready pods don't rule it out.
        if let name = outcome.neededVariable {
            notes.doubt(
                UnreadItem.RestartRisk.unsetVariable.rawValue,
                "the container \(YAMLNode.shortened(container.name)) may never start again: its script exits if "
                    + "\(YAMLNode.shortened(name)) is not set, and the manifests don't set it",
                of: pods.set.reference, at: rights.node.location, affecting: .restarts)
        }
        if let action = outcome.joinThatFailsAtRestart {
            notes.doubt(
                UnreadItem.RestartRisk.repeatedJoin.rawValue,
                "the container \(YAMLNode.shortened(container.name)) may never start again: its script has set -e, and "
                    + "--cluster \(action) fails if the server is in a cluster already",
                of: pods.set.reference, at: rights.node.location, affecting: .restarts)
        }
        for refusal in outcome.refusals where isConfiguration(refusal.path, in: container) {
            report(.unknown(refusal.clause), at: rights.node.location)
        }
        return outcome
    }

    /// Whether `path` is, or contains, a configuration or ACL file that the scripts write. The configuration was read
    /// on the assumption that such writes succeed.
    private func isConfiguration(_ path: String?, in container: Container) -> Bool {
        guard let path, pods.finder.script(at: path, in: container, of: pods.set) == nil else { return false }
        if pods.includesFiles, path.hasSuffix(".conf") { return true }
        let target = RedisSetFinder.identity(of: path, in: container).split(separator: "/")
        return [pods.start.file, pods.conf.settings["aclfile"]?.value].compactMap(\.self).contains { file in
            pods.start.writtenFile(file) != nil
                && RedisSetFinder.identity(of: file, in: pods.container).split(separator: "/").starts(with: target)
        }
    }

    private mutating func checkServerContainer(_ initialRights: ContainerRights) {
        var serverRights = initialRights
        let usesEntrypoint = pods.hasOfficialImage && pods.container.command.isEmpty && !pods.start.hasShell
        serverRights.hasLeftRoot = checkScript(initialRights).switchesUser || usesEntrypoint
        if serverRights.hasLeftRoot, initialRights.isRoot == true,
            let droppedCapability = ["SETUID", "SETGID"].first(where: serverRights.drops)
        {
            report(
                .unknown("it starts as root, and can't switch users without \(droppedCapability)"),
                at: initialRights.node.location)
        }
        let paths = ServerPaths(of: pods.container, pods.set, pods.conf.conf)
        if paths.identityMount == nil { checkOperatorsFolder(of: paths.identity, initialRights) }
        checkWrittenFiles(paths, serverRights)
        checkReadFiles(serverRights)
        if let mount = paths.identityMount { checkOwner(of: mount, initialRights) }
    }

    // MARK: The server's files

    private mutating func checkWrittenFiles(_ paths: ServerPaths, _ server: ContainerRights) {
        let conf = pods.conf.conf
        var files = [
            (directive: "cluster-config-file", path: paths.identity, isAbsolute: conf.clusterConfigFile.hasPrefix("/"))
        ]
        files.append(("dir", paths.dataset + (conf.appendOnly ? "/appendonlydir" : "/dump.rdb"), false))
        for name in ["logfile", "unixsocket"] {
            guard let path = pods.conf.settings[name]?.arguments.first, !path.hasPrefix("$") else { continue }
            files.append((name, PathText.joined(paths.dataset, path), path.hasPrefix("/")))
        }
        for (name, path, isAbsolute) in files where isAbsolute || paths.knowsDirectory {
            let id = "directive/\(name)"
            let location = pods.conf.settings[name]?.location ?? pods.commandLocation
            if let obstacle = server.obstacle(to: .file(path)) {
                let result = AccessResult.fails(
                    "the server can't write the path of \(name) (\(obstacle.clause))",
                    advice: "for \(name), \(Self.writeAdvice)")
                // Without an AOF, the server starts, and fails at its first snapshot or full resync.
                let isCertain = obstacle.isCertain && pods.showsAllSettings && (name != "dir" || conf.appendOnly)
                report(isCertain ? result : result.withoutCertainty, id: id, at: location)
            } else if mayLackDirectory(of: path, server) {
                report(.unknown("nothing creates the directory for \(name)"), id: id, at: location)
            }
        }
    }

    private func mayLackDirectory(of path: String, _ server: ContainerRights) -> Bool {
        let directory = PathText.joined(path, "..")
        guard pods.hasOfficialImage, pods.operatorKind == nil, pods.start.untracedCommand == nil,
            ShellText.isKnown(directory),
            !server.has(directory: directory), !["/dev", "/proc"].contains(where: path.isPath)
        else { return false }
        // An init container may mount the volume at another path.
        let name = directory.split(separator: "/").last ?? ""
        return !commands.contains { command in
            ["mkdir", "install", "ln"].contains(command.name)
                && command.words.contains { $0.contains(name) || !ShellText.isKnown($0) }
        }
    }

    /// Reports certificates and modules that neither the image nor a volume provides.
    private mutating func checkReadFiles(_ server: ContainerRights) {
        guard pods.hasOfficialImage, pods.operatorKind == nil else { return }
        let directoriesInImage = ["/data", "/etc/ssl", "/usr/local/lib/redis"]
        let mayAddDirectories: Bool = commands.contains { command in
            ["mv", "tar", "unzip", "apt", "apt-get", "apk"].contains(command.name)
                || (command.name == "cp" && command.words.contains { $0.hasPrefix("-") })
        }
        let certificates = pods.access.tlsPort == nil ? [] : ["tls-cert-file", "tls-key-file", "tls-ca-cert-file"]
        for name in certificates + ["loadmodule"] {
            guard let line = pods.conf.settings[name], let path = line.arguments.first, path.hasPrefix("/"),
                !directoriesInImage.contains(where: path.isPath),
                RedisSetFinder.innermostMount(over: path, in: pods.container) == nil,
                !pods.start.hasShell || (mayLackDirectory(of: path, server) && !mayAddDirectories)
            else { continue }
            report(.unknown("no volume provides the path of \(name)"), id: "directive/\(name)", at: line.location)
        }
    }

    /// redis-operator keeps nodes.conf in /node-conf, and mounts a volume there only with `nodeConfVolume`. Its own
    /// image has had that folder since September 2023, for user 1000 and group 0.
    private mutating func checkOperatorsFolder(of path: String, _ container: ContainerRights) {
        guard pods.operatorKind == .redisCluster, path.isPath(within: "/node-conf") else { return }
        func refusal(_ reason: String) -> AccessResult {
            .fails(
                "the server can't write nodes.conf, because \(reason)",
                advice:
                    "set storage.nodeConfVolume: true, with a nodeConfVolumeClaimTemplate and "
                    + "podSecurityContext.fsGroup"
            )
        }
        let image: String = pods.container.image
        let user: String = container.setting("runAsUser") ?? "1000"
        let lacksFolder: AccessResult = refusal("the image has no /node-conf and storage.nodeConfVolume is off")
        if pods.hasOfficialImage || (user != "0" && image.hasSuffix(":v7.0.12")) {
            report(lacksFolder, at: pods.location)
        } else if user != "0", [":v7.0.11", ":v6.2.13"].contains(where: image.hasSuffix) {
            // These tags may have been built before or after the image began to use the folder.
            report(lacksFolder.withoutCertainty, at: pods.location)
        } else if !["0", "1000"].contains(user), container.setting("runAsGroup") ?? "0" != "0" {
            let result: AccessResult = refusal("/node-conf belongs to user 1000 and storage.nodeConfVolume is off")
            report(result.withoutCertainty, at: pods.location)
        }
    }

    /// A server that is not root can't write to a new disk or host directory, unless fsGroup, OpenShift or a script
    /// changes its permissions. The kubelet applies no fsGroup to a hostPath.
    private mutating func checkOwner(of mount: VolumeMount, _ container: ContainerRights) {
        guard container.isRoot == false, !container.isOnOpenShift,
            !commands.contains(where: { ["chown", "chmod"].contains($0.name) })
        else { return }
        let location: InputLocation = container.node.location
        let volume = container.pod["volumes"]?.elements?.first { $0["name"]?.text == mount.volume }
        if volume?["hostPath"]?["type"]?.text == "DirectoryOrCreate" {
            return report(.unknown("only root may write nodes.conf in a new hostPath directory"), at: location)
        }
        let lookup = VolumeLookup(set: pods.set, objects: pods.finder.manifests.objects)
        guard container.setting("fsGroup") == nil, let storage = lookup.storageClass(mount.volume),
            // Keep "openebs" from matching "ebs".
            Self.diskDrivers.contains(where: storage.provisioner.replacing("openebs", with: "").contains)
        else { return }
        let user: String = container.setting("runAsUser") == nil ? "a user other than root" : "runAsUser"
        report(.unknown("a new disk belongs to root, and the pod has \(user) without fsGroup"), at: location)
    }
}

import ContainerScripts
package import Kubernetes
package import Manifests
package import ModelSources
package import SavedText

/// Finds, among a cluster's objects, the StatefulSets that run Redis and the redis.conf that each reads.
package struct RedisSetFinder {
    let manifests: ManifestSet
    let directory: ModelDirectory
    let log: DiagnosticLog
    let secrets: SecretKeys

    package init(manifests: ManifestSet, directory: ModelDirectory, log: DiagnosticLog) {
        self.manifests = manifests
        self.directory = directory
        self.log = log
        secrets = SecretKeys(directory.manifests)
    }

    /// The StatefulSets named in environment.yaml, or those that look most like Redis: one, or several that are one
    /// cluster. None, with an error logged, if that can't be determined.
    package func statefulSets(named names: [(name: String, location: InputLocation)]) -> [StatefulSet] {
        if let first = names.first { return statefulSets(listed: names, at: first.location) }
        let all = manifests.objects.statefulSets
        // Deployments that run the servers have been converted to StatefulSets (`adoptServerWorkloads`), and take
        // precedence.
        let convertedDeployments = all.filter { $0.controller == .deployment }
        var sets = convertedDeployments.isEmpty ? all : convertedDeployments
        let nonClusterSets = setsOutsideCluster(among: sets)
        sets.removeAll(where: nonClusterSets.contains)
        if !nonClusterSets.isEmpty, !sets.contains(where: Self.runsRedis) {
            log.add(refusal(of: nonClusterSets.compactMap(source(of:))))
            return []
        }
        let scored = sets.map { (set: $0, matchScore: matchScore($0)) }
        let bestScore = scored.map(\.matchScore).max() ?? 0
        let candidates = scored.filter { $0.matchScore == bestScore }.map(\.set)
        if !sets.contains(where: Self.runsRedis), MissingServers(finder: self).logExplanation() { return [] }
        if let first = candidates.first, bestScore > 0 || sets.count == 1 {
            let family = family(of: first)?.sets ?? [first]
            if candidates.allSatisfy(family.contains) { return family }
        }
        let names = (bestScore > 0 ? candidates : sets).map(displayName).joined(separator: ", ")
        log.error(
            at: .start(of: directory.manifestRoot), "it is unclear which \([sets[0]].kind) runs Redis",
            "it could be any of \(names)",
            instead: "add --set environment.redis.statefulSet=NAME, or write redis: {statefulSet: NAME} under spec in "
                + "environment.yaml; use [NAME, NAME] if several form one cluster")
        return []
    }

    /// If several StatefulSets run Redis, returns those whose servers are not in cluster mode. A single StatefulSet is
    /// checked when it is read.
    private func setsOutsideCluster(among sets: [StatefulSet]) -> [StatefulSet] {
        let servers = sets.filter(Self.runsRedis)
        // More StatefulSets than this are assumed to be an operator's shards.
        guard (2...50).contains(servers.count) else { return [] }
        return servers.filter { set in
            let relatedSets = family(of: set)?.sets ?? [set]
            let podCount = relatedSets.reduce(0) { $0 + $1.replicas }
            return isOutsideCluster(set, among: podCount)
        }
    }

    /// The StatefulSets that form one cluster with this one, and the evidence; nil if there are none.
    package func family(of set: StatefulSet) -> (sets: [StatefulSet], tie: String)? {
        StatefulSetGroup(manifests: manifests).members(
            of: set, among: manifests.objects.statefulSets.filter { matchScore($0) > 0 })
    }

    private func statefulSets(listed names: [(name: String, location: InputLocation)], at location: InputLocation)
        -> [StatefulSet]
    {
        let sets = names.compactMap { statefulSet(named: $0.name, at: $0.location) }
        guard sets.count == names.count else { return [] }
        for (index, set) in sets.enumerated().dropFirst() {
            if sets[..<index].contains(set) {
                log.error(
                    at: names[index].location, "\([set].displayName) twice", "its pods can be counted only once",
                    instead: "list it once")
            } else if set.namespace != sets[0].namespace {
                log.error(
                    at: names[index].location, "\([set].displayName) in namespace \(set.namespace)",
                    "\(sets[0].name) is in \(sets[0].namespace), and a cluster must be in a single namespace",
                    instead: "list StatefulSets from one namespace")
            }
        }
        return sets
    }

    /// Finds a StatefulSet by NAME or NAMESPACE/NAME. Nil, with an error logged, unless exactly one matches.
    private func statefulSet(named name: String, at location: InputLocation) -> StatefulSet? {
        let sets = manifests.objects.statefulSets
        let matches = sets.filter { $0.name == name || "\($0.namespace)/\($0.name)" == name }
        if matches.count > 1 {
            log.error(
                at: location, "\(matches.count) StatefulSets \(YAMLNode.shortened(name))",
                "they are in different namespaces",
                instead: "write one of \(matches.map(displayName).joined(separator: ", "))")
            return nil
        }
        if let set = matches.first { return set }
        if sets.isEmpty, MissingServers(finder: self).logExplanation() { return nil }
        log.error(
            at: location, "no StatefulSet \(YAMLNode.shortened(name))", "kubernetes/ doesn't describe it",
            instead: Suggestion.sentence(for: name, among: sets.map(displayName), noun: "StatefulSet"))
        return nil
    }

    /// The shortest name that identifies the StatefulSet.
    private func displayName(_ set: StatefulSet) -> String {
        let hasUniqueName = manifests.objects.statefulSets.count { $0.name == set.name } == 1
        return hasUniqueName ? set.name : "\(set.namespace)/\(set.name)"
    }

    /// Whether a container's command, image or port is that of a server. A custom image may hide one. `matchScore`
    /// ranks the candidates, and also counts the bus port and a mounted `.conf` file.
    package static func runsRedis(_ set: StatefulSet) -> Bool {
        set.template.spec.containers.contains { container in
            let image = container.image.split(separator: "/").last ?? ""
            return container.words.contains(where: ServerStart.isServer)
                || (["redis", "valkey"].contains(where: image.hasPrefix) && !image.contains("exporter"))
                || container.ports.contains { $0.containerPort == 6379 }
        }
    }

    /// Whether the container that looks most like a server runs Sentinel.
    package static func runsSentinel(_ set: StatefulSet) -> Bool {
        let words: [Substring] = (container(of: set)?.words ?? []).flatMap { $0.split(whereSeparator: \.isWhitespace) }
        return words.contains { ["redis-sentinel", "valkey-sentinel", "--sentinel"].contains($0) }
    }

    /// Scores how much a StatefulSet looks like Redis Cluster; 0 means not at all.
    /// The server's command is the strongest evidence, and the client port the weakest.
    private func matchScore(_ set: StatefulSet) -> Int {
        var points = 0
        for container in set.template.spec.containers {
            let words = container.words
            if words.contains(where: ServerStart.isServer) { points += 4 }
            let image = container.image.split(separator: "/").last ?? ""
            if (image.hasPrefix("redis") || image.hasPrefix("valkey")) && !image.contains("exporter") { points += 2 }
            if container.ports.contains(where: { $0.containerPort == 6379 }) { points += 1 }
            if container.ports.contains(where: { $0.containerPort == 16_379 }) { points += 2 }
        }
        let mountsConfFile = set.template.spec.volumes.contains { volume in
            guard case .configMap(let name) = volume.source else { return false }
            return configMap(name, set.namespace)?.data.entries.contains { $0.key.hasSuffix(".conf") } ?? false
        }
        if mountsConfFile { points += 2 }
        return points
    }

    func configMap(_ name: String, _ namespace: String) -> ConfigMap? {
        manifests.objects.configMaps.first { $0.name == name && $0.namespace == namespace }
    }

    /// The container that runs redis-server, by its command line, else by its image or port, else the first.
    package static func container(of set: StatefulSet) -> Container? {
        let containers = set.template.spec.containers
        return containers.first { $0.words.contains(where: ServerStart.isServer) }
            ?? containers.first { $0.image.contains("redis") && !$0.image.contains("exporter") }
            ?? containers.first { $0.ports.contains { $0.containerPort == 6379 } } ?? containers.first
    }
}

extension Container {
    /// The words of its command line, with shell scripts split at white space.
    package var words: [String] {
        (command + arguments).flatMap { word in
            word.contains("redis-server ") || word.contains("valkey-server ")
                ? word.split(whereSeparator: \.isWhitespace).map(String.init) : [word]
        }
    }
}

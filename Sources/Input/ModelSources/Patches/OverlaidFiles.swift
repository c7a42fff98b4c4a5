import InputFields
import Manifests
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// The third stage of reading files: written manifests are laid over a dump, and the rest of the dump is adjusted.
struct OverlaidFiles {
    let overlay: ManifestOverlay
    /// The sum of the reports' clients, taken before any manifests change the cluster.
    let reportedClients: ConnectedClients?
    private(set) var listing: ClusterListing?
    private(set) var reports: [ServerReport]
    private(set) var usesReportedSettings: Bool = true
    private(set) var notes: Notes

    var manifests: [YAMLNode] { overlay.documents }

    init(_ chosen: ChosenFiles, in context: ReadingContext, _ log: DiagnosticLog) {
        reportedClients = ConnectedClients(of: chosen.reports, members: chosen.listing?.members ?? [])
        overlay = ManifestOverlay(context.removing(from: chosen.manifests), isWritten: context.isWritten)
        listing = context.ignoresServers ? nil : chosen.listing
        reports = chosen.reports
        notes = chosen.notes
        notes += overlay.notes
        forgetReportedSettings()
        if let file = chosen.listingFile { removeDeletedServers(from: file, in: context, log) }
    }

    /// A server that restarts reads the new files, so its answer to CONFIG GET would hide the change.
    private mutating func forgetReportedSettings() {
        guard !reports.isEmpty, !overlay.replacements.isEmpty else { return }
        let servers = ListedObject.all(in: manifests).filter { object in
            object.key.isWorkload && ["redis", "valkey", "6379"].contains(where: object.node.mentions)
        }
        let isChanged = overlay.replacements.contains { change in
            (change.changesTemplate || change.changesData) && servers.contains { $0.node.mentions(change.key.name) }
        }
        guard isChanged else { return }
        usesReportedSettings = false
        reports.removeAll(where: \.isForAllServers)
        for index in reports.indices {
            reports[index].config = nil
            reports[index].listsDifferences = false
            for field in ["aof_enabled", "maxmemory", "maxmemory_policy"] { reports[index].info[field] = nil }
        }
        notes.assume("settings", "they are read from the changed manifests, not from the running servers")
    }

    /// Removes the servers of deleted pods from CLUSTER NODES. A replica takes the place of a deleted master.
    private mutating func removeDeletedServers(from file: SourceFile, in context: ReadingContext, _ log: DiagnosticLog)
    {
        guard !overlay.deletedPods.isEmpty, let listing else { return }
        let deleted = listing.members.indices.filter { isDeleted(listing.members[$0]) }
        guard !deleted.isEmpty else { return }
        var lines = SourceFile.lines(of: PastedListing(file).text).map { $0.split(separator: " ").map(String.init) }
        func line(_ member: Int) -> Int? { lines.firstIndex { $0.first == listing.members[member].id.text } }
        for member in deleted {
            guard let own = line(member) else { continue }
            let words = lines[own]
            lines[own] = []
            guard member < listing.shape.masters, !listing.members[member].slots.isEmpty else { continue }
            let candidate = listing.shape.replicas(of: member).first { replica in
                !deleted.contains(replica) && !listing.members[replica].flags.has([.fail, .pfail, .noFailover])
            }
            // A comparison reports the lost slots itself, and needs a cluster to compare.
            if candidate == nil, !context.written.isEmpty,
                let heir = lines.firstIndex(where: { $0.count > 8 && $0[2].contains("master") })
            {
                lines[heir] += words.dropFirst(8)
                continue
            }
            guard let promoted = candidate.flatMap(line) else {
                return log.error(
                    at: overlay.replacements.first { $0.scaling != nil }?.written.location ?? listing.location,
                    "scaling down deletes master \(listing.displayName(member)), and no replica can take over",
                    "its slots and their keys would be lost",
                    instead: "move its slots first (redis-cli --cluster reshard), then save CLUSTER NODES again")
            }
            let flags: String = lines[promoted][2].hasPrefix("myself") ? "myself,master" : "master"
            lines[promoted] = Array(lines[promoted].prefix(2)) + [flags] + words.dropFirst(3)
            for index in lines.indices where lines[index].count > 3 && lines[index][3] == words[0] {
                lines[index][3] = lines[promoted][0]
            }
        }
        let ids = deleted.map { listing.members[$0].id }
        reports.removeAll { report in report.id.map(ids.contains) ?? false }
        let rest = file.replacing(lines.map { $0.joined(separator: " ") })
        self.listing = ClusterListing(PastedListing(rest), isInventory: false, log)
    }

    private func isDeleted(_ member: ClusterView.Node) -> Bool {
        let names = overlay.deletedPods.compactMap { $0["metadata"]?["name"]?.text }
        let host = member.address.hostname?.split(separator: ".").first.map(String.init)
        if let pod = reports.first(where: { $0.id == member.id })?.pod { return names.contains(pod) }
        if let host, names.contains(host) { return true }
        if member.flags.has(.myself), let pod = pod(ofObserver: member) { return names.contains(pod) }
        // Pods on the host's network share an address.
        guard listing?.members.count(where: { $0.address.ip == member.address.ip }) == 1 else { return false }
        return overlay.deletedPods.contains { pod in
            pod["status"]?["podIP"]?.text.map(IPAddress.canonical) == IPAddress.canonical(member.address.ip)
        }
    }

    /// The pod of the server that printed CLUSTER NODES, whose own line may have an old address. It is the pod with
    /// its host name, or else the only running pod of the servers' StatefulSets that no other line has.
    private func pod(ofObserver observer: ClusterView.Node) -> String? {
        guard let listing else { return nil }
        let namespace: String? = overlay.deletedPods.first?["metadata"]?["namespace"]?.text
        let remaining: [YAMLNode] = ListedObject.all(in: manifests).filter { $0.key.kind == "Pod" }.map(\.node)
        var addresses: [String: String] = [:]
        for pod in remaining + overlay.deletedPods {
            let podNamespace: String? = pod["metadata"]?["namespace"]?.text
            guard podNamespace == namespace, let name = pod["metadata"]?["name"]?.text,
                let ip = pod["status"]?["podIP"]?.text
            else { continue }
            addresses[name] = IPAddress.canonical(ip)
        }
        let host: String? = observer.address.hostname?.split(separator: ".").first.map(String.init)
        if let host, addresses[host] != nil { return host }
        let peers = (listing.members + listing.leftOut).filter { $0.id != observer.id }
        let peerAddresses = Set(peers.map { IPAddress.canonical($0.address.ip) })
        func setName(_ pod: String) -> Substring { pod[..<(pod.lastIndex(of: "-") ?? pod.endIndex)] }
        var setsOfPeers: Set<Substring> = []
        var otherPods: [String] = []
        for (name, ip) in addresses {
            if peerAddresses.contains(ip) { setsOfPeers.insert(setName(name)) } else { otherPods.append(name) }
        }
        let ownAddress = IPAddress.canonical(observer.address.ip)
        // On the host's network its pod may have a peer's address.
        guard ownAddress.isEmpty || !peerAddresses.contains(ownAddress) else { return nil }
        let candidates = otherPods.filter { setsOfPeers.contains(setName($0)) || addresses[$0] == ownAddress }
        return candidates.count == 1 ? candidates[0] : nil
    }
}

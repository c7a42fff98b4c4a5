import RedisCluster
import SavedText
import SystemModel

/// Adjusts the rest of a dump to the manifests that are applied on top of it.
extension ModelDirectory {
    mutating func applyOverlay(_ log: DiagnosticLog) {
        overlay = ManifestOverlay(context.removing(from: manifests), isWritten: context.isWritten)
        manifests = overlay.documents
        notes += overlay.notes
        if context.ignoresServers { listing = nil }
        forgetReportedSettings()
        removeDeletedServers(log)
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
            (reports[index].config, reports[index].listsDifferences) = (nil, false)
            for field in ["aof_enabled", "maxmemory", "maxmemory_policy"] { reports[index].info[field] = nil }
        }
        notes.assume("settings", "they are read from the changed manifests, not from the running servers")
    }

    /// Removes the servers of deleted pods from CLUSTER NODES. A replica takes the place of a deleted master.
    private mutating func removeDeletedServers(_ log: DiagnosticLog) {
        guard !overlay.deletedPods.isEmpty, let listing, let file = listings.winner?.value else { return }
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
            lines[promoted] = Array(lines[promoted].prefix(2)) + ["master"] + words.dropFirst(3)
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
        // Pods on the host's network share an address.
        guard listing?.members.count(where: { $0.address.ip == member.address.ip }) == 1 else { return false }
        return overlay.deletedPods.contains { pod in
            pod["status"]?["podIP"]?.text.map(IPAddress.canonical) == IPAddress.canonical(member.address.ip)
        }
    }
}

import ModelSources
package import RedisCluster
import RedisText

/// CLUSTER NODES and the servers' own answers as they were given, whether or not they fit the pods.
package struct ListedState: Sendable {
    package struct Report: Sendable {
        /// The server's own line of CLUSTER NODES.
        package let line: ClusterView.Node
        /// Nil without its INFO.
        package let keys: Double?
    }

    /// A slot that one of these two nodes marks as in migration.
    package struct Migration: Sendable, Equatable {
        let slot: Int
        package let source: NodeName
        package let target: NodeName
    }

    package private(set) var nodes: [ClusterView.Node]
    package private(set) var migrations: [Migration] = []
    /// By the name of the pod.
    package private(set) var reports: [String: Report] = [:]

    init(_ directory: ModelDirectory) {
        nodes = directory.listing.map { $0.members + $0.leftOut } ?? []
        for report in directory.reports {
            guard let pod = report.pod, let line = report.node else { continue }
            reports[pod] = Report(line: line, keys: report.info.isEmpty ? nil : report.keyCount("keys"))
        }
        for node in nodes + directory.reports.compactMap(\.node) {
            for move in node.moves {
                let ends: [NodeName] = move.direction == .migratingTo ? [node.id, move.node] : [move.node, node.id]
                let migration = Migration(slot: move.slot, source: ends[0], target: ends[1])
                if !migrations.contains(migration) { migrations.append(migration) }
            }
        }
        for migration in migrations { followFailover(ofSourceOf: migration) }
    }

    /// A target ignores new claims on the slot that it imports. After a failover of the source, it therefore lists the
    /// old master with that slot alone, and the successor with the slots around it.
    private mutating func followFailover(ofSourceOf migration: Migration) {
        let slot: Int = migration.slot
        guard let old = nodes.firstIndex(where: { $0.id == migration.source && $0.slots == [slot...slot] }),
            nodes[old].master != nil || nodes[old].flags.has(.failing)
        else { return }
        let neighbour: Int? = nodes.firstIndex { node in
            node.id != migration.target && node.slots.contains { $0.contains(slot + 1) || $0.contains(slot - 1) }
        }
        guard let successor = nodes.firstIndex(where: { $0.id == nodes[old].master }) ?? neighbour else { return }
        (nodes[old].slots, nodes[old].master) = ([], nodes[successor].id)
        if !nodes[successor].slots.contains(where: { $0.contains(slot) }) {
            nodes[successor].slots = (nodes[successor].slots + [slot...slot]).sorted { $0.lowerBound < $1.lowerBound }
        }
    }
}

import RedisCluster
import SystemModel

/// A range of slots that always moved together: an initial range, or one that a resharding split off.
///
/// Inside the simulation it is called a part. The initial ones are numbered `0..<partCount`, and each split adds one.
package struct SlotPiece: Sendable {
    package let slots: ClosedRange<Int>
    /// The piece that it was split from, and when, ns after the fault; nil for initial pieces.
    package let origin: (piece: Int, time: Int64)?
    /// The master that was created with these slots.
    package let master: Int
    /// The current or last master that accepted their writes; nil if there never was one.
    package let holder: Int?
}

extension ClusterSimulation {
    /// The current pieces; a piece keeps its number.
    package var slotPieces: [SlotPiece] {
        bus.slots.layout.parts.enumerated().map { piece, slots in
            let origin = piece < partCount ? nil : availability.cuts[piece - partCount]
            let holder = availability.holders[piece]
            return SlotPiece(
                slots: slots, origin: origin.map { ($0.part, $0.time - faultTime) },
                master: firstMaster(ofPart: piece), holder: holder < 0 ? nil : holder)
        }
    }

    /// The current number of pieces.
    package var slotPieceCount: Int { bus.slots.layout.parts.count }

    /// The master that was created with these slots.
    func firstMaster(ofPart part: Int) -> Int {
        var root = part
        while root >= partCount { root = availability.cuts[root - partCount].part }
        return firstMasters[root]
    }

    /// Masters whose slots had a replica when the cluster was created, and that have none in sync any more.
    package var mastersWithoutReplica: [Int] {
        var masters: [Int] = []
        for part in bus.slots.layout.parts.indices where shape.hasReplicas(firstMaster(ofPart: part)) {
            let server = availability.servers[part]
            guard server >= 0, !masters.contains(server) else { continue }
            let hasReplica = (0..<count).contains { processes[$0].state == .running && follows($0, server) }
            if !hasReplica { masters.append(server) }
        }
        return masters
    }
}

import ClusterModel
import Quantities

/// A run as a line of a journal: exact, so that a table read back equals the one written. Times are ns.
struct OutcomeLine: Codable {
    let facts: Facts
    /// In the order of `Figure.allCases`. In JSON, each is a key of the same object as the facts. The value is
    /// `OutcomeTable.unknown` if the version that wrote the journal did not record that figure.
    let figures: [Double]

    struct Facts: Codable {
        /// Index of the alternative.
        var alternative: Int
        /// The number of the run.
        var replication: Int
        var recovered: Bool
        var unservedAtHorizon: Bool
        var obstacle: String
        /// `Outcome.Missing`, by its raw value.
        var missing: UInt8
        var anySlotUnserved: Int64
        var worstSlotUnserved: Int64
        /// By milestone, -1 where it was not reached.
        var milestones: [Int64]
    }

    /// - Parameter offset: the number of the run in the table's first row.
    init(alternative: Int, runNumber: Int, of table: OutcomeTable, from offset: Int = 0) {
        let row = table[runNumber - offset]
        facts = Facts(
            alternative: alternative, replication: runNumber, recovered: row.recovered,
            unservedAtHorizon: row.unservedAtHorizon, obstacle: String(describing: row.obstacle),
            missing: row.missing.rawValue, anySlotUnserved: row.anySlotUnserved,
            worstSlotUnserved: row.worstSlotUnserved,
            milestones: Milestone.allCases.map { table.time(of: $0, in: runNumber - offset) ?? -1 })
        figures = Figure.allCases.map { table.figure($0, in: runNumber - offset) }
    }

    init(from decoder: any Decoder) throws {
        facts = try Facts(from: decoder)
        let known = try decoder.container(keyedBy: Figure.self)
        figures = try Figure.allCases.map {
            try known.decodeIfPresent(Double.self, forKey: $0) ?? OutcomeTable.unknown
        }
    }

    func encode(to encoder: any Encoder) throws {
        try facts.encode(to: encoder)
        var container = encoder.container(keyedBy: Figure.self)
        for figure in Figure.allCases { try container.encode(figures[figure.rawValue], forKey: figure) }
    }

    func knows(_ figure: Figure) -> Bool { figures[figure.rawValue] != OutcomeTable.unknown }

    /// Nil if the line has an unknown obstacle or the wrong number of milestones.
    var row: OutcomeTable.Row? {
        guard let index = Outcome.Obstacle.allCases.firstIndex(where: { String(describing: $0) == facts.obstacle }),
            facts.milestones.count == Milestone.allCases.count
        else { return nil }
        return OutcomeTable.Row(
            promoted: figures[Figure.promotions.rawValue] > 0, recovered: facts.recovered,
            unservedAtHorizon: facts.unservedAtHorizon, obstacleIndex: UInt8(clamping: index),
            missing: Outcome.Missing(rawValue: facts.missing), anySlotUnserved: facts.anySlotUnserved,
            worstSlotUnserved: facts.worstSlotUnserved)
    }
}

/// Marks the end of an alternative's lines.
struct AlternativeEndLine: Codable {
    var alternative: Int
    /// How many lines of it there are.
    var replications: Int
}

/// The first line of a journal.
struct JournalHeader: Codable, Equatable {
    static let format = "rehearse.journal/v2"

    var format = JournalHeader.format
    /// The digest of everything that the results depend on.
    var digest: String
    /// For human readers: what is varied in each alternative, by index.
    var alternatives: [String]
    var timeUnit = "ns"
}

package import SystemModel

extension Demand {
    /// The assumption about memory that the measurement could not see; nil if there is none.
    package var unexplainedClause: String? {
        guard unexplained > 0 else { return nil }
        return
            "\(Int((unexplained * 100).rounded())) % of a shard's memory is not explained by sampled keys "
            + "(such as big keys, streams or a module's types), and counts in a snapshot without compression"
    }
}

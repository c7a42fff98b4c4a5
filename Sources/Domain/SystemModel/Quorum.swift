/// The majority rule of Redis Cluster: a master is marked as FAIL, and a replica is elected, only if more than half of
/// the masters that own slots agree.
package struct Quorum: Sendable, Equatable {
    /// Masters that own slots, including those that are down.
    package let voters: Int

    package init(of voters: Int) { self.voters = voters }

    /// The votes needed.
    package var size: Int { voters / 2 + 1 }

    /// The most masters that may be lost at once.
    package var tolerated: Int { voters - size }

    package func isKept(losing masters: Int) -> Bool { masters <= tolerated }
}

import Advice
import Statistics

/// Shards that are out of service after a fault, for programs (`shards` of a forecast).
extension ShardRecovery {
    /// - Parameters:
    ///   - shards: how many have slots at first.
    ///   - needsAll: `cluster-require-full-coverage`.
    func document(of shards: Int, needsAll: Bool) -> Document {
        let moments = moments.indices.map { index in
            Document.object([
                ("time", .milliseconds(self.moments[index])), ("withoutWrites", range(unwritable.counts[index])),
                ("withoutMaster", range(masterless.counts[index])),
            ])
        }
        return .object([
            ("of", .integer(shards)), ("replications", .integer(replications)), ("withoutWrites", course(unwritable)),
            ("withoutMaster", course(masterless)), ("moments", .list(moments)),
            ("fullCoverage", .boolean(needsAll)),
        ])
    }

    private func course(_ course: Course) -> Document {
        .object([
            ("most", .estimate(course.most, decimals: 1)), ("halfBack", .durations(course.half)),
            ("allBack", .durations(course.none)),
        ])
    }

    private func range(_ range: Range) -> Document {
        .list([.integer(range.p5), .integer(range.p50), .integer(range.p95)])
    }
}

import Reports

/// `rehearse.diff/v1`: the differences between two overviews.
struct DiffDocument {
    let old: String
    let new: String
    let difference: OverviewDifference
    let options: StudyOptions
    /// Replications per event, on the side that has fewer.
    let replications: Int

    var document: Document {
        let headlines = difference.clusters.map { "\($0.headline) \($0.rest)" }
        let roles = difference.rolesCommand.map { command in
            Document.object([
                ("source", .text("assumed")),
                ("notice", .text("Roles are assumed. Save CLUSTER NODES as nodes.txt in the folder of each side.")),
                ("command", .text("\(command) > nodes.txt")),
            ])
        }
        return .object([
            ("format", .text("rehearse.diff/v1")), ("version", .text(Rehearse.version)), ("roles", roles ?? .null),
            ("command", .text(ResultEnvelope.command("diff", [old, new], options.system.overrides))),
            ("seed", .integer(options.random.seed)), ("replications", .integer(replications)),
            ("old", .text(old)), ("new", .text(new)), ("answer", .text(headlines.joined(separator: " "))),
            ("clusters", .list(difference.clusters.map(cluster))), ("gone", .texts(difference.gone)),
            ("added", .texts(difference.new)),
        ])
    }

    private func cluster(_ cluster: OverviewDifference.Cluster) -> Document {
        .object([
            ("name", .text(cluster.name)), ("headline", .text(cluster.headline)), ("rest", .text(cluster.rest)),
            ("changes", .list(cluster.changes.map(change))), ("unchanged", .integer(cluster.unchanged)),
            ("stillDown", .integer(cluster.stillDown)),
        ])
    }

    private func change(_ change: OverviewDifference.Change) -> Document {
        .object([
            ("id", .text(change.id)), ("words", .text(change.words)),
            ("verdict", .text(change.isWorse ? "worse" : "better")), ("before", .text(change.before)),
            ("after", .text(change.after)),
        ])
    }
}

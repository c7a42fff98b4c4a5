import ClusterModel
import SystemModel

/// Which server is on which machine, for programs and for the maps of reports.
enum PlacementDocument {
    /// - Parameters:
    ///   - machines: all of them, those without a server too.
    ///   - servers: each one's machine; nil if it has none.
    static func of(
        _ model: SystemModel, on machines: [String], _ servers: [String?], probability: Double
    ) -> Document {
        let workers = machines.map { machine -> Document in
            let here = servers.indices.filter { servers[$0] == machine && $0 < model.shape.nodes }
            return .object([("name", .text(machine)), ("servers", .list(here.map { server($0, of: model) }))])
        }
        return .object([
            ("probability", .number(probability, decimals: 6)), ("workers", .list(workers)),
            ("unplaced", .integer(servers.count { $0 == nil })),
        ])
    }

    private static func server(_ index: Int, of model: SystemModel) -> Document {
        let master = model.shape.master(of: index)
        return .object([
            ("name", .text(model.name(ofProcess: index))), ("shard", .integer((master ?? index) + 1)),
            ("role", .text(master == nil ? "master" : "replica")),
        ])
    }
}

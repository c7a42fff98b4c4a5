import Documents
package import SystemModel

extension ServerPlacement {
    /// - Parameters:
    ///   - names: all workers or hosts, including those without a server.
    ///   - servers: the worker or host of each server; nil if it has none.
    package init(_ model: SystemModel, on names: [String], _ servers: [String?], probability: Double) {
        func server(_ index: Int) -> Server {
            let master = model.shape.master(of: index)
            return Server(
                name: model.name(ofProcess: index), shard: (master ?? index) + 1,
                role: master == nil ? .master : .replica)
        }
        let workers = names.map { worker in
            let here = servers.indices.filter { servers[$0] == worker && $0 < model.shape.nodes }
            return Worker(name: worker, servers: here.map(server))
        }
        self.init(
            probability: probability.rounded(decimals: 6), workers: workers, unplaced: servers.count { $0 == nil })
    }
}

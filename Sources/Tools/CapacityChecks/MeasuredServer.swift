import DiscreteEvent
import Lab
package import RESP
import Randomness
package import RedisClient
package import RedisCluster
import SystemModel

/// A real master that has no replicas and no other clients.
package struct MeasuredServer: Sendable {
    package let address: ServerAddress
    /// Where it keeps its files.
    package let directory: String

    package func connect() async throws(RedisError) -> RedisConnection {
        try await RedisConnection.connect(to: address, options: ConnectionOptions(replyTimeout: .seconds(60)))
    }

    /// Sends one request on a temporary connection, which is closed so that it is not measured.
    @discardableResult
    package func ask(_ arguments: String...) async throws(RedisError) -> RESPValue {
        let connection = try await connect()
        do throws(RedisError) {
            let reply = try await connection.send(arguments)
            await connection.close()
            return reply
        } catch {
            await connection.close()
            throw error
        }
    }

    package func info() async throws(RedisError) -> InfoReply {
        InfoReply(try await ask("INFO", "everything").text ?? "")
    }
}

extension FormulaMeasurements {
    /// A lab's cluster of masters that share the slots. It is removed when `measure` returns or throws.
    ///
    /// - Parameter sync: how long each fsync takes, ns; 0 leaves it to the disk.
    package func withServers<Result>(
        _ count: Int, _ conf: RedisConf = RedisConf(), sync: Int64 = 0,
        _ measure: ([MeasuredServer]) async throws -> Result
    ) async throws -> Result {
        var model = SystemModel(
            name: "measured", engine: .redis70, conf: conf, shape: ClusterShape(masters: count, replicasPerMaster: 0),
            deployment: .processes(
                ProcessDeployment(hosts: ["host"], placement: Array(repeating: 0, count: count), storage: .local)),
            environment: Environment())
        model.conf.savePoints = false
        model.environment.disk.sync = .constant(Double(sync))
        let storage = sync > 0 ? try SlowStorageSettings(model.environment, model.deployment) : nil
        var rng = RandomStream(key: .random(in: .min ... .max))
        let cluster = try await LabCluster(ServerBinary(finding: binary), model, storage, rng: &rng)
        do {
            try await cluster.start()
            try await cluster.create()
            // The lab's own connections would distort the measurement.
            await cluster.disconnect()
            let servers = zip(await cluster.addresses, await cluster.homes).map(MeasuredServer.init)
            let result = try await measure(servers)
            await cluster.close()
            return result
        } catch {
            await cluster.close()
            throw error
        }
    }

    package func withServer<Result>(
        _ conf: RedisConf = RedisConf(), sync: Int64 = 0, _ measure: (MeasuredServer) async throws -> Result
    ) async throws -> Result {
        try await withServers(1, conf, sync: sync) { try await measure($0[0]) }
    }
}

package import Kubernetes
import Rollouts
package import SystemModel
import Wording

/// The steps that fixes are made of. Servers are given by their numbers in the model. Each `Step` has the commands that
/// are `shown` to the user, and the equivalent steps that are `planned` for `rehearse apply`.
extension ServerShell {
    private func quoted(_ names: [String]) -> String { names.map(Phrase.shellQuoted).joined(separator: " ") }

    // MARK: Roles

    private func replicateCommand(_ replica: Int, _ master: Int) -> String {
        redis(replica, "CLUSTER REPLICATE \(id(of: master))")
    }

    /// Makes `server` a replica of `master`. It must be a cluster member that is empty or follows another replica.
    package func attach(_ server: Int, to master: Int) -> Step {
        Step(.attach(server: name(of: server), master: name(of: master)), shown: replicateCommand(server, master))
    }

    /// Assigns replicas to new masters.
    package func replicate(moves: [Rearrangement.Move]) -> [Step] {
        guard !moves.isEmpty else { return [] }
        let check = "first check that the roles are unchanged (ROLE): masters with slots refuse CLUSTER REPLICATE"
        let pairs = moves.map { RolloutStep.Pair(replica: name(of: $0.replica), master: name(of: $0.master)) }
        let commands = moves.map { replicateCommand($0.replica, $0.master) }
        return [.hint(check), Step(shown: commands, planned: [.reassign(pairs: pairs)])]
    }

    package func promote(_ replica: Int) -> Step {
        Step(.promote(server: name(of: replica)), shown: redis(replica, "CLUSTER FAILOVER"))
    }

    /// Adds an empty server to the cluster as a replica, once it answers.
    package func add(_ server: Int, asReplicaOf master: Int) -> [Step] {
        var step = attach(server, to: master)
        let arguments =
            "--cluster add-node \(address(of: server)) \(address(of: master)) --cluster-slave "
            + "--cluster-master-id \(id(of: master))"
        step.shown =
            cli.isRedis4 ? meet([server], with: master) + step.shown : [clusterManager(from: master, arguments)]
        return [awaitStart(server), step]
    }

    /// `redis-cli --cluster`, in a container if there is one, because the password is there.
    private func clusterManager(from server: Int, _ arguments: String) -> String {
        deployment == nil ? "\(cli.program) \(arguments)" : redis(server, arguments, for: .bus)
    }

    package func awaitSync(_ replicas: [Int]) -> [Step] {
        replicas.isEmpty ? [] : [Step(.awaitSync(servers: replicas.map(name(of:))))]
    }

    // MARK: Settings and repairs

    /// - Parameter afterResize: `apply` skips this step if the pods could not be resized.
    package func configure(_ server: Int, _ directive: String, _ value: String, afterResize: Bool = false) -> Step {
        let directive = cli.name(ofDirective: directive)
        return Step(
            .configure(server: name(of: server), directive: directive, value: value, needsResize: afterResize),
            shown: redis(server, "CONFIG SET \(quoted([directive, value]))"))
    }

    /// Raises the memory of a running pod, which needs Kubernetes 1.33.
    package func resize(_ server: Int, request: String, limit: String) -> Step {
        Step(.resize(server: name(of: server), request: request, limit: limit))
    }

    /// Sets `maxmemory` to 25 % more than the server uses.
    package func raiseMaxmemory(_ server: Int) -> Step {
        let newLimitCommand = redis(server, "INFO memory") + " | awk -F: '/^used_memory:/ {printf \"%.0f\", $2 * 1.25}'"
        return Step(
            .raiseMaxmemory(server: name(of: server)),
            shown: redis(server, "CONFIG SET maxmemory \"$(\(newLimitCommand))\""))
    }

    /// Finishes the slot migrations that are open.
    package func finishMigrations(from server: Int) -> Step {
        guard !cli.isRedis4 else { return .manual("run redis-trib.rb fix with the address of \(name(of: server))") }
        let hints = [
            "for each open slot, MIGRATE the keys of CLUSTER GETKEYSINSLOT until the source has none,",
            "and only then run CLUSTER SETSLOT NODE on both masters; --cluster fix can strand keys",
        ]
        return Step(
            shown: hints.flatMap { Step.hint($0).shown }, planned: [.finishMigrations(server: name(of: server))])
    }

    /// Reconnects pods that all have new addresses. CLUSTER MEET often leaves a replica that still tries its master's
    /// old address: CLUSTER NODES looks healthy, but that replica can't take over. CLUSTER REPLICATE resets the
    /// address.
    package var reconnection: [Step] {
        let servers = Array(0..<model.shape.nodes)
        let meetings = [Step(shown: meet(Array(servers.dropFirst()), with: 0), planned: [.reconnect])]
        guard model.shape.isReplicated else { return meetings }
        return meetings + [
            Step(shown: ["sleep 10"]),
            .hint("repair the replicas that still follow their master's old address"),
            Step(shown: followAgain(servers)),
        ]
    }

    func containerName(_ server: Int) -> String { deployment?.container(of: server).name ?? "" }

    // MARK: Kubernetes

    /// A kubectl command in the servers' namespace.
    package func command(_ verb: String, _ arguments: [String]) -> String { kubectl(verb, quoted(arguments)) }

    package func scale(_ set: StatefulSet) -> Step {
        Step(
            .scale(workload: set.resource, replicas: set.replicas),
            shown: command("scale", [set.resource, "--replicas=\(set.replicas)"]))
    }

    /// Adds replicas through an operator's resource.
    package func scale(resource: String, patch: Fragment) -> Step {
        Step(
            .scaleResource(resource: resource, patch: patch.json),
            shown: command("patch", [resource, "--type", "merge", "-p", patch.json]))
    }

    /// Runs steps while workers are cordoned. `apply` uncordons them even if a step fails.
    package func cordoning(_ workers: [String], because reason: String, _ steps: [Step]) -> [Step] {
        guard !workers.isEmpty else { return steps }
        let cordon = Step(.cordon(workers: workers), shown: "kubectl cordon \(quoted(workers))")
        // An empty list uncordons the workers of the earlier step.
        let uncordon = Step(.cordon(workers: []), shown: "kubectl uncordon \(quoted(workers))")
        return [.hint(reason), cordon] + steps + [uncordon]
    }

    package func uncordon(_ worker: String) -> Step {
        Step(.uncordon(worker: worker), shown: "\(kubectl) uncordon \(quoted([worker]))")
    }

    /// Moves a replica away from the cordoned workers, and waits until it is back in sync.
    package func recreate(_ replica: Int) -> Step {
        Step(.move(server: name(of: replica)), shown: command("delete pod", [name(of: replica)]))
    }

    /// Waits until a new server answers. Its readiness probe may fail until it has joined, so Ready is not awaited.
    package func awaitStart(_ server: Int) -> Step { Step(.awaitStart(server: name(of: server))) }

    /// Reassigns replicas if the scheduler has put all servers of a shard on one worker.
    package var separation: Step { Step(.separateReplicas) }
}

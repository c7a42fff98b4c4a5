package import SavedText
package import SystemModel

/// How replicas are assigned to masters when a cluster is created.
extension ClusterShape {
    /// The shape that `redis-cli --cluster create` gives servers with distinct addresses. Servers that are left over
    /// become extra replicas, one for each master in turn (clusterManagerCommandCreate).
    package init(servers: Int, replicas: Int) {
        let masters = max(1, servers / (1 + max(0, replicas)))
        self = ClusterShape(masters: masters, servers: servers)
    }

    /// The same shape for a given number of masters.
    package init(masters: Int, servers: Int) {
        let perMaster = (servers - masters) / masters
        let plain = ClusterShape(masters: masters, replicasPerMaster: max(0, perMaster))
        let attachments = Self.attachments(masters, servers - masters, perMaster)
        self = plain.nodes == servers ? plain.asCreatedByRedisCLI : plain.with(masterOfEach: attachments)
    }

    /// Assigns replicas to masters as `redis-cli --cluster create` does if every server has its own address: it takes
    /// them from a list that it has rotated by one.
    package var asCreatedByRedisCLI: ClusterShape {
        let replicas = nodes - masters
        guard replicas > 1, masters > 1 else { return self }
        return ClusterShape(
            masters: masters, attachments: Self.attachments(masters, replicas, max(1, replicasPerMaster)))
    }

    /// The master of each replica. In the rotated list, each master takes `perMaster` consecutive replicas, and any
    /// extra ones go to the masters in turn.
    private static func attachments(_ masters: Int, _ replicas: Int, _ perMaster: Int) -> [Int] {
        (0..<max(0, replicas)).map { replica in
            let index = (replica + replicas - 1) % replicas
            let extra = index - masters * perMaster
            return extra < 0 ? index / perMaster : extra % masters
        }
    }

    /// The shape with the given master for each replica; the plain shape if that is round-robin.
    package func with(masterOfEach attachments: [Int]) -> ClusterShape {
        let isPlain =
            attachments.count % masters == 0
            && attachments.enumerated().allSatisfy { $0.element == $0.offset % masters }
        return isPlain
            ? ClusterShape(masters: masters, replicasPerMaster: attachments.count / masters)
            : ClusterShape(masters: masters, attachments: attachments)
    }

    /// The master of each replica, in the form of `cluster.follows`: `[0, 1, 2]`.
    package var pairing: [Int] { (masters..<nodes).compactMap(master(of:)) }
}

extension EnvironmentFile {
    /// The shape of bare processes whose masters have different numbers of replicas. Only `follows` can express that.
    package var shapeOfFollows: ClusterShape? {
        guard let masters = masters?.value, let follows, replicasPerMaster == nil, !isResized,
            follows.masters.allSatisfy({ (0..<masters).contains($0) })
        else { return nil }
        return ClusterShape(masters: masters, attachments: follows.masters)
    }

    /// The shape with `cluster.follows` applied; nil if that does not fit. `--set cluster.…` overrides it.
    package func paired(_ shape: ClusterShape, _ log: DiagnosticLog) -> ClusterShape? {
        guard let follows, !isResized else { return shape }
        guard follows.masters.count == shape.nodes - shape.masters,
            follows.masters.allSatisfy({ (0..<shape.masters).contains($0) })
        else {
            log.error(
                at: follows.location, "follows lists \(follows.masters.count) masters",
                "each of the \(shape.nodes - shape.masters) replicas needs one of the masters 0 to "
                    + "\(shape.masters - 1)",
                instead: "write \(shape.pairing)")
            return nil
        }
        return shape.with(masterOfEach: follows.masters)
    }
}

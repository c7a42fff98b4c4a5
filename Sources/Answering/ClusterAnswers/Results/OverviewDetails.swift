package import Documents

extension ClusterOverview {
    /// The servers on each worker, for a picture.
    package struct Topology: Codable, Sendable {
        package struct Worker: Codable, Sendable {
            /// The worker's name.
            package let name: String
            /// The zone or rack with its kind, such as "zone a"; nil if it is unknown.
            package let zone: String?
            /// The servers on this worker.
            package let servers: [ServerPlacement.Server]

            package init(name: String, zone: String? = nil, servers: [ServerPlacement.Server]) {
                self.name = name
                self.zone = zone
                self.servers = servers
            }
        }

        package struct NFS: Codable, Sendable {
            /// Its node, its product or its addresses; nil if the input shows none of them.
            package let name: String?
            /// True if another host takes over after a failure.
            package let redundant: Bool
            /// True if the user has stated whether it is redundant.
            package let stated: Bool
        }

        /// False if the input does not show the placement. The workers then have the most likely one.
        package let observed: Bool
        /// The workers with their servers.
        package let workers: [Worker]
        /// The server or service that has the servers' files, if they are on NFS.
        @OmittedIfNil package private(set) var nfs: NFS?
    }

    /// The availability objective of `--slo` or of a gate, and whether the forecast meets it.
    package struct Objective: Codable, Sendable {
        /// The required availability, as a fraction.
        package let target: Double
        /// Whether the forecast meets the target.
        package let verdict: GateCondition.Outcome
        /// The result as text.
        package let found: String
        /// The mean availability; nil if the cluster does not work today.
        package let availability: RateRange?
    }

    /// The run of an event with the median downtime, step by step. The fields are those of a timeline.
    package struct Example: Codable, Sendable {
        /// The simulated time of a run, in ms.
        package let horizon: Double
        /// The downtime in ms; nil if writes don't resume.
        package let downtime: Double?
        /// The events, in order of time.
        package let story: [StoryEvent]
        package let scene: Scene
    }
}

extension ClusterOverview.Growth {
    /// WARN if the limit is exceeded, and CLOSE if it is less than 10 % or one month away.
    package var status: EventStatus {
        guard undecided == nil else { return .unknown }
        guard let factor else { return .ok }
        if factor < 1 { return .warn }
        let isClose = factor < 1.1 || (months ?? .infinity) < 1
        return isClose ? .close : .ok
    }
}

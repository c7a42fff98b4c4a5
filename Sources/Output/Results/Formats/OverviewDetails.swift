extension ClusterOverview {
    /// The servers on each worker, for a picture.
    package struct Topology: Codable, Sendable {
        package struct Worker: Codable, Sendable {
            /// The worker's name.
            package var name: String
            /// The zone or rack with its kind, such as "zone a"; nil if it is unknown.
            package var zone: String?
            /// The servers on this worker.
            package var servers: [ServerPlacement.Server]

            package init(name: String, zone: String? = nil, servers: [ServerPlacement.Server]) {
                self.name = name
                self.zone = zone
                self.servers = servers
            }
        }

        package struct NFS: Codable, Sendable {
            /// Its node, its product or its addresses; nil if the input shows none of them.
            package var name: String?
            /// True if another host takes over after a failure.
            package var redundant: Bool
            /// True if the user has stated whether it is redundant.
            package var stated: Bool

            package init(name: String? = nil, redundant: Bool, stated: Bool) {
                self.name = name
                self.redundant = redundant
                self.stated = stated
            }
        }

        /// False if the input does not show the placement. The workers then have the most likely one.
        package var observed: Bool
        /// The workers with their servers.
        package var workers: [Worker]
        /// The server or service that has the servers' files, if they are on NFS.
        @OmittedIfNil package var nfs: NFS?

        package init(observed: Bool, workers: [Worker], nfs: NFS? = nil) {
            self.observed = observed
            self.workers = workers
            self.nfs = nfs
        }
    }

    /// The availability objective of `--slo` or of a gate, and whether the forecast meets it.
    package struct Objective: Codable, Sendable {
        /// The required availability, as a fraction.
        package var target: Double
        /// Whether the forecast meets the target.
        package var verdict: OverviewResult.Condition.Outcome
        /// The result as text.
        package var found: String
        /// The mean availability; nil if the cluster does not work today.
        package var availability: RateRange?

        package init(
            target: Double, verdict: OverviewResult.Condition.Outcome, found: String, availability: RateRange? = nil
        ) {
            self.target = target
            self.verdict = verdict
            self.found = found
            self.availability = availability
        }
    }

    /// The run of an event with the median downtime, step by step. The fields are those of a timeline.
    package struct Example: Codable, Sendable {
        /// The simulated time of a run, in ms.
        package var horizon: Double
        /// The downtime in ms; nil if writes don't resume.
        package var downtime: Double?
        /// The events, in order of time.
        package var story: [StoryEvent]
        package var scene: Scene

        package init(horizon: Double, downtime: Double? = nil, story: [StoryEvent], scene: Scene) {
            self.horizon = horizon
            self.downtime = downtime
            self.story = story
            self.scene = scene
        }
    }
}

extension ClusterOverview.Growth {
    /// WARN if the limit is exceeded, and CLOSE if it is less than 10 % or one month away.
    package var status: ClusterOverview.Status {
        guard undecided == nil else { return .unknown }
        guard let factor else { return .ok }
        if factor < 1 { return .warn }
        let isClose = factor < 1.1 || (months ?? .infinity) < 1
        return isClose ? .close : .ok
    }
}

import Assessment
import ClusterModel
import Documents
import Survival
import SystemModel

extension ClusterOverview.Topology {
    /// The zones, workers and servers for the overview's picture.
    init(_ state: ClusterState) {
        // Without zones, the picture groups workers by the first topology label that they have, such as a rack.
        let racks = state.domains.filter { $0.key == state.domains.first?.key }
        let domains = state.zones.isEmpty ? racks : state.zones
        // The zones of assumed workers are assumed too, and a picture would show them as facts.
        let zones = state.model.evidence.workers.isKnown ? domains : []
        let placement = ServerPlacement(
            state.model, on: state.workers, state.situations.likeliest.workers, probability: 1)
        let workers = placement.workers.map { worker in
            let zone = zones.first { $0.workers.contains(worker.name) }
            return Worker(name: worker.name, zone: zone?.displayName, servers: worker.servers)
        }
        let nfs: NFS? = state.model.nfsService.map {
            NFS(name: $0.name, redundant: $0.isRedundant, stated: $0.isStated)
        }
        self.init(observed: state.knowsPlacement, workers: workers, nfs: nfs)
    }
}

extension ClusterOverview.Example {
    /// The event's median run, for the player on the HTML page.
    init(of result: FaultResult, in assessment: Assessment) {
        let (simulation, run) = assessment.medianRun(of: result)
        let scene = StoryScene(of: run, in: simulation)
        // The lines of CLUSTER NODES would double the size of the page, and `timeline` shows them.
        let events = scene.story.lines.map { line in
            var event = StoryEvent(line, in: assessment.model)
            event.clusterNodes = []
            return event
        }
        let downtime = scene.story.outcome.anySlotOutage
        self.init(
            horizon: scene.story.end.inMilliseconds, downtime: downtime.isFinite ? downtime.inMilliseconds : nil,
            story: events, scene: scene.complete)
    }
}

import Assessment
import Runbook
import Survival
import SystemModel

/// A job that moves master roles back: a CronJob on Kubernetes, or else a script for cron.
struct FailbackProposal {
    private let files: FileChange
    private let steps: [Step]
    private var isUpdate: Bool = false
    private var settings: [String] = []
    private var condition: String = "It acts once the cluster has been stable for 30 min."

    private var title: String = "Add a failback job that keeps the roles safe"

    /// Nil if there is such a job already, or if it would never find the cluster healthy.
    init?(_ state: ClusterState) {
        let model = state.model
        guard model.shape.isReplicated, state.allowsFailback else { return nil }
        if let job = model.environment.operations.failback {
            guard !job.reassignsReplicas, model.allowsReassignment else { return nil }
            isUpdate = true
            title = "Update the failback job, so that it also keeps the servers of each shard apart"
        }
        if model.allowsReassignment {
            condition += " If a shard is on one worker, it exchanges two replicas, which costs two full resyncs."
        }
        guard let deployment = state.kubernetes else {
            files = FileChange([
                .file(name: "failback/failback.sh", lines: FailbackScript.lines(preamble: [])),
                .file(name: "failback/places", lines: FailbackScript.places(ofHosts: state)),
            ])
            let run = "FAILBACK_PLACES=/opt/failback/places sh /opt/failback/failback.sh"
            settings = ["environment.operations.failbackAfter=30min"]
            steps = [
                .manual("copy the failback folder to /opt on a host with redis-cli, and check failback/places"),
                .note("let the job's user write to that folder, or set FAILBACK_STATE to a file that it may write"),
                .note(
                    "for a password or TLS, set REDISCLI_AUTH or FAILBACK_CLI_OPTIONS; see the script's header"),
                .manual("try it: \(run) --dry-run"), .manual("add it to that host's crontab: */10 * * * * \(run)"),
                .note("tell Rehearse about the job: --set \(settings[0])"),
            ]
            return
        }
        let manifests = FailbackManifests(model, deployment)
        files = FileChange((isUpdate ? [manifests.cronJob] : manifests.objects).map(FileChange.Edit.object))
        steps = manifests.manualSteps
    }

    var proposal: Proposal {
        var proposal = Proposal(kind: .failback, title: title, files: files, steps: steps, condition: condition)
        proposal.settings = settings
        proposal.isUpdate = isUpdate
        return proposal
    }
}

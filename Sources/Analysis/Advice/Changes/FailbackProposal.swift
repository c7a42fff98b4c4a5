import Assessment
import Kubernetes
import Survival
import SystemModel

/// A job that moves master roles back: a CronJob on Kubernetes, or else a script for cron.
struct FailbackProposal {
    private let model: SystemModel
    private let files: FileChange
    private let commands: [String]
    /// The job is too long to print, so results show these lines instead.
    private let summary: [String]

    private static let words = "failback job that moves masters back after 30 quiet minutes"

    /// Nil if there is such a job already, or if it would never find the cluster healthy.
    init?(_ state: ClusterState) {
        model = state.model
        guard model.environment.operations.failback == nil, model.shape.isReplicated, state.allowsFailback else {
            return nil
        }
        guard let deployment = state.kubernetes else {
            files = FileChange([
                .file(name: "failback/failback.sh", lines: FailbackScript.lines(preamble: [])),
                .file(name: "failback/places", lines: FailbackScript.places(ofHosts: state)),
            ])
            let run = "FAILBACK_PLACES=/opt/failback/places sh /opt/failback/failback.sh"
            commands = [
                "# copy the folder failback to /opt on a host with redis-cli, and check failback/places",
                "# for a password or TLS, set REDISCLI_AUTH or FAILBACK_CLI_OPTIONS, as the top of the script says",
                "# try it: \(run) --dry-run",
                "# add it to that host's crontab: */10 * * * * \(run)",
                "# tell Rehearse that it runs: --set environment.operations.failbackAfter=30min",
            ]
            summary = ["# --patch FOLDER writes the script into FOLDER/failback"] + commands
            return
        }
        let manifests = FailbackManifests(model, deployment)
        files = FileChange(manifests.objects.map(FileChange.Edit.object))
        commands = manifests.manualSteps
        summary = ["# --patch FOLDER adds CronJob \(manifests.name) and its RBAC objects to your manifests"] + commands
    }

    var proposal: Proposal {
        Proposal(
            kind: .failback, title: "A \(Self.words)", model: Self.withJob(model), files: files, commands: commands,
            apply: summary)
    }

    /// Another change together with the job.
    func added(to other: Proposal) -> Proposal {
        Proposal(
            kind: other.kind, title: "\(other.title), and a \(Self.words)", model: Self.withJob(other.model),
            files: other.files + files, commands: other.commands + commands,
            apply: other.files.lines(template: model.podTemplate) + other.commands + summary, names: other.names,
            condition: other.condition)
    }

    private static func withJob(_ model: SystemModel) -> SystemModel {
        model.configured { $0.environment.operations.failback = .advised }
    }
}

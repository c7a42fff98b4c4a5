import InputFields
import Kubernetes
import ModelSources
import PodAnalysis
import RedisText
import Runbook
import SavedText
import Settings
import SystemModel

/// The last stage of reading a model. It applies the changes that patch folders and `--set` make to the workers, the
/// placement and the roles. Unhealthy servers are reported only at this stage, because a patch may repair them.
struct ArrangedModel {
    private(set) var model: SystemModel
    private(set) var notes: Notes

    /// A model without manifests.
    ///
    /// - Parameter location: the place in the files that describes the servers.
    init(_ account: InputAccount, _ input: ReaderInput, at location: InputLocation) {
        model = account.model
        notes = account.notes
        notes += input.directory.arrange(&model, in: nil, input.log)
        notes += UnhealthyServers(of: model, at: location, isExplained: false).notes
    }

    /// A model of Kubernetes manifests.
    ///
    /// - Parameter outdated: the pods that a rollout has not replaced yet; nil while their own revision is being read.
    init(_ account: InputAccount, of pods: AccountedPods, outdated: OutdatedPods?, in namespace: String?) {
        let input: ReaderInput = pods.cluster.serverSets.input
        var unarranged: SystemModel = account.model
        outdated?.describe(in: &unarranged) { directory in
            let older = ReaderInput(
                directory: directory, file: input.file, overrides: input.overrides, log: DiagnosticLog())
            return KubernetesModelReader.read(older, readsRevisions: false)?.model
        }
        notes = account.notes
        notes += input.directory.arrange(&unarranged, in: namespace, input.log)
        model = unarranged
        if model.evidence.hasStaleAddresses, let stale = pods.cluster.staleAddresses {
            notes += stale.notes(RedisCLI(model))
        }
        let location = input.directory.listing?.location ?? pods.location(of: pods.deployment.roster.sets[0])
        notes += UnhealthyServers(of: model, at: location, isExplained: pods.hasStaleAddresses).notes
        notes.warnings += LooseConfiguration.warnings(input.directory, pods.conf, pods.file.engine)
        checkPendingPods(of: pods)
    }

    /// A command can't create the cluster while one of its pods is Pending. This check needs the final workers.
    private mutating func checkPendingPods(of pods: AccountedPods) {
        guard model.defect == nil, pods.directory.outcomes.isEmpty, let creation = pods.awaitedCreation,
            creation.needsAll(of: model.shape.nodes), let pending = PendingPods(of: model),
            (2...8).allSatisfy({ PendingPods(of: model, seed: $0) != nil })
        else { return }
        let remedy: String =
            pending.lacksVolume ? "add a PersistentVolume, or set a storageClassName that creates one," : "add a worker"
        let finding = Finding(
            .failedCreation, .problem, creation.owner ?? "cluster",
            "it can't create the cluster: \(pending.firstName) stays Pending",
            advice: "\(remedy) for \(pending.firstName), which stays Pending (\(pending.reason))",
            causing: .noCreation)
        notes.findings.append(finding)
        model.defect = finding.defect
        model.evidence.remedy = finding.advice
    }
}

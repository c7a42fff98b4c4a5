package import InputFields
package import Kubernetes
package import Manifests
import SavedText
package import SystemModel

/// Finds the Jobs that a chart runs after an install or an upgrade, and their conflicts with the servers' placement.
package struct HookJobReader {
    /// The pods of the Jobs that run during each upgrade, and can block a server from being scheduled.
    package private(set) var pods: [Pod] = []
    package private(set) var notes = Notes()
    private let deployment: KubernetesDeployment

    private struct Job {
        var pod: Pod
        let location: InputLocation
        var runsAtInstall = true
        var runsAtUpgrade = true

        var reference: String { "job/\(PrintableText.line(of: pod.name))" }
    }

    private static let remedy: String =
        "add {key: job-name, operator: DoesNotExist} to the matchExpressions of the servers' rules, and give the Job "
        + "an affinity of its own (clusterInitJob.affinity in CloudPirates' chart)"

    package init(_ objects: [ListedObject], _ deployment: KubernetesDeployment) {
        self.deployment = deployment
        let namespace = deployment.roster.namespace
        let inNamespace = objects.filter { ($0.key.namespace ?? namespace) == namespace }
        let declaredJobs = inNamespace.compactMap(Self.job)
        let runningJobPods = deployment.objects.pods.filter { pod in
            pod.namespace == namespace && pod.controller?.kind == "Job" && pod.nodeName != nil && !pod.isFinished
        }
        notes.findings = runningJobPods.compactMap(blockedByJob)
        let jobs = declaredJobs.isEmpty ? inNamespace.compactMap(impliedJob) : declaredJobs
        for var job in jobs {
            job.pod.namespace = namespace
            if !runningJobPods.contains(where: { $0.controller?.name == job.pod.name }) { examine(job) }
        }
    }

    package static func labels(ofJobsAmong objects: [ListedObject]) -> [Labels] {
        objects.compactMap(job).map(\.pod.labels)
    }

    private static func pod(ofJob name: String, _ template: PodTemplate) -> Pod {
        let labels = template.labels.merging([
            KubernetesDeployment.jobLabel: name, "batch.kubernetes.io/job-name": name,
        ])
        return Pod(name: name, labels: labels, spec: template.spec)
    }

    /// Nil unless the object is a Job that Helm runs as a post-install or post-upgrade hook.
    private static func job(_ object: ListedObject) -> Job? {
        guard object.key.kind == "Job", let hooks = object.node["metadata"]?["annotations"]?["helm.sh/hook"]?.text,
            let node = object.node["spec"]?["template"],
            let fields = ManifestFields(node, "Job", ManifestNotes(log: DiagnosticLog()))
        else { return nil }
        var template = PodManifest.template(fields)
        template.spec.volumes = []
        let job = Job(
            pod: pod(ofJob: object.key.name, template), location: object.node.location,
            runsAtInstall: hooks.contains("post-install"), runsAtUpgrade: hooks.contains("post-upgrade"))
        return job.runsAtInstall || job.runsAtUpgrade ? job : nil
    }

    /// The hook Job that a known chart runs, inferred from the chart's live workload. Helm deletes a Job that has
    /// succeeded, so `kubectl get` does not show it. Only the labels of its pod are known.
    private func impliedJob(_ object: ListedObject) -> Job? {
        let set = deployment.roster.sets[0]
        guard object.key.isWorkload, object.key.name == set.name, object.isLive,
            let hook = KnownChart.rendering(object.node)?.hookJob
        else { return nil }
        let labels = set.selector.matchLabels.merging(["app.kubernetes.io/component": hook.component])
        return Job(
            pod: Self.pod(ofJob: set.name + hook.suffix, PodTemplate(labels: labels)), location: object.node.location)
    }

    /// Reports a Job that competes with the servers for workers, through required anti-affinity or spread constraints.
    private mutating func examine(_ job: Job) {
        let specs = deployment.roster.sets.map(\.template.spec)
        let antiAffinityTerms = specs.flatMap(\.affinity.podAnti.required)
        let hardConstraints = specs.flatMap(\.topologySpreadConstraints).filter {
            $0.whenUnsatisfiable == .doNotSchedule
        }
        let selectors = antiAffinityTerms.map(\.labelSelector) + hardConstraints.map(\.labelSelector)
        let matchesServerRules = selectors.contains { $0?.matches(job.pod.labels) == true }
        let repelsServers = job.pod.spec.affinity.podAnti.required.contains { term in
            deployment.serverLabels.contains { term.labelSelector?.matches($0) == true }
        }
        guard matchesServerRules || repelsServers else { return }
        // Whether the Job fits can only be decided if the input has the real workers.
        guard !deployment.objects.nodes.contains(where: \.isAssumed) else { return warnOfCompetingJob(job) }
        if job.runsAtUpgrade { pods.append(job.pod) }
        let study = deployment.placementStudy
        // If the servers' placement is unknown, use one that the scheduler could choose.
        let placement = deployment.placement.map(Self.assignment) ?? study.run(trials: 1, seed: 1)[0].assignment
        let bestWorkers = study.schedule(job.pod, beside: placement).tied
        if bestWorkers.isEmpty { reportUnschedulableJob(job) } else { warnOfCompetingJob(job) }
    }

    private static func assignment(_ workers: [String?]) -> [Placement] {
        workers.map { $0.map(Placement.node) ?? .notCreated }
    }

    private mutating func warnOfCompetingJob(_ job: Job) {
        notes.findings.append(
            Finding(
                .countedJob, .warning, job.reference,
                "the chart's Job is placed like another server: while it runs, it can keep a server from its worker",
                advice: Self.remedy))
    }

    private mutating func reportUnschedulableJob(_ job: Job) {
        let isFirstInstall = deployment.placement == nil && job.runsAtInstall
        guard isFirstInstall || job.runsAtUpgrade else { return }
        let clause = "the chart's Job fits on no worker beside the servers"
        notes.findings.append(
            Finding(
                .jobWithoutWorker, .problem, job.reference,
                "\(clause): helm \(isFirstInstall ? "install" : "upgrade") fails, with the Job or a server Pending",
                advice: Self.remedy, isFundamental: true))
        if isFirstInstall {
            notes.doubt(
                job.reference, "\(clause), and may never create the cluster", of: job.reference, at: job.location)
        }
    }

    /// A problem if a Pending server would fit without this running pod of a Job.
    private func blockedByJob(_ pod: Pod) -> Finding? {
        guard let placement = deployment.placement, let pendingServer = placement.firstIndex(of: nil) else {
            return nil
        }
        var withoutJobPod = deployment
        withoutJobPod.objects.pods.removeAll { $0.name == pod.name }
        func fits(_ deployment: KubernetesDeployment) -> Bool {
            !deployment.placementStudy.recreate(pod: pendingServer, given: Self.assignment(placement)).tied.isEmpty
        }
        guard !fits(deployment), fits(withoutJobPod) else { return nil }
        let name = PrintableText.line(of: pod.controller?.name ?? pod.name)
        return Finding(
            .blockedByJob, .problem, "job/\(name)",
            "its pod has taken the worker that \(deployment.roster.name(of: pendingServer)) needs: "
                + "that server stays Pending",
            advice: "run kubectl delete job \(ShellArgument.quoted(name)) -n \(ShellArgument.quoted(pod.namespace)); "
                + "then \(Self.remedy)", isFundamental: true)
    }
}

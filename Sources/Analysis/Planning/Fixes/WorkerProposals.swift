import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel
import Wording

/// Proposals that give the cluster another worker: `anotherWorker` to survive the loss of a worker or zone, and
/// `spareWorker` to make room for displaced pods. Each is nil if it does not apply.
extension Proposals {
    /// Adds a third worker or a worker in a third zone, or uses an empty worker, and moves replicas there.
    var anotherWorker: Proposal? {
        // With two zones, one always has at least half of the masters, so the new worker should open a third zone.
        // `exampleZone` is then one of the two, as an example of their label. It is nil if no new zone is needed.
        let zones = faults.domains.filter { $0.key == faults.domains.first?.key }
        let exampleZone = zones.count == 2 ? zones.first : zoneOfTwoWorkers
        // An existing worker that is empty is cheaper than a new one.
        if zones.count != 2, let usingEmptyWorker = emptyWorker { return usingEmptyWorker }
        guard faults.isKubernetes, faults.workers.count < 3 || exampleZone != nil else { return nil }
        let name = newWorker(besides: [])
        let grown = model.withAnotherWorker(named: name, alone: exampleZone?.key)
        let zoneSuffix = exampleZone.map { " in a third \($0.kind)" } ?? ""
        let joinStep = join(name, zoneSuffix)
        // Running pods stay where they are; only deleted ones can move to the new worker.
        if situations.isKnown {
            let withOneWorker = relocation(to: name, "Add worker \(name)\(zoneSuffix)", in: grown, [joinStep])
            guard let exampleZone, withOneWorker?.layout?.strandsPods == true else { return withOneWorker }
            // If pods must be spread evenly, a new domain needs room for its share of them.
            let secondName = newWorker(besides: [name])
            let grownByTwo = grown.withAnotherWorker(named: secondName, alone: exampleZone.key)
            let withTwoWorkers = relocation(
                to: name, "Add workers \(name) and \(secondName)\(zoneSuffix)", in: grownByTwo,
                [joinStep, join(secondName, zoneSuffix)])
            return withTwoWorkers ?? withOneWorker
        }
        return Proposal(
            kind: .anotherWorker, title: "Add worker \(name)\(zoneSuffix) before the pods are created", layout: grown,
            steps: [joinStep])
    }

    /// The first worker's zone, if there are exactly two workers in separate zones. `faults.domains` omits such zones,
    /// but the third worker must still not join either of them.
    private var zoneOfTwoWorkers: FaultDomain? {
        let workers = model.kubernetes?.objects.nodes.filter { faults.workers.contains($0.name) } ?? []
        guard workers.count == 2 else { return nil }
        return KubernetesNode.zoneKeys.lazy.compactMap { key -> FaultDomain? in
            guard let one = workers[0].labels[key], let other = workers[1].labels[key], one != other else { return nil }
            return FaultDomain(key: key, name: one, workers: [workers[0].name])
        }.first
    }

    /// A name that no worker has.
    func newWorker(besides others: [String]) -> String {
        let taken = (model.kubernetes?.objects.nodes.map(\.name) ?? []) + others
        return (1...(taken.count + 1)).map { "node\($0)" }.first { !taken.contains($0) } ?? "another-node"
    }

    /// The step that adds a worker, in the zone that it has in the model.
    func join(_ worker: String, in grown: SystemModel) -> Step {
        let nodes = grown.kubernetes?.objects.nodes ?? []
        return join(worker, nodes.first { $0.name == worker }?.zone.map { " in \($0)" } ?? "")
    }

    private func join(_ worker: String, _ zoneSuffix: String) -> Step {
        let label = zoneSuffix.isEmpty ? "" : "; cloud providers set the zone label, otherwise use kubectl label node"
        return .addWorker(
            worker,
            "add worker \(worker)\(zoneSuffix) and wait until it is Ready "
                + "(kubeadm: kubeadm token create --print-join-command)\(label)"
        )
    }

    /// Moves replicas to a worker that has none of the pods, such as the last one of a round of drains.
    private var emptyWorker: Proposal? {
        guard let deployment = model.kubernetes, let placement = deployment.placement,
            state.survivalProbability(of: state.faults(of: .loseWorker) + state.domains.map(Fault.loseDomain)) < 1
        else { return nil }
        let emptyNodes = deployment.objects.nodes.filter { node in
            !placement.contains(node.name) && (node.unschedulable || faults.workers.contains(node.name))
        }
        // Only the first empty worker of each zone is tried.
        var tried: [KubernetesNode] = []
        for node in emptyNodes {
            if tried.contains(where: { $0.zone == node.zone && $0.unschedulable == node.unschedulable }) { continue }
            tried.append(node)
            let preparation: [Step] = node.unschedulable ? [shell.uncordon(node.name)] : []
            let title = "Use the \(node.unschedulable ? "cordoned" : "empty") worker \(node.name)"
            if let proposal = relocation(to: node.name, title, in: model.uncordoning(node.name), preparation) {
                return proposal
            }
        }
        return nil
    }

    /// The proposal to move replicas to `worker`; nil if no such move makes fewer losses fatal.
    ///
    /// - Parameter grown: the model in which the worker is usable.
    /// - Parameter preparation: the steps that make it usable.
    private func relocation(
        to worker: String, _ title: String, in grown: SystemModel, _ preparation: [Step]
    ) -> Proposal? {
        guard case .kubernetes(let deployment) = grown.deployment else { return nil }
        let current = situations.likeliest
        let study = deployment.placementStudy
        let placement = current.workers.map { $0.map(Placement.node) ?? .notCreated }
        let movable = current.replicas.filter { pod in
            study.recreate(pod: pod, given: placement).nodes.contains { $0.node == worker && $0.feasible }
        }
        guard
            let plan = Relocation(
                of: current, moving: movable, to: worker, among: state.occupiedWorkers + [worker],
                domains: deployment.faultDomains, keepsShards: model.hasFixedShards)
        else { return nil }
        let otherWorkers = StandardFaults(grown).workers.filter { $0 != worker }
        let pods = plan.moved.map(faults.name(of:))
        let hint = Step.hint("after each deletion, wait for master_link_status:up in that replica's INFO")
        var steps = preparation
        steps += shell.cordoning(
            otherWorkers, because: "cordon the other workers, so that deleted pods come back on \(worker)",
            [hint] + plan.moved.map(shell.recreate))
        steps += shell.replicate(moves: plan.pairs)
        if !plan.promoted.isEmpty {
            steps +=
                [.hint("wait until all replicas are in sync with their masters")] + plan.promoted.map(shell.promote)
        }
        let podsText = pods.count > 4 ? "\(pods.count) replicas" : Phrase.list(pods)
        return Proposal(
            kind: .anotherWorker, title: "\(title) and move \(podsText) there", layout: grown.placed(plan.result),
            steps: steps, names: names(in: plan.result))
    }

    /// Among the workers with a pod that fits nowhere else, takes the one with the most pods and adds a copy of it. The
    /// pods can then move when that worker is drained or lost.
    var spareWorker: Proposal? {
        guard let deployment = model.kubernetes, let placement = deployment.placement else { return nil }
        let study = deployment.placementStudy
        let assignment = placement.map { $0.map { Placement.node($0) } ?? .notCreated }
        func hasPodThatFitsNowhereElse(_ worker: String) -> Bool {
            let withoutWorker = assignment.map { $0.node == worker ? .notCreated : $0 }
            return placement.indices.contains { pod in
                placement[pod] == worker
                    && !study.recreate(pod: pod, given: withoutWorker).nodes.contains {
                        $0.feasible && $0.node != worker
                    }
            }
        }
        let candidates = faults.workers.filter { placement.contains($0) && hasPodThatFitsNowhereElse($0) }
        let fullest = candidates.max { one, other in
            placement.count { $0 == one } < placement.count { $0 == other }
        }
        return fullest.flatMap(spareWorker)
    }

    private func spareWorker(for worker: String) -> Proposal? {
        guard let deployment = model.kubernetes,
            var node = deployment.objects.nodes.first(where: { $0.name == worker })
        else { return nil }
        let taken = Set(deployment.objects.nodes.map(\.name))
        let name = (1...(taken.count + 1)).map { "spare-\($0)" }.first { !taken.contains($0) } ?? "spare"
        let zoneSuffix = node.zone.map { " in \($0)" } ?? ""
        node.name = name
        node.labels["kubernetes.io/hostname"] = name
        node.podCIDR = nil
        node.address = nil
        let spare = node
        let changed = model.configured { model in
            guard case .kubernetes(var deployment) = model.deployment else { return }
            deployment.objects.nodes.append(spare)
            model.deployment = .kubernetes(deployment)
        }
        return Proposal(
            kind: .spareWorker, title: "Add a spare worker like \(worker)\(zoneSuffix)", layout: changed,
            steps: [
                .manual(
                    "add a worker like \(worker)\(zoneSuffix), so that the pods and their volumes have somewhere to go")
            ])
    }
}

extension SystemModel {
    fileprivate func uncordoning(_ worker: String) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        kubernetes.uncordon(worker)
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }

    /// Whether some pod would be unschedulable if it alone were deleted.
    fileprivate var strandsPods: Bool {
        guard case .kubernetes(let deployment) = deployment, let placement = deployment.placement else { return false }
        let study = deployment.placementStudy
        let assignment: [Placement] = placement.map { worker in worker.map(Placement.node) ?? .notCreated }
        return assignment.indices.contains { pod in
            var withoutPod = assignment
            withoutPod[pod] = .notCreated
            return !study.recreate(pod: pod, given: withoutPod).nodes.contains(where: \.feasible)
        }
    }
}

/// One pass of the StatefulSet controller: takes the current pods and returns the next actions.
///
/// kubernetes v1.17 pkg/controller/statefulset/stateful_set_control.go updateStatefulSet; the steps are in the same
/// order. The current release differs in that a pod that Succeeded is replaced like one that Failed.
package struct StatefulSetController: Sendable {
    /// A pod of the set, as the controller sees it.
    package struct Replica: Sendable, Equatable {
        package var ordinal: Int
        /// Running, with the Ready condition.
        package var isRunningAndReady: Bool
        package var isTerminating: Bool
        package var phase: Pod.Phase
        package var revision: Revision

        package init(
            ordinal: Int, isRunningAndReady: Bool, isTerminating: Bool = false, phase: Pod.Phase = .running,
            revision: Revision = .update
        ) {
            self.ordinal = ordinal
            self.isRunningAndReady = isRunningAndReady
            self.isTerminating = isTerminating
            self.phase = phase
            self.revision = revision
        }

        var isHealthy: Bool { isRunningAndReady && !isTerminating }
    }

    /// The template that a pod was created from: the current one or the update. They are equal outside a rollout.
    package enum Revision: Sendable, Equatable { case current, update }

    package enum Action: Sendable, Equatable {
        case create(ordinal: Int, revision: Revision)
        /// A graceful delete. The object is removed when the kubelet has finished.
        case delete(ordinal: Int, because: Reason)
    }

    package enum Reason: String, Sendable { case finished, scaleDown, update }

    /// Why a pass ended early. Under OrderedReady, waiting for one pod blocks all higher ordinals.
    package enum Wait: Sendable, Equatable {
        case forTermination(ordinal: Int)
        case forReadiness(ordinal: Int)
    }

    package struct Pass: Sendable, Equatable {
        package var actions: [Action]
        /// Nil if the controller is not waiting.
        package var waiting: Wait?

        package init(actions: [Action] = [], waiting: Wait? = nil) {
            self.actions = actions
            self.waiting = waiting
        }
    }

    package var replicas: Int
    package var policy: PodManagementPolicy
    package var strategy: StatefulSetUpdateStrategy
    package var maxUnavailable: Int
    package var version: KubernetesVersion

    package init(
        replicas: Int, policy: PodManagementPolicy = .orderedReady,
        strategy: StatefulSetUpdateStrategy = .rollingUpdate(partition: 0), maxUnavailable: Int = 1,
        version: KubernetesVersion
    ) {
        self.replicas = replicas
        self.policy = policy
        self.strategy = strategy
        // v1.17 has no such field, and always updates one pod at a time.
        self.maxUnavailable = version == .v117 ? 1 : maxUnavailable
        self.version = version
    }

    package init(_ set: StatefulSet, version: KubernetesVersion) {
        self.init(
            replicas: set.replicas, policy: set.podManagementPolicy, strategy: set.updateStrategy,
            maxUnavailable: set.maxUnavailable, version: version)
    }

    /// The controller's actions for these pods. Pods with a negative ordinal are ignored, as upstream ignores names
    /// that it cannot parse; of two with one ordinal the first counts.
    package func next(_ pods: [Replica]) -> Pass {
        var pass = Pass()
        if strategy == .recreate, deleteOldPods(pods, &pass) { return pass }
        createAndReplacePods(pods, &pass)
        if isBlocked(pass) { return pass }
        scaleDown(pods, &pass)
        if isBlocked(pass) { return pass }
        update(pods, &pass)
        return pass
    }

    /// Removes all old pods before any new one is created. Returns false if there are no old pods.
    private func deleteOldPods(_ pods: [Replica], _ pass: inout Pass) -> Bool {
        let oldPods = pods.filter { $0.revision != .update }
        pass.actions = oldPods.filter { !$0.isTerminating }.map { .delete(ordinal: $0.ordinal, because: .update) }
        pass.waiting = oldPods.first.map { .forTermination(ordinal: $0.ordinal) }
        return !oldPods.isEmpty
    }

    private var isOrdered: Bool { policy == .orderedReady }

    /// Under OrderedReady, a pass ends after its first action or wait.
    private func isBlocked(_ pass: Pass) -> Bool { isOrdered && (pass.waiting != nil || !pass.actions.isEmpty) }

    /// Creates missing pods and deletes finished ones, from the lowest ordinal up.
    private func createAndReplacePods(_ pods: [Replica], _ pass: inout Pass) {
        for ordinal in 0..<max(replicas, 0) {
            guard let pod = pods.first(where: { $0.ordinal == ordinal }) else {
                pass.actions.append(.create(ordinal: ordinal, revision: revision(ofNew: ordinal)))
                if isOrdered { return }
                continue
            }
            if isFinished(pod) && !pod.isTerminating {
                // The replacement has the same name, so it can be created only after this object is gone.
                pass.actions.append(.delete(ordinal: ordinal, because: .finished))
                if isOrdered { return }
                continue
            }
            guard isOrdered else { continue }
            if pod.isTerminating {
                pass.waiting = .forTermination(ordinal: ordinal)
                return
            }
            if !pod.isRunningAndReady {
                pass.waiting = .forReadiness(ordinal: ordinal)
                return
            }
        }
    }

    /// Deletes the pods beyond the replica count, from the highest ordinal down.
    private func scaleDown(_ pods: [Replica], _ pass: inout Pass) {
        let surplusPods = pods.filter { $0.ordinal >= max(replicas, 0) }.sorted { $0.ordinal > $1.ordinal }
        let firstUnhealthy = pods.filter { $0.ordinal >= 0 && !$0.isHealthy }.map(\.ordinal).min()
        for pod in surplusPods {
            if pod.isTerminating {
                guard isOrdered else { continue }
                pass.waiting = .forTermination(ordinal: pod.ordinal)
                return
            }
            // An unready pod is deleted only if no lower ordinal is unhealthy.
            if isOrdered && !pod.isRunningAndReady && pod.ordinal != firstUnhealthy {
                pass.waiting = .forReadiness(ordinal: firstUnhealthy ?? pod.ordinal)
                return
            }
            pass.actions.append(.delete(ordinal: pod.ordinal, because: .scaleDown))
            if isOrdered { return }
        }
    }

    /// Updates one pod at a time from the highest ordinal down, under either policy, unless `maxUnavailable` allows
    /// more. An unhealthy pod blocks the update, even if it already has the new template.
    private func update(_ pods: [Replica], _ pass: inout Pass) {
        guard case .rollingUpdate(let partition) = strategy, replicas > 0 else { return }
        if maxUnavailable > 1 { return updateSeveral(pods, from: max(partition, 0), &pass) }
        for ordinal in stride(from: replicas - 1, through: max(partition, 0), by: -1) {
            guard let pod = pods.first(where: { $0.ordinal == ordinal }) else {
                // Created in this pass and not ready yet.
                pass.waiting = .forReadiness(ordinal: ordinal)
                return
            }
            // Replaced in this pass already.
            if pass.actions.contains(.delete(ordinal: ordinal, because: .finished)) { return }
            if pod.revision != .update && !pod.isTerminating {
                pass.actions.append(.delete(ordinal: ordinal, because: .update))
                return
            }
            if !pod.isHealthy {
                pass.waiting = pod.isTerminating ? .forTermination(ordinal: ordinal) : .forReadiness(ordinal: ordinal)
                return
            }
        }
    }

    /// Replaces as many pods as may be unavailable at once, from the highest ordinal down, regardless of the others'
    /// templates (v1.35, updateStatefulSetAfterInvariantEstablished with the gate MaxUnavailableStatefulSet).
    private func updateSeveral(_ pods: [Replica], from partition: Int, _ pass: inout Pass) {
        let unavailable = (0..<replicas).filter { ordinal in
            let pod = pods.first { $0.ordinal == ordinal }
            return pod?.isHealthy != true
        }
        var remainingDeletions = maxUnavailable - unavailable.count
        for ordinal in stride(from: replicas - 1, through: partition, by: -1) {
            guard let pod = pods.first(where: { $0.ordinal == ordinal }), pod.revision != .update, !pod.isTerminating,
                !pass.actions.contains(.delete(ordinal: ordinal, because: .finished))
            else { continue }
            // Under Parallel, a pod that is already unavailable is replaced regardless of `maxUnavailable`.
            if policy == .parallel, unavailable.contains(ordinal) {
                pass.actions.append(.delete(ordinal: ordinal, because: .update))
            } else if remainingDeletions > 0 {
                remainingDeletions -= 1
                pass.actions.append(.delete(ordinal: ordinal, because: .update))
            }
        }
        if pass.waiting == nil, let last = unavailable.last { pass.waiting = .forReadiness(ordinal: last) }
    }

    private func isFinished(_ pod: Replica) -> Bool {
        pod.phase == .failed || (version == .current && pod.phase == .succeeded)
    }

    /// Ordinals below the partition are re-created from the old template.
    private func revision(ofNew ordinal: Int) -> Revision {
        if case .rollingUpdate(let partition) = strategy, ordinal < partition { return .current }
        return .update
    }
}

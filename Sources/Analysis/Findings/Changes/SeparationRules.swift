import InputFields
import Kubernetes
import Manifests
import SystemModel

/// The rules that keep a workload's pods on different workers or in different zones.
///
/// The scheduler often spreads pods without any rule, so the loss of one may change no verdict until workers fill up.
enum SeparationRules {
    private enum Strength: Comparable {
        case none, preference
        /// A hard spread constraint. `tightness` is the negated maxSkew, so that a smaller skew compares as stronger.
        case spread(tightness: Int)
        case antiAffinity
    }

    /// A warning for each topology in which a workload's pods are kept apart less strictly than in the other model.
    static func weaker(in model: SystemModel, than other: SystemModel) -> [Finding] {
        guard case .kubernetes(let deployment) = model.deployment,
            case .kubernetes(let otherDeployment) = other.deployment
        else {
            return []
        }
        let isSingle = deployment.roster.sets.count == 1 && otherDeployment.roster.sets.count == 1
        return deployment.roster.sets.flatMap { set -> [Finding] in
            guard let counterpart = otherDeployment.roster.sets.first(where: { isSingle || $0.name == set.name }) else {
                return []
            }
            let current = strengths(of: set, in: deployment)
            let reference = strengths(of: counterpart, in: otherDeployment)
            return reference.keys.sorted().filter { current[$0, default: .none] < reference[$0, default: .none] }.map {
                key in
                weakerSeparation(of: set, key: key, current[key, default: .none])
            }
        }
    }

    /// By topology key. A rule counts only if it selects pods of the cluster.
    private static func strengths(of set: StatefulSet, in deployment: KubernetesDeployment) -> [String: Strength] {
        let pods = deployment.roster.sets.map { $0.pod(ordinal: 0, version: deployment.version) }
        func selects(_ selector: LabelSelector?) -> Bool { pods.contains { selector?.matches($0.labels) ?? false } }
        let spec = set.template.spec
        var rules: [(String, Strength)] = []
        for term in spec.affinity.podAnti.required where selects(term.labelSelector) {
            rules.append((term.topologyKey, .antiAffinity))
        }
        for term in spec.affinity.podAnti.preferred.map(\.term) where selects(term.labelSelector) {
            rules.append((term.topologyKey, .preference))
        }
        for spread in spec.topologySpreadConstraints where selects(spread.labelSelector) {
            let isHard = spread.whenUnsatisfiable == .doNotSchedule
            rules.append((spread.topologyKey, isHard ? .spread(tightness: -spread.maxSkew) : .preference))
        }
        var strengths = Dictionary(rules, uniquingKeysWith: max)
        // Pods that can't share a zone can't share a worker.
        if strengths.values.contains(.antiAffinity) { strengths[hostname] = .antiAffinity }
        return strengths
    }

    private static let hostname = "kubernetes.io/hostname"

    private static func weakerSeparation(of set: StatefulSet, key: String, _ strength: Strength) -> Finding {
        let labelNoun = key.hasSuffix("/zone") ? "zone" : "value of \(key)"
        let domainNoun = key == hostname ? "worker" : labelNoun
        let rule =
            switch strength {
            case .none: "no anti-affinity or topology spread constraint keeps"
            case .preference: "only a preference keeps"
            case .spread(let tightness): "only a spread constraint with maxSkew \(-tightness) keeps"
            case .antiAffinity: "anti-affinity keeps"
            }
        return Finding(
            .weakerSeparation, .warning, set.reference,
            "\(rule) its pods apart by \(key): a master and its replica may share a \(domainNoun) after their "
                + "next restart",
            advice: "keep the stricter rule")
    }
}

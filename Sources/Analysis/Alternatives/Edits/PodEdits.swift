import Kubernetes
import Manifests
package import ModelFile
import Runbook
import SavedText
import SystemModel

/// The rule that keeps the servers' pods on different workers.
enum AntiAffinity: String, WordChoice {
    case required, preferred
    case absent = "none"

    var aliases: [String] {
        switch self {
        case .required: ["hard", "strict", "require", "yes", "on", "true"]
        case .preferred: ["soft", "prefer"]
        case .absent: ["no", "off", "false"]
        }
    }

    /// Nil if the rules separate only some of the pods, or are not about workers.
    init?(of model: SystemModel) {
        guard let deployment = model.kubernetes else { return nil }
        let templates = deployment.roster.sets.map(\.template)
        func separatesAll(_ term: PodAffinityTerm) -> Bool {
            term.topologyKey == LayoutChange.hostnameKey
                && templates.allSatisfy { term.labelSelector?.matches($0.labels) == true }
        }
        let rules = templates.map(\.spec.affinity.podAnti)
        if rules.allSatisfy({ $0.required.contains(where: separatesAll) }) {
            self = .required
        } else if rules.allSatisfy({ $0.required.isEmpty && $0.preferred.map(\.term).contains(where: separatesAll) }) {
            self = .preferred
        } else if rules.allSatisfy({ $0.required.isEmpty && $0.preferred.isEmpty }) {
            self = .absent
        } else {
            return nil
        }
    }
}

/// The values of the setting `pdb`: `none`, or `maxUnavailable N`.
enum BudgetText {
    /// Normalizes a boolean, `N` or `maxUnavailable N`. Returns nil for any other text.
    static func parse(_ text: String) -> String? {
        if let isWanted = Names.boolean(text) { return isWanted ? "maxUnavailable 1" : "none" }
        let match = text.wholeMatch(of: /(?i)(?:max-?unavailable[ :=])?(?<pods>\d{1,3})/)
        return match.map { "maxUnavailable \($0.pods)" }
    }

    /// Describes the cluster's current PodDisruptionBudgets.
    static func of(_ loaded: LoadedModel) -> String {
        guard loaded.model.kubernetes?.hasPDB == true else { return "none" }
        let limits = loaded.disruptionBudgets.flatMap { budget in
            ["maxUnavailable", "minAvailable"].compactMap { key in
                budget.node["spec"]?[key]?.text.map { "\(key) \($0)" }
            }
        }
        return limits.isEmpty ? "the operator's" : limits.joined(separator: " and ")
    }
}

extension Setting {
    /// The setting `pdb` that keeps drains from hanging, if other settings tie the pods to their workers.
    package static func budget(after settings: [Setting], from today: LoadedModel, to changed: LoadedModel)
        -> (setting: Setting, caution: String)?
    {
        guard today.model.podsTiedToWorkers == 0, today.model.kubernetes?.resource == nil,
            !settings.contains(where: { $0.name.text == "pdb" }),
            let budget = WorkerBudget(for: changed.model), budget.isRaise,
            let word = Word.all.first(where: { $0.name == "pdb" }),
            let setting = try? Setting(.word(word), "\(budget.maxUnavailable)", for: today)
        else { return nil }
        return (setting, budget.caution)
    }
}

extension InputDraft {
    mutating func setAntiAffinity(_ rule: AntiAffinity) throws(SettingError) {
        let selector = try deployment(toChange: "the anti-affinity").serverSelector
        let term: Fragment = ["topologyKey": .string(LayoutChange.hostnameKey), "labelSelector": selector.fragment]
        let weighted: Fragment = ["weight": 100, "podAffinityTerm": term]
        let rules: Fragment = [
            "requiredDuringSchedulingIgnoredDuringExecution": rule == .required ? [term] : .null,
            "preferredDuringSchedulingIgnoredDuringExecution": rule == .preferred ? [weighted] : .null,
        ]
        workloads.edits.append(.pod([.init("affinity", ["podAntiAffinity": rule == .absent ? .null : rules])]))
        layout.hasNewRules = true
        assumptions.append(rule == .required ? "pods that share a worker move" : "pods start where they are today")
    }

    mutating func setGracePeriod(_ nanoseconds: Double) throws(SettingError) {
        _ = try deployment(toChange: "the grace period")
        let seconds = Int((nanoseconds / 1e9).rounded(.up))
        workloads.edits.append(.pod([.init("terminationGracePeriodSeconds", .plain("\(seconds)"))]))
    }

    /// - Parameter text: a value of `BudgetText`.
    mutating func setDisruptionBudget(_ text: String) throws(SettingError) {
        let deployment = try deployment(toChange: "the PodDisruptionBudget")
        if deployment.hasPDB, case .resource = today.owner {
            throw SettingError(
                "\(today.owner.displayName) owns the PodDisruptionBudget: edit it, and run rehearse diff")
        }
        // The value `none` has no number, and only removes the existing PodDisruptionBudgets.
        let limit = Int(text.filter(\.isNumber))
        let noRollout = "a PodDisruptionBudget needs no rollout, and the step pdb writes the advised one"
        if let limit, deployment.soleBudget != nil {
            workloads.edits.append(.object(deployment.budgetManifest(maxUnavailable: limit)))
            if names.count == 1 { unwritable = noRollout }
            return
        }
        objects.removed.formUnion(today.disruptionBudgets.map(\.key))
        unwritable = noRollout
        guard let maxUnavailable = limit else { return }
        let name = today.disruptionBudgets.first?.key.name ?? deployment.roster.sets[0].name
        objects.added.append([
            "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": ["name": .string(name), "namespace": .string(deployment.roster.namespace)],
            "spec": ["maxUnavailable": .plain("\(maxUnavailable)"), "selector": deployment.serverSelector.fragment],
        ])
    }
}

extension LoadedModel {
    /// The PodDisruptionBudgets of the input that cover the servers.
    fileprivate var disruptionBudgets: [ListedObject] {
        guard let deployment = model.kubernetes else { return [] }
        let covering = deployment.objects.podDisruptionBudgets.filter {
            deployment.roster.expected(under: $0, version: deployment.version) > 0
        }
        return objects(ofKind: "PodDisruptionBudget", named: Set(covering.map(\.name)))
    }

    /// Objects of other namespaces than the servers' are left out.
    func objects(ofKind kind: String, named names: Set<String>) -> [ListedObject] {
        let namespace = model.kubernetes?.roster.namespace
        return editable.listed.filter { object in
            guard object.key.kind == kind, names.contains(object.key.name) else { return false }
            let statedNamespace = object.node["metadata"]?["namespace"]?.text
            return kind == "PersistentVolume" || statedNamespace == nil || statedNamespace == namespace
        }
    }
}

extension SystemModel {
    /// The termination grace period of the first workload's pods, in ns; nil without Kubernetes.
    var gracePeriod: Double? {
        kubernetes.map { Double($0.roster.sets[0].template.spec.terminationGraceSeconds) * 1e9 }
    }
}

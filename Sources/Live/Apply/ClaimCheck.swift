import InputFields
import Kubernetes
import Manifests
import Rollouts
import SavedText
import SystemModel
import Wording

/// Checks that the claims which a plan creates or enlarges are possible: the API server admits them, the quotas have
/// room, and there are volumes for them. It only reads.
struct ClaimCheck {
    /// A claim as it is today, and as the plan wants it.
    struct Demand {
        var old: PersistentVolumeClaim?
        var new: PersistentVolumeClaim
        /// The template from which the claim is created; nil if the existing claim is only enlarged.
        var template: Fragment?
    }

    private let plan: RolloutPlan
    private let client: KubernetesClient
    private var result = Inspection.Result()
    /// The claims, volumes and storage classes that have been read.
    private var objects = ClusterObjects()

    /// - Parameters:
    ///   - written: the objects as the plan writes them, or as they are once it has.
    ///   - servers: the names of the servers whose claims are checked, in the order in which they get them.
    static func run(_ plan: RolloutPlan, _ client: KubernetesClient, written: [Fragment], servers: [String])
        throws(CallFailure) -> Inspection.Result
    {
        var check = ClaimCheck(plan: plan, client: client)
        let sets = written.filter { plan.workloads.contains($0.objectName.resource) && !$0.claimTemplates.isEmpty }
        guard !sets.isEmpty, let claims = try check.list("persistentvolumeclaims", for: "the new claims") else {
            return check.result
        }
        check.objects = Self.decode(claims)
        var demands = check.demands(of: servers, in: sets)
        guard !demands.isEmpty else { return check.result }
        let classes = try check.list("storageclasses", for: "the volumes for the new claims")
        check.objects.storageClasses = Self.decode(written + (classes ?? [])).storageClasses
        for index in demands.indices where demands[index].template != nil {
            demands[index].new.storageClass =
                demands[index].new.storageClass
                ?? VolumeBinder.storageClass(of: demands[index].new, in: check.objects)?.name
        }
        let quotas = try check.list("resourcequotas", for: "the quotas")
        check.result.objections += (quotas ?? []).flatMap { objections(of: $0, to: demands) }
        try check.tryCreating(demands, ignoresQuotas: quotas != nil)
        if classes != nil { try check.findVolumes(for: demands, written: written) }
        return check.result
    }

    private init(plan: RolloutPlan, client: KubernetesClient) {
        self.plan = plan
        self.client = client
    }

    /// Nil if the user may not list them.
    private mutating func list(_ resource: String, for subject: String) throws(CallFailure) -> [Fragment]? {
        let listed = try client.objectsIfAllowed(["get", resource])
        if listed == nil { result.unchecked.append("\(subject), because you may not list \(resource)") }
        return listed
    }

    static func decode(_ objects: [Fragment]) -> ClusterObjects {
        let kinds = ["PersistentVolumeClaim", "PersistentVolume", "StorageClass", "Node"]
        var manifests = ManifestSet(notes: ManifestNotes(log: DiagnosticLog()))
        manifests.add(all: objects.filter { kinds.contains($0.text("kind") ?? "") }.map { $0.node(at: .option("")) })
        return manifests.objects
    }

    private func demands(of servers: [String], in sets: [Fragment]) -> [Demand] {
        servers.flatMap { server -> [Demand] in
            let workload = plan.servers.first { $0.name == server }?.workload
            let templates = sets.first { $0.objectName.resource == workload }?.claimTemplates ?? []
            return templates.compactMap { template in
                let templateName = template.text("metadata", "name") ?? ""
                let name = "\(templateName)-\(server)"
                let method = plan.claims?.first { $0.workload == workload && $0.template == templateName }?.method
                let existing = objects.persistentVolumeClaims.first { $0.name == name }
                if case .expand(let bytes) = method, var larger = existing {
                    guard larger.requestBytes < bytes else { return nil }
                    larger.requestBytes = bytes
                    return Demand(old: existing, new: larger)
                }
                guard existing == nil || method == .replace,
                    let new = Self.decode([claim(named: name, from: template)]).persistentVolumeClaims.first
                else { return nil }
                return Demand(old: existing, new: new, template: template)
            }
        }
    }

    private func claim(named name: String, from template: Fragment) -> Fragment {
        var claim = template.overlaid(with: ["apiVersion": "v1", "kind": "PersistentVolumeClaim"])
        claim[at: ["metadata", "name"]] = .string(name)
        claim[at: ["metadata", "namespace"]] = .string(client.namespace)
        claim[at: ["status"]] = nil
        return claim
    }

    // MARK: Quotas

    /// Adds up a ResourceQuota. An old claim gives its share back before its successor is created.
    static func objections(of quota: Fragment, to demands: [Demand]) -> [Objection] {
        // A quota with a scope does not apply to ordinary claims.
        guard quota[at: ["spec", "scopes"]] == nil, quota[at: ["spec", "scopeSelector"]] == nil else { return [] }
        func amount(_ text: String?) -> Int { text.flatMap { try? ResourceQuantity(parsing: $0) }?.units ?? 0 }
        let name = quota.text("metadata", "name") ?? ""
        return (quota[at: ["spec", "hard"]]?.entries ?? []).compactMap { limit in
            var used = amount(quota.text("status", "used", limit.key))
            var peak = 0
            for demand in demands {
                let charge = usage(of: demand.new, in: limit.key)
                let refund = demand.old.map { usage(of: $0, in: limit.key) } ?? 0
                used += charge - refund
                // An update is checked only for the resources that it needs more of.
                let isChecked = demand.template == nil ? charge > refund : charge > 0
                if isChecked { peak = max(peak, used) }
            }
            let hard = limit.value.text ?? ""
            guard peak > amount(hard) else { return nil }
            let needed = limit.key.hasSuffix("requests.storage") ? Phrase.bytes(Double(peak)) : "\(peak)"
            return Objection(
                "quota:\(name)",
                "the ResourceQuota \(name) limits \(limit.key) to \(hard), and the plan needs \(needed)"
            )
        }
    }

    /// The amount that a claim uses of one resource of a quota (Kubernetes, pkg/quota/v1/evaluator/core).
    private static func usage(of claim: PersistentVolumeClaim, in resource: String) -> Int {
        switch resource.trimmingPrefix("\(claim.storageClass ?? "").storageclass.storage.k8s.io/") {
        case "requests.storage": claim.requestBytes
        case "persistentvolumeclaims", "count/persistentvolumeclaims": 1
        default: 0
        }
    }

    // MARK: Admission and volumes

    /// Has the API server validate one claim of each template, which covers LimitRanges and admission policies.
    ///
    /// - Parameter ignoresQuotas: the dry run charges the new claim without refunding the old one, so the sums decide.
    private mutating func tryCreating(_ demands: [Demand], ignoresQuotas: Bool) throws(CallFailure) {
        var tried: [Fragment] = []
        for demand in demands {
            guard let template = demand.template, !tried.contains(template) else { continue }
            tried.append(template)
            let candidate = claim(named: "\(demand.new.name)-dry-run", from: template)
            do { try client.run(["create", "--dry-run=server", "-f", "-"], input: candidate.json) } catch {
                let message = error.description
                if message.contains("cannot create resource") {
                    result.unchecked.append("the admission of new claims, because you may not create one")
                } else if !message.contains(/(?i)forbidden|invalid|denied/) {
                    throw error
                } else if !(ignoresQuotas && message.contains("exceeded quota")) {
                    result.objections.append(Objection("claims", "the API server refuses a new claim: \(message)"))
                }
            }
        }
    }

    /// Takes a free PersistentVolume for each new claim whose class provisions none.
    private mutating func findVolumes(for demands: [Demand], written: [Fragment]) throws(CallFailure) {
        let claims = demands.filter { $0.template != nil }.map(\.new).filter {
            VolumeBinder.storageClass(of: $0, in: objects)?.provisions != true
        }
        guard !claims.isEmpty, let volumes = try list("persistentvolumes", for: "the volumes for the new claims") else {
            return
        }
        let liveNames = Set(volumes.map(\.objectName.resource))
        objects.persistentVolumes = Self.decode(
            volumes + written.filter { !liveNames.contains($0.objectName.resource) }
        )
        .persistentVolumes.filter { $0.phase == .available || $0.phase == .pending }
        let nodes = try list("nodes", for: "the workers of the free volumes").map { Self.decode($0).nodes } ?? []
        // If no node is listed, nil makes the search ignore the volumes' node affinity.
        let workers: [KubernetesNode?] = nodes.isEmpty ? [nil] : nodes.filter { $0.ready && !$0.unschedulable }
        var unbound: [String] = []
        for claim in claims {
            let volume = workers.flatMap { VolumeBinder.candidates(for: claim, in: objects, on: $0) }
                .min { $0.capacityBytes < $1.capacityBytes }
            if volume == nil { unbound.append(claim.name) }
            objects.persistentVolumes.removeAll { $0.name == volume?.name }
        }
        guard let first = unbound.first else { return }
        let subject = unbound.count == 1 ? "the claim \(first)" : "\(unbound.count) claims, such as \(first)"
        result.objections.append(
            Objection(
                "volumes",
                "no PersistentVolume is free on a schedulable worker, and no StorageClass provisions one, for "
                    + subject))
    }
}

extension [Objection] {
    var claimMessage: String {
        message(
            "Kubernetes would not provide a new or larger claim", remedy: "Raise that limit, or provide the volumes.")
    }
}

extension Fragment {
    fileprivate var claimTemplates: [Fragment] { self[at: ["spec", "volumeClaimTemplates"]]?.items ?? [] }
}

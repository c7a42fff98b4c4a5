import Documents
import Kubernetes
import SystemModel
import Wording

/// The settings of the cloud, of DNS and of NFS that a forecast assumes, because the input does not show them.
struct PlatformAssumptions {
    private let model: SystemModel
    private let upgrade: UpgradeProcedure

    init(_ model: SystemModel) {
        self.model = model
        upgrade = UpgradeProcedure(model)
    }

    var all: [EvidenceGap] {
        let texts: [(id: String, text: String?)] = [
            ("dnsCache", dnsCache), ("upgrades", upgrades), ("spotNotice", spotNotice), ("nfsServer", nfsServer),
            ("storageClass", storageClass),
        ]
        return texts.compactMap { id, text in
            text.map { EvidenceGap(id: id, text: $0, command: nil) }
        }
    }

    private var operations: Operations { model.environment.operations }

    var nfsServer: String? {
        guard let service = model.nfsService, !service.isStated else { return nil }
        if service.isRedundant {
            return "\(service.name ?? "NFS") is redundant, so a failure is only a stall "
                + "(if not, --set \(NFSService.setting)=single)"
        }
        let count: Int = model.kubernetes?.nfsServers.count ?? 1
        let claim: String = count > 1 ? "the \(count) NFS servers fail together" : "the NFS server is one host"
        return "\(claim) (if it fails over, --set \(NFSService.setting)=redundant)"
    }

    /// A class with a name of its own could also be local, or NFS.
    private var storageClass: String? {
        guard let deployment = model.kubernetes else { return nil }
        let claimed: [String?] = deployment.roster.sets.flatMap(\.volumeClaimTemplates).map(\.storageClass)
        let unknown: StorageClass? = deployment.objects.storageClasses.first {
            $0.provisioner == StorageClass.unknownProvisioner && claimed.contains($0.name)
        }
        return unknown.map { "\($0.name) provides network disks (add that StorageClass)" }
    }

    private var dnsCache: String? {
        guard case .kubernetes(let kubernetes) = model.deployment,
            kubernetes.peerLookup != nil || kubernetes.refreshesPeers
        else { return nil }
        let timings = model.environment.kubernetes
        guard timings.isDNSCacheAssumed else {
            let seconds = Int((Double(timings.dnsLifetime) / 1e9).rounded())
            guard seconds != 0 else { return nil }
            return "only the start scripts put the pods' names into the DNS cache of \(seconds) s"
        }
        return "the DNS cache keeps answers for 30 s (add CoreDNS's ConfigMap to the input)"
    }

    private var upgrades: String? {
        guard upgrade.strategy == .surge, operations.upgradeStrategy == nil || operations.upgradeAtOnce == nil else {
            return nil
        }
        return "\(upgrade.service?.rawValue ?? "an upgrade") replaces \(Phrase.count(upgrade.workersAtOnce, "worker")) "
            + "at a time, and local files are lost (rehearse man your-cluster)"
    }

    private var spotNotice: String? {
        guard !model.spotWorkers.isEmpty, operations.spotNotice == nil else { return nil }
        let spot = SpotInterruption(model)
        let seconds = spot.notice / 1_000_000_000
        return switch spot.warning {
        case .drain where seconds == 0: "nothing drains a spot worker (--set environment.operations.spotNotice)"
        case .drain: "a spot worker is drained for \(seconds) s"
        case .nodeShutdown: "a spot worker shuts its pods down within \(seconds) s, without regard to PDBs"
        }
    }

    /// Sentences that say how the platform handles drains that a PodDisruptionBudget blocks.
    var blockedDrain: String {
        let service = upgrade.service?.rawValue ?? "kubectl"
        let minute = Int64(60_000_000_000)
        let byHand = "The forecast assumes that you then force them."
        return switch upgrade.blockedDrain {
        case .forced(let limit): "\(service) forces them after \(limit / minute) min."
        case .stopsUpgrade(let limit): "\(service) stops the upgrade after \(limit / minute) min. \(byHand)"
        case .waits: "By default, \(service) waits without limit. \(byHand)"
        }
    }
}

import Availability
import ClusterModel
import Dataset
import DiscreteEvent
import Documents
import Indirection
import Statistics
import Survival
package import SystemModel
import Wording

/// The sentences of `availability`.
struct AvailabilityText {
    @Indirect private(set) var study: AvailabilityStudy

    private var state: ClusterState { study.state }
    private var operations: Operations { state.model.environment.operations }
    private var isKubernetes: Bool { state.kubernetes != nil }
    private var workerNoun: String { isKubernetes ? "worker" : "host" }

    var headline: String {
        // Exposure is the fraction of the year in which the loss of one worker would be fatal.
        let exposure = study.expected.workerExposure.value
        let isExposed = exposure >= 0.01
        let resyncFailure = state.model.resyncFailure
        // The opening ends in "but" if today's state and the yearly figure point in opposite directions.
        let opening =
            switch state.verdict(of: .loseWorker) {
            case .survives where resyncFailure != nil:
                "A server that restarts stays out of sync today "
                    + "(\(resyncFailure.map { Outcome.Obstacle($0).rawValue } ?? "")), and"
            case .survives: "It survives the loss of any \(workerNoun) today, \(isExposed ? "but" : "and")"
            case .fails where state.knowsPlacement:
                "The loss of a \(workerNoun) is fatal today, \(isExposed ? "and" : "but")"
            case .fails, .undecided: "Today's state is not fully known. As simulated,"
            }
        let zoneSentence = study.expected.zoneExposure.map {
            "For a zone, that figure is \(YearFormat.percent($0.value))."
        }
        let estimate: String? = study.expected.mainEstimate(in: state.model).map {
            " Most of the downtime comes from default rates, mainly \($0)."
        }
        return "\(opening) for \(YearFormat.percent(exposure)) of the year the loss of one \(workerNoun) "
            + "would stop writes until it is back or an operator acts. "
            + (zoneSentence ?? "Zones are unknown, so \(workerNoun)s without one are assumed to share a zone.")
            + (estimate ?? "")
    }

    /// The operating procedures and repair times that the forecast uses, each with its source.
    var settings: [YearSetting] {
        func setting(_ id: String, _ value: String, byDefault source: String) -> YearSetting {
            YearSetting(id: id, value: value, source: operations.stated.contains(id) ? "stated" : source)
        }
        func durationText(_ nanoseconds: Double) -> String { YearFormat.time(minutes: nanoseconds / 60e9) }
        func meanText(_ distribution: Distribution) -> String {
            let isConstant = distribution.quantile(0.01) == distribution.quantile(0.99)
            return durationText(distribution.mean) + (isConstant ? "" : " on average")
        }
        let upgrade = UpgradeProcedure(state.model)
        let source = upgrade.service.map { "default for \($0.rawValue)" } ?? "estimate"
        let timeSource = upgrade.hasDocumentedTimes ? source : "estimate"
        var settings: [YearSetting] = [
            setting("responseTime", meanText(operations.responseTime), byDefault: "estimate"),
            setting("repairTime", meanText(operations.repairTime), byDefault: "published"),
            setting("zoneRepairTime", meanText(operations.zoneRepairTime), byDefault: "published"),
            setting("upgradeTime", durationText(Double(upgrade.time)), byDefault: timeSource),
            setting("upgradePause", durationText(Double(upgrade.pause)), byDefault: timeSource),
        ]
        if isKubernetes {
            settings.append(
                setting("upgradeStrategy", state.model.upgradeStrategy.rawValue, byDefault: "from the workers"))
        } else {
            settings.append(setting("failoverFirst", "\(operations.failoverFirst)", byDefault: "default"))
        }
        if upgrade.workersAtOnce > 1 {
            settings.append(setting("upgradeAtOnce", "\(upgrade.workersAtOnce)", byDefault: source))
        }
        if isKubernetes, state.model.rate(of: .spotInterruption).high > 0 {
            let notice = durationText(Double(SpotInterruption(state.model).notice))
            settings.append(setting("spotNotice", notice, byDefault: "the cloud's"))
        }
        if let job = operations.failback {
            let quietTime = durationText(Double(job.quietTime))
            settings.append(setting("failbackAfter", quietTime, byDefault: "the failback job in the manifests"))
        }
        return settings
    }

    func notes(_ evidence: MissingEvidenceText) -> [String] {
        var notes: [String] = []
        if study.hangs {
            notes.append(
                "Some drains hang on a PodDisruptionBudget. \(PlatformAssumptions(state.model).blockedDrain)")
        }
        if study.leavesDamage {
            notes.append(
                "\(YearFormat.count(study.expected.damagingEvents)) events a year lose keys, leave a server outside "
                    + "the cluster, or never finish. Their repair time is not counted.")
        }
        if !isKubernetes, !operations.failoverFirst, state.model.rate(of: .workerUpgrade).high > 0 {
            notes.append(
                "Hosts are assumed to reboot without CLUSTER FAILOVER first. If you run it, add --set "
                    + "environment.operations.failoverFirst=true.")
        }
        let serverAssumptions: [EvidenceGap] = state.isStrict ? [] : state.assumptions.map(evidence.assumption)
        var assumed: [String] = (serverAssumptions + evidence.vouched).map(\.text)
        if let nfs = PlatformAssumptions(state.model).nfsServer { assumed.append(nfs) }
        if let demand = state.model.workload?.demand, let history = demand.historyClause {
            let knowsHours = demand.historyUse?.hourlyLoad.isEmpty == false
            assumed += [history] + (knowsHours ? ["events occur at random hours, with less load in quiet ones"] : [])
            if let hours = demand.quietHoursNote { notes.append(hours) }
        }
        let storage: String = state.model.hasSingleNFSServer ? "other storage" : "the storage"
        if !assumed.isEmpty { notes.append("Assumed: \(assumed.joined(separator: "; ")).") }
        return notes + [
            "Not counted: failures of a region, the network or \(storage), full memory or disks, bugs and human error."
        ]
    }
}

extension DowntimeCause {
    package func name(in model: SystemModel) -> String {
        let workerNoun: String = model.kubernetes == nil ? "host" : "worker"
        return switch self {
        case .brief(.workerFailure): "\(workerNoun) fails, replicas take over"
        case .lasting(.workerFailure): "\(workerNoun) fails (fatal)"
        case .brief(.zoneFailure): "zone fails, replicas take over"
        case .lasting(.zoneFailure): "zone fails (fatal)"
        case .brief(.workerUpgrade): "\(workerNoun) is upgraded"
        case .lasting(.workerUpgrade): "\(workerNoun) is upgraded, no failover"
        case .brief(.rollingRestart): "rolling restart"
        case .lasting(.rollingRestart): "rolling restart does not recover"
        case .brief(.serverCrash): "master crashes"
        case .lasting(.serverCrash): "server crashes (fatal)"
        case .brief(.spotInterruption): "spot \(workerNoun) is reclaimed"
        case .lasting(.spotInterruption): "spot \(workerNoun) is reclaimed, no failover"
        case .brief(.nfsFailure), .lasting(.nfsFailure): "NFS server fails"
        case .brief(.slowCommand): "a long command blocks a master"
        case .lasting(.slowCommand): "a long command blocks a master, no recovery"
        case .secondFault: "second fault during a repair or upgrade"
        case .failback: "failback job moves a master"
        }
    }
}

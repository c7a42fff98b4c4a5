import Assessment
import Capacity
import ClusterModel
import Documents
package import Studies
import Survival
package import SystemModel

/// The form that an `EventDiagnosis` has in results.
extension Diagnosis {
    init(of event: OverviewEvent, in state: ClusterState) {
        self.init(EventDiagnosis(of: event, in: state), state.model)
    }

    init(of result: FaultResult, in state: ClusterState) {
        self.init(EventDiagnosis(of: result, in: state), state.model)
    }

    package init(_ found: EventDiagnosis, _ model: SystemModel) {
        let kind: Kind =
            switch found.kind {
            case .failure: .failure
            case .unfinished: .unfinished
            case .downtime: .downtime
            case .harmless: .harmless
            }
        // The sizes of an overload are written in the units of results.
        let overload: String? = found.cause.id == .harm(.doesNotFit) ? Overload(model)?.verdict : nil
        self.init(kind: kind, cause: found.cause.id.rawValue, text: overload ?? found.cause.text)
        brief = overload ?? found.brief
        servers = found.cause.servers.map(model.name(ofProcess:))
        workers = found.cause.workers
        settings = found.cause.settings
        stages = found.downtime?.stages.map { Stage(id: $0.cause.id.rawValue, time: ($0.time / 1e6).rounded()) } ?? []
        noFailover = found.noFailover
        if noFailover != nil, found.isFailoverLate { isFailoverLate = true }
        remains = found.remains?.text
        estimate = found.downtime?.estimate
        ifFull = found.ifFull.map { "with as much data as fits, \($0.text)" }
        if found.cause.id == .absence(.diskFull) {
            repair = "Free some space, or enlarge the volume. Until then, writes get MISCONF."
        }
        guard kind == .failure else { return }
        downtime = found.usualDowntime
    }
}

package import Assessment
import Documents
import Statistics
import Survival
package import SystemModel
import Wording

extension RoleDrift {
    /// Describes how an event's failovers leave the masters placed so that a later loss of a worker or zone is fatal.
    package init(_ drift: Drift, _ model: SystemModel) {
        let worker = model.kubernetes == nil ? "a host" : "a worker"
        let domain = drift.domain ?? (drift.kind == .loseZone ? "a zone" : worker)
        let state =
            switch drift.reason {
            case .masters(let count, let total): "\(domain) has \(count) of \(total) masters"
            case .wholeShard: "\(domain) has all servers of a shard"
            case .other: "the loss of \(domain) is fatal"
            }
        let frequency = drift.share.value < 0.95 ? " in \(Digits.fixed(drift.share.value * 100, 0)) % of runs" : ""
        let duration = drift.isLasting ? "" : ", until the failback job runs"
        self.init(
            loss: drift.kind.rawValue, place: drift.domain, share: ShareValue(drift.share),
            lasting: ShareValue(drift.lasting),
            words: "afterwards \(state)\(frequency)\(duration)")
    }
}

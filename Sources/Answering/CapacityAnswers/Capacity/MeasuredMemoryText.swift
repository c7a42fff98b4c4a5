import Capacity
import ClusterAnswers
import Documents
import SystemModel
import Wording

extension CapacityPlan {
    /// A sentence on the measurement that sets the servers' largest memory; nil if a forecast does.
    var measuredPeakText: String? {
        guard now.max(by: { $0.largest.resident < $1.largest.resident })?.largest.state == .measured,
            let server = model.demand.observed.servers.max(by: { $0.neededMemory < $1.neededMemory }),
            server.neededMemory > 1.1 * server.residentMemory
        else { return nil }
        func size(_ bytes: Double) -> String { LimitUse.Unit.bytes.inResults.text(bytes) }
        let cause: String =
            server.neededMemory == server.peakMemory
            ? "its used_memory_peak"
            : "\(size(server.residentMemory)) resident, and \(size(server.copiedMemory)) that its last fork copied"
        return
            "\(server.name.isEmpty ? "A server" : server.name) has already needed \(size(server.neededMemory)): "
            + "\(cause)."
    }
}

package import Documents
package import SystemModel
import Wording

/// A choice that was made for the user.
package struct AssumedClause: Equatable {
    package let text: String
    /// It only describes the question, and is no guess that could change the verdict.
    let isRoutine: Bool

    package init(_ text: String, isRoutine: Bool = false) {
        self.text = text
        self.isRoutine = isRoutine
    }

    package var note: AnswerNote {
        let note = AnswerNote(.assumed, Phrase.sentence(text))
        return isRoutine ? note.routine : note
    }
}

extension Scenario {
    /// Clauses on the clients, and on the connections that a cut spares; empty if the scenario has no cut.
    ///
    /// - Parameter parameterPrefix: the text before a parameter's name on the command line.
    package func networkAssumptions(in model: SystemModel, parameterPrefix: String = "") -> [AssumedClause] {
        let drops: [PacketDrop] = timeline.compactMap(\.action.packetDrop)
        guard !drops.isEmpty else { return [] }
        var clauses: [String] = []
        if drops.contains(where: \.hasClientsInside) {
            clauses.append("clients on both sides write, and downtime is that of the clients outside")
        } else if parameters.contains(where: { $0.name == "clients" }) {
            clauses.append("clients are outside (\(parameterPrefix)clients=both shows the writes lost inside)")
        } else {
            clauses.append("clients are outside")
        }
        if let timeout = drops.filter(\.isGrey).map(\.clientTimeout).min() {
            clauses.append("a wait over \(Phrase.setting(Double(timeout))) is downtime")
        }
        var spared: [String] = []
        if model.kubernetes != nil { spared.append("the kubelet") }
        if model.isOnNFS { spared.append("NFS") }
        if !spared.isEmpty, !drops.allSatisfy(\.stopsAllConnections) {
            clauses.append("only the servers' ports are hit, not \(Phrase.list(spared, "or"))")
        }
        return clauses.map { AssumedClause($0, isRoutine: true) }
    }
}

import Advice
import ModelFile
import RedisCluster
import SystemModel
import Wording

/// An outage that the files show before any fault. It leads every answer: a headline about faults would hide it, or
/// blame a machine for it.
struct PresentOutage {
    /// In lower case, for a headline.
    let clause: String
    /// It does not rest on assumed roles.
    let isCertain: Bool

    /// Nil if there is none.
    init?(_ loaded: LoadedModel) {
        let model = loaded.model
        let unreplaced = model.unreplacedMasters.map(StandardFaults(model).name(of:))
        isCertain = model.evidence.roles.source != .assumed || !loaded.silentMasters.isEmpty
        if !unreplaced.isEmpty {
            let what = model.conf.requireFullCoverage ? "all writes are refused now" : "some slots refuse writes now"
            // A node that is cut off sees the majority as failing.
            let mayBeCutOff = 2 * loaded.silentMasters.count >= model.shape.masters
            clause =
                (isCertain ? "" : "if the roles are as assumed, ")
                + "\(what): \(Self.masters(unreplaced)) down, and no replica takes over"
                + (mayBeCutOff ? " (as one node sees it: ask another too)" : "")
        } else if !loaded.silentMasters.isEmpty {
            clause = "some slots refuse writes now: \(Self.masters(loaded.silentMasters)) not answering"
        } else {
            return nil
        }
    }

    var sentence: String { "\(clause.prefix(1).uppercased())\(clause.dropFirst())." }

    private static func masters(_ names: [String]) -> String {
        if names.count == 1 { return "master \(names[0]) is" }
        return names.count > 3 ? "\(names.count) masters are" : "masters \(Phrase.list(names)) are"
    }
}

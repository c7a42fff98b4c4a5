package import InputFields
package import ModelFile
package import SystemModel

/// The findings that only one of two versions of a cluster has.
package struct FindingChanges {
    package let added: [Finding]
    package let resolved: [Finding]

    /// - Parameter more: further findings of each side.
    package init(from old: LoadedModel, to new: LoadedModel, more: (old: [Finding], new: [Finding]) = ([], [])) {
        self.init(from: (old.model, more.old + old.findings), to: (new.model, more.new + new.findings))
    }

    package init(from old: (model: SystemModel, findings: [Finding]), to new: (model: SystemModel, findings: [Finding]))
    {
        var before = old.findings + SeparationRules.weaker(in: old.model, than: new.model)
        var after = new.findings + SeparationRules.weaker(in: new.model, than: old.model)
        after += FileFormats.unreadableFiles(from: old.model, to: new.model)
        // One rule can report several things about one object, and only their sentences tell them apart. Both sides
        // come from this program, so rewording a finding does not change the result.
        // Remove the findings that both versions have, in three passes: identical ones, those that differ only in
        // their numbers or objects, and those about the same object. Rule and severity must always be equal.
        let identities: [(Finding) -> String] = [
            { $0.object + $0.sentence }, { $0.sentence.filter { !$0.isNumber } }, \.object,
        ]
        for identity in identities {
            after.removeAll { finding in
                let match = before.firstIndex { other in
                    (other.rule, other.severity) == (finding.rule, finding.severity)
                        && identity(other) == identity(finding)
                }
                if let match { before.remove(at: match) }
                return match != nil
            }
        }
        // Without replicas, every shard was on one worker already.
        if !old.model.shape.isReplicated, new.model.shape.isReplicated {
            after.removeAll {
                [.shardOnOneWorker, .shardOnOneHost, .shardInOneDomain, .shardInOnePlace].contains($0.rule)
            }
        }
        added = after.worstFirst
        // One that has become more severe is not resolved.
        resolved = before.worstFirst.filter { finding in
            finding.severity == .problem || !after.contains { ($0.rule, $0.object) == (finding.rule, finding.object) }
        }
    }

    /// A PodDisruptionBudget is gone, or no longer protects the cluster.
    package var losesPDB: Bool {
        added.contains { [.noBudget, .looseBudget].contains($0.rule) && $0.severity != .note }
    }
}

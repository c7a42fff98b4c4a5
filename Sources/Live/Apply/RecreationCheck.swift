import Manifests
import Rollouts
import SavedText
import SystemModel

/// Compares a running StatefulSet with the one that is to replace it. An update keeps the fields that a manifest or a
/// chart does not state, but a new object gets the API server's defaults for them.
struct RecreationCheck {
    let copies: ConfigMapCopies
    /// The names that the user has passed to `--accept`.
    let accepted: [String]

    /// The paths of the fields in which two specs differ.
    static func changedFields(from old: Fragment?, to new: Fragment?) -> [String] {
        AppliedForm.changedFields(from: old?["spec"]?.node(at: .option("")), to: new?["spec"]?.node(at: .option("")))
    }

    /// Throws if the new object differs in a field that the plan does not change.
    ///
    /// - Parameters:
    ///   - edit: from `SetRecreation.edit`, which has the API server fill in its defaults.
    ///   - planned: the paths of the fields that the plan changes.
    func require(_ edit: ObjectEdit, changesOnly planned: [String]) throws(CallFailure) {
        // The rollout sets the strategy and the size itself, and `ReleaseSizes` checks the size that Helm sets.
        let allowed = planned + ["updateStrategy", "replicas"]
        let unplanned = Self.changedFields(from: edit.old.map(copies.unpinned), to: copies.unpinned(edit.new))
            .filter { field in !allowed.contains { field == $0 || field.hasPrefix("\($0).") } }
        // The values are not shown, because they may have a password.
        let objections = unplanned.map { Objection("field:\($0)", "spec.\($0)") }.filter { !accepted.contains($0.name) }
        guard !objections.isEmpty else { return }
        let message = objections.message(
            "creating \(edit.name.resource) again would also change fields that the plan does not name",
            remedy:
                "Put their running values (kubectl get \(edit.name.resource) -o yaml) into your manifests or chart, "
                + "and make the plan again.")
        throw CallFailure(message, isFinal: true)
    }
}

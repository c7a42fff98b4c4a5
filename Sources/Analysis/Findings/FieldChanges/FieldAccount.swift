package import InputFields
package import Manifests
package import ModelFile
import SavedText
import SystemModel

/// Every field that differs between two versions of a cluster, with its class. A model omits most fields, so
/// comparing two models alone would take a new password or namespace for no change.
///
/// A gate is a check that passes or fails a change in CI. A field that is not understood leaves it undecided, unless
/// a `vouch` line in the user's policy file declares that field harmless.
package struct FieldAccount: Sendable {
    package struct Entry: Sendable {
        /// Such as `statefulset/redis`, or `redis.conf` for a directive.
        package let object: String
        package let path: String
        package fileprivate(set) var fieldClass: FieldClass
        /// Its name in a policy file, which related fields share.
        package let id: String
        /// The object or the field that messages name, with its location.
        let subject: String
    }

    /// The objects of a second rendering of each version of a chart. They reveal the values that it draws at random.
    package typealias Renderings = (old: [ListedObject], new: [ListedObject])

    /// The worst come first.
    package private(set) var entries: [Entry] = []
    /// The harms, and as notes the risks that fail no gate.
    package private(set) var findings: [Finding] = []
    /// The assumptions behind a class, as sentences.
    package private(set) var notes: [String] = []
    /// The reasons of the policy's `vouch` lines, by ID.
    package var vouched: [String: String] = [:]
    /// The items that only the new version has, and that its readers don't understand.
    private var unread: [UnreadItem] = []

    /// It is empty for servers without Kubernetes.
    ///
    /// - Parameter change: the manifests, if both versions are applied to a dump.
    package init(
        from old: LoadedModel, to new: LoadedModel, change: PlannedChange? = nil, renderings: Renderings? = nil
    ) {
        let state: (old: [ListedObject], new: [ListedObject]) = change?.writtenState ?? ([], [])
        guard let before = ServerObjects(old, written: state.old),
            let after = ServerObjects(new, written: state.new, without: state.old.map(\.key))
        else { return }
        let versions = VersionPair(from: before, to: after, renderings: renderings)
        unread = new.unreadItems(since: old)
        for name in versions.changedDirectives {
            let result = versions.classify(directive: name)
            add(
                "redis.conf", name, result, id: "directive/\(name.replacing(":", with: "/"))",
                subject: result.changedCredential == .password ? "the servers' login" : "the directive \(name)")
            addFinding(result, of: "redis.conf")
        }
        add(versions.objects.flatMap(\.differences), with: versions.consequences, in: versions)
        entries.sort { $0.fieldClass.severity > $1.fieldClass.severity }
        findings += [MixedVersions(versions).risk].compactMap(\.self)
        guard !versions.generated.isEmpty, renderings == nil else { return }
        notes.append(
            "A password differs, but looks generated, and this chart keeps the old one in an upgrade. "
                + "Use --chart to check.")
    }

    /// Adds each field with the class that its rule gives it, or with that of a worse consequence which it causes.
    /// A consequence that no field accounts for gets an entry without a path.
    private mutating func add(_ fields: [FieldDifference], with consequences: [Consequence], in versions: VersionPair) {
        for field in fields {
            let object = field.object.key.reference
            let location = (field.new ?? field.old).map { " (\($0.location))" } ?? ""
            let (ruleClass, subject) = FieldRule.classify(field, in: versions)
            let causes = consequences.filter { !field.isEquivalent && $0.isCaused(field) }
            if let worst = causes.max(by: { $0.fieldClass.severity < $1.fieldClass.severity }),
                worst.fieldClass.severity > ruleClass.severity
            {
                add(object, field.path.text, worst.fieldClass, id: worst.id, subject: worst.object.reference + location)
            } else {
                addFinding(ruleClass, of: object)
                let parts = [object, subject.text].filter { !$0.isEmpty }
                add(
                    object, field.path.text, ruleClass, id: parts.joined(separator: "/"),
                    subject: parts.joined(separator: " ") + location)
            }
        }
        for consequence in consequences {
            let object = consequence.object.reference
            let result = consequence.fieldClass
            addFinding(result, of: object)
            let id = Self.policyID(consequence.id, of: result)
            if !entries.contains(where: { $0.id == id && $0.fieldClass == result }) {
                add(object, "", result, id: id, subject: object)
            }
        }
    }

    private static func policyID(_ name: String, of fieldClass: FieldClass) -> String {
        if let credential = fieldClass.changedCredential { return credential.rawValue }
        // These characters have a meaning in a policy file.
        return PrintableText.line(of: name).filter { !$0.isWhitespace && !":#\"'".contains($0) }
    }

    private mutating func add(_ object: String, _ path: String, _ result: FieldClass, id: String, subject: String) {
        entries.append(
            Entry(
                object: object, path: PrintableText.line(of: path), fieldClass: result,
                id: Self.policyID(id, of: result), subject: PrintableText.line(of: subject)))
    }

    private mutating func addFinding(_ result: FieldClass, of object: String) {
        guard case .harmful(let rule, let sentence, let advice) = result else { return }
        // A refused update of a StatefulSet leaves the servers as they are.
        let finding = Finding(
            rule, rule == .immutableField ? .warning : .problem, object, sentence, advice: advice, isFundamental: true)
        if !findings.contains(finding) { findings.append(finding) }
    }

    // MARK: The gate and the plan

    /// One entry for each ID that is not understood.
    private var notUnderstood: [(entry: Entry, reason: String)] {
        var seen: Set<String> = []
        return entries.compactMap { entry in
            guard case .notUnderstood(let reason, _) = entry.fieldClass, seen.insert(entry.id).inserted else {
                return nil
            }
            return (entry, reason)
        }
    }

    /// A sentence for each difference that leaves a gate undecided.
    package var doubts: [String] {
        notUnderstood.filter { vouched[$0.entry.id] == nil }.map { entry, reason in
            "The change of \(entry.subject) is not understood: \(reason). "
                + "If it is harmless, write \"vouch \(entry.id): REASON\" in the file of --policy."
        }
    }

    /// A sentence for each difference that passes only because of the policy.
    package var vouchedChanges: [String] {
        notUnderstood.compactMap { entry, _ in vouched[entry.id].map { "The policy vouches for \(entry.id): \($0)" } }
    }

    /// A harm that the simulator does not model, and that therefore invalidates its forecast of the rollout.
    package var failedRollout: Finding? { findings.first { $0.severity != .note && $0.rule != .movedFiles } }

    /// The same differences if a plan makes them. It recreates StatefulSets, and replaces servers whose files move.
    package var withPlan: FieldAccount {
        let cured: [Rule] = [.immutableField, .movedFiles]
        var account = self
        account.findings.removeAll { cured.contains($0.rule) }
        for (index, entry) in entries.enumerated() {
            if case .harmful(let rule, _, _) = entry.fieldClass, cured.contains(rule) {
                account.entries[index].fieldClass = .simulated
            }
        }
        return account
    }

    /// Why no plan may make the change, as a clause.
    package var obstacleToPlan: String? {
        if let harm = withPlan.failedRollout { return "\(harm.object): \(harm.headline); \(harm.advice)" }
        if entries.contains(where: { $0.fieldClass.changedCredential != nil }) {
            return "a change of passwords or TLS needs several rollouts; see rehearse man your-cluster"
        }
        let ids = notUnderstood.map(\.entry.id) + unread.map(\.id)
        return ids.first { vouched[$0] == nil }.map { "\($0) is not understood, and no policy vouches for it" }
    }
}

extension VersionPair {
    fileprivate var consequences: [Consequence] {
        // The objects of a new cluster are not updates of the old ones.
        if let move, case .harmful = move.fieldClass { return [move] }
        let mixed = MixedVersions(self).harm.map { harm in
            Consequence(new.owners[0], harm) {
                $0.path.parts.last == "image" && ($0.container == nil || self.isOfServer($0))
            }
        }
        let single: [Consequence?] = [move, changedLogins, narrowedIngress, mixed]
        let groups: [[Consequence]] = [
            objects.flatMap(\.rejections), single.compactMap(\.self), movedFiles, missingObjects, lostServices,
            unsuitableImages, containersThatCannotStart, operatorStorage,
        ]
        return groups.flatMap(\.self)
    }
}

package import SavedText
package import SystemModel

/// A part of the input that may affect the servers and that Rehearse does not understand, such as an unknown directive
/// or script. It keeps verdicts from being certain, unless the state of the running cluster shows it to be harmless.
package struct UnreadInput {
    /// An observation that would show the item to be harmless.
    package enum Proof { case replicasInSync, readyPods }

    package let item: UnreadItem
    /// The Kubernetes object or file that contains the item.
    package let object: String
    package let proof: Proof?
}

extension Notes {
    /// Records an `UnreadInput`.
    ///
    /// - Parameters:
    ///   - id: a short name for the item. White space and YAML punctuation are removed from it.
    ///   - clause: its description, worded as part of a sentence.
    package mutating func doubt(
        _ id: String, _ clause: String, of object: String, at location: InputLocation,
        affecting scope: UnreadItem.Scope = .everything,
        settledBy proof: UnreadInput.Proof? = nil
    ) {
        let item = UnreadItem(
            id: YAMLNode.shortened(id.filter { !$0.isWhitespace && !":#\"'".contains($0) }),
            clause: PrintableText.line(of: clause), location: location.description, scope: scope)
        unread.append(UnreadInput(item: item, object: object, proof: proof))
    }
}

package import SavedText
package import SystemModel

/// An item that a reader does not understand, before live evidence is considered.
package struct UnreadInput {
    /// An observation that would show the item to be harmless.
    package enum Proof { case replicasInSync, readyPods }

    package let item: UnreadItem
    package let object: String
    package let proof: Proof?
}

extension Notes {
    /// Records something that reaches the servers and is not understood.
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

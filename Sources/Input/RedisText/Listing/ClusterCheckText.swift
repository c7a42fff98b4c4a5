/// Converts the output of `redis-cli --cluster check` (clusterManagerShowNodes) to CLUSTER NODES. It has a line with
/// each server's ID and address, followed by its slots or its master.
enum ClusterCheckText {
    /// Converts the text line by line, with each node on the line of its ID; nil for any other text.
    static func listing(_ lines: [Substring]) -> [Substring]? {
        var listed = Array(repeating: Substring(), count: lines.count)
        var node: (line: Int, id: Substring, address: Substring, isMaster: Bool)?
        // The text has no config epochs, so the nodes are numbered instead.
        var epoch = 0
        for (number, line) in lines.enumerated() {
            // A quick test, because manifests can have a million lines.
            guard node != nil || line.first(where: { !$0.isWhitespace }).map("MS".contains) == true else { continue }
            let words = line.split(whereSeparator: \.isWhitespace)
            if words.count == 3, words[0] == "M:" || words[0] == "S:", PastedListing.isID(words[1]) {
                node = (number, words[1], words[2], words[0] == "M:")
                epoch += 1
            } else if let found = node, found.isMaster, let slots = words.first, slots.hasPrefix("slots:") {
                let ranges = slots.dropFirst("slots:".count).filter { $0 != "[" && $0 != "]" }
                let owned = ranges.split(separator: ",").joined(separator: " ")
                listed[found.line] = "\(found.id) \(found.address) master - 0 0 \(epoch) connected \(owned)"
            } else if let found = node, !found.isMaster, words.count == 2, words[0] == "replicates" {
                listed[found.line] = "\(found.id) \(found.address) slave \(words[1]) 0 0 \(epoch) connected"
            }
        }
        return listed.contains { !$0.isEmpty } ? listed : nil
    }
}

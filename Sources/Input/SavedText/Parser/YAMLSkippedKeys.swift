private import CYAML
import Glibc

/// The keys whose values the parser skips, because Rehearse never uses them. That saves time and memory on a large
/// `kubectl get` output. Each table maps a parent key to the keys under it that are skipped.
package struct YAMLSkippedKeys: Sendable {
    /// Skipped in every object.
    private let everywhere: [String: Set<String>]
    /// Skipped in the list items that begin on the lines in `items`.
    private let inItems: [String: Set<String>]
    private let items: Set<Int>

    /// - Parameters:
    ///   - inItems: the keys to skip in list items of a given kind that contain none of the given words.
    package init(
        everywhere: [String: Set<String>], inItems: [String: Set<String>], ofKind kind: String, without words: [String],
        _ text: String
    ) {
        self.everywhere = everywhere
        self.inItems = inItems
        items = Self.items(ofKind: kind, without: words, text)
    }

    func isItem(at line: Int) -> Bool { items.contains(line) }

    func skips(_ key: String, in parent: String, ofItem: Bool) -> Bool {
        if ofItem, let names = inItems[parent], names.contains(key) { return true }
        guard let names = everywhere[parent] else { return false }
        return names.contains(key)
    }

    /// The one-based first lines of the list items that have this kind and contain none of the words. The text is not
    /// parsed yet, so this relies on kubectl's layout: an item begins with `- ` in YAML, and with a brace after eight
    /// spaces in JSON.
    private static func items(ofKind kind: String, without words: [String], _ text: String) -> Set<Int> {
        var text = text
        return text.withUTF8 { bytes in
            guard let start = bytes.baseAddress else { return [] }
            var begins: [(offset: Int, line: Int)] = []
            var offset = 0
            var line = 1
            while offset < bytes.count {
                let rest = bytes.count - offset
                if rest > 10, memcmp(start + offset, "- ", 2) == 0 || memcmp(start + offset, "        {\n", 10) == 0 {
                    begins.append((offset, line))
                }
                guard let end = memchr(start + offset, Int32(UInt8(ascii: "\n")), rest) else { break }
                offset = start.distance(to: end.assumingMemoryBound(to: UInt8.self)) + 1
                line += 1
            }
            func holds(_ word: String, from first: Int, to last: Int) -> Bool {
                var word = word
                return word.withUTF8 { word in
                    word.baseAddress.map { hasBytes(start + first, last - first, $0, word.count) != 0 } ?? false
                }
            }
            var items: Set<Int> = []
            for (index, begin) in begins.enumerated() {
                let end = index + 1 < begins.count ? begins[index + 1].offset : bytes.count
                let isOfKind =
                    holds("\n  kind: \(kind)\n", from: begin.offset, to: end)
                    || holds("\n            \"kind\": \"\(kind)\"", from: begin.offset, to: end)
                if isOfKind, !words.contains(where: { holds($0, from: begin.offset, to: end) }) {
                    items.insert(begin.line)
                }
            }
            return items
        }
    }
}

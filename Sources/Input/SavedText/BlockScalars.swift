/// Distinguishes the lines of YAML block scalars (`key: |` and what is indented under it) from structure.
///
/// They hold scripts and configuration files, whose characters are not YAML syntax.
struct BlockScalars {
    /// The indentation of the current block scalar's key.
    private var parent: Int?

    /// Whether a line belongs to a block scalar.
    /// Call it for every line, in order.
    ///
    /// - Parameter indentation: its leading white space in columns; nil if the line is blank.
    mutating func holds(_ line: Substring, indentation: Int?) -> Bool {
        if let parent {
            guard let indentation, indentation <= parent else { return true }
            self.parent = nil
        }
        guard let indentation, Self.opensScalar(line) else { return false }
        parent = indentation + Self.depthOfKey(line)
        return false
    }

    /// Whether a line ends in `|` or `>`, with optional `+`, `-` and a digit, after a colon or a dash.
    private static func opensScalar(_ line: Substring) -> Bool {
        let bytes = line.utf8
        guard bytes.contains(UInt8(ascii: "|")) || bytes.contains(UInt8(ascii: ">")) else { return false }
        let words = bytes.split { $0.isSpaceOrTab }.prefix { $0.first != UInt8(ascii: "#") }
        guard words.count > 1, let header = words.last, let first = header.first, isIndicator(first),
            header.count <= 3, header.dropFirst().allSatisfy({ "+-123456789".utf8.contains($0) })
        else { return false }
        let before = words[words.count - 2]
        let isAnchorOrTag = before.first == UInt8(ascii: "&") || before.first == UInt8(ascii: "!")
        return before.last == UInt8(ascii: ":") || before.allSatisfy { $0 == .hyphen } || isAnchorOrTag
    }

    private static func isIndicator(_ byte: UInt8) -> Bool { byte == UInt8(ascii: "|") || byte == UInt8(ascii: ">") }

    /// The indentation including list dashes: `- - key: |` is as deep as its key, and `- |` as its dash.
    private static func depthOfKey(_ line: Substring) -> Int {
        let bytes = Array(line.utf8.drop { $0.isSpaceOrTab })
        var depth = 0
        var index = 0
        while index + 1 < bytes.count, bytes[index] == .hyphen, bytes[index + 1].isSpaceOrTab {
            var next = index + 1
            while next < bytes.count, bytes[next].isSpaceOrTab { next += 1 }
            if next < bytes.count, isIndicator(bytes[next]) { return depth }
            depth += next - index
            index = next
        }
        return depth
    }
}

extension Substring {
    /// Bytes of white space before the first other character; nil for a line of white space.
    var indentation: Int? {
        // A plain loop over the bytes: some lines are as long as files may be.
        let found = utf8.withContiguousStorageIfAvailable { bytes in
            var index = 0
            while index < bytes.count, bytes[index].isSpaceOrTab { index += 1 }
            return index
        }
        let count = found ?? utf8.prefix { $0.isSpaceOrTab }.count
        return count == utf8.count ? nil : count
    }

    var isBlank: Bool { indentation == nil }
}

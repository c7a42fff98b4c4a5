/// Distinguishes the lines of YAML block scalars (`key: |` and what is indented under it) from structure.
///
/// They hold scripts and configuration files, whose characters are not YAML syntax.
struct BlockScalars {
    /// The indentation of the current block scalar's key.
    private var parent: Int?

    /// Whether a line belongs to a block scalar.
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
        let words = bytes.split { $0 == 32 || $0 == 9 }.prefix { $0.first != UInt8(ascii: "#") }
        guard words.count > 1, let last = words.last, let first = last.first, first == 124 || first == 62,
            last.count <= 3, last.dropFirst().allSatisfy({ $0 == 43 || $0 == 45 || (49...57).contains($0) })
        else { return false }
        let before = words[words.count - 2]
        return before.last == UInt8(ascii: ":") || before.allSatisfy { $0 == 45 } || before.first == 38
            || before.first == 33
    }

    /// The indentation including list dashes: `- - key: |` is as deep as its key, and `- |` as its dash.
    private static func depthOfKey(_ line: Substring) -> Int {
        let bytes = Array(line.utf8.drop { $0 == 32 || $0 == 9 })
        var depth = 0
        var index = 0
        while index + 1 < bytes.count, bytes[index] == 45, bytes[index + 1] == 32 || bytes[index + 1] == 9 {
            var next = index + 1
            while next < bytes.count, bytes[next] == 32 || bytes[next] == 9 { next += 1 }
            if next < bytes.count, bytes[next] == 124 || bytes[next] == 62 { return depth }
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
            while index < bytes.count, bytes[index] == 32 || bytes[index] == 9 { index += 1 }
            return index
        }
        let count = found ?? utf8.prefix { $0 == 32 || $0 == 9 }.count
        return count == utf8.count ? nil : count
    }

    var isBlank: Bool { indentation == nil }
}

import Synchronization

/// Terminal output whose first lines are printed while the rest of the result is still being simulated.
final class ScreenInParts: Sendable {
    private let printed = Mutex<[String]>([])

    var isEmpty: Bool { printed.withLock(\.isEmpty) }

    /// Prints more lines. They must be free of the input's control characters.
    func append(_ lines: [String]) {
        ResultStream.print(lines.map { $0 + "\n" }.joined())
        printed.withLock { $0 += lines }
    }

    /// Prints the whole result, without its beginning if that is on the screen already.
    func complete(with lines: [String]) {
        let known = printed.withLock { lines.starts(with: $0) ? $0.count : 0 }
        append(Array(lines.dropFirst(known)))
    }
}

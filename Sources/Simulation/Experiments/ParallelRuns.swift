import Dispatch
import Foundation
import Synchronization

/// Distributes runs over threads. All simulation threads start and end here.
///
/// Each thread has its own context and takes the next number from a counter. Threads share no other mutable state, so
/// the results don't depend on the thread count.
package enum ParallelRuns {
    /// Simulations recurse deeper than the half megabyte that a thread has by default.
    private static let stackBytes = 8 << 20

    /// Calls `body` for every number of a range. If `shouldStop` becomes true, each thread finishes its current number,
    /// so the completed numbers have no gap.
    ///
    /// - Parameters:
    ///   - threads: the thread count, at least 1. At most one thread per number is started.
    ///   - shouldStop: checked by every thread before each number.
    ///   - onProgress: called on the calling thread about ten times a second with how many are done.
    ///   - means: creates a thread's context, on that thread.
    ///   - body: called concurrently for different numbers, with the calling thread's context.
    /// - Returns: how many are done.
    package static func forEach<Means>(
        _ range: Range<Int>, threads: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }, means: @escaping @Sendable () -> Means,
        body: @escaping @Sendable (Means, Int) -> Void
    ) -> Int {
        guard !range.isEmpty else { return 0 }
        let count = Counters(next: range.lowerBound)
        let group = DispatchGroup()
        for _ in 0..<max(1, min(threads, range.count)) {
            group.enter()
            let thread = Thread {
                let own = means()
                while !shouldStop() {
                    let number = count.next.wrappingAdd(1, ordering: .relaxed).oldValue
                    guard number < range.upperBound else { break }
                    body(own, number)
                    count.done.wrappingAdd(1, ordering: .releasing)
                }
                group.leave()
            }
            thread.stackSize = stackBytes
            thread.start()
        }
        while group.wait(timeout: .now() + .milliseconds(100)) == .timedOut {
            onProgress(count.done.load(ordering: .acquiring))
        }
        return count.done.load(ordering: .acquiring)
    }

    /// The results of `body` for every number of a range, in order; only the first ones if `shouldStop` turned true.
    /// Otherwise as `forEach`.
    package static func map<Means, Result: Sendable>(
        _ range: Range<Int>, threads: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }, means: @escaping @Sendable () -> Means,
        body: @escaping @Sendable (Means, Int) -> Result
    ) -> [Result] {
        let results = Results<Result>(count: range.count)
        _ = forEach(range, threads: threads, shouldStop: shouldStop, onProgress: onProgress, means: means) {
            let result = body($0, $1)
            results.set($1 - range.lowerBound, result)
        }
        return results.all
    }

    private final class Counters: Sendable {
        let next: Atomic<Int>
        let done = Atomic<Int>(0)

        init(next first: Int) { next = Atomic(first) }
    }

    private final class Results<Result: Sendable>: Sendable {
        private let found: Mutex<[Result?]>

        init(count: Int) { found = Mutex([Result?](repeating: nil, count: count)) }

        func set(_ index: Int, _ result: Result) { found.withLock { $0[index] = result } }

        var all: [Result] { found.withLock { $0.compactMap(\.self) } }
    }
}

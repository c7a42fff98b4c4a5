import Synchronization

/// Parallel loops. Each thread has its own context and takes the next number from a counter, and results are stored by
/// number, so they don't depend on the number of threads.
extension ThreadPool {
    /// Calls `body` for every number of a range. If `shouldStop` becomes true, each thread finishes its current number,
    /// so the completed numbers have no gap.
    ///
    /// - Parameters:
    ///   - shouldStop: checked by every thread before each number.
    ///   - onProgress: called about ten times a second with the count of completed numbers, unless the caller is one
    ///     of the pool's threads.
    ///   - context: creates a thread's context, on that thread.
    /// - Returns: the count of completed numbers.
    package func forEach<Context>(
        _ range: Range<Int>, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }, context: @escaping @Sendable () -> Context,
        body: @escaping @Sendable (Context, Int) -> Void
    ) -> Int {
        guard !range.isEmpty else { return 0 }
        let counters = Counters(next: range.lowerBound)
        share(among: range.count, onWait: { onProgress(counters.done.load(ordering: .acquiring)) }) {
            // Created with the first number, because a thread may find that none is left.
            var threadContext: Context?
            while !shouldStop() {
                let number = counters.next.wrappingAdd(1, ordering: .relaxed).oldValue
                guard number < range.upperBound else { break }
                let current = threadContext ?? context()
                threadContext = current
                body(current, number)
                counters.done.wrappingAdd(1, ordering: .releasing)
            }
        }
        return counters.done.load(ordering: .acquiring)
    }

    /// The results of `body` for every number of a range, in order; only the first ones if `shouldStop` became true.
    /// Otherwise like `forEach`.
    package func map<Context, Result: Sendable>(
        _ range: Range<Int>, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }, context: @escaping @Sendable () -> Context,
        body: @escaping @Sendable (Context, Int) -> Result
    ) -> [Result] {
        let results = Results<Result>(count: range.count)
        _ = forEach(range, shouldStop: shouldStop, onProgress: onProgress, context: context) { context, number in
            let result = body(context, number)
            results.found.withLock { $0[number - range.lowerBound] = result }
        }
        return results.found.withLock { $0.compactMap(\.self) }
    }
}

private final class Counters: Sendable {
    let next: Atomic<Int>
    let done = Atomic<Int>(0)

    init(next first: Int) { next = Atomic(first) }
}

private final class Results<Result: Sendable>: Sendable {
    let found: Mutex<[Result?]>

    init(count: Int) { found = Mutex([Result?](repeating: nil, count: count)) }
}

import Dispatch
import Glibc
import Synchronization

/// Runs batches of work on a limited number of cores. All simulation threads start and end here.
///
/// Work on the pool may start batches of its own, so a study can run its parts side by side while each part runs its
/// simulations in parallel. A thread that has to wait for another gives up its core, and a new thread takes the core
/// for the oldest batch that has work left. The work itself must not depend on the order in which threads take it.
package final class ThreadPool: Sendable {
    private struct State {
        var freeCores: Int
        /// How many more threads may be started.
        var spareThreads: Int
        /// The batches that may still have work, oldest first.
        var open: [Batch] = []
        /// Threads that have finished waiting, and need a core to continue.
        var resuming: [DispatchSemaphore] = []
    }

    /// One call of `share`. The calling thread is the batch's owner, and the threads that run `work` are its members.
    private final class Batch: Sendable {
        /// Takes items until none is left.
        let work: @Sendable () -> Void
        /// How many more threads may join. The atomics only satisfy `Sendable`: they change under the pool's lock.
        let vacancies: Atomic<Int>
        let members = Atomic(0)
        /// The thread that started the batch has run out of items, and needs the core of the last member.
        let ownerNeedsCore = Atomic(false)
        let finished = DispatchSemaphore(value: 0)

        init(count: Int, work: @escaping @Sendable () -> Void) {
            vacancies = Atomic(count)
            self.work = work
        }
    }

    private let state: Mutex<State>

    /// Simulations recurse deeper than a thread's default stack allows.
    private static let stackBytes = 8 << 20

    /// A waiting thread keeps its memory, so only this many exist for each core. A batch never needs a new thread to
    /// finish, because the thread that starts it takes part.
    private static let threadsPerCore = 4

    /// - Parameter size: the most threads that work at the same time, at least 1.
    package init(size: Int) {
        state = Mutex(State(freeCores: max(1, size), spareThreads: Self.threadsPerCore * max(1, size)))
    }

    /// Calls `work` on up to `count` threads, and returns when all calls have returned. Each call takes items from a
    /// shared source until none is left, so one call is enough to do everything.
    ///
    /// - Parameter onWait: called about ten times a second, if the caller is not one of the pool's threads.
    func share(among count: Int, onWait: () -> Void, _ work: @escaping @Sendable () -> Void) {
        let batch = Batch(count: count, work: work)
        let isPoolThread = Self.current === self
        state.withLock { state in
            state.open.append(batch)
            if isPoolThread { join(batch, &state) }
            assignCores(&state)
        }
        guard isPoolThread else {
            while batch.finished.wait(timeout: .now() + .milliseconds(100)) == .timedOut { onWait() }
            return
        }
        work()
        let mustWait = state.withLock { state in
            guard !leave(batch, &state) else { return false }
            batch.ownerNeedsCore.store(true, ordering: .relaxed)
            releaseCore(&state)
            return true
        }
        if mustWait { batch.finished.wait() }
    }

    /// Lets another thread use the caller's core while `wait` blocks.
    static func idle(_ wait: () -> Void) {
        guard let pool = current else { return wait() }
        pool.state.withLock { pool.releaseCore(&$0) }
        wait()
        let coreGranted = DispatchSemaphore(value: 0)
        pool.state.withLock { state in
            state.resuming.append(coreGranted)
            pool.assignCores(&state)
        }
        coreGranted.wait()
    }

    // MARK: Cores

    private func join(_ batch: Batch, _ state: inout State) {
        batch.members.add(1, ordering: .relaxed)
        if batch.vacancies.subtract(1, ordering: .relaxed).newValue == 0 { state.open.removeAll { $0 === batch } }
    }

    /// Closes the batch, because a member leaves only when no items are left. Returns true for the last member.
    private func leave(_ batch: Batch, _ state: inout State) -> Bool {
        state.open.removeAll { $0 === batch }
        return batch.members.subtract(1, ordering: .relaxed).newValue == 0
    }

    private func releaseCore(_ state: inout State) {
        state.freeCores += 1
        assignCores(&state)
    }

    /// Gives each free core to a resuming thread, or else to a new thread for the oldest open batch.
    private func assignCores(_ state: inout State) {
        while state.freeCores > 0 {
            if !state.resuming.isEmpty {
                state.resuming.removeFirst().signal()
            } else if state.spareThreads > 0, let batch = state.open.first {
                state.spareThreads -= 1
                join(batch, &state)
                Self.startThread { self.help(with: batch) }
            } else {
                return
            }
            state.freeCores -= 1
        }
    }

    private func help(with batch: Batch) {
        pthread_setspecific(Self.poolKey, Unmanaged.passUnretained(self).toOpaque())
        batch.work()
        state.withLock { state in
            let isLast = leave(batch, &state)
            state.spareThreads += 1
            // The last member passes its core straight to the batch's owner, if that has given up its own.
            let passesCoreToOwner = isLast && batch.ownerNeedsCore.load(ordering: .relaxed)
            if !passesCoreToOwner { state.freeCores += 1 }
            assignCores(&state)
            if isLast { batch.finished.signal() }
        }
    }

    // MARK: Threads

    private static let poolKey: pthread_key_t = {
        var key = pthread_key_t()
        pthread_key_create(&key, nil)
        return key
    }()

    /// The pool that started the calling thread.
    private static var current: ThreadPool? {
        pthread_getspecific(poolKey).map { Unmanaged<ThreadPool>.fromOpaque($0).takeUnretainedValue() }
    }

    /// Boxes a closure, so that it can pass through `pthread_create` as a pointer.
    private final class ThreadBody {
        let run: @Sendable () -> Void

        init(_ run: @escaping @Sendable () -> Void) { self.run = run }
    }

    private static func startThread(_ run: @escaping @Sendable () -> Void) {
        let attributes = UnsafeMutablePointer<pthread_attr_t>.allocate(capacity: 1)
        pthread_attr_init(attributes)
        defer {
            pthread_attr_destroy(attributes)
            attributes.deallocate()
        }
        pthread_attr_setstacksize(attributes, stackBytes)
        pthread_attr_setdetachstate(attributes, Int32(PTHREAD_CREATE_DETACHED))
        var thread = pthread_t()
        let status = pthread_create(
            &thread, attributes,
            { body in
                body.map { Unmanaged<ThreadBody>.fromOpaque($0).takeRetainedValue() }?.run()
                return nil
            }, Unmanaged.passRetained(ThreadBody(run)).toOpaque())
        precondition(status == 0, "the system refuses to start a thread")
    }
}

import Glibc
import Synchronization

/// Ends a simulation soon after Ctrl-C or SIGTERM, even if its current step does not look for interruptions.
enum ExitDeadline {
    /// The time in which the runs must stop.
    private static let microseconds: Int = 1_800_000

    /// Call before any signal can arrive.
    static func prepare() {
        // This initialises the globals, which a signal handler must not do.
        isLifted.store(false, ordering: .relaxed)
        deadlineStatus.store(0, ordering: .relaxed)
        signal(SIGALRM) { _ in
            guard !isLifted.load(ordering: .relaxed) else { return }
            let message: StaticString = "\ninterrupted before there was a result to show\n"
            _ = write(STDERR_FILENO, message.utf8Start, message.utf8CodeUnitCount)
            _exit(deadlineStatus.load(ordering: .relaxed))
        }
        var alarms = sigset_t()
        sigemptyset(&alarms)
        sigaddset(&alarms, SIGALRM)
        pthread_sigmask(SIG_UNBLOCK, &alarms, nil)
    }

    /// Safe to call from a signal handler.
    static func start(status: Int32) {
        deadlineStatus.store(status, ordering: .relaxed)
        var timer = itimerval()
        timer.it_value.tv_sec = microseconds / 1_000_000
        timer.it_value.tv_usec = microseconds % 1_000_000
        setitimer(__itimer_which_t(ITIMER_REAL.rawValue), &timer, nil)
    }

    /// Call before results are written, so that none is left half-written.
    static func lift() { isLifted.store(true, ordering: .relaxed) }

    static func restore() { isLifted.store(false, ordering: .relaxed) }
}

/// Global, because a signal handler captures nothing.
private let isLifted = Atomic<Bool>(false)
private let deadlineStatus = Atomic<Int32>(0)

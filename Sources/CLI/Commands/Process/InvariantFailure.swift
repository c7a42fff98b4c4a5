import Glibc

/// A broken invariant is a bug in Rehearse. This reports it with instructions to reproduce it, and exits with a
/// dedicated status.
enum InvariantFailure {
    /// Catches the signals of a failed precondition and of a stack overflow on the main thread. `context` describes how
    /// to reproduce the run.
    static func install(context: String = "") {
        guard !StandardStream.areCaptured else { return }
        let text = "rehearse: an invariant of the simulator is broken; this is a bug, please report it. \(context)\n"
        let bytes = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: text.utf8.count)
        _ = bytes.initialize(fromContentsOf: text.utf8)
        crashMessage = bytes
        _ = spareStack
        var action = sigaction()
        action.sa_flags = SA_ONSTACK
        action.__sigaction_handler.sa_handler = { _ in
            _ = Glibc.write(STDERR_FILENO, crashMessage.baseAddress, crashMessage.count)
            // EX_SOFTWARE of sysexits.h.
            _exit(70)
        }
        for number in [SIGILL, SIGTRAP, SIGABRT, SIGSEGV, SIGBUS, SIGFPE] { sigaction(number, &action, nil) }
    }

    /// A signal handler can't run on an overflowed stack. This alternate stack goes to the first thread that uses it.
    private static let spareStack: Void = {
        let size = 1 << 16
        var stack = stack_t()
        stack.ss_size = size
        stack.ss_sp = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
        sigaltstack(&stack, nil)
    }()
}

/// The message that a signal handler writes. It is prepared before the run, because a handler can't allocate. Global,
/// because a signal handler captures nothing.
nonisolated(unsafe) private var crashMessage = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 0)

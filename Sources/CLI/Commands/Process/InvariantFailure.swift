import Foundation

/// A broken invariant is a bug of Rehearse's: say so and how to repeat it, with a status of its own.
enum InvariantFailure {
    /// Catches what a failed precondition raises, and the main thread's stack when it is full. `context` says how to
    /// repeat the run.
    static func install(context: String = "") {
        let text = "rehearse: an invariant of the simulator is broken; this is a bug, please report it. \(context)\n"
        let bytes = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: text.utf8.count)
        _ = bytes.initialize(fromContentsOf: text.utf8)
        lastWords = bytes
        _ = spareStack
        var action = sigaction()
        action.sa_flags = SA_ONSTACK
        action.__sigaction_handler.sa_handler = { _ in
            _ = Foundation.write(STDERR_FILENO, lastWords.baseAddress, lastWords.count)
            // EX_SOFTWARE of sysexits.h.
            _exit(70)
        }
        for number in [SIGILL, SIGTRAP, SIGABRT, SIGSEGV, SIGBUS, SIGFPE] { sigaction(number, &action, nil) }
    }

    /// A handler can't run on a stack that is full. Given to the thread that asks first.
    private static let spareStack: Void = {
        let size = 1 << 16
        var stack = stack_t()
        stack.ss_size = size
        stack.ss_sp = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
        sigaltstack(&stack, nil)
    }()
}

/// Bytes that a signal handler may write: set before the run, read when it is too late to make any. Global, because a
/// signal handler captures nothing.
nonisolated(unsafe) private var lastWords = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 0)

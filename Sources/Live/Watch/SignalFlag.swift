import Dispatch
import Glibc
import Synchronization

/// Whether a signal arrived since the last check.
final class SignalFlag: Sendable {
    private let isRaised = Atomic<Bool>(false)

    init(_ number: Int32) {
        signal(number, SIG_IGN)
        let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
        // The handler keeps the source for as long as the program runs.
        source.setEventHandler { [weak self] in
            withExtendedLifetime(source) { self?.isRaised.store(true, ordering: .relaxed) }
        }
        source.activate()
    }

    func take() -> Bool { isRaised.exchange(false, ordering: .relaxed) }
}

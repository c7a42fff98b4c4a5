import FoundationEssentials
import Glibc
import Synchronization

/// Standard output or standard error. If a command is run in process, as tests do, both go to buffers instead.
enum StandardStream: Int32 {
    case output = 1
    case error = 2

    private static let buffers = Mutex<[StandardStream: [UInt8]]?>(nil)
    private static let captureLock = Mutex(())

    /// Whether a command is being run in process. It must then not install signal handlers.
    static var areCaptured: Bool { buffers.withLock { $0 != nil } }

    /// Collects everything that `body` writes. Calls from several threads take turns.
    static func capture(_ body: () -> Void) -> (output: String, errors: String) {
        captureLock.withLock { _ in
            buffers.withLock { $0 = [:] }
            body()
            let written = buffers.withLock { exchange(&$0, with: nil) } ?? [:]
            return (
                String(decoding: written[.output] ?? [], as: UTF8.self),
                String(decoding: written[.error] ?? [], as: UTF8.self)
            )
        }
    }

    /// Like write(2), returns the number of bytes that were written, or -1.
    func write(_ bytes: ArraySlice<UInt8>) -> Int {
        let isCaptured = Self.buffers.withLock { buffers in
            buffers?[self, default: []].append(contentsOf: bytes)
            return buffers != nil
        }
        if isCaptured { return bytes.count }
        return bytes.withUnsafeBytes { Glibc.write(rawValue, $0.baseAddress, $0.count) }
    }

    var isTerminal: Bool { !Self.areCaptured && isatty(rawValue) == 1 }

    /// A terminal that has colours and can redraw a line.
    var isSmartTerminal: Bool { isTerminal && ProcessInfo.processInfo.environment["TERM"] != "dumb" }

    /// Nil unless it is a terminal that knows its size.
    var columns: Int? {
        var size = winsize()
        return isTerminal && ioctl(rawValue, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : nil
    }
}

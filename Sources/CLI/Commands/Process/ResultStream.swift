import Glibc
import JSON
import SavedText

/// Buffered standard output, for results only. Incomplete output is an error.
final class ResultStream: TextOutput {
    /// EX_IOERR of sysexits.h.
    static let writeFailure: Int32 = 74

    private var buffer: [UInt8] = []
    private static let chunk = 1 << 16

    private let endsWithReader: Bool

    /// - Parameter endsWithReader: a closed pipe ends the program, for work whose only purpose is this output.
    init(endsWithReader: Bool = false) { self.endsWithReader = endsWithReader }

    /// Writes a whole result.
    static func print(_ text: String) {
        let stream = ResultStream()
        stream.write(text)
        stream.flush()
    }

    func write(_ text: String) {
        buffer.append(contentsOf: text.utf8)
        if buffer.count >= ResultStream.chunk { flush() }
    }

    /// Writes a human-readable line. All terminal control sequences are removed.
    func line(_ text: String = "") { write(PrintableText.lines(of: text) + "\n") }

    /// Writes the buffered output, and ends the program if that fails. A closed pipe is not an error (`rehearse run ...
    /// | head`): the output is dropped, and the program goes on to its files and its exit status.
    func flush() {
        // The forced exit after a signal must not cut the output short. It applies again afterwards, because the
        // overview goes on simulating after it has printed its events.
        ExitDeadline.lift()
        defer { if !Interruption.isRequested { ExitDeadline.restore() } }
        var written = 0
        while written < buffer.count {
            let count = StandardStream.output.write(buffer[written...])
            if count >= 0 {
                written += count
            } else if errno == EPIPE {
                if endsWithReader { exit(0) }
                break
            } else if errno != EINTR {
                Console.error("standard output: the results can't be written: \(String(cString: strerror(errno)))")
                exit(ResultStream.writeFailure)
            }
        }
        buffer.removeAll(keepingCapacity: true)
    }
}

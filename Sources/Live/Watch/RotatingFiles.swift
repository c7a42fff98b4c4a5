import Glibc
import Synchronization

/// Certificate and password files, which may be rotated while the recorder runs.
final class RotatingFiles: Sendable {
    private let paths: [String]
    private let modificationTimes: Mutex<[timespec]>
    private let hangUp = SignalFlag(SIGHUP)

    init(_ paths: [String]) {
        self.paths = paths
        modificationTimes = Mutex(RotatingFiles.modificationTimes(of: paths))
    }

    /// Whether a file has changed, or SIGHUP was received.
    func isDue() -> Bool {
        let new = RotatingFiles.modificationTimes(of: paths)
        let isSame = modificationTimes.withLock { old in
            defer { old = new }
            return zip(old, new).allSatisfy { $0.tv_sec == $1.tv_sec && $0.tv_nsec == $1.tv_nsec }
        }
        return hangUp.take() || !isSame
    }

    private static func modificationTimes(of paths: [String]) -> [timespec] {
        paths.map { path in
            var file = stat()
            return stat(path, &file) == 0 ? file.st_mtim : timespec()
        }
    }
}

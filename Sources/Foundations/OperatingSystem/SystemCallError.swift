import FoundationEssentials
import Glibc

/// A failed system call.
package struct SystemCallError: Error, Equatable, CustomStringConvertible {
    /// The value of `errno`.
    package let code: Int32

    package init(code: Int32) { self.code = code }

    /// The error of this thread's last call.
    static var last: SystemCallError { SystemCallError(code: errno) }

    package var isNotFound: Bool { code == ENOENT }

    package var description: String { String(cString: strerror(code)) }
}

extension Error {
    /// The system's words for a failed file operation, such as "Permission denied". Other errors describe themselves.
    package var systemMessage: String {
        if let error = self as? POSIXError { return SystemCallError(code: error.code.rawValue).description }
        guard let error = self as? CocoaError else { return "\(self)" }
        if let cause = error.underlying { return cause.systemMessage }
        let code: Int32 =
            switch error.code {
            case .fileWriteFileExists: EEXIST
            case .fileNoSuchFile, .fileReadNoSuchFile: ENOENT
            case .fileReadNoPermission, .fileWriteNoPermission: EACCES
            case .fileReadInvalidFileName, .fileWriteInvalidFileName: EINVAL
            default: EIO
            }
        return SystemCallError(code: code).description
    }
}

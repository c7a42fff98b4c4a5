import Glibc

/// An error of a lab: the problem, its cause and a remedy.
package struct LabError: Error, Equatable, CustomStringConvertible {
    package var what: String
    package var why: String
    package var instead: String
    /// The results can't be written; neither the cluster nor the input is at fault.
    package private(set) var isOutput = false
    /// The user's own program is at fault, so another trial would fail the same way.
    private(set) var isApplication = false

    package init(_ what: String, _ why: String, instead: String) {
        self.what = what
        self.why = why
        self.instead = instead
    }

    package var description: String { "\(what): \(why); \(instead)" }
}

extension LabError {
    /// The error of a failed system call.
    static func system(_ what: String, _ code: Int32) -> LabError {
        LabError(what, String(cString: strerror(code)), instead: "fix the cause, or choose another location")
    }

    static func late(_ what: String, byMilliseconds delay: Int64) -> LabError {
        LabError(
            "\(what) came \(delay) ms late", "this host is too busy",
            instead: "raise the lab's priority (nice -n -10) or use fewer --jobs")
    }

    static func ofApplication(_ why: String, instead: String) -> LabError {
        var error = LabError("the application is not using the cluster", why, instead: instead)
        error.isApplication = true
        return error
    }

    static let applicationOnSeveralHosts = LabError(
        "an application can't run with several hosts", "it would need a host of its own", instead: "remove --hosts")

    static let needsSeveralHosts = "use --hosts N and a model with N hosts, such as models/two-hosts"

    /// An error for a results file or directory that can't be written.
    static func unwritable(_ path: String, _ reason: String) -> LabError {
        var error = LabError("\(path) can't be written", reason, instead: "free up space, or choose another directory")
        error.isOutput = true
        return error
    }

    static func unwritable(_ path: String, _ code: Int32) -> LabError {
        unwritable(path, String(cString: strerror(code)))
    }
}

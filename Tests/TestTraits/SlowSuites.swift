import Glibc
package import Testing

/// `swift test` runs the suites without these traits, all at once in one process. `.ci/test` finds the others by these
/// names, and gives each a process of its own.
extension SuiteTrait where Self == ConditionTrait {
    /// The suite takes long, or needs a server, a browser or another program.
    package static var slow: Self {
        .enabled(if: getenv("REHEARSE_SLOW_TESTS") != nil, "make test-all runs it")
    }

    /// The suite is among the longest, so it starts first.
    package static var verySlow: Self { .slow }

    /// The suite's tasks have deadlines in real time, which they would miss behind other tests in the same process.
    package static var realTime: Self { .slow }
}

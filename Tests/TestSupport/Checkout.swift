package import Foundation

/// The source tree that the tests were built from.
package enum Checkout {
    package static let root: URL = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    /// The absolute path of a file or folder in it.
    package static func path(_ relative: String) -> String { root.appending(path: relative).path }
}

import Foundation
import TestSupport

extension Checkout {
    static let schemas = root.appending(path: "docs/schemas")

    static func files(in folder: URL, ending suffix: String) throws -> [URL] {
        try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(suffix) }.sorted()
            .map { folder.appending(path: $0) }
    }
}

/// The doc comments and format names in the sources of the result types. Indentation shows how declarations nest.
struct ResultSources {
    /// By qualified name, such as `RunResult.Keys.count`.
    private(set) var comments: [String: String] = [:]
    /// The values of constants such as `rehearse.run/v1`.
    private(set) var formats: Set<String> = []

    init() throws {
        let files: [URL] = try Checkout.files(in: Checkout.root.appending(path: "Sources"), ending: ".swift")
        for file in files where file.path.contains(/\/Sources\/(Answering\/\w+\/Results|Output\/Documents\/Values)\//) {
            read(try String(contentsOf: file, encoding: .utf8))
        }
    }

    private mutating func read(_ source: String) {
        let declaration =
            /(?:@\w+ )?(?:package |private |private\(set\) )*(struct|enum|extension|var|let|case) `?([\w.]+)/
        let format = /package static let \w+ = "(rehearse\.[\w-]+\/v\d+)"/
        var scope: [Substring] = []
        var comment: [Substring] = []
        for line in source.split(separator: "\n") {
            let code = line.drop { $0 == " " }
            if code.hasPrefix("///") {
                comment += code.dropFirst(3).split(separator: " ")
                continue
            }
            defer { comment = [] }
            if let match = code.prefixMatch(of: format) { formats.insert(String(match.1)) }
            guard let match = code.prefixMatch(of: declaration) else { continue }
            scope = scope.prefix((line.count - code.count) / 4) + [match.2]
            guard !comment.isEmpty, match.1 != "extension" else { continue }
            comments[scope.joined(separator: ".")] = comment.joined(separator: " ")
        }
    }
}

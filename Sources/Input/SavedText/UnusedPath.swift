/// Names for the files and folders that a suggested command writes, so that it replaces nothing.
package enum UnusedPath {
    /// The path itself if nothing is there, or else the next one that is free.
    package static func like(_ path: String) -> String { SourceFile.exists(path) ? after(path) : path }

    /// The first of `fix-2`, `fix-3` and so on that is free. The number comes before an extension.
    package static func after(_ path: String) -> String {
        var name: Substring = path[...]
        while name.count > 1, name.hasSuffix("/") { name.removeLast() }
        let suffix: Substring = name.wholeMatch(of: /.*[^\/](\.[a-z]+)/)?.1 ?? ""
        name.removeLast(suffix.count)
        let numbered = name.wholeMatch(of: /(?<stem>.+)-(?<number>[1-9][0-9]?)/)
        let stem: Substring = numbered?.stem ?? name
        var number: Int = (numbered.flatMap { Int($0.number) } ?? 1) + 1
        while SourceFile.exists("\(stem)-\(number)\(suffix)") { number += 1 }
        return "\(stem)-\(number)\(suffix)"
    }
}

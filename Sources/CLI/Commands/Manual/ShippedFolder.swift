import FoundationEssentials

/// Finds the files shipped with the program: under PREFIX/share for an installation in PREFIX/bin, or beside .build in
/// a checkout.
enum ShippedFolder {
    /// Nil if no such folder ships with this program.
    static func path(of name: String) -> String? {
        let program = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
        let prefix = program.deletingLastPathComponent().deletingLastPathComponent()
        var paths = [prefix.appending(path: "share/rehearse/\(name)").path]
        if let build = program.path.ranges(of: "/.build/").last {
            paths.append(program.path[..<build.lowerBound] + "/\(name)")
        }
        return paths.first { FileManager.default.fileExists(atPath: $0) }
    }
}

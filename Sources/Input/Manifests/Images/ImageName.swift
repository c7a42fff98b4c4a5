/// The name of a container image, without its digest and tag.
package struct ImageName {
    private let repository: String

    package init(_ image: String) {
        let name = image.prefix { $0 != "@" }
        // A colon before a slash belongs to the registry's port.
        let colon = name.lastIndex(of: ":").flatMap { name[$0...].contains("/") ? nil : $0 }
        repository = String(name[..<(colon ?? name.endIndex)])
    }

    /// The image is known to have no configuration, certificates or scripts of the user's.
    package var isOfficial: Bool { isLibraryImage("redis") || repository.hasSuffix("valkey/valkey") }

    package func isLibraryImage(_ name: String) -> Bool {
        [name, "docker.io/\(name)"].contains(repository) || repository.hasSuffix("library/\(name)")
    }
}

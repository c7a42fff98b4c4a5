/// The files that a container has when it starts, as far as its image and its volumes show.
package struct InitialFiles: Sendable, Equatable {
    package struct Mount: Sendable, Equatable {
        let path: String
        /// The paths of all its files, relative to the mount; nil if they are unknown.
        let files: [String]?

        package init(path: String, files: [String]?) {
            self.path = path
            self.files = files
        }
    }

    private let mounts: [Mount]
    /// The image is a public one without the user's files.
    private let hasStockImage: Bool

    /// The folders in which public images, the container runtime or a webhook may put files.
    private static let systemFolders: [String] = [
        "/bin", "/sbin", "/lib", "/lib64", "/usr", "/var", "/run", "/dev", "/proc", "/sys", "/root", "/data", "/vault",
        "/etc/alternatives", "/etc/apk", "/etc/apt", "/etc/default", "/etc/dpkg", "/etc/pam.d", "/etc/profile.d",
        "/etc/security", "/etc/ssl", "/etc/sysctl.d", "/etc/systemd",
    ]
    /// Their files /etc/NAME.conf.
    private static let systemSettings: Set<Substring> = [
        "adduser", "ca-certificates", "debconf", "deluser", "e2scrub", "gai", "host", "ld.so", "libaudit", "mke2fs",
        "nsswitch", "pam", "resolv", "sysctl", "udhcpd", "xattr",
    ]
    /// The folders that the images have, without any contents.
    private static let emptyFolders: [String] = ["/", "/etc", "/home", "/media", "/mnt", "/opt", "/srv", "/tmp"]

    package init(mounts: [Mount], hasStockImage: Bool) {
        self.mounts = mounts
        self.hasStockImage = hasStockImage
    }

    /// Whether a file or a folder exists; nil if that is unknown. A path with wildcards exists if any file matches it.
    func has(_ path: String) -> Bool? {
        let parts = path.split(separator: "/")
        guard path.hasPrefix("/"), !parts.contains(".."), !parts.contains(".") else { return nil }
        let fixedParts = parts.prefix { !ShellPattern.isOne(String($0)) }
        let fixed = "/" + fixedParts.joined(separator: "/")
        let isPattern = fixedParts.count < parts.count
        if mounts.contains(where: { $0.path.isWithin(fixed) && $0.path != fixed }) { return isPattern ? nil : true }
        guard let mount = mounts.filter({ fixed.isWithin($0.path) }).max(by: { $0.path.count < $1.path.count }) else {
            return mayBeInImage(fixed, isPattern: isPattern) ? nil : false
        }
        guard let files = mount.files?.map({ "\(mount.path)/\($0)" }) else { return nil }
        if isPattern { return files.contains { ShellPattern.matches($0, path) != false } ? nil : false }
        return fixed == mount.path || files.contains { $0.isWithin(fixed) }
    }

    /// Configuration files and secrets that are in a system folder, but belong to no public image and no platform.
    private static func isLeftToUser(_ path: String) -> Bool {
        if path.hasPrefix("/usr/local/etc/") { return true }
        if let name = path.wholeMatch(of: /\/etc\/([^\/]+)\.conf/)?.1 { return !systemSettings.contains(name) }
        // The platforms' own folders are named like kubernetes.io.
        if let name = path.prefixMatch(of: /(?:\/var)?\/run\/secrets\/([^\/]+)/)?.1 {
            return ![".io", ".com", "azure", "tokens"].contains(where: name.hasSuffix)
        }
        return path.hasSuffix(".conf") && ["/var", "/run"].contains(where: path.isWithin)
    }

    private func mayBeInImage(_ path: String, isPattern: Bool) -> Bool {
        if !hasStockImage || Self.emptyFolders.contains(path) { return true }
        if Self.isLeftToUser(path) { return false }
        let parts = path.split(separator: "/")
        let namesServer = path.contains("redis") || path.contains("valkey")
        // Such as /etc/hosts, /etc/alpine-release and /.dockerenv.
        if parts[0].hasPrefix(".") || (parts[0] == "etc" && parts.count == 2 && !isPattern && !namesServer) {
            return true
        }
        return Self.systemFolders.contains(where: path.isWithin)
    }
}

extension String {
    fileprivate func isWithin(_ folder: String) -> Bool { self == folder || folder == "/" || hasPrefix(folder + "/") }
}

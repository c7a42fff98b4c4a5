import Glibc

/// A name in a folder, for code that walks folders. Links are followed.
package struct FolderEntry {
    /// The same for all paths that lead to one file or folder.
    package struct Identity: Hashable {
        let device: UInt64
        let inode: UInt64
    }

    package let path: String
    /// Nil if the path leads nowhere.
    package private(set) var identity: Identity?
    package private(set) var isFolder: Bool = false
    package private(set) var isRegularFile: Bool = false

    package init(_ path: String) {
        self.path = path
        var status = stat()
        guard stat(path, &status) == 0 else { return }
        identity = Identity(device: UInt64(status.st_dev), inode: UInt64(status.st_ino))
        isFolder = status.st_mode & S_IFMT == S_IFDIR
        isRegularFile = status.st_mode & S_IFMT == S_IFREG
    }

    package var isLink: Bool {
        var status = stat()
        return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
    }

    /// The error if permissions hide its contents. These may change any answer, so it must not be skipped.
    package var denial: Diagnostic? {
        guard access(path, isFolder ? R_OK | X_OK : R_OK) != 0, errno == EACCES else { return nil }
        return SourceFile.unreadable(path, EACCES)
    }

    /// The sorted names in a folder, without hidden ones and the file system's own lost+found.
    package static func names(in folder: String) throws(Diagnostic) -> [String] {
        func failure() -> Diagnostic {
            Diagnostic(
                at: .start(of: folder), "can't be listed", String(cString: strerror(errno)).lowercased(),
                instead: "make it a readable directory, or move it out of the input")
        }
        guard let stream = opendir(folder) else { throw failure() }
        defer { closedir(stream) }
        guard access(folder, X_OK) == 0 else { throw failure() }
        var names: [String] = []
        while let entry = readdir(stream) {
            let offset: Int = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
            names.append(String(cString: (UnsafeRawPointer(entry) + offset).assumingMemoryBound(to: CChar.self)))
        }
        return names.filter { !$0.hasPrefix(".") && $0 != "lost+found" }.sorted()
    }
}

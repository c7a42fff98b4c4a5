import Glibc

/// Replaces this process with man.
enum Pager {
    /// Returns only if man is not installed. The page is an anonymous file, so nothing is left behind.
    static func show(_ page: String) {
        guard let file = tmpfile() else { return }
        let bytes = Array(page.utf8)
        guard fwrite(bytes, 1, bytes.count, file) == bytes.count, fflush(file) == 0 else { return }
        rewind(file)
        dup2(fileno(file), STDIN_FILENO)
        var arguments = [strdup("man"), strdup("-l"), strdup("-"), nil]
        execvp("man", &arguments)
    }
}

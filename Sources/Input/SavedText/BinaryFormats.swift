/// Archives and other binary files, and the command that extracts text from each.
enum BinaryFormats {
    private struct Kind {
        var magicBytes: [UInt8]
        var name: String
        var instead: String
    }

    private static let kinds = [
        Kind(
            magicBytes: [0x1F, 0x8B], name: "a gzip file",
            instead:
                "run zcat FILE | rehearse run -, or for a .tar.gz: tar xzf FILE, and pass the extracted files; for a "
                + "chart: helm template NAME FILE | rehearse run -"),
        Kind(
            magicBytes: [0x50, 0x4B, 3, 4], name: "a zip file",
            instead: "run unzip FILE, and pass the extracted files"),
        Kind(
            magicBytes: Array("BZh".utf8), name: "a bzip2 file",
            instead: "run bzcat FILE | rehearse run -, or for a .tar.bz2: tar xjf FILE, and pass the extracted files"),
        Kind(
            magicBytes: [0xFD, 0x37, 0x7A, 0x58, 0x5A], name: "an xz file",
            instead: "run xzcat FILE | rehearse run -, or for a .tar.xz: tar xJf FILE, and pass the extracted files"),
        Kind(
            magicBytes: [0x28, 0xB5, 0x2F, 0xFD], name: "a zstd file",
            instead:
                "run zstdcat FILE | rehearse run -, or for a .tar.zst: tar --zstd -xf FILE, and pass the extracted "
                + "files"
        ),
        Kind(
            magicBytes: [0x37, 0x7A, 0xBC, 0xAF, 0x27, 0x1C], name: "a 7z archive",
            instead: "run 7z x FILE, and pass the extracted files"),
        Kind(
            magicBytes: Array("REDIS0".utf8), name: "a Redis snapshot (RDB)",
            instead: "pass redis.conf, or the output of redis-cli cluster nodes"),
        Kind(
            magicBytes: Array("%PDF".utf8), name: "a PDF", instead: "copy its text into a plain text file"),
    ]

    /// Nil for everything else.
    static func refusal(_ bytes: [UInt8], path: String) -> Diagnostic? {
        var kind = kinds.first { bytes.starts(with: $0.magicBytes) }
        // tar has its magic bytes at offset 257.
        if kind == nil, bytes.count > 262, bytes[257..<262].elementsEqual("ustar".utf8) {
            kind = Kind(magicBytes: [], name: "a tar archive", instead: "run tar xf FILE, and pass the extracted files")
        }
        guard let kind else { return nil }
        let file = path == SourceFile.standardInput ? "FILE" : ShellArgument.quoted(path)
        return Diagnostic(
            at: .start(of: path), kind.name, "its contents can't be read directly",
            instead: kind.instead.replacing("FILE", with: file))
    }
}

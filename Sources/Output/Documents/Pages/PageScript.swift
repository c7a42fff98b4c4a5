import CCrypto

/// A script that is embedded in a page.
struct PageScript {
    let text: String

    init(_ text: String) { self.text = text }

    /// The script's SHA-256 in base64, by which the page's content security policy allows it.
    var digest: String {
        let bytes = Array(text.utf8)
        var digest = [UInt8](repeating: 0, count: 32)
        CCrypto.sha256(bytes, bytes.count, &digest)
        return Self.base64(digest)
    }

    private static func base64(_ bytes: [UInt8]) -> String {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
        return stride(from: 0, to: bytes.count, by: 3).map { start in
            let group = bytes[start..<min(start + 3, bytes.count)]
            var bits = 0
            for index in 0..<3 { bits = bits << 8 | (index < group.count ? Int(group[start + index]) : 0) }
            let digits: [Character] = (0...group.count).map { position in
                let shift = 18 - 6 * position
                return letters[(bits >> shift) & 63]
            }
            return String(digits) + String(repeating: "=", count: 3 - group.count)
        }.joined()
    }
}

extension PageScript {
    /// Adds a Copy button to each block of commands.
    static let copyButtons = PageScript(
        #"""
        document.querySelectorAll('.commands > code').forEach(code => {
          const button = Object.assign(document.createElement('button'), {className: 'copy', textContent: 'Copy'});
          button.addEventListener('click', async () => {
            getSelection().selectAllChildren(code);
            // The clipboard API is missing on pages that are served without TLS. The text then stays selected.
            const copied = await navigator.clipboard?.writeText(code.textContent + '\n').then(() => true, () => false);
            button.textContent = copied ? 'Copied' : 'Selected';
          });
          code.before(button);
        });
        """#)
}

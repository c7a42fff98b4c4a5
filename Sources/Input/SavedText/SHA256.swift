import CCrypto

package enum SHA256 {
    /// The digest in hexadecimal.
    package static func digits(of bytes: [UInt8]) -> String {
        var digest = [UInt8](repeating: 0, count: 32)
        CCrypto.sha256(bytes, bytes.count, &digest)
        return digest.map { byte in
            let digits = String(byte, radix: 16)
            return digits.count < 2 ? "0" + digits : digits
        }.joined()
    }
}

/// The slot of a key: CRC16 (XMODEM) of it, or of the text between its first braces, modulo 16384 (keyHashSlot).
package enum KeySlot {
    package static let count = 16_384

    package static func slot(of key: some Collection<UInt8>) -> Int { Int(crc16(hashed(key))) % count }

    private static func hashed<Key: Collection<UInt8>>(_ key: Key) -> Key.SubSequence {
        guard let open = key.firstIndex(of: UInt8(ascii: "{")) else { return key[...] }
        let rest = key[key.index(after: open)...]
        guard let end = rest.firstIndex(of: UInt8(ascii: "}")), end > rest.startIndex else { return key[...] }
        return rest[..<end]
    }

    private static func crc16(_ bytes: some Sequence<UInt8>) -> UInt16 {
        var crc: UInt16 = 0
        for byte in bytes { crc = (crc << 8) ^ table[Int(UInt8(crc >> 8) ^ byte)] }
        return crc
    }

    private static let polynomial: UInt16 = 0x1021

    /// The CRC of each possible byte.
    private static let table: [UInt16] = (0..<256).map { (byte: Int) in
        var crc = UInt16(byte) << 8
        for _ in 0..<8 {
            let isTopBitSet = crc & 0x8000 != 0
            crc <<= 1
            if isTopBitSet { crc ^= polynomial }
        }
        return crc
    }
}

extension StringProtocol {
    /// Without the characters at either end that pass the test.
    package func trimming(where isTrimmed: (Character) -> Bool) -> String {
        var rest = drop(while: isTrimmed)
        while let last = rest.last, isTrimmed(last) { rest = rest.dropLast() }
        return String(rest)
    }

    /// Orders names with the numbers in them compared by value, so that `node9` precedes `node10`.
    package func precedesNumerically(_ other: some StringProtocol) -> Bool {
        var own = Array(utf8)[...]
        var others = Array(other.utf8)[...]
        while let ownByte = own.first, let otherByte = others.first {
            if ownByte.isDigit, otherByte.isDigit {
                let ownNumber = own.removeNumber()
                let otherNumber = others.removeNumber()
                if ownNumber.count != otherNumber.count { return ownNumber.count < otherNumber.count }
                if ownNumber != otherNumber { return ownNumber.lexicographicallyPrecedes(otherNumber) }
            } else {
                if ownByte != otherByte { return ownByte < otherByte }
                own.removeFirst()
                others.removeFirst()
            }
        }
        return !others.isEmpty
    }
}

extension UInt8 {
    fileprivate var isDigit: Bool { self >= UInt8(ascii: "0") && self <= UInt8(ascii: "9") }
}

extension ArraySlice<UInt8> {
    /// Removes the digits at the start, and returns them without leading zeros.
    fileprivate mutating func removeNumber() -> ArraySlice<UInt8> {
        let digits = prefix(while: \.isDigit)
        removeFirst(digits.count)
        return digits.drop { $0 == UInt8(ascii: "0") }
    }
}

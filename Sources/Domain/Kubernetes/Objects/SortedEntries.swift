/// Values with unique names, sorted by name so that the order never depends on hashing.
package struct SortedEntries<Value: Sendable & Equatable>: Sendable, Equatable {
    package struct Entry: Sendable, Equatable {
        package var key: String
        package var value: Value

        package init(key: String, value: Value) {
            self.key = key
            self.value = value
        }
    }

    package private(set) var entries: [Entry] = []

    package init() {}

    /// For a duplicate key the last value wins, as in a YAML mapping read leniently.
    package init(_ pairs: [(key: String, value: Value)]) {
        for pair in pairs { self[pair.key] = pair.value }
    }

    package var isEmpty: Bool { entries.isEmpty }

    package subscript(key: String) -> Value? {
        get {
            let index = insertionIndex(of: key)
            guard index < entries.count, entries[index].key == key else { return nil }
            return entries[index].value
        }
        set {
            let index = insertionIndex(of: key)
            let present = index < entries.count && entries[index].key == key
            switch (present, newValue) {
            case (true, let value?): entries[index].value = value
            case (true, nil): entries.remove(at: index)
            case (false, let value?): entries.insert(Entry(key: key, value: value), at: index)
            case (false, nil): break
            }
        }
    }

    /// Adds the other's entries. If both have a key, the values are combined, with the other's as second argument.
    mutating func join(_ other: Self, by combine: (Value, Value) -> Value) {
        for entry in other.entries {
            self[entry.key] = self[entry.key].map { combine($0, entry.value) } ?? entry.value
        }
    }

    private func insertionIndex(of key: String) -> Int {
        var low = 0
        var high = entries.count
        while low < high {
            let middle = (low + high) / 2
            if entries[middle].key < key { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

extension SortedEntries: ExpressibleByDictionaryLiteral {
    package init(dictionaryLiteral elements: (String, Value)...) {
        self.init(elements.map { (key: $0.0, value: $0.1) })
    }
}

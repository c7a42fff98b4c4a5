package import SystemModel

/// A breakdown of the memory of a shard's keys, in bytes.
package struct KeyspaceMemory: Sendable, Equatable {
    package var values: Double
    /// Names and dictionary entries.
    package var keys: Double
    package var tables: Double
    package var expiries: Double
    /// Extra memory during the main table's next doubling, while the old and the new table coexist. Negligible if each
    /// slot has its own table.
    package var nextDoubling: Double
    /// The tables from before the last doubling. They count against `maxmemory` until rehashing has finished, which
    /// lags behind a bulk load. Negligible if each slot has its own tables.
    package var previousTables: Double

    package var total: Double { values + keys + tables + expiries }
}

/// Per-key memory costs in bytes. They don't depend on the number of keys, so they are computed once per workload.
package struct KeyCosts: Sendable {
    package let allocator: Allocator
    package let layout: StorageLayout
    package let value: Double
    package let name: Double
    /// Extra bytes of a key that expires, excluding the expiry table.
    private let expiryBytes: Double
    /// The fraction of keys that expire.
    package let expiring: Double
    /// The total bytes per key as measured on a live cluster. If set, it replaces the formulas.
    package let measured: Double?
    private let table: TableMemory
    private let expiries: TableMemory

    package init(_ demand: Demand, directives: SizingDirectives, layout: StorageLayout) {
        allocator = demand.server.bundledAllocator ? .bundled : .system
        self.layout = layout
        let memory = ValueMemory(allocator: allocator, layout: layout, directives: directives)
        let keys = memory.keys
        let names = demand.keySize.points
        func mean(expires: Bool) -> (name: Double, all: Double) {
            let name = names.reduce(0) { $0 + keys.name($1, expires: expires) } / Double(names.count)
            let all = demand.values.reduce(0) { $0 + $1.share * memory.bytes($1, names: names, expires: expires) }
            return (name, all)
        }
        let withoutTTL = mean(expires: false)
        name = withoutTTL.name
        value = withoutTTL.all - withoutTTL.name
        expiryBytes = demand.expiring > 0 ? mean(expires: true).all - withoutTTL.all : 0
        expiring = demand.expiring
        measured = demand.server.bytesPerKey
        table = TableMemory(layout.keyspace, allocator, entry: layout.names == .inEntry ? nil : layout.entry)
        expiries = TableMemory(layout.keyspace, allocator)
    }

    /// The memory of `keys` keys in a server that owns `slots` slots.
    package func keyspace(of keys: Double, in slots: Double) -> KeyspaceMemory {
        let hasOneTable = layout.slot == nil
        let doubling = hasOneTable ? table.nextDoubling(of: keys) : 0
        let expiring = keys * expiring
        // The previous table is half of the current one, which is half of the next.
        let previous = hasOneTable ? (doubling + expiries.nextDoubling(of: expiring)) / 4 : 0
        if let measured {
            return KeyspaceMemory(
                values: keys * measured, keys: 0, tables: 0, expiries: 0, nextDoubling: doubling,
                previousTables: previous)
        }
        func tables(_ table: TableMemory, _ keys: Double) -> Double {
            hasOneTable ? table.bytes(of: keys) : table.bytes(of: keys, in: slots)
        }
        let tree = layout.hasSlotTree ? KeyMemory.tree(of: keys, in: slots, allocator: allocator) : 0
        return KeyspaceMemory(
            values: keys * value, keys: keys * name, tables: tables(table, keys) + tree,
            expiries: expiring * expiryBytes + tables(expiries, expiring), nextDoubling: doubling,
            previousTables: previous)
    }
}

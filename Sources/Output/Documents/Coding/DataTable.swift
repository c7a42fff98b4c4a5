package import JSON

/// The rows of a CSV file. Each is made when it is written, because there may be millions.
package struct DataTable {
    package let header: [String]
    package let rows: Int
    package let row: (Int) -> [JSONValue]

    package init(header: [String], rows: Int, row: @escaping (Int) -> [JSONValue]) {
        self.header = header
        self.rows = rows
        self.row = row
    }
}

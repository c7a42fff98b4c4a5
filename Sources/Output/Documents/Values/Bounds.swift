/// An interval, written as `[low, high]`. An open end is nil.
package struct Bounds: Codable, Sendable, Equatable {
    package var low: Double?
    package var high: Double?

    package init(low: Double?, high: Double?) {
        self.low = low
        self.high = high
    }

    package init(from decoder: any Decoder) throws {
        var ends = try decoder.unkeyedContainer()
        low = try ends.decode(Double?.self)
        high = try ends.decode(Double?.self)
    }

    package func encode(to encoder: any Encoder) throws { try [low, high].encode(to: encoder) }
}

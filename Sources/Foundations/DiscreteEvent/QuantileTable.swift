import Glibc
import Synchronization

/// The tabulated quantile function of one distribution. It is immutable, and is never freed.
///
/// The body has 512 cells of equal probability. Its outer 16 cells on either side are tabulated again in 512 cells, and
/// the outer 16 of those once more; the rest (2^-15 of the probability on either side) is evaluated exactly.
@usableFromInline
final class QuantileTable: @unchecked Sendable {
    let form: Distribution.Form
    let offset: Double
    let body: TailGrid
    /// Ever finer grids for the lower and the upper tail. Each covers the outer 2^-5 of the one before. Empty if the
    /// quantile function is a straight line.
    let lowerTails: UnsafeBufferPointer<TailGrid>
    let upperTails: UnsafeBufferPointer<TailGrid>

    /// Quantiles at `cells` equal steps of probability, for the body or for a tail. A tail's grid starts at the extreme
    /// end, so an upper tail's values descend.
    struct TailGrid: @unchecked Sendable {
        let values: UnsafeMutablePointer<Double>
        let cells: Int

        /// Quantiles at 0, 1/cells, ... 1 of the way.
        init(cells: Int, _ value: (Double) -> Double) {
            self.cells = cells
            values = .allocate(capacity: cells + 1)
            for index in 0...cells { (values + index).initialize(to: value(Double(index) / Double(cells))) }
        }

        /// The interpolated value at a position in 0 ..< 1; NaN if the cell can't be interpolated.
        func interpolated(_ position: Double) -> Double {
            let scaled = position * Double(cells)
            let cell = min(Int(scaled), cells - 1)
            return values[cell] + (values[cell + 1] - values[cell]) * (scaled - Double(cell))
        }
    }

    private static let cells = 512
    /// The fraction of a grid that the next finer grid covers.
    private static let tailFraction = 0x1p-5
    private static let gridsPerTail = 2
    private static let tables = Mutex<[Key: QuantileTable]>([:])

    private struct Key: Hashable {
        let form: Distribution.Form
        let offset: Double
    }

    /// Validates the arguments, and returns their table. The first call creates it.
    static func shared(_ form: Distribution.Form, offset: Double) throws(DistributionError) -> QuantileTable {
        try form.validate()
        try Distribution.Form.checkDuration(offset, "the offset")
        let key = Key(form: form, offset: offset)
        return try tables.withLock { (tables) throws(DistributionError) in
            if let cached = tables[key] { return cached }
            guard let table = QuantileTable(form, offset) else {
                throw DistributionError(what: "\(form)", why: "its quantiles cannot be computed")
            }
            tables[key] = table
            return table
        }
    }

    /// Nil if a quantile comes out as NaN.
    private init?(_ form: Distribution.Form, _ offset: Double) {
        self.form = form
        self.offset = offset
        let isLinear = form.isLinear
        body = TailGrid(cells: isLinear ? 2 : Self.cells) { Self.quantile(form, offset, p: $0, q: 1 - $0) }
        let widths = isLinear ? [] : (1...Self.gridsPerTail).map { pow(Self.tailFraction, Double($0)) }
        lowerTails = Self.immortal(
            widths.map { width in
                TailGrid(cells: Self.cells) { Self.quantile(form, offset, p: $0 * width, q: 1 - $0 * width) }
            })
        upperTails = Self.immortal(
            widths.map { width in
                TailGrid(cells: Self.cells) { Self.quantile(form, offset, p: 1 - $0 * width, q: $0 * width) }
            })
        for grid in [body] + Array(lowerTails) + Array(upperTails) {
            for index in 0...grid.cells where grid.values[index].isNaN { return nil }
        }
        if !isLinear { markSlowPathCells() }
    }

    /// Stores grids in memory that is never freed, like their values, so that reading them needs no reference counting.
    private static func immortal(_ grids: [TailGrid]) -> UnsafeBufferPointer<TailGrid> {
        let storage = UnsafeMutableBufferPointer<TailGrid>.allocate(capacity: grids.count)
        _ = storage.initialize(from: grids)
        return UnsafeBufferPointer(storage)
    }

    /// The exact quantile at a probability, for a table already validated.
    func exact(_ p: Double) -> Double { Self.quantile(form, offset, p: p, q: 1 - p) }

    /// The quantile at a probability in (0, 1): interpolated in the first tail grid that is precise enough there, or
    /// else exact.
    func interpolated(_ p: Double) -> Double {
        let fromBelow = p < 0.5
        let grids = fromBelow ? lowerTails : upperTails
        // The relative position in the grid; exact, since a grid's width is a power of two.
        var position = (fromBelow ? p : 1 - p) * (1 / Self.tailFraction)
        var index = 0
        while index < grids.count, position < 1 {
            let value = grids[index].interpolated(position)
            if !value.isNaN { return value }
            position *= 1 / Self.tailFraction
            index += 1
        }
        return exact(p)
    }

    /// Sets the outer cells of each grid, and those with a corner, to NaN, so that a sample there takes the slow path.
    private func markSlowPathCells() {
        // For a piecewise linear distribution, interpolation fails only at the corners.
        let outerCells = form.corners.isEmpty ? Int(Double(Self.cells) * Self.tailFraction) : 0
        for index in 0..<outerCells {
            body.values[index] = .nan
            body.values[Self.cells - index] = .nan
            for grid in lowerTails { grid.values[index] = .nan }
            for grid in upperTails { grid.values[index] = .nan }
        }
        for corner in form.corners {
            Self.markCorner(body, corner)
            var width = Self.tailFraction
            for (lower, upper) in zip(lowerTails, upperTails) {
                Self.markCorner(lower, corner / width)
                Self.markCorner(upper, (1 - corner) / width)
                width *= Self.tailFraction
            }
        }
    }

    /// Marks the cell that contains a kink of the quantile function. `position` is relative to the grid. A kink outside
    /// the grid, or exactly between two cells, needs no mark.
    private static func markCorner(_ grid: TailGrid, _ position: Double) {
        let scaled = position * Double(grid.cells)
        if scaled < Double(grid.cells) && scaled != scaled.rounded() { grid.values[Int(scaled)] = .nan }
    }

    private static func quantile(_ form: Distribution.Form, _ offset: Double, p: Double, q: Double) -> Double {
        let value = offset + form.quantile(p: p, q: q)
        return value.isNaN ? value : min(max(value, 0), Distribution.longest)
    }
}

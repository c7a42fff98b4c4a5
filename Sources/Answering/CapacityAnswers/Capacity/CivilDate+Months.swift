import SystemModel

extension CivilDate {
    private static let monthNames: [String] = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
        "December",
    ]

    private var numbers: [Int] { description.split(separator: "-").compactMap { Int($0) } }

    var endOfPreviousMonth: CivilDate { CivilDate(days: days - numbers[2]) }

    /// "March 2028"
    var monthAndYear: String { "\(Self.monthNames[numbers[1] - 1]) \(numbers[0])" }
}

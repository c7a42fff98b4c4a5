package import Results

/// A result that has a page.
package protocol Reportable: CommandResult {
    func report(in room: Report.Room) -> Report
}

extension LossesResult: Reportable {
    package func report(in room: Report.Room) -> Report { LossesPage(result: self).report }
}

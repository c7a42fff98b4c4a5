package import Results

/// A command's result that can be shown as a `Report`.
///
/// The conformances below connect each result to the page type that builds its report. `headed(by:in:)` adds the
/// dashboard with which a file starts.
package protocol Reportable: CommandResult {
    /// - Parameter room: the destination (a narrow or wide terminal, or a file), which sets the level of detail.
    func report(in room: Report.Room) -> Report
}

extension LossesResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        LossesPage(result: self).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension RestartResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        RestartPage(result: self).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension TradeoffResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        TradeoffPage(result: self, room: room).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension MaintenanceResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        MaintenancePage(result: self).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension AvailabilityResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        AvailabilityPage(result: self, room: room).report.headed(
            by: AvailabilityDashboard(result: self).dashboard, in: room
        )
        .interrupted(if: !study.complete, in: room)
    }
}

extension ClientsResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        ClientsPage(result: self, room: room).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension RareResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        RarePage(result: self).report.interrupted(if: interrupted == true, in: room)
    }
}

extension CheckResult: Reportable {
    package func report(in room: Report.Room) -> Report { CheckPage(result: self, room: room).report }
}

extension ScenariosResult: Reportable {
    package func report(in room: Report.Room) -> Report { ScenariosPage(result: self).report }
}

extension PodPlacementResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        DecisionPage(result: self, room: room).report.headed(by: dashboard, in: room)
    }
}

extension SweepTable: Reportable {
    package func report(in room: Report.Room) -> Report {
        let report: Report = SweepPage(result: self, room: room).report
        return report.headed(by: dashboard(for: report), in: room).interrupted(if: !complete, in: room)
    }
}

extension ModelComparisonResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        let report: Report = ModelComparisonPage(result: self, room: room).report
        return report.headed(by: dashboard(for: report), in: room).interrupted(if: interrupted == true, in: room)
    }
}

extension TimelineResult: Reportable {
    package func report(in room: Report.Room) -> Report { TimelinePage(result: self, room: room).report }
}

extension ReplayResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        if let logs {
            return IncidentPage(result: self, logs: logs, room: room).report.interrupted(if: !complete, in: room)
        }
        return ReplayPage(result: self, room: room).report.headed(by: ReplayDashboard(result: self).dashboard, in: room)
            .interrupted(if: !complete, in: room)
    }
}

extension RunResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        RunPage(result: self, room: room).report.headed(by: RunDashboard(result: self).dashboard, in: room)
            .interrupted(if: interrupted == true, in: room)
    }
}

extension CapacityResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        CapacityPage(result: self, room: room).report.interrupted(if: interrupted == true, in: room)
    }
}

extension AdviseResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        AdvicePage(result: self).report.headed(by: dashboard, in: room)
            .interrupted(if: !study.complete, in: room)
    }
}

extension PlaceResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        PlacementPage(result: self, room: room).report.headed(by: dashboard, in: room)
    }
}

extension UnknownResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        let answer = answer ?? "This version of rehearse has no page for \(format ?? "it")."
        var report = Report(title: model ?? "A result", question: question, answer: [answer])
        Envelope(version: version, command: command, provenance: provenance).fill(&report)
        return report
    }
}

package import Statistics
package import SystemModel
import Wording

/// The short form of a repair that ends the downtime: a headline, and all its commands in one list.
package struct Intervention: Sendable {
    /// The remedy, as a headline.
    package let title: String
    package let commands: [String]
    /// A precondition or a risk of the commands.
    package let risk: String?
    /// When the operator acts, ns after the fault.
    package let at: Int64
    /// The fraction of runs in which all slots are served again.
    package let recovered: Share
    /// The total downtime from the fault on.
    package let outage: Durations
    /// The `--set` key that adds this remedy to the same scenario; nil if there is none.
    package let setting: String?
    /// The commands for each worker or zone, if the event can hit any of several.
    package internal(set) var bySubject: [ForSubject] = []

    package struct ForSubject: Sendable {
        package let subject: String
        package let title: String
        /// Empty if no command helps.
        package let commands: [String]
    }

    package static let riskOfMeeting =
        "Risk: a replica may be elected in place of its master. It then lacks the master's last writes before the "
        + "outage, and those of the first seconds after the repair."
}

extension Intervention {
    /// Nil unless commands end the downtime, without giving up keys that a lost worker still has.
    package init?(_ plan: RepairPlan, in model: SystemModel) {
        guard plan.stopsWrites, plan.abandonedWorkers.isEmpty, plan.steps.first?.commands.isEmpty == false else {
            return nil
        }
        let main: [RepairPlan.Step] = plan.mainSteps
        let titles: [String] = main.prefix(1).map(\.title) + main.dropFirst().map(\.title.lowercasedFirst)
        let risks: [String] = plan.steps.compactMap(\.risk)
        let needsCheck: Bool = model.evidence.roles.source == .assumed && main.contains { $0.kind == .takeover }
        let check: String = "# roles are assumed: first check in CLUSTER NODES that each is a replica of a lost master"
        let settings: [[RepairPlan.Step.Kind]: String] = [
            [.forceDelete]: "scenario.force", [.uncordon]: "scenario.uncordon",
        ]
        self.init(
            title: titles.count > 2 ? Phrase.list(titles) : titles.joined(separator: ", and "),
            commands: (needsCheck ? [check] : [])
                + plan.steps.flatMap { $0.commands.isEmpty ? ["# \($0.title.lowercasedFirst)"] : $0.commands },
            risk: risks.isEmpty ? nil : risks.joined(separator: " "), at: plan.at, recovered: plan.recovered,
            outage: plan.outage, setting: settings[main.map(\.kind)])
    }
}

extension RepairPlan {
    /// The steps without those that only wait or tidy up.
    var mainSteps: [Step] {
        let main: [Step] = steps.filter { ![.wait, .forget, .flush, .replicate].contains($0.kind) }
        return main.isEmpty ? steps : main
    }
}

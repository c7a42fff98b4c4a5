package import Assessment
package import Availability
package import Indirection
import Statistics
package import Studies
package import Survival
import SystemModel

/// The steps that take a cluster to its goal, and the cluster afterwards.
package struct Plan: Sendable {
    package struct Step: Sendable {
        package let fix: Proposal
        /// The problem that would remain without this step; nil for a repair, and for a step that the user insists on.
        package let reason: Deficit?

        package init(fix: Proposal, reason: Deficit?) {
            self.fix = fix
            self.reason = reason
        }
    }

    /// A condition of the goal that the plan does not meet.
    package struct Leftover: Sendable {
        package enum Cause: Sendable {
            /// These further steps would meet the condition, but would also cause this regression.
            case harmful([Proposal.Kind], Deficit)
            // The user has excluded these steps.
            case skipped([Proposal.Kind])
            /// The user has ruled out new workers.
            case needsWorkers
            /// The files can't take a repair that all other steps need, for this reason.
            case unwritable(String)
            /// These steps may help, but the files or the servers can't take them.
            case withheld([WithheldFix])
            /// More workers would meet it, and are only offered.
            case moreWorkers(WorkerOffer)
            /// This step would meet it without harm, but costs more than a plan spends unasked, or misses something
            /// else.
            case optional(Proposal.Kind)
            case noFix
        }

        package let deficit: Deficit
        package let cause: Cause
    }

    /// New workers that only remove warnings.
    package struct WorkerOffer: Sendable {
        package let kind: Proposal.Kind
        package let count: Int
        /// The downtime per year that they save, s; nil if that is within the sampling error.
        package let saving: Double?
        /// The events that they improve.
        let events: [FaultKind]
    }

    package struct Saving: Sendable {
        /// The numbers, from 1, of the consecutive steps that achieve the saving together.
        package let steps: [Int]
        /// Downtime per year, on top of the earlier steps. It is negative if they add downtime.
        package let seconds: Double
    }

    /// The cluster after the first steps, in the order in which they are listed.
    package struct Milestone: Sendable {
        let stepCount: Int
        package let cluster: Assessment
        /// Nil if the cluster has no quick forecast.
        package let year: YearOutlook?
    }

    package let goal: PlanGoal
    let recipe: Recipe
    /// The cluster with the patch, as it is read back.
    package let after: Assessment
    /// Its quick forecast; nil if it has none.
    package let year: YearForecast?
    /// The steps in the order of execution. `steps` has them in the order for display.
    package internal(set) var stepsAsApplied: [Step] = []
    /// The steps that one rollout applies before any migration, and the cluster afterwards. Without a migration, that
    /// is the whole plan. There are none if a migration comes first.
    package let firstStage: (fixes: [Proposal], after: Assessment)
    /// The cluster before each purchase or migration, unless that step is the first.
    var milestones: [Milestone] = []
    /// The small regressions that the plan accepts in order to fix an event whose status is DOWN.
    package internal(set) var trades: [Deficit] = []
    /// The events afterwards. The worst of each kind comes first.
    package internal(set) var events: [OverviewEvent] = []
    /// The conditions of the goal that remain unmet.
    package internal(set) var left: [Leftover] = []
    /// The conditions that the best plan without new workers misses; nil if this plan adds none, or that search was
    /// skipped.
    package internal(set) var withoutNewWorkers: [Deficit]?
    /// Changes of roles that make the loss of any worker safe today, if the plan needs new workers for more than that.
    package internal(set) var commandsFirst: [Proposal]?
    /// One more step that would make the cluster safer than the goal asks.
    @Indirect package internal(set) var safer: Proposal?
    /// Optional changes that the goal does not need.
    package internal(set) var offers: [Proposal] = []
    /// Steps that the user insists on, but that don't apply to this cluster.
    package internal(set) var inapplicable: [(kind: Proposal.Kind, obstacle: StepObstacle)] = []
    /// A regression caused by the steps that the user insists on.
    package internal(set) var tradeOff: Deficit?

    init(
        goal: PlanGoal, recipe: Recipe, after: Assessment, year: YearForecast?,
        firstStage: (fixes: [Proposal], after: Assessment)
    ) {
        self.firstStage = firstStage
        self.goal = goal
        self.recipe = recipe
        self.after = after
        self.year = year
    }

    /// In the order in which they are applied.
    package var fixes: [Proposal] { stepsAsApplied.map(\.fix) }

    /// The steps in the order for display. Within a stage, those that need no new resources come first, and then those
    /// that add workers or pods, together with the layout changes that depend on them.
    package var steps: [Step] { stages.flatMap(\.self) }

    /// The steps of each rollout. A migration has one of its own.
    package var stages: [[Step]] {
        let migrations: [[Step]] = stepsAsApplied.filter(\.fix.kind.isMigration).map { [$0] }
        let last: [Step] = stepsAsApplied.filter { recipe.afterVolumes.contains($0.fix.kind) }
        let others: [Step] = stepsAsApplied.filter {
            !$0.fix.kind.isMigration && !recipe.afterVolumes.contains($0.fix.kind)
        }
        let free: [Step] = Array(others.prefix { !$0.fix.kind.addsResources })
        let rest: [Step] = Array(others.dropFirst(free.count))
        let main: [Step] =
            free + rest.filter { !$0.fix.kind.traits.changesLayout } + rest.filter(\.fix.kind.traits.changesLayout)
        let first: [[Step]] = migrations.filter { !Proposal.Kind.leavingNFS.contains($0[0].fix.kind) }
        return (first + [main] + migrations.dropFirst(first.count) + [last]).filter { !$0.isEmpty }
    }

    /// The number of the step that helps most with an event, from 1.
    package func step(curing kind: FaultKind) -> Int? {
        let helpful = steps.indices.filter { steps[$0].fix.kind.traits.cures.contains(kind) }
        // Maintenance needs the handover first. Other steps only keep it working.
        let handover = helpful.first { kind.isPlanned && [.handOver, .shutdownFailover].contains(steps[$0].fix.kind) }
        let index = handover ?? steps.firstIndex { $0.reason?.kind == kind } ?? helpful.first ?? steps.indices.first
        return index.map { $0 + 1 }
    }

    /// Divides the difference between two years among the steps, in the order in which they are listed. Free steps are
    /// counted together, because most work only in combination. A purchase or a migration begins a new group.
    ///
    /// - Parameter forecast: the year of a milestone, by the same method as the other two.
    package func savings(
        from before: YearForecast, to after: YearForecast, forecast: (Milestone) throws(Interrupted) -> YearForecast?
    ) throws(Interrupted) -> [Saving] {
        var savings: [Saving] = []
        var previous: YearForecast = before
        func addSaving(upTo last: Int, _ year: YearForecast) {
            let first: Int = (savings.last?.steps.last ?? 0) + 1
            savings.append(Saving(steps: Array(first...last), seconds: previous.downtime.value - year.downtime.value))
            previous = year
        }
        for milestone in milestones {
            if let year = try forecast(milestone) { addSaving(upTo: milestone.stepCount, year) }
        }
        if !steps.isEmpty { addSaving(upTo: steps.count, after) }
        return savings
    }
}

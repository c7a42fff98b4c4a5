import Statistics
package import SystemModel

/// The number of runs: either fixed, or as many as a precision goal needs, within bounds.
package struct RunCountPlan: Sendable, Equatable {
    package let minimum: Int
    package let maximum: Int
    /// If nil, there are exactly `minimum` runs, and `maximum` equals `minimum`.
    package let goal: PrecisionGoal?

    /// A fixed number of runs, at least 1.
    package init(runCount: Int) {
        minimum = runCount
        maximum = runCount
        goal = nil
    }

    /// From `minimum` (at least 1) to `maximum` runs, until the goal is reached.
    package init(minimum: Int, maximum: Int, goal: PrecisionGoal) {
        self.minimum = minimum
        self.maximum = max(minimum, maximum)
        self.goal = goal
    }

    /// The run count at which to check the interval next, after `count` runs. It grows by 50 % each time, because
    /// checking after every run would stop as soon as the interval is narrow by chance.
    func next(after count: Int) -> Int { count < minimum ? minimum : min(maximum, count + max(1, count / 2)) }

    /// The precision achieved.
    package struct Reached: Sendable, Equatable {
        package let goal: PrecisionGoal
        /// The half-width of the interval on its wider side, in the statistic's unit; infinite if the interval is
        /// unbounded.
        package let halfWidth: Double
        /// The half-width as a fraction of the value; nil if the value is 0 or infinite.
        package let relative: Double?
        package let isReached: Bool

        package init(_ goal: PrecisionGoal, _ values: [Double]) {
            self.goal = goal
            guard let estimate = goal.statistic.estimate(from: values), estimate.value.isFinite else {
                halfWidth = .infinity
                relative = nil
                isReached = false
                return
            }
            let half = max(estimate.value - estimate.interval.low, estimate.interval.high - estimate.value)
            halfWidth = half
            relative = estimate.value == 0 ? nil : half / estimate.value.magnitude
            if !goal.isRelative {
                isReached = half <= goal.halfWidth.value
            } else if let relative {
                isReached = relative <= goal.halfWidth.value
            } else {
                isReached = false
            }
        }
    }

    /// Nil without a goal.
    package func reached(by table: OutcomeTable) -> Reached? {
        goal.map { Reached($0, table.values(of: $0.statistic)) }
    }
}

extension Runner {
    /// Adds the runs that a plan needs to `table`, which must have room for `plan.maximum` rows. The number of runs
    /// depends only on their outcomes, not on the threads or on interruptions.
    ///
    /// - Returns: whether the plan was completed; false if `shouldStop` became true first.
    package func run(
        _ plan: RunCountPlan, into table: OutcomeTable, threads: Int,
        shouldStop: @escaping @Sendable () -> Bool = { false }, onProgress: (Int) -> Void = { _ in }
    ) -> Bool {
        run(
            plan, into: table, threads: threads, chunk: .max, shouldStop: shouldStop, onProgress: onProgress,
            onRows: { _ in })
    }

    /// - Parameter onRows: called with the new rows' numbers, in order and without a gap, after every `chunk` of them.
    func run(
        _ plan: RunCountPlan, into table: OutcomeTable, threads: Int, chunk: Int,
        shouldStop: @escaping @Sendable () -> Bool, onProgress: (Int) -> Void, onRows: (Range<Int>) throws -> Void
    ) rethrows -> Bool {
        // The run count at which the precision is checked next.
        var nextCheck = 0
        while true {
            nextCheck = plan.next(after: nextCheck)
            while table.count < nextCheck {
                let first = table.count
                let target = first + min(chunk, nextCheck - first)
                extend(table, to: target, threads: threads, shouldStop: shouldStop, onProgress: onProgress)
                if table.count > first { try onRows(first..<table.count) }
                if table.count < target { return false }
            }
            guard nextCheck < plan.maximum, let goal = plan.goal else { return true }
            if RunCountPlan.Reached(goal, table.values(of: goal.statistic, first: nextCheck)).isReached { return true }
        }
    }
}

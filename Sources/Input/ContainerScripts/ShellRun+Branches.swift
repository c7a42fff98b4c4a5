/// The branches that may or may not run in the pod: the variables that they leave, and the commands that they exclude.
extension ShellRun {
    /// An `exit` or a `return` inside such a branch.
    struct EarlyExit {
        /// The branches that enclose it, the outermost first.
        let branches: [Int]
        /// The numbers of the commands that it skips. The range is open while its scope is being traced.
        var skipped: Range<Int>
        let scope: Exit

        func endsProcess(in branch: [Int]) -> Bool {
            scope == .process && branches == branch && skipped.upperBound == .max
        }
    }

    /// Runs statements that may or may not run in the pod.
    mutating func conditionally(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let saved = context
        let before = (variables: process.variables, doubtful: process.doubtfulVariables)
        branchCount += 1
        context.branches.append(branchCount)
        context.mayBeUnused = context.mayBeUnused || !refusals.hasTestedForRestart
        context.uncertain = (process: true, function: true, loop: true)
        defer {
            lastBranchExits = earlyExits.last?.endsProcess(in: context.branches) ?? false
            context = saved
            process.doubtfulVariables.formUnion(before.doubtful)
            process.doubtfulVariables.formUnion(process.variables.names(differingFrom: before.variables))
        }
        return body(&self)
    }

    /// Ends the reach of the early exits from a scope, which began when there were `count` of them.
    mutating func closeEarlyExits(after count: Int, from scopes: [Exit]) {
        for index in earlyExits.indices.dropFirst(count) where scopes.contains(earlyExits[index].scope) {
            earlyExits[index].skipped = earlyExits[index].skipped.clamped(to: 0..<(commands.count + 1))
        }
    }

    /// Whether a command runs whenever an earlier one has run, unless an error ends the script.
    package func runs(_ later: Command, after earlier: Command) -> Bool {
        guard later.number > earlier.number, earlier.branches.starts(with: later.branches) else { return false }
        return !earlyExits.contains { exit in
            earlier.branches.starts(with: exit.branches) && exit.skipped.lowerBound > earlier.number
                && exit.skipped.contains(later.number)
        }
    }

    /// Merges the variables of several possible branches.
    struct BranchMerger {
        private var initialVariables: [String: String]
        private var initialDoubts: Set<String>
        private var results: [(variables: [String: String], exits: Bool)] = []

        init(_ process: Process) {
            initialVariables = process.variables
            initialDoubts = process.doubtfulVariables
        }

        var hasUncertainBranch: Bool { !results.isEmpty }

        /// Saves the variables at the start of a branch, including those that its condition has set.
        mutating func begin(_ process: Process) {
            initialVariables = process.variables
            initialDoubts = process.doubtfulVariables
        }

        /// Records the end of one branch and restores the variables for the next.
        mutating func nextBranch(_ process: inout Process, exits: Bool) {
            results.append((process.variables, exits))
            process.variables = initialVariables
            process.doubtfulVariables = initialDoubts
        }

        /// A variable that only one branch sets keeps that value, and is doubtful. One that branches set differently
        /// becomes unknown, which is represented by the unexpanded `$NAME`.
        mutating func end(_ process: inout Process, exits: Bool) {
            nextBranch(&process, exits: exits)
            let continuing = results.filter { !$0.exits }.map(\.variables)
            for result in continuing {
                for name in result.names(differingFrom: initialVariables) {
                    let merged = process.variables[name]
                    let hasNoConflict = merged == initialVariables[name] || merged == result[name]
                    process.variables[name] = hasNoConflict ? result[name] : "$\(name)"
                    if continuing.contains(where: { $0[name] != result[name] }) {
                        process.doubtfulVariables.insert(name)
                    }
                }
            }
        }
    }
}

extension [String: String] {
    fileprivate func names(differingFrom earlier: Self) -> [String] {
        self == earlier ? [] : keys.filter { self[$0] != earlier[$0] }
    }
}

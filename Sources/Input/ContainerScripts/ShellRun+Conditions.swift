import Glibc

/// Runs `if`, `case` and loops, as far as their conditions can be evaluated.
extension ShellRun {
    /// Skips the arms that are known to be false. Once a condition can't be evaluated, its arm and all later possible
    /// arms are traced as conditional, and their variables are merged.
    mutating func runIf(
        _ arms: [(condition: [ShellScript.Statement], body: [ShellScript.Statement])],
        _ otherwise: [ShellScript.Statement]
    ) -> ExitStatus {
        var branches = BranchMerger(process)
        for arm in arms {
            lastConditionExcludesMaster = false
            let test = { (run: inout Self) in run.testing { $0.run(arm.condition) } }
            let exitStatus = branches.hasUncertainBranch ? conditionally(test) : belowTopLevel(test)
            guard canContinue() else { return exitStatus }
            switch exitStatus {
            case .failure: continue
            case .success:
                guard branches.hasUncertainBranch else { return belowTopLevel { $0.run(arm.body) } }
                _ = conditionally { $0.run(arm.body) }
                branches.end(&process)
                return .undecided
            case .likelySuccess, .other, .undecided:
                branches.begin(process)
                let isReplicaOnly = lastConditionExcludesMaster || context.isReplicaOnly
                _ = conditionally {
                    $0.context.isReplicaOnly = isReplicaOnly
                    return $0.run(arm.body)
                }
                branches.nextBranch(&process)
            }
        }
        guard branches.hasUncertainBranch else { return belowTopLevel { $0.run(otherwise) } }
        _ = conditionally { $0.run(otherwise) }
        branches.end(&process)
        return .undecided
    }

    /// Merges the variables of several possible branches.
    struct BranchMerger {
        private var before: [String: String]
        private var ends: [[String: String]] = []

        init(_ process: Process) { before = process.variables }

        var hasUncertainBranch: Bool { !ends.isEmpty }

        /// Saves the variables at the start of a branch, including those that its condition has set.
        mutating func begin(_ process: Process) { before = process.variables }

        /// Records the end of one branch and restores the variables for the next.
        mutating func nextBranch(_ process: inout Process) {
            ends.append(process.variables)
            process.variables = before
        }

        /// A variable that only one branch sets keeps that value; one that branches set differently becomes unknown.
        mutating func end(_ process: inout Process) {
            ends.append(process.variables)
            var merged = before
            for end in ends where end.count != before.count || end != before {
                for (name, value) in end where value != before[name] {
                    let hasNoConflict = merged[name] == before[name] || merged[name] == value
                    merged[name] = hasNoConflict ? value : "$\(name)"
                }
            }
            process.variables = merged
        }
    }

    mutating func runCase(
        _ subject: ShellScript.Word, _ arms: [(patterns: [ShellScript.Word], body: [ShellScript.Statement])]
    ) -> ExitStatus {
        let subject = value(of: subject.text)
        var branches = BranchMerger(process)
        for arm in arms {
            // Nil if the arm may or may not match.
            var isMet: Bool? = false
            for pattern in arm.patterns where isMet != true {
                let pattern = value(of: pattern.text)
                let matches = pattern == "*" ? true : ShellPattern.matches(subject, pattern)
                if matches != false { isMet = matches }
            }
            if isMet == false { continue }
            if isMet == true, !branches.hasUncertainBranch { return belowTopLevel { $0.run(arm.body) } }
            _ = conditionally { $0.run(arm.body) }
            if isMet == true { break }
            branches.nextBranch(&process)
        }
        if branches.hasUncertainBranch { branches.end(&process) }
        return branches.hasUncertainBranch ? .undecided : .success
    }

    // MARK: Loops

    /// Runs one iteration; false if it was the last.
    mutating func runIteration(_ body: [ShellScript.Statement], isCountUnknown: Bool) -> Bool {
        let before = context
        defer { context = before }
        context = inner(context)
        context.uncertain.loop = false
        if isCountUnknown { context.loops += 1 }
        guard canContinue(10) else { return false }
        _ = run(body)
        defer { if exit == .loop || exit == .iteration { exit = nil } }
        return exit == nil || exit == .iteration
    }

    mutating func runWhile(
        _ condition: [ShellScript.Statement], _ isUntil: Bool, _ body: [ShellScript.Statement]
    ) -> ExitStatus {
        if let names = Self.namesRead(by: condition) { return runWhileRead(names, body) }
        let mayLeave = ShellScript.mayLeaveLoop(body)
        for _ in 0..<Self.maxIterations {
            let commandsBefore = commands.count
            let exitStatus = belowTopLevel { $0.testing { $0.run(condition) } }
            guard canContinue() else { return .other }
            let entersBody = isUntil ? exitStatus.inverted : exitStatus
            if entersBody == .failure { return .success }
            // The end of a loop can be determined only if its condition uses variables.
            guard entersBody == .success, !mayLeave, ShellScript.hasVariables(condition) else {
                for index in commandsBefore..<commands.count { commands[index].loops += 1 }
                break
            }
            guard runIteration(body, isCountUnknown: false) else { return .success }
        }
        _ = runIteration(body, isCountUnknown: true)
        return .success
    }

    mutating func runForIn(
        _ name: String, _ words: [ShellScript.Word]?, _ body: [ShellScript.Statement]
    ) -> ExitStatus {
        let values = words.map { words in words.flatMap { fields(of: $0) } } ?? process.arguments
        let mayLeave = ShellScript.mayLeaveLoop(body)
        for value in values.prefix(Self.maxIterations) {
            assign(name, value)
            // An unknown value may expand to any number of words.
            guard runIteration(body, isCountUnknown: mayLeave || value.hasPrefix("$")) else { break }
        }
        return .success
    }

    mutating func runCountingFor(_ header: String, _ body: [ShellScript.Statement]) -> ExitStatus {
        let parts = header.split(separator: ";", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3 else { return .other }
        _ = evaluateArithmetic(parts[0])
        let mayLeave = ShellScript.mayLeaveLoop(body)
        for _ in 0..<Self.maxIterations {
            guard let condition = evaluateArithmetic(parts[1]) else {
                _ = runIteration(body, isCountUnknown: true)
                break
            }
            guard condition != 0, canContinue(), runIteration(body, isCountUnknown: mayLeave) else { break }
            _ = evaluateArithmetic(parts[2])
        }
        return .success
    }

    /// The variables of `while read -r A B`; nil for another condition.
    static func namesRead(by condition: [ShellScript.Statement]) -> [String]? {
        guard condition.count == 1, case .command(let command) = condition[0] else { return nil }
        let words = command.words.map(\.text).drop(while: ShellScript.isAssignment)
        guard words.first == "read" else { return nil }
        return words.dropFirst().filter(ShellScript.isName)
    }

    mutating func runWhileRead(_ names: [String], _ body: [ShellScript.Statement]) -> ExitStatus {
        let before = context.input
        defer { context.input = before }
        context.input = nil
        guard let text = before?.text else {
            for name in names { assign(name, ShellText.unknown("$(\(before?.origin ?? name))")) }
            _ = runIteration(body, isCountUnknown: true)
            return .success
        }
        let mayLeave = ShellScript.mayLeaveLoop(body)
        for line in text.split(separator: "\n").prefix(Self.maxIterations) {
            var words = ShellText.split(String(line))[...]
            for (index, name) in names.enumerated() {
                let isLast = index == names.count - 1
                assign(name, isLast ? words.joined(separator: " ") : words.popFirst() ?? "")
            }
            guard canContinue(), runIteration(body, isCountUnknown: mayLeave) else { break }
        }
        return .success
    }
}

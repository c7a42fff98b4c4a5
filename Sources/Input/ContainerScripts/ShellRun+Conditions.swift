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
        defer { refusals.testedVariable = nil }
        for arm in arms {
            // `runProgram` sets this while the condition runs.
            lastConditionExcludesMaster = false
            let runCondition = { (run: inout Self) in run.testing { $0.run(arm.condition) } }
            let exitStatus = branches.hasUncertainBranch ? conditionally(runCondition) : belowTopLevel(runCondition)
            guard canContinue() else { return exitStatus }
            switch exitStatus {
            case .failure: continue
            case .success:
                guard branches.hasUncertainBranch else { return belowTopLevel { $0.run(arm.body) } }
                _ = conditionally { $0.run(arm.body) }
                branches.end(&process, exits: lastBranchExits)
                return .undecided
            case .likelySuccess, .other, .undecided:
                branches.begin(process)
                let isReplicaOnly = lastConditionExcludesMaster || context.isReplicaOnly
                _ = conditionally {
                    $0.context.isReplicaOnly = isReplicaOnly
                    return $0.run(arm.body)
                }
                branches.nextBranch(&process, exits: lastBranchExits)
            }
        }
        guard branches.hasUncertainBranch else { return belowTopLevel { $0.run(otherwise) } }
        _ = conditionally { $0.run(otherwise) }
        branches.end(&process, exits: lastBranchExits)
        return .undecided
    }

    mutating func runCase(
        _ subject: ShellScript.Word, _ arms: [(patterns: [ShellScript.Word], body: [ShellScript.Statement])]
    ) -> ExitStatus {
        let earlierReads = doubtfulReads
        let subject = value(of: subject.text)
        let isDoubtful = doubtfulReads > earlierReads
        (refusals.testedVariable, refusals.hasTestedForRestart) = (nil, false)
        var branches = BranchMerger(process)
        for arm in arms {
            // Nil if the arm may or may not match.
            var armMatches: Bool? = false
            for pattern in arm.patterns where armMatches != true {
                let pattern = value(of: pattern.text)
                var matches: Bool? = isDoubtful ? nil : ShellPattern.matches(subject, pattern)
                if pattern == "*" { matches = true }
                if matches != false { armMatches = matches }
            }
            if armMatches == false { continue }
            if armMatches == true, !branches.hasUncertainBranch { return belowTopLevel { $0.run(arm.body) } }
            _ = conditionally { $0.run(arm.body) }
            if armMatches == true {
                branches.end(&process, exits: lastBranchExits)
                return .undecided
            }
            branches.nextBranch(&process, exits: lastBranchExits)
        }
        guard branches.hasUncertainBranch else { return .success }
        branches.end(&process, exits: false)
        return .undecided
    }

    // MARK: Loops

    /// Runs one iteration; false if it was the last.
    mutating func runIteration(_ body: [ShellScript.Statement], isCountUnknown: Bool) -> Bool {
        let savedContext = context
        defer { context = savedContext }
        context = inner(context)
        context.uncertain.loop = false
        if isCountUnknown { context.loops += 1 }
        let iterationCost = 10
        guard canContinue(iterationCost) else { return false }
        _ = run(body)
        defer { if exit == .loop || exit == .iteration { exit = nil } }
        return exit == nil || exit == .iteration
    }

    /// Traces each iteration while the condition can be evaluated. Otherwise traces the body once more, and marks its
    /// commands as running an unknown number of times.
    mutating func runWhile(
        _ condition: [ShellScript.Statement], _ isUntil: Bool, _ body: [ShellScript.Statement]
    ) -> ExitStatus {
        if let names = Self.namesRead(by: condition) { return runWhileRead(names, body) }
        let mayLeaveEarly = ShellScript.mayLeaveLoop(body)
        for _ in 0..<Self.maxIterations {
            let commandsBefore = commands.count
            let exitStatus = belowTopLevel { $0.testing { $0.run(condition) } }
            guard canContinue() else { return .other }
            let entersBody = isUntil ? exitStatus.inverted : exitStatus
            if entersBody == .failure { return .success }
            // The end of a loop can be determined only if its condition uses variables.
            guard entersBody == .success, !mayLeaveEarly, ShellScript.hasVariables(condition) else {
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
        let mayLeaveEarly = ShellScript.mayLeaveLoop(body)
        for value in values.prefix(Self.maxIterations) {
            assign(name, value)
            // An unknown value may expand to any number of words.
            guard runIteration(body, isCountUnknown: mayLeaveEarly || value.hasPrefix("$")) else { break }
        }
        return .success
    }

    mutating func runCountingFor(_ header: String, _ body: [ShellScript.Statement]) -> ExitStatus {
        let parts = header.split(separator: ";", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3 else { return .other }
        let initialization = parts[0]
        let test = parts[1]
        let increment = parts[2]
        _ = evaluateArithmetic(initialization)
        let mayLeaveEarly = ShellScript.mayLeaveLoop(body)
        for _ in 0..<Self.maxIterations {
            guard let condition = evaluateArithmetic(test) else {
                _ = runIteration(body, isCountUnknown: true)
                break
            }
            guard condition != 0, canContinue(), runIteration(body, isCountUnknown: mayLeaveEarly) else { break }
            _ = evaluateArithmetic(increment)
        }
        return .success
    }

    /// The variables of `while read -r A B`; nil for another condition.
    static func namesRead(by condition: [ShellScript.Statement]) -> [String]? {
        guard condition.count == 1 else { return nil }
        // `read line || [ -n "$line" ]` also takes a last line without a line feed.
        if case .chain(let first, let rest) = condition[0], rest.count == 1, !rest[0].onSuccess {
            return namesRead(by: [first])
        }
        guard case .command(let command) = condition[0] else { return nil }
        let words = command.words.map(\.text).drop(while: ShellScript.isAssignment)
        guard words.first == "read" else { return nil }
        return words.dropFirst().filter(ShellScript.isName)
    }

    /// Runs the body for each line of standard input, or once with unknown values if the input is unknown.
    mutating func runWhileRead(_ names: [String], _ body: [ShellScript.Statement]) -> ExitStatus {
        let loopInput = context.input
        defer { context.input = loopInput }
        context.input = nil
        guard let text = loopInput?.text else {
            for name in names { assign(name, ShellText.unknown("$(\(loopInput?.origin ?? name))")) }
            _ = runIteration(body, isCountUnknown: true)
            return .success
        }
        let mayLeaveEarly = ShellScript.mayLeaveLoop(body)
        for line in text.split(separator: "\n").prefix(Self.maxIterations) {
            var words = ShellText.split(String(line))[...]
            for (index, name) in names.enumerated() {
                let isLast = index == names.count - 1
                assign(name, isLast ? words.joined(separator: " ") : words.popFirst() ?? "")
            }
            guard canContinue(), runIteration(body, isCountUnknown: mayLeaveEarly) else { break }
        }
        return .success
    }
}

extension ShellRun.ExitStatus {
    var inverted: ShellRun.ExitStatus {
        switch self {
        case .success: .failure
        case .failure: .success
        default: .undecided
        }
    }
}

import Glibc

/// Runs `if`, `case` and loops, as far as their conditions can be evaluated.
extension ShellRun {
    mutating func branch(
        _ arms: [(condition: [ShellScript.Statement], body: [ShellScript.Statement])],
        _ otherwise: [ShellScript.Statement]
    ) -> ExitStatus {
        var ways = BranchMerger(process)
        for arm in arms {
            asksForReplica = false
            let test = { (run: inout Self) in run.testing { $0.run(arm.condition) } }
            let exitStatus = ways.areOpen ? conditionally(test) : inside(test)
            guard canContinue() else { return exitStatus }
            switch exitStatus {
            case .failure: continue
            case .success:
                guard ways.areOpen else { return inside { $0.run(arm.body) } }
                _ = conditionally { $0.run(arm.body) }
                ways.end(&process)
                return .question
            case .done, .other, .question:
                ways.begin(process)
                let isReplicaOnly = asksForReplica || context.isReplicaOnly
                _ = conditionally {
                    $0.context.isReplicaOnly = isReplicaOnly
                    return $0.run(arm.body)
                }
                ways.turn(&process)
            }
        }
        guard ways.areOpen else { return inside { $0.run(otherwise) } }
        _ = conditionally { $0.run(otherwise) }
        ways.end(&process)
        return .question
    }

    /// Merges the variables of several possible branches.
    struct BranchMerger {
        private var before: [String: String]
        private var ends: [[String: String]] = []

        init(_ process: Process) { before = process.variables }

        var areOpen: Bool { !ends.isEmpty }

        /// Conditions set variables too.
        mutating func begin(_ process: Process) { before = process.variables }

        /// Records the end of one branch and restores the variables for the next.
        mutating func turn(_ process: inout Process) {
            ends.append(process.variables)
            process.variables = before
        }

        /// A variable that only one branch sets keeps that value; one that branches set differently becomes unknown.
        mutating func end(_ process: inout Process) {
            ends.append(process.variables)
            var merged = before
            for end in ends where end.count != before.count || end != before {
                for (name, value) in end where value != before[name] {
                    merged[name] = merged[name] == before[name] || merged[name] == value ? value : "$\(name)"
                }
            }
            process.variables = merged
        }
    }

    mutating func choice(
        _ subject: ShellScript.Word, _ arms: [(patterns: [ShellScript.Word], body: [ShellScript.Statement])]
    ) -> ExitStatus {
        let subject = value(of: subject.text)
        var ways = BranchMerger(process)
        for arm in arms {
            var isMet: Bool? = false
            for pattern in arm.patterns where isMet != true {
                let pattern = value(of: pattern.text)
                let matches = pattern == "*" ? true : ShellPattern.matches(subject, pattern)
                isMet = matches == false ? isMet : matches
            }
            if isMet == false { continue }
            if isMet == true, !ways.areOpen { return inside { $0.run(arm.body) } }
            _ = conditionally { $0.run(arm.body) }
            if isMet == true { break }
            ways.turn(&process)
        }
        if ways.areOpen { ways.end(&process) }
        return ways.areOpen ? .question : .success
    }

    // MARK: Loops

    /// Runs one iteration; false if it was the last.
    mutating func round(_ body: [ShellScript.Statement], isOpen: Bool) -> Bool {
        let before = context
        defer { context = before }
        context = inner(context)
        context.uncertain.loop = false
        if isOpen { context.loops += 1 }
        guard canContinue(10) else { return false }
        _ = run(body)
        defer { if exit == .loop || exit == .round { exit = nil } }
        return exit == nil || exit == .round
    }

    mutating func loop(
        _ condition: [ShellScript.Statement], _ isUntil: Bool, _ body: [ShellScript.Statement]
    ) -> ExitStatus {
        if let names = Self.namesRead(by: condition) { return lines(names, body) }
        let mayLeave = ShellScript.leaves(body)
        for _ in 0..<Self.maxRounds {
            let commandsBefore = commands.count
            let exitStatus = inside { $0.testing { $0.run(condition) } }
            guard canContinue() else { return .other }
            let canContinue = isUntil ? exitStatus.inverted : exitStatus
            if canContinue == .failure { return .success }
            // The end of a loop can be determined only if its condition uses variables.
            guard canContinue == .success, !mayLeave, ShellScript.hasVariables(condition) else {
                for index in commandsBefore..<commands.count { commands[index].loops += 1 }
                break
            }
            guard round(body, isOpen: false) else { return .success }
        }
        _ = round(body, isOpen: true)
        return .success
    }

    mutating func list(
        _ name: String, _ words: [ShellScript.Word]?, _ body: [ShellScript.Statement]
    ) -> ExitStatus {
        let values = words.map { words in words.flatMap { fields(of: $0) } } ?? process.arguments
        let mayLeave = ShellScript.leaves(body)
        for value in values.prefix(Self.maxRounds) {
            assign(name, value)
            // An unknown value may expand to any number of words.
            guard round(body, isOpen: mayLeave || value.hasPrefix("$")) else { break }
        }
        return .success
    }

    mutating func count(_ header: String, _ body: [ShellScript.Statement]) -> ExitStatus {
        let parts = header.split(separator: ";", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3 else { return .other }
        _ = number(parts[0])
        let mayLeave = ShellScript.leaves(body)
        for _ in 0..<Self.maxRounds {
            guard let condition = number(parts[1]) else {
                _ = round(body, isOpen: true)
                break
            }
            guard condition != 0, canContinue(), round(body, isOpen: mayLeave) else { break }
            _ = number(parts[2])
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

    mutating func lines(_ names: [String], _ body: [ShellScript.Statement]) -> ExitStatus {
        let before = context.input
        defer { context.input = before }
        context.input = nil
        guard let text = before?.text else {
            for name in names { assign(name, ShellText.unknown("$(\(before?.origin ?? name))")) }
            _ = round(body, isOpen: true)
            return .success
        }
        let mayLeave = ShellScript.leaves(body)
        for line in text.split(separator: "\n").prefix(Self.maxRounds) {
            var words = ShellText.split(String(line))[...]
            for (index, name) in names.enumerated() {
                let isLast = index == names.count - 1
                assign(name, isLast ? words.joined(separator: " ") : words.popFirst() ?? "")
            }
            guard canContinue(), round(body, isOpen: mayLeave) else { break }
        }
        return .success
    }
}

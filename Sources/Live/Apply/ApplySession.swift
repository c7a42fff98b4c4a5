import FoundationEssentials
import Glibc
import OperatingSystem
import RedisClient
import Rollouts
import SavedText
import Wording

/// One run of `rehearse apply`, which changes a real cluster according to a plan. It runs the preflight checks, shows
/// the steps, asks for approval, takes the lock, carries out the steps, and prints a forecast for the result.
package struct ApplySession {
    package enum Ending {
        /// All steps ran and no loss was found, or a dry run has found nothing wrong.
        case succeeded
        /// All steps ran, but data may be lost, or the forecast of the plan may not hold.
        case unverified
        case failed(String)
    }

    private let request: ApplyRequest
    private let folder: PlanFolder
    private let prompts: Prompts
    private var plan: RolloutPlan { folder.plan }

    package init(_ request: ApplyRequest, terminal: any ApplyTerminal) throws {
        do { folder = try PlanFolder(request.folder, isRecovery: request.isRecovery) } catch {
            throw ModelError([error])
        }
        self.request = request
        prompts = Prompts(terminal, variables: request.variables)
    }

    package var isForKubernetes: Bool { plan.kubernetes != nil }

    private func show(_ lines: [String]) { for line in lines { prompts.terminal.show(line) } }

    /// The preflight and the prompt run without the lock. `Journal.lock` fails if another run has written since.
    package func run() -> Ending {
        do {
            if let refusal = plan.refusal { throw CallFailure(refusal) }
            if request.isUndo, let reason = plan.irreversible {
                throw CallFailure("this plan can't be undone: \(reason)")
            }
            let driver = try LiveDriver(folder, request, prompts)
            show(targetLines(of: driver))
            let preflight = Preflight(request: request, folder: folder, driver: driver, prompts: prompts)
            guard let start = try retrying(preflight.start) else {
                if request.isUndo {
                    show(["", "This cluster has no rollout on record to undo."])
                } else {
                    show(["", "This plan is applied already."])
                }
                return .succeeded
            }
            show(description(of: start))
            guard !request.isDryRun else {
                show(["", "The dry run found nothing wrong, and changed nothing."])
                return .succeeded
            }
            try approve(start, driver)
            var record = start.record
            if !start.isResumed {
                // The cluster may have changed while the prompt waited for approval.
                record = try retrying { () throws(CallFailure) in try preflight.repeated(start) }
            }
            if plan.change?.isInstallation == true { try driver.kubernetes?.client.createNamespace() }
            try driver.journal.lock()
            return carryOut(record, driver)
        } catch {
            return .failed("error: \(error)\nThis run has changed nothing.")
        }
    }

    // MARK: Before the rollout

    private func targetLines(of driver: LiveDriver) -> [String] {
        guard let client = driver.kubernetes?.client else {
            let names = plan.servers.filter { !$0.isNew }.map(\.name)
            let firstNames = names.prefix(6).joined(separator: ", ")
            let ellipsis = names.count > 6 ? ", ..." : ""
            return ["Servers:     \(firstNames)\(ellipsis)"]
        }
        return [
            "Context:     \(client.options.context ?? "none")", "API server:  \(client.server)",
            "Namespace:   \(client.namespace)",
        ]
    }

    private func description(of start: Preflight.Start) -> [String] {
        let controller = RolloutController(plan, progress: start.record.progress)
        var lines = ["Checked:     \(Phrase.list(start.checks))", ""]
        if request.isUndo, !plan.lastingEffects.isEmpty {
            lines += ["Not undone:"] + plan.lastingEffects.map { "  \($0)" } + [""]
        }
        lines += start.preparations.map { "First, you: \($0)" }
        for (index, section) in controller.sections.enumerated() {
            let isDone = index < controller.section
            lines.append("\(index + 1). \(section.title)\(isDone ? " (done)" : "")")
            if !isDone { lines += section.summaries.map { "   - \($0)" } }
        }
        if !start.objects.isEmpty { lines += ["", "Objects:"] + start.objects.map { "   - \($0)" } }
        guard !request.isUndo else { return lines }
        let notes = [
            start.isResumed ? "This continues an earlier run." : plan.cost?.sentence,
            plan.irreversible.map { "There is no way back: \($0)." },
            plan.oneWay.map { "Once a new server has started, there is no way back: \($0)." },
            plan.unverifiable.map { "The servers can't be checked, because \($0)." },
        ].compactMap(\.self)
        let remarks = notes + plan.cautions + start.warnings.filter { !plan.cautions.contains($0) }
        if !remarks.isEmpty { lines += [""] + remarks }
        return lines
    }

    private func approve(_ start: Preflight.Start, _ driver: LiveDriver) throws(CallFailure) {
        show([""])
        if !request.isApproved {
            show(["\(request.isUndo ? "Undo the plan" : "Apply this plan")? Type \"yes\" to continue:"])
            guard prompts.terminal.readLine()?.trimming(where: \.isWhitespace) == "yes" else {
                throw CallFailure("cancelled, because the answer was not \"yes\"")
            }
        }
        for step in start.preparations { try prompts.manualStep(step) }
        if driver.isInterrupted { throw CallFailure("interrupted") }
    }

    // MARK: The rollout, and afterwards

    /// Runs the steps and prints the outcome. The caller has taken the lock, and this releases it.
    private func carryOut(_ record: ApplyRecord, _ driver: LiveDriver) -> Ending {
        var record = record
        record.progress.accepted = Set((record.progress.accepted ?? []) + request.accepted).sorted()
        driver.record = record
        var controller = RolloutController(plan, progress: record.progress)
        controller.redirectionSeconds = request.redirectionSeconds
        var runner = RolloutRunner(controller, driver: driver, patience: request.patience)
        let ending = runner.run()
        // A completed undo or recovery deletes the record. A normal rollout keeps it, so that it can be undone.
        if ending == .finished, request.isUndo || request.isRecovery { try? driver.journal.write(nil) }
        driver.journal.unlock()
        let progress = runner.controller.progress
        let stop = StopReport(plan: plan, progress: progress, driver: driver)
        switch ending {
        case .stopped(let reason):
            var lines = ["error: \(reason)"]
            if runner.hasTimedOut {
                lines += stop.kubernetesWarnings + ["WAIT_SECONDS sets how long it waits without progress."]
            }
            return .failed((lines + stop.lines).joined(separator: "\n"))
        case .interrupted: return .failed((["Interrupted."] + stop.lines).joined(separator: "\n"))
        case .finished: break
        }
        let report = ClosingReport(plan: plan, progress: progress, cluster: driver.lastObservation)
        show([""] + report.lines)
        let manualStepCount = runner.controller.sections.flatMap(\.steps).count {
            if case .manual = $0 { true } else { false }
        }
        if manualStepCount > 0 {
            show(["For \(Phrase.count(manualStepCount, "manual step")), this relies on your confirmation."])
        }
        if !request.isUndo { show([driver.claims?.warningAboutDirectories, plan.reminder].compactMap(\.self)) }
        if request.forecasts { showForecast(driver) }
        if let claims = driver.claims {
            let volumes = driver.record?.objects.volumes
            show(request.isUndo ? claims.linesAfterUndo(volumes) : claims.closingLines(volumes, progress))
        }
        return report.hasDoubts ? .unverified : .succeeded
    }

    /// Prints a forecast for the live cluster. Subprocesses do the work: the kubectl plug-in on Kubernetes, and
    /// otherwise `rehearse import` followed by `rehearse overview`.
    private func showForecast(_ driver: LiveDriver) {
        show(["", "The cluster as it is now (Ctrl-C skips this forecast):"])
        let options = ["--no-advice", "--quiet"] + plan.forecastOptions
        let program = Invocation.ownProgram
        let scratchDirectory = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)")
            .path
        // The plug-in's own files go there too, so none is left if it is cancelled.
        mkdir(scratchDirectory, 0o700)
        defer { try? FileManager.default.removeItem(atPath: scratchDirectory) }
        let variables = request.passwordVariables.merging(["REHEARSE_PROGRAM": program, "TMPDIR": scratchDirectory]) {
            _, new in
            new
        }
        func run(_ arguments: [String]) throws(CallFailure) -> String {
            try Subprocess(arguments, variables: variables, timeout: RolloutRunner.defaultPatience).output {
                driver.isInterrupted
            }
        }
        do {
            var command = [program, "overview", "\(scratchDirectory)/cluster"]
            if let client = driver.kubernetes?.client {
                let script = String(decoding: PackageResources.kubectl_rehearse, as: UTF8.self)
                command = ["sh", "-c", script, "sh", "--namespace", client.namespace] + client.options.forKubectl
            } else if let server = plan.servers.first(where: { !$0.isNew }) {
                let seed = try driver.servers.address(of: server.name).description
                _ = try run([program, "import", seed, "-o", "\(scratchDirectory)/cluster"] + request.clientOptions)
            }
            show(try run(command + options).components(separatedBy: "\n").dropLast())
        } catch {
            show(["There is no forecast: \(error)"])
        }
    }
}

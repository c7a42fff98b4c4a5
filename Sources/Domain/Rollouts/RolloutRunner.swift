/// A real or a simulated cluster, as a rollout uses it. Every call may fail, before or after it has taken effect.
package protocol RolloutDriver: AnyObject {
    /// In seconds.
    var now: Double { get }
    var isInterrupted: Bool { get }

    func observe(_ servers: [String], withWorkers: Bool) throws(CallFailure) -> ObservedCluster
    func status(of server: String) throws(CallFailure) -> ServerStatus
    func inspect(_ inspection: Inspection) throws(CallFailure) -> Inspection.Result
    func save(_ progress: RolloutProgress) throws(CallFailure)
    func perform(_ action: RolloutAction) throws(CallFailure)
    /// Lets about a second pass.
    func pause()
    func report(_ event: RolloutRunner.Event)
}

/// The loop of a rollout: observe, decide, save the progress, act.
///
/// `RolloutController` makes the decisions, and a `RolloutDriver` talks to the cluster. The runner adds retries and the
/// timeout, and cleans up if the run ends early.
package struct RolloutRunner {
    package enum Event: Sendable, Equatable {
        case section(number: Int, of: Int, title: String)
        case action(RolloutAction)
        case waiting(String)
        case retrying(String)
        /// The audit has noticed a loss of data.
        case loss(String)
    }

    package enum Ending: Sendable, Equatable {
        case finished
        case stopped(String)
        case interrupted
    }

    /// The history of one action within the current step.
    private struct Attempts {
        var successes = 0
        var failures = 0
        var lastSuccess = -Double.infinity
    }

    package static let defaultPatience: Double = 600
    /// A successful action is not repeated within this time.
    private static let secondsToTakeEffect: Double = 15
    private static let maxAttempts = 4
    /// Enough to outlast the minute for which CLUSTER FORGET bans a server.
    private static let maxMeetAttempts: Int = 8

    package private(set) var controller: RolloutController
    private let driver: any RolloutDriver
    private let patience: Double
    private var savedProgress: RolloutProgress?
    /// The index of the last section of the plan whose title was reported.
    private var reportedSection: Int
    private var reportedLossCount: Int = 0
    /// The time of the last sign of progress, from which the timeout runs.
    private var timeoutStart: Double
    private var lastOutdatedCount: Int = 0
    /// The highest value of each resync counter since the last action, by server and counter name. Only a new maximum
    /// restarts the timeout, so a resync that keeps starting over times out.
    private var highestResyncCounters: [String: [String: Int64]] = [:]
    /// The run has stopped because nothing advanced for `patience` seconds.
    package private(set) var hasTimedOut: Bool = false
    /// The actions of the current step.
    private var attempts: [RolloutAction: Attempts] = [:]

    /// - Parameter patience: the longest wait for any one condition, s.
    package init(_ controller: RolloutController, driver: any RolloutDriver, patience: Double = defaultPatience) {
        self.controller = controller
        self.driver = driver
        self.patience = patience
        timeoutStart = driver.now
        reportedSection = controller.section - 1
    }

    package mutating func run() -> Ending {
        let ending = loop()
        guard ending != .finished else { return ending }
        uncordonWorkers()
        allowFailoverOfSyncedReplicas()
        return ending
    }

    private mutating func loop() -> Ending {
        while !driver.isInterrupted {
            let reason: String
            do {
                switch try runOnePass() {
                case .done: return .finished
                case .stop(let cause): return .stopped(cause)
                case .perform, .inspect: continue
                case .wait(let condition): reason = condition
                }
                driver.report(.waiting(reason))
            } catch {
                if driver.isInterrupted { break }
                if error.isFinal { return .stopped(error.description) }
                reason = error.description
                driver.report(.retrying(reason))
            }
            hasTimedOut = driver.now - timeoutStart > patience
            if hasTimedOut { return .stopped("gave up after \(Int(patience)) s: \(reason)") }
            driver.pause()
        }
        return .interrupted
    }

    /// Restarts the timeout if a pod has been replaced or a resync has advanced.
    private mutating func noteAdvances(in observed: ObservedCluster) {
        let outdatedCount = observed.servers.count { $0.pod?.isOutdated == true }
        // If Kubernetes or an operator replaces the pods, the timeout applies to each pod.
        if outdatedCount < lastOutdatedCount {
            timeoutStart = driver.now
            highestResyncCounters = [:]
        }
        lastOutdatedCount = outdatedCount
        for server in observed.servers {
            var counters = server.status?.resyncCounters ?? [:]
            if case .failure(let failure) = server.reply { counters["loaded"] = failure.loadedBytes }
            for (name, value) in counters where value > (highestResyncCounters[server.name]?[name] ?? 0) {
                highestResyncCounters[server.name, default: [:]][name] = value
                timeoutStart = driver.now
            }
        }
    }

    /// One pass of the loop. It decides on a copy of the controller, and keeps that copy only once its progress is
    /// saved.
    private mutating func runOnePass() throws(CallFailure) -> RolloutDecision {
        var observed = try driver.observe(controller.serversToObserve, withWorkers: controller.needsWorkers)
        noteAdvances(in: observed)
        var updatedController = controller
        var decision = updatedController.next(after: observed, at: driver.now)
        while case .inspect(let inspection) = decision {
            // Each attempt starts from the unchanged controller, so that only the final decision affects the progress.
            observed.inspections[inspection] = try driver.inspect(inspection)
            updatedController = controller
            decision = updatedController.next(after: observed, at: driver.now)
        }
        let isNewStep = updatedController.progress.step != controller.progress.step
        if isNewStep { attempts = [:] }
        // The copy is dropped if the action is held back, because its progress records that action as begun.
        if case .perform(let action) = decision, let replacement = try decisionReplacing(action) { return replacement }
        // The audit changes with each observation, and a later run can catch up on it. While waiting, treat it as
        // saved, so that the audit alone causes no write, unless it has noticed a loss.
        let newLosses = (updatedController.progress.audit?.noticedLosses ?? []).dropFirst(reportedLossCount)
        if case .wait = decision, newLosses.isEmpty { savedProgress?.audit = updatedController.progress.audit }
        let needsSaving = updatedController.progress != savedProgress
        if needsSaving { try driver.save(updatedController.progress) }
        controller = updatedController
        savedProgress = updatedController.progress
        if isNewStep { timeoutStart = driver.now }
        for loss in newLosses { driver.report(.loss(loss)) }
        reportedLossCount += newLosses.count
        reportNewSections()
        guard case .perform(let action) = decision, !driver.isInterrupted else { return decision }
        // Saving may have taken seconds, so check again that the action is safe.
        if needsSaving, let replacement = try decisionReplacing(action) { return replacement }
        try perform(action)
        return decision
    }

    private mutating func reportNewSections() {
        let sections = controller.sections
        while reportedSection < controller.section {
            reportedSection += 1
            let title = sections[reportedSection].title
            driver.report(.section(number: reportedSection + 1, of: sections.count, title: title))
        }
    }

    /// The decision that replaces an action that is unsafe by now, or was tried too recently or too often.
    private func decisionReplacing(_ action: RolloutAction) throws(CallFailure) -> RolloutDecision? {
        let earlier = attempts[action] ?? Attempts()
        if driver.now < earlier.lastSuccess + Self.secondsToTakeEffect {
            return .wait("no effect yet of: \(action.summary)")
        }
        let limit = if case .meet = action { Self.maxMeetAttempts } else { Self.maxAttempts }
        if earlier.successes >= limit {
            return .stop("this had no lasting effect in \(limit) attempts: \(action.summary)")
        }
        return try action.obstacle(reading: driver.status).map(RolloutDecision.wait)
    }

    private mutating func perform(_ action: RolloutAction) throws(CallFailure) {
        precondition(savedProgress?.step == controller.progress.step, "a step is saved before its actions")
        var history = attempts[action] ?? Attempts()
        defer { attempts[action] = history }
        driver.report(.action(action))
        do {
            try driver.perform(action)
        } catch {
            history.failures += 1
            throw CallFailure(error.description, isFinal: error.isFinal || history.failures >= Self.maxAttempts)
        }
        controller.succeeded(action)
        highestResyncCounters = [:]
        history.successes += 1
        history.lastSuccess = driver.now
        timeoutStart = driver.now
    }

    /// Turns `cluster-replica-no-failover` off again for the replicas that are in sync, so that they can replace a
    /// failed master while the rollout is stopped.
    ///
    /// A replica whose settings or users differ from those of the other servers stays barred.
    private mutating func allowFailoverOfSyncedReplicas() {
        for replica in controller.progress.barredReplicas.keys.sorted() where !controller.differs(replica) {
            let action = RolloutAction.configure([replica], directive: RolloutController.noFailover, value: "no")
            guard (try? driver.status(of: replica))?.isInSync == true, (try? driver.perform(action)) != nil else {
                continue
            }
            driver.report(.action(action))
            controller.progress.barredReplicas[replica] = nil
        }
    }

    /// Cordons affect other people's pods, so they don't outlast a run. The next run sets them again.
    private mutating func uncordonWorkers() {
        let action = RolloutAction.cordon(controller.progress.cordoned, false)
        guard !controller.progress.cordoned.isEmpty else { return }
        driver.report(.action(action))
        guard (try? driver.perform(action)) != nil else { return }
        controller.progress.cordoned = []
        try? driver.save(controller.progress)
    }
}

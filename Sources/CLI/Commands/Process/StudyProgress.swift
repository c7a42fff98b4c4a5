import Synchronization

/// The progress of all studies of a command. They share one count, so that it never runs backwards.
enum StudyProgress {
    private struct State {
        var bar: ProgressBar?
        var studies = 0
        var runsOfEarlierStudies = 0
        var runs = 0
    }

    private static let state = Mutex(State())

    /// - Parameter total: the study's number of runs; nil if it depends on their results.
    static func begin(total: Int?, isWanted: Bool) {
        state.withLock { state in
            if state.bar == nil { state.bar = ProgressBar(total: nil, isWanted: isWanted) }
            state.studies += 1
            state.runsOfEarlierStudies = state.runs
            state.bar?.total = state.studies == 1 ? total : nil
        }
    }

    /// - Parameter runs: the finished runs of the current study.
    static func show(runs: Int) {
        state.withLock { state in
            let all = state.runsOfEarlierStudies + runs
            state.runs = all
            state.bar?.show(all)
        }
    }

    static func show(step: Int, of steps: Int, _ name: String) {
        state.withLock { state in
            let (pass, runs) = (state.studies > 1 ? "pass \(state.studies), " : "", state.runs)
            state.bar?.label = "\(pass)step \(step) of \(steps): \(name)"
            state.bar?.show(runs)
        }
    }

    static func clear() { state.withLock { $0.bar?.clear() } }
}

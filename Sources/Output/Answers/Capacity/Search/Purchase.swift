import Capacity
import Results
import SystemModel

/// Decides whether a cluster needs a change, and runs `SizeSearch` for it.
struct Purchase {
    let plan: CapacityPlan
    /// The planning period, in months from now.
    let months: Double
    let today: SizeComparison
    private(set) var outcome = CapacityOrder.Outcome.nothingNeeded
    /// The best first.
    private(set) var options: [SizeOption] = []
    private(set) var smaller: SizeOption?
    /// The months until today's cluster falls short.
    private(set) var monthsLeft: Double?
    /// The margin that the options keep. It is 0 if none can keep the user's.
    private(set) var headroom: Double
    /// The options keep a cache from evicting keys. No limit requires them.
    private(set) var preventsEviction = false
    /// If nothing helps: the limits that stay, and the option that clears all others.
    private(set) var obstacles: [LimitUse] = []
    private var partial: SizeOption?
    private(set) var readError: String?

    /// The months for which a later order, or a smaller cluster, must last at least.
    static let outlook = 12.0

    /// Nil if the workload is empty.
    ///
    /// - Parameters:
    ///   - isDecided: false if the input does not show whether the cluster fits.
    ///   - read: reads the cluster with further words for `--set`.
    init?(
        _ plan: CapacityPlan, months: Double, isDecided: Bool, shouldStop: @escaping () -> Bool,
        read: @escaping ([String]) throws -> SystemModel
    ) {
        let demand = plan.model.demand
        let amounts = demand.largest(within: months)
        let isReached = plan.limits.contains { $0.isReached(within: months) }
        guard amounts.keys.value > 0 || amounts.requests > 0 || isReached else { return nil }
        self.plan = plan
        self.months = months
        headroom = demand.headroom
        let outlook = max(months, Self.outlook)
        let monthsLeft = Self.monthsLeft(of: plan)
        let isNeeded = monthsLeft ?? .infinity <= months
        let check = OptionCheck(plan, months: isNeeded ? months : outlook, shouldStop: shouldStop, read: read)
        today = check.today
        self.monthsLeft = monthsLeft
        if isNeeded { order(check, isReached: isReached) } else { lookAhead(check, isDecided: isDecided) }
    }

    /// Searches for an order that is due within a year, or else for a smaller cluster.
    private mutating func lookAhead(_ forOutlook: OptionCheck, isDecided: Bool) {
        var check = forOutlook
        let (demand, outlook) = (plan.model.demand, check.months)
        // A cache whose keys never expire fills any memory that it gets.
        let eviction = plan.limits.first { $0.limit.kind == .eviction && (!$0.isExceeded || demand.lifetime != nil) }
        if monthsLeft ?? .infinity > outlook, let begin = eviction?.months, begin <= outlook {
            check.aim = .keepAllKeys
            preventsEviction = true
            monthsLeft = begin
        }
        if monthsLeft ?? .infinity <= outlook {
            options = SizeSearch(check).options
            if !options.isEmpty { outcome = .later }
        } else if isDecided, plan.history?.isReliable != false {
            check.aim = .shrink
            smaller = SizeSearch(check).options.first
        }
    }

    /// The months until a limit is reached or, if the user has stated a margin, until that is used up.
    private static func monthsLeft(of plan: CapacityPlan) -> Double? {
        let model = plan.model
        let first = plan.limits.filter { $0.limit.kind != .eviction }.compactMap(\.months).min()
        guard model.demand.purchasing.headroom != nil else { return first }
        let latencyFactor = plan.limits.first { $0.limit.name == LimitUse.latencyName }?.factor ?? .infinity
        let withMargin = LimitForecast.firstMonth { months in
            let padded = model.demand.after(months: months).withHeadroom
            return padded.requests > latencyFactor * model.demand.requests
                || model.limits(padded).contains { $0.ratio > 1 && $0.kind != .eviction }
        }
        return [first, withMargin].compactMap(\.self).min()
    }

    /// Searches with the margin, then without it, and then without the limits that nothing lifts.
    private mutating func order(_ withMargin: OptionCheck, isReached: Bool) {
        var check = withMargin
        var search = SizeSearch(check)
        if search.options.isEmpty, headroom > 0 {
            headroom = 0
            guard isReached else { return }
            check.amounts = check.amounts.withoutHeadroom
            search = SizeSearch(check)
        }
        options = search.options
        outcome = options.isEmpty ? .nothingHelps : .needed
        guard options.isEmpty else { return }
        headroom = withMargin.amounts.headroom
        readError = search.readError
        // With very many shards, other limits are exceeded that today's cluster does not reach.
        let reached = plan.limitsByDate.filter { $0.isReached(within: months) }.map(\.limit)
        obstacles = reached.filter { limit in search.obstacles.contains { $0.name == limit.name } }
        guard !obstacles.isEmpty, !exceedsAnyShards else { return }
        check = withMargin
        check.ignored = Set(obstacles.map(\.name))
        partial = SizeSearch(check).options.first
    }

    private var exceedsAnyShards: Bool { obstacles.contains { $0.name == LimitUse.threadName } }

    /// The table of sizes; nil if no number of shards is enough.
    var sizing: Sizing? {
        let followed = outcome == .needed ? options.first : partial
        let isTooLarge = outcome == .nothingHelps && obstacles.isEmpty && readError == nil
        guard !exceedsAnyShards, !isTooLarge else { return nil }
        return Sizing(
            plan.model, limits: plan.limitsByDate, months: months,
            following: followed.map { ($0.model, $0.change.sizes) })
    }

    /// Whether the table's option spreads the slots evenly over today's shards.
    var evensSlots: Bool { (outcome == .needed ? options.first : partial)?.change.evensSlots == true }
}

/// One option: a changed cluster that clears every limit.
package struct CapacityCure: Codable, Sendable {
    package enum Name: String, CaseIterable, Codable, Sendable {
        case moreMemory, moreShards, evenSlots, settings, moreCPU, largerVolumes, moreWorkers, largerWorkers, smaller
    }

    /// Its main change.
    package var id: Name
    /// The number of shards afterwards.
    package var shards: Int
    /// The memory of each server afterwards, in bytes.
    package var serverMemory: Double
    /// The memory to add to the cluster as a whole, in bytes.
    package var addedMemory: Double
    /// The whole change as text, such as `go to 5 shards of 8Gi on 10 workers`.
    package var order: String
    /// An estimate of the time to carry it out with today's data, in seconds.
    package var seconds: Double
    /// The risk of carrying it out, as text.
    package var risk: String
    /// The months until a known limit is reached again; nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?
    /// The words for `--set` that make this cluster. They come after those of the result's own `set`.
    @OmittedIfNil package var set: [String]? = nil
    /// The number of workers or hosts afterwards.
    @OmittedIfNil package var workers: Int? = nil
    /// The percentage by which the workload at the end of the planning period could be larger; omitted if a
    /// limit is undecided.
    @OmittedIfNil package var headroomPercent: Double? = nil
    /// Whether it also holds the workload with a zone lost; omitted unless there are several zones.
    @OmittedIfNil package var holdsWithoutZone: Bool? = nil
    /// The cost of the changed cluster for a month; omitted without `demand.prices`.
    @OmittedIfNil package var monthlyCost: Double? = nil
    /// That cost less today's. It is negative for a saving.
    @OmittedIfNil package var addedMonthlyCost: Double? = nil
    /// The sizes that it changes. `needed` is the new size, and the `reason` is empty.
    @OmittedIfNil package var changes: [ResourceSize]? = nil
    /// The IDs of the events that have more downtime afterwards; omitted if none is known to.
    @OmittedIfNil package var slowerEvents: [String]? = nil

    package init(
        id: Name, shards: Int, serverMemory: Double, addedMemory: Double, order: String, seconds: Double, risk: String,
        months: Double? = nil, date: String? = nil
    ) {
        self.id = id
        self.shards = shards
        self.serverMemory = serverMemory
        self.addedMemory = addedMemory
        self.order = order
        self.seconds = seconds
        self.risk = risk
        self.months = months
        self.date = date
    }
}

/// One way to give a cluster more room for its data.
package struct CapacityCure: Codable, Sendable {
    package enum Name: String, CaseIterable, Codable, Sendable { case moreMemory, moreShards }

    /// The kind of cure.
    package var id: Name
    /// The number of shards afterwards.
    package var shards: Int
    /// The memory of each server afterwards, in bytes.
    package var serverMemory: Double
    /// The memory to add to the cluster as a whole, in bytes.
    package var addedMemory: Double
    /// The things to order, as text.
    package var order: String
    /// An estimate of the time to carry it out with today's data, in seconds.
    package var seconds: Double
    /// The risk of carrying it out, as text.
    package var risk: String
    /// The months until the servers are full again; nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?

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

/// The stream of a replica that a scenario keeps behind its master. Times are ns.
struct LaggingStream {
    fileprivate let replica: Int
    fileprivate let source: Int
    fileprivate let lag: Int64
    fileprivate let end: Int64
    /// The source's offset at each change of its growth, in the order of time. Never empty.
    fileprivate var samples: [(time: Int64, offset: Int64)]
}

/// A short name for a key of `--set` that the help of `what-if` and its errors list beside the words.
package struct ShortKey: Sendable {
    package let name: String
    package let example: String
    package let label: String

    package static let all: [ShortKey] = [
        ShortKey(name: "peak", example: "4x", label: "requests at the peak, for sizes and gates"),
        ShortKey(name: "hot-key", example: "30%", label: "requests that go to one key"),
        ShortKey(name: "hot-shard", example: "1.3", label: "keys of the fullest shard over the average"),
        ShortKey(name: "connections", example: "2000", label: "client connections to each server"),
        ShortKey(name: "value-size", example: "1KB", label: "size of each value, as a string"),
        ShortKey(name: "ttl", example: "15m", label: "lifetime of keys"),
        ShortKey(name: "growth", example: "10%/month", label: "growth of keys and requests"),
        ShortKey(name: "disk-latency", example: "5ms", label: "time of an fsync on a disk"),
    ]
}

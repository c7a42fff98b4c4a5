/// Connects a directive of redis.conf to its property of `RedisConf`, and converts the value from and to text.
struct DirectiveSetting: Sendable {
    /// The directive only sets a server's paths or port and does not affect cluster behaviour.
    let isHostSpecific: Bool
    /// The value, as redis.conf has it.
    let text: @Sendable (RedisConf) -> String
    /// Sets a value in CONFIG GET format. Returns false, and changes nothing, if the model does not support it.
    let set: @Sendable (inout RedisConf, String) -> Bool
    /// The range that the model supports, if servers accept more.
    private(set) var supportedRange: String?

    private init<Value>(
        _ setting: any WritableKeyPath<RedisConf, Value> & Sendable, isHostSpecific: Bool = false,
        text: @escaping @Sendable (Value) -> String, value: @escaping @Sendable (String) -> Value?
    ) {
        self.isHostSpecific = isHostSpecific
        self.text = { text($0[keyPath: setting]) }
        set = { conf, text in
            guard let new = value(text) else { return false }
            conf[keyPath: setting] = new
            return true
        }
    }

    static func flag(
        _ setting: any WritableKeyPath<RedisConf, Bool> & Sendable, isHostSpecific: Bool = false
    ) -> DirectiveSetting {
        DirectiveSetting(setting, isHostSpecific: isHostSpecific, text: { $0 ? "yes" : "no" }) {
            ["yes": true, "no": false][$0]
        }
    }

    static func number<Value: FixedWidthInteger & Sendable>(
        _ setting: any WritableKeyPath<RedisConf, Value> & Sendable, isHostSpecific: Bool = false
    ) -> DirectiveSetting {
        DirectiveSetting(setting, isHostSpecific: isHostSpecific, text: { "\($0)" }) { Value($0) }
    }

    /// Numbers outside the range are refused.
    static func number<Value: FixedWidthInteger & Sendable>(
        _ setting: any WritableKeyPath<RedisConf, Value> & Sendable, within range: ClosedRange<Value>
    ) -> DirectiveSetting {
        var number = DirectiveSetting(setting, text: { "\($0)" }) { text in
            Value(text).flatMap { range.contains($0) ? $0 : nil }
        }
        number.supportedRange = "\(range.lowerBound) to \(range.upperBound)"
        return number
    }

    /// Numbers outside the range are clamped to it.
    static func number<Value: FixedWidthInteger & Sendable>(
        _ setting: any WritableKeyPath<RedisConf, Value> & Sendable, clampedTo range: ClosedRange<Value>
    ) -> DirectiveSetting {
        DirectiveSetting(setting, text: { "\($0)" }) { text in
            Value(text).map { min(max($0, range.lowerBound), range.upperBound) }
        }
    }

    static func word<Value: RawRepresentable<String> & Sendable>(
        _ setting: any WritableKeyPath<RedisConf, Value> & Sendable
    ) -> DirectiveSetting {
        DirectiveSetting(setting, text: { $0.rawValue }) { Value(rawValue: $0) }
    }

    /// The name of a file.
    static func path(_ setting: any WritableKeyPath<RedisConf, String> & Sendable) -> DirectiveSetting {
        DirectiveSetting(setting, isHostSpecific: true, text: { $0 }, value: { $0 })
    }

    static let savePoints = DirectiveSetting(
        \.snapshotRules,
        text: { rules in
            rules.isEmpty ? "\"\"" : rules.map { "\(Int64($0.seconds)) \(Int64($0.changes))" }.joined(separator: " ")
        }, value: { SavePoint.list($0.split(separator: " ")) })

    /// Of the SIGTERM options, only `failover` affects the simulation.
    static let shutdownFailover = DirectiveSetting(
        \.failoverAtShutdown, text: { $0 ? "failover" : "default" },
        value: { $0.split(separator: " ").contains("failover") })
}

/// How much data fits in a cluster without a workload. A result has it as one sentence.
package struct DataRoom: Codable, Sendable {
    private static let unknownLabel: String = "UNKNOWN: "

    /// True if some data fits, so that the verdict depends on the workload.
    let isUnknown: Bool
    /// The sentence without the label of an unknown verdict, and without its full stop.
    let text: String

    var sentence: String { "\(isUnknown ? Self.unknownLabel : "")\(text)." }

    package func encode(to encoder: any Encoder) throws { try sentence.encode(to: encoder) }
}

extension DataRoom {
    package init(from decoder: any Decoder) throws {
        let sentence: String = try String(from: decoder)
        isUnknown = sentence.hasPrefix(Self.unknownLabel)
        text = String(sentence.trimmingPrefix(Self.unknownLabel).dropLast())
    }
}

/// Reads the reply to LATENCY HISTOGRAM into fields like those of INFO, so that it can be kept and saved with them:
/// `latency_histogram_get:1=90,2=100`. Each pair is a bound in µs, and the calls that took at most that long.
package enum LatencyHistogramReply {
    package static let fieldPrefix = "latency_histogram_"

    /// - Parameter words: the strings and numbers of the reply, without its nesting.
    package static func fields(ofWords words: [String]) -> [(name: String, value: String)] {
        // Each command is `NAME calls COUNT histogram_usec BOUND COUNT ...`.
        words.indices.dropFirst(3).compactMap { index in
            let command = words[index - 3]
            guard words[index] == "histogram_usec", words[index - 2] == "calls",
                command.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "_.-".contains($0)) })
            else { return nil }
            let numbers = Array(words[(index + 1)...].prefix { UInt64($0) != nil })
            let pairs = stride(from: 1, to: numbers.count, by: 2).map { "\(numbers[$0 - 1])=\(numbers[$0])" }
            return (fieldPrefix + command.lowercased(), pairs.joined(separator: ","))
        }
    }

    /// The words in a line that redis-cli has printed to a file or to a terminal, such as `4) 1) (integer) 8`.
    static func words(inLine line: Substring) -> [String] {
        let words = line.split(whereSeparator: \.isWhitespace).filter { word in
            !word.hasSuffix(")") && !word.hasSuffix("#") && word != "=>"
        }
        return words.map { String($0.filter { $0 != "\"" }) }
    }
}

import SystemModel

/// How long to wait before a failed request is sent again.
enum RetryPolicy {
    static let maxRetries: Int = 5
    /// These take two minutes, because many rate limits count the requests of a minute.
    private static let maxRetriesOfRateLimit: Int = 7
    static let longestWait: Int = 120

    private static let months: [Substring] = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")

    /// In seconds; nil to give up.
    ///
    /// - Parameters:
    ///   - retryAfter: the header, which has seconds or a date.
    ///   - now: in Unix seconds.
    static func wait(afterRetries retries: Int, status: Int, retryAfter: String?, now: Int) -> Int? {
        guard retries < (status == 429 ? maxRetriesOfRateLimit : maxRetries) else { return nil }
        guard let retryAfter, let asked = Int(retryAfter) ?? time(of: retryAfter).map({ $0 - now }) else {
            return 1 << retries
        }
        return asked <= longestWait ? max(0, asked) : nil
    }

    /// The Unix seconds of `Thu, 31 Dec 2026 08:49:37 GMT`.
    private static func time(of text: String) -> Int? {
        guard let match = text.wholeMatch(of: /\w+, (\d\d) (\w+) (\d{4}) (\d\d:\d\d:\d\d) GMT/),
            let index = months.firstIndex(of: match.2),
            let date = CivilDate("\(match.3)-\(index < 9 ? "0" : "")\(index + 1)-\(match.1)")
        else { return nil }
        return date.days * 86_400 + match.4.split(separator: ":").reduce(0) { $0 * 60 + (Int($1) ?? 0) }
    }
}

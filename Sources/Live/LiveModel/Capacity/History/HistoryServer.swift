package import Dataset
import FoundationEssentials
import OperatingSystem
package import RedisClient

/// A server with Prometheus' HTTP API, such as Prometheus, Thanos, Mimir or VictoriaMetrics.
package struct HistoryServer: Sendable {
    package struct Limits: Sendable {
        package var connectSeconds: Int = 10
        /// A little longer than the time that the server is given for a query.
        package var replySeconds: Int = 130
        package var replyBytes: Int = 16 << 20
    }

    package var limits = Limits()
    /// Returns the local end of a port forward to the server; of a new one if the last connection has broken.
    package var forward: (@Sendable (_ hasBroken: Bool) throws(HistoryError) -> ServerAddress)?
    private let address: HTTPAddress
    private let tls: TLS?
    /// Any header may be a secret. They are sent only to the origin of `address`.
    private var headers: [(name: String, value: Password)] = []
    private var password: Password?

    private static let queryPath: String = "/api/v1/query_range"
    private static let querySeconds: Int = 120
    private static let maxRedirects: Int = 5

    /// - Parameters:
    ///   - address: its path is the prefix of the API, and its parameters are added to every request.
    ///   - authority: a PEM file with the certificates to trust instead of the system's.
    package init(_ address: HTTPAddress, authority: String? = nil) throws(ConnectionOptionsError) {
        var endpoint = address
        // People copy the URL from a browser or from another tool's configuration.
        for suffix in ["/", "/query_range", "/query", "/api/v1", "/graph"] where endpoint.path.hasSuffix(suffix) {
            endpoint.path.removeLast(suffix.count)
        }
        endpoint.path += Self.queryPath
        self.address = endpoint
        tls = address.isSecure || authority != nil ? try TLS(authority: authority) : nil
    }

    /// Adds `Name: value`. Returns false if the line is no header.
    package mutating func addHeader(_ line: String) -> Bool {
        guard let match = line.wholeMatch(of: /([A-Za-z0-9_.-]+): *([ -~]*[!-~]) */) else { return false }
        headers.append((String(match.1), Password(String(match.2))))
        return true
    }

    package mutating func logIn(user: String, password: Password) {
        self.password = password
        let pair = Data("\(user):\(password.secret)".utf8).base64EncodedString()
        headers.append(("Authorization", Password("Basic \(pair)")))
    }

    /// Sends the query again if the server is busy, a few times at most.
    package func send(_ query: RangeQuery) throws(HistoryError) -> RangeReply {
        var retries: Int = 0
        var hasBroken: Bool = false
        while true {
            let reply: HTTPExchange.Reply
            do { reply = try exchange(query, through: forward?(hasBroken)) } catch {
                guard error.isCutOff, retries < (forward == nil ? 2 : RetryPolicy.maxRetries) else { throw error }
                hasBroken = true
                Threads.sleep(for: .seconds(retries))
                retries += 1
                continue
            }
            hasBroken = false
            let decoded = RangeReply(status: reply.status, body: reply.body, secrets: secrets)
            let now = Int(Date().timeIntervalSince1970)
            guard decoded.isWorthRepeating(query),
                let seconds = RetryPolicy.wait(
                    afterRetries: retries, status: reply.status, retryAfter: reply.retryAfter, now: now)
            else { return decoded }
            Threads.sleep(for: .seconds(seconds))
            retries += 1
        }
    }

    /// Adds Thanos's resolution, unless the URL has one or the server refuses that parameter.
    private func exchange(_ query: RangeQuery, through forward: ServerAddress?) throws(HistoryError)
        -> HTTPExchange.Reply
    {
        let body =
            "query=\(Self.encoded(query.expression))&start=\(query.start)&end=\(query.end)&step=\(query.step)"
            + "&timeout=\(Self.querySeconds)s"
        let parameter: String = "max_source_resolution"
        guard address.query?.contains(parameter) != true else { return try post(body, through: forward) }
        let reply: HTTPExchange.Reply = try post(
            "\(body)&\(parameter)=\(query.isRaw ? "0s" : "auto")", through: forward)
        let isRefused: Bool = reply.status == 400 && String(decoding: reply.body, as: UTF8.self).contains(parameter)
        return isRefused ? try post(body, through: forward) : reply
    }

    private func post(_ body: String, through forward: ServerAddress?) throws(HistoryError) -> HTTPExchange.Reply {
        var request = HTTPExchange.Request(
            address: address, headers: headers.map { ($0.name, $0.value.secret) }, body: body, limits: limits, tls: tls,
            forward: forward)
        for _ in 0...Self.maxRedirects {
            let reply = try HTTPExchange.send(request)
            guard [301, 302, 303, 307, 308].contains(reply.status) else { return reply }
            guard let next = reply.location.flatMap(request.address.following) else {
                throw HistoryError("HTTP \(reply.status) without a valid location; pass the API's own URL")
            }
            guard next.origin == address.origin else {
                throw HistoryError(
                    "a redirect to another server, \(next.origin), which is not followed; if that is a login page, "
                        + "pass --history-token-file, and if it is the API, pass its URL")
            }
            request.address = next
        }
        throw HistoryError("more than \(Self.maxRedirects) redirects; pass the API's own URL")
    }

    /// The password, and the longer words of each header, such as the values of cookies.
    private var secrets: [String] {
        let words = headers.flatMap { $0.value.secret.split { " ;,=\"".contains($0) } }
        return words.filter { $0.count >= 6 && $0 != "Bearer" }.map(String.init) + [password?.secret].compactMap(\.self)
    }

    /// Percent-encodes all but letters and digits.
    private static func encoded(_ text: String) -> String {
        var result = ""
        for byte in text.utf8 {
            let character = Character(Unicode.Scalar(byte))
            if byte < 0x80, character.isLetter || character.isNumber {
                result.append(character)
            } else {
                result += (byte < 0x10 ? "%0" : "%") + String(byte, radix: 16)
            }
        }
        return result
    }
}

extension RangeReply {
    /// Decodes the body.
    package init(status: Int, body: [UInt8], secrets: [String] = []) {
        let document = try? JSONDecoder().decode(Document.self, from: Data(body))
        self.init(status: status, body: body, document: document, secrets: secrets)
    }
}

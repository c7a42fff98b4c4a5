import CEvent

/// An http or https URL.
package struct HTTPAddress: Sendable, Equatable {
    package var isSecure: Bool
    /// An IPv6 address has no brackets.
    package var host: String
    package var port: Int
    package var path: String
    package var query: String?

    /// Nil for any other text, and for a URL with a user or a password.
    package init?(_ text: String) {
        guard let uri = evhttp_uri_parse_with_flags(text, UInt32(EVHTTP_URI_NONCONFORMANT)) else { return nil }
        defer { evhttp_uri_free(uri) }
        func part(_ text: UnsafePointer<CChar>?) -> String? { text.map { String(cString: $0) } }
        guard let scheme = part(evhttp_uri_get_scheme(uri))?.lowercased(), ["http", "https"].contains(scheme),
            let host = part(evhttp_uri_get_host(uri)), !host.isEmpty, evhttp_uri_get_userinfo(uri) == nil,
            text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return nil }
        isSecure = scheme == "https"
        self.host = host.lowercased().filter { $0 != "[" && $0 != "]" }
        port = Int(evhttp_uri_get_port(uri))
        if port < 0 { port = isSecure ? 443 : 80 }
        path = part(evhttp_uri_get_path(uri)) ?? ""
        query = part(evhttp_uri_get_query(uri))
    }

    /// The value of the header Host.
    var authority: String {
        (host.contains(":") ? "[\(host)]" : host) + (port == (isSecure ? 443 : 80) ? "" : ":\(port)")
    }

    /// The scheme, the host and the port. Credentials belong to one origin.
    var origin: String { "\(isSecure ? "https" : "http")://\(authority)" }

    /// The path with the query.
    var target: String { (path.isEmpty ? "/" : path) + (query.map { "?\($0)" } ?? "") }

    /// The address that a header Location names.
    func following(_ location: String) -> HTTPAddress? {
        if location.hasPrefix("//") { return HTTPAddress("\(isSecure ? "https" : "http"):\(location)") }
        if location.hasPrefix("/") { return HTTPAddress(origin + location) }
        return HTTPAddress(location)
    }
}

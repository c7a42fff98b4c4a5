/// A GET or HEAD request for a path.
package struct StatusRequest: Sendable, Equatable {
    /// The path without the query string.
    package var path: String
    /// The Accept header.
    package var accept: String?

    package init(path: String, accept: String? = nil) {
        self.path = path
        self.accept = accept
    }
}

package struct StatusResponse: Sendable, Equatable {
    package var status: Int32
    package var contentType: String
    package var body: [UInt8]

    package init(status: Int32 = 200, contentType: String = "text/plain; charset=utf-8", body: [UInt8]) {
        self.status = status
        self.contentType = contentType
        self.body = body
    }

    package init(status: Int32 = 200, _ text: String) { self.init(status: status, body: Array((text + "\n").utf8)) }

    package static let notFound = StatusResponse(status: 404, "no such page")
}

package struct StatusServerError: Error, Equatable, CustomStringConvertible {
    package var description: String

    init(_ description: String) { self.description = description }
}

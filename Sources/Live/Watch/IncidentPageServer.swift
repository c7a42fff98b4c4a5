import Dispatch
import FoundationEssentials
import Glibc
import Synchronization

/// Serves incident pages. Files are read in the background, so that a hanging volume can't block the server.
final class IncidentPageServer: Sendable {
    private let folder: String
    private let queue = DispatchQueue(label: "rehearse.pages")
    /// The most recently requested pages. An entry without a response is still being read.
    private let pages = Mutex<[(name: String, response: StatusResponse?)]>([])

    private static let maxCachedPages = 4
    private static let maxPageBytes = 8 << 20

    init(folder: String) { self.folder = folder }

    /// The page if it is cached. Otherwise this starts to read it, and returns a placeholder that reloads itself.
    ///
    /// - Parameter name: `incident-20261223T010203Z.html`.
    func page(_ name: String) -> StatusResponse {
        let isIncidentPage =
            name.hasPrefix("incident-") && name.hasSuffix(".html")
            && name.dropLast(".html".count).allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        guard isIncidentPage else { return .notFound }
        let cached = pages.withLock { pages in
            let cached = pages.first { $0.name == name }
            // Don't cache a missing page: it may appear later.
            if cached?.response == .notFound { pages.removeAll { $0.name == name } }
            if cached == nil { pages = [(name, nil)] + pages.prefix(IncidentPageServer.maxCachedPages - 1) }
            return cached
        }
        if let cached {
            guard let response = cached.response else { return IncidentPageServer.loadingPage }
            return response
        }
        queue.async { [self] in
            let response = read(name)
            pages.withLock { pages in
                if let index = pages.firstIndex(where: { $0.name == name }) { pages[index].response = response }
            }
        }
        return IncidentPageServer.loadingPage
    }

    private static let loadingPage = StatusResponse(
        contentType: "text/html; charset=utf-8",
        body: Array("<!DOCTYPE html><meta http-equiv=\"refresh\" content=\"1\"><title>…</title>Loading …\n".utf8))

    private func read(_ name: String) -> StatusResponse {
        let path = "\(folder)/\(name)"
        var file = stat()
        guard stat(path, &file) == 0, file.st_size <= IncidentPageServer.maxPageBytes,
            let data = FileManager.default.contents(atPath: path)
        else { return .notFound }
        return StatusResponse(contentType: "text/html; charset=utf-8", body: Array(data))
    }
}

import Dispatch
import FoundationEssentials
import Glibc
import StatusServer
import Synchronization

/// Serves incident pages. Files are read in the background, so that a hanging volume can't block the server.
final class IncidentPageServer: Sendable {
    private let folder: String
    private let queue = DispatchQueue(label: "rehearse.pages")
    /// The most recently requested pages. An entry without a response is still being read.
    private let pages = Mutex<[(name: String, answer: StatusResponse?)]>([])

    private static let most = 4
    private static let largest = 8 << 20

    init(folder: String) { self.folder = folder }

    /// - Parameter name: `incident-20261223T010203Z.html`.
    func page(_ name: String) -> StatusResponse {
        let isOurs =
            name.hasPrefix("incident-") && name.hasSuffix(".html")
            && name.dropLast(5).allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
        guard isOurs else { return .notFound }
        let known = pages.withLock { pages in
            let known = pages.first { $0.name == name }
            // Don't cache a missing page: it may appear later.
            if known?.answer == .notFound { pages.removeAll { $0.name == name } }
            if known == nil { pages = [(name, nil)] + pages.prefix(IncidentPageServer.most - 1) }
            return known
        }
        if let known {
            guard let answer = known.answer else { return IncidentPageServer.wait }
            return answer
        }
        queue.async { [self] in
            let answer = read(name)
            pages.withLock { pages in
                if let index = pages.firstIndex(where: { $0.name == name }) { pages[index].answer = answer }
            }
        }
        return IncidentPageServer.wait
    }

    private static let wait = StatusResponse(
        contentType: "text/html; charset=utf-8",
        body: Array("<!DOCTYPE html><meta http-equiv=\"refresh\" content=\"1\"><title>…</title>Loading …\n".utf8))

    private func read(_ name: String) -> StatusResponse {
        let path = "\(folder)/\(name)"
        var file = stat()
        guard stat(path, &file) == 0, file.st_size <= IncidentPageServer.largest,
            let data = FileManager.default.contents(atPath: path)
        else { return .notFound }
        return StatusResponse(contentType: "text/html; charset=utf-8", body: Array(data))
    }
}

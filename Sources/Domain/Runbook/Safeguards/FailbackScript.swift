package import Survival
import SystemModel

/// The shell scripts of the failback job, which spreads the masters over workers and zones again after failovers. They
/// are embedded from the folder Scripts. `FailbackPlan` is the same rule in Swift.
///
/// The kubelet rewrites `$$` and `$(VARIABLE)` in a container's command, so the scripts contain neither.
package enum FailbackScript {
    /// - Parameter preamble: lines to run first, after the comment at the top.
    package static func lines(preamble: [String]) -> [String] {
        let comment = failback.prefix { $0.hasPrefix("#") }
        return comment + preamble + failback.dropFirst(comment.count)
    }

    /// The init container's script, which asks the API server for each pod's worker and zone.
    static let places: [String] = split(PackageResources.places_sh)
    private static let failback: [String] = split(PackageResources.failback_sh)

    /// The lines of the file that tells the script each server's host and zone, for servers without Kubernetes. The
    /// script finds the file through the variable FAILBACK_PLACES.
    package static func places(ofHosts state: ClusterState) -> [String] {
        let shell = ServerShell(state.model)
        let rows = state.servers.enumerated().map { number, server in
            let columns = [shell.plainAddress(of: number), server.worker.value ?? "-", server.zone.value ?? "-"]
            let words = columns.map { $0.split(whereSeparator: \.isWhitespace).joined(separator: "_") }
            return words.joined(separator: " ")
        }
        return ["# ADDRESS HOST ZONE"] + rows
    }

    private static func split(_ script: [UInt8]) -> [String] {
        String(decoding: script, as: UTF8.self).split(separator: "\n", omittingEmptySubsequences: false).dropLast()
            .map(String.init)
    }
}

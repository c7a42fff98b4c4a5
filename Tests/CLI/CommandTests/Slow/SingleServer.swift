import Foundation
import Testing

@testable import CommandTests

/// A single real server, whose CLUSTER NODES has one line.
enum SingleServer {
    static let canRun = FileManager.default.isExecutableFile(atPath: "/usr/bin/redis-server")
    static let advice: Comment = "NO SERVER BINARY: install redis-server"

    /// Runs shell lines in their own directory, `$DIR`, once the server responds. `$HOST` is its address.
    static func shell(_ lines: String) throws -> Tool.Result {
        try Tool.shell(
            """
            DIR=$(mktemp -d); HOST=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1))
            cd $DIR; redis-server --bind $HOST --port 6379 --save '' --cluster-enabled yes --dir $DIR >log &
            SERVER=$!; trap 'kill -9 $SERVER; rm -rf $DIR' EXIT
            until grep -q 'eady to accept connections' log || ! kill -0 $SERVER; do sleep 0.01; done
            \(lines)
            """)
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite(
    "The ACLs that the help recommends are valid and sufficient",
    .enabled(if: SingleServer.canRun, SingleServer.advice))
struct DocumentedUserTests {
    @Test(
        "No command is denied",
        arguments: [
            ("capacity", "capacity \"$MODEL\" --replications 2 --from $HOST"), ("import", "import $HOST -o mine"),
        ])
    func enough(command: String, line: String) throws {
        let model = Tool.package.appending(path: Tool.sixProcesses).path
        let result = try SingleServer.shell(
            """
            MODEL=\(model)
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            until redis-cli -h $HOST set key value | grep -q OK; do sleep 0.05; done
            WORDS=$("$REHEARSE" help \(command) | grep -A3 'ACL SETUSER' | tr -d '\\\\\\n' | sed 's/>PASSWORD/>pw/')
            echo "$WORDS" | redis-cli -h $HOST
            export REDIS_PASSWORD=pw
            "$REHEARSE" \(line) --user rehearse --watch 1s >/dev/null
            echo "refused $(redis-cli -h $HOST acl log | grep -c reason)"
            """)
        #expect(result.output == "OK\nrefused 0\n", "\(result.output) \(result.errors)")
    }
}

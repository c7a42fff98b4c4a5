import Foundation
import Testing

@Suite("Options and names that all commands share")
struct SharedOptionTests {
    @Test(arguments: ["overview", "availability", "diff", "run", "sweep", "clients", "capacity", "what-if"])
    func everyStudyTakesThem(command: String) throws {
        let help = try Tool.run("help", command).output
        for option in ["--quiet", "--runs", "--output", "--report", "--demand", "--jobs", "wide"] {
            #expect(help.contains(option), "\(option)")
        }
    }

    @Test func demandReplacesTheWorkloadOfTheFolder() throws {
        let result = try Tool.shell(
            """
            echo '{apiVersion: rehearse/v1, kind: Demand, metadata: {name: x}, spec: {keys: 7654321}}' |
                "$REHEARSE" run models/two-nodes-six-pods delete-pod --runs 2 --demand - -o json
            """)
        #expect(result.status == 0 && result.output.contains("7654321"), "\(result.errors)")
    }

    @Test func suggestedCommandsKeepTheWorkload() throws {
        let demand = ["--demand", "models/two-nodes-six-pods/demand.yaml"]
        let output = try Tool.run(["run", "models/six-processes", "kill-master", "--runs", "2"] + demand).output
        #expect(output.contains("rehearse timeline") && output.hasSuffix(demand.joined(separator: " ") + "\n"))
    }

    @Test func demandRefusesAFileOfAnotherKind() throws {
        let result = try Tool.run("check", "models/six-processes", "--demand", "models/two-hosts/environment.yaml")
        #expect(result.status == 1 && result.errors.contains("kind Demand"))
    }

    @Test(arguments: ["", "/kubernetes"])
    func aClusterHasOneName(folder: String) throws {
        let input = ["models/valkey-three-zones" + folder, "--quiet", "-o", "json"]
        for command in ["check", "scenarios", "timeline"] {
            #expect(try Tool.run([command] + input).output.contains("\"model\": \"shop/carts\""), "\(command)")
        }
        let overview = try Tool.run(input + ["--no-advice", "--fail-on", "delete-master"])
        #expect(overview.output.contains("\"name\": \"shop/carts\""))
    }
}

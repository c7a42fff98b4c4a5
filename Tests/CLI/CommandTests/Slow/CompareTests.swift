import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse compare", .enabled(if: SingleServer.canRun, SingleServer.advice))
struct CompareTests {
    /// Starts a comparison with a model's single-step scenario `x`, and runs the shell lines once it is recording.
    /// `$TOOL` is its pid, and `shown` its output. Without replicas the forecast takes a quarter of the time.
    private func compare(_ model: String, step: String, then lines: String) throws -> Tool.Result {
        try SingleServer.shell(
            """
            redis-cli -h $HOST CLUSTER ADDSLOTSRANGE 0 16383 >/dev/null
            cp -r '\(Tool.package.path)/\(model)' model
            cat >model/scenarios/x.yaml <<END
            apiVersion: rehearse/v1
            kind: Scenario
            metadata: {name: x}
            spec:
              question: What happens?
              timeline: [{at: 0s, \(step)}]
              until: {atMost: 6s}
            END
            trap '' XFSZ
            "$REHEARSE" compare $HOST model --scenario x --set cluster-node-timeout=1000 \\
                --set cluster.replicas-per-master=0 -o r.jsonl >shown 2>errors & TOOL=$!
            until grep -q 'Press Ctrl-C to stop' shown; do kill -0 $TOOL || { cat errors; exit 9; }; sleep 0.05; done
            \(lines)
            """)
    }

    /// Without port forwards, pod names come from the manifests, or are looked up by address.
    @Test(
        "For a server in a pod, the suggested command targets that pod",
        arguments: [
            ("delete: {pod: redis-app-1}", ["kubectl delete pod redis-app-1\n"]),
            (
                "delete: {role: master, gracePeriod: 0s}",
                [
                    "kubectl delete pod $(kubectl get pods --field-selector status.podIP=127.",
                    "--output jsonpath='{.items[0].metadata.name}') --grace-period=0 --force\n",
                ]
            ),
            (
                "freeze: {pod: redis-app-0, for: 5s}",
                [
                    "kubectl get pods redis-app-0 --output wide     # shows its worker; on that worker, as root:\n",
                    "--label io.kubernetes.pod.name=redis-app-0)\n",
                    "pkill -STOP --ns $p '(redis|valkey)-server'; sleep 5; pkill -CONT --ns $p",
                ]
            ),
            ("kill: {shard: any}", ["Now carry out the first step of the scenario"]),
        ])
    func pods(step: String, commands: [String]) throws {
        let result = try compare(Tool.twoNodes, step: step, then: "kill -9 $TOOL; cat shown")
        for command in commands { #expect(result.output.contains(command), "\(result.output) \(result.errors)") }
        #expect(!result.output.contains("INFO server"))
    }

    @Test("The suggested command for a server ends that server's process")
    func process() throws {
        let result = try compare(
            Tool.sixProcesses, step: "kill: {role: master}",
            then: "kill -9 $TOOL; eval \"$(grep 'kill -KILL' shown)\"; wait $SERVER; echo $?")
        #expect(result.output.hasSuffix("137\n"), "\(result.output) \(result.errors)")
    }

    @Test("An imported model has no differences until the cluster changes, and the suggested option removes them")
    func drift() throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST CLUSTER ADDSLOTSRANGE 0 16383 >/dev/null
            until redis-cli -h $HOST CLUSTER INFO | grep -q cluster_state:ok; do sleep 0.05; done
            redis-cli -h $HOST CONFIG SET save '3600 1 300 100 60 10000' >/dev/null
            "$REHEARSE" import $HOST -o mine --watch 1s >&2
            compare() {
                : >shown
                "$REHEARSE" compare $HOST mine --scenario kill-master --fail-on drift --force "$@" >shown 2>errors &
                until grep -q 'Press Ctrl-C' shown; do kill -0 $! || { cat errors; exit 9; }; sleep 0.05; done
                kill -INT $!; wait $!; echo "$? $(grep -o 'drift: [A-Za-z]*' errors)"
            }
            compare
            redis-cli -h $HOST CONFIG SET save '900 1 30 5' >/dev/null
            compare
            eval "compare $(grep -m 1 -e '^ *--set' shown)"
            """)
        #expect(result.output == "3 drift: passed\n2 drift: FAILED\n3 drift: passed\n", "\(result.errors)")
    }

    /// Shell lines that give the server all slots, and define `start`, which returns once `compare` is recording.
    private static let oneShard = """
        redis-cli -h $HOST CLUSTER ADDSLOTSRANGE 0 16383 >/dev/null
        redis-cli -h $HOST CONFIG SET cluster-node-timeout 1234 >/dev/null
        until redis-cli -h $HOST CLUSTER INFO | grep -q cluster_state:ok; do sleep 0.05; done
        mkdir work; cd work
        start() {
            : >../shown
            "$REHEARSE" compare $HOST "$@" >../shown 2>../errors & TOOL=$!
            until grep -q 'Press Ctrl-C' ../shown; do kill -0 $TOOL || { cat ../errors; exit 9; }; sleep 0.05; done
        }
        """

    @Test("Without a model, it imports one, writes only the recording, and does not overwrite that")
    func withoutModel() throws {
        let result = try SingleServer.shell(
            """
            \(Self.oneShard)
            start; kill -INT $TOOL; wait $TOOL; echo "ended $? with $(ls -A)"; cat ../shown
            "$REHEARSE" compare $HOST 2>&1; echo "again $?"
            """)
        let parts = [
            "ended 3 with compare.jsonl\n", "node timeout 1.234 s", "Now kill 127.", "none has a replica",
            "--force replaces it", "again 74",
        ]
        for part in parts { #expect(result.output.contains(part), "\(result.output) \(result.errors)") }
    }

    @Test("A scenario's name or file needs no model")
    func scenarioAlone() throws {
        let result = try SingleServer.shell(
            """
            \(Self.oneShard)
            printf 'apiVersion: rehearse/v1\\nkind: Scenario\\nmetadata: {name: x}\\n' >x.yaml
            echo 'spec: {question: Why, timeline: [{at: 0s, freeze: {role: master, for: 2s}}]}' >>x.yaml
            for word in freeze-master x.yaml; do
                start $word --force; kill -9 $TOOL; grep -c 'Now freeze' ../shown
            done
            """)
        #expect(result.output == "1\n1\n", "\(result)")
    }

    @Test("The servers' settings replace assumed ones, except for a gate")
    func assumptions() throws {
        let result = try SingleServer.shell(
            """
            \(Self.oneShard)
            redis-cli -h $HOST CLUSTER NODES >nodes.txt
            start nodes.txt kill-master; kill -INT $TOOL; wait $TOOL; cat ../shown ../errors
            start nodes.txt --force --fail-on drift; kill -INT $TOOL; wait $TOOL; echo "gate $?"
            """)
        #expect(result.output.contains("cluster-node-timeout=1234") && result.output.hasSuffix("gate 2\n"), "\(result)")
        #expect(!result.output.contains("differs") && !result.output.contains("assumed to be 15000"), "\(result)")
    }

    @Test("A node that doesn't answer is reported before the forecast")
    func unreachable() throws {
        let result = try SingleServer.shell(
            "\"$REHEARSE\" compare $HOST:1 '\(Tool.package.path)/\(Tool.sixProcesses)' 2>&1; echo \"ended $?\"")
        #expect(result.output.hasSuffix("ended 69\n") && !result.output.contains("simulating"), "\(result.output)")
        #expect(result.output.contains("kubectl rehearse compare"))
    }

    @Test("An existing file is not taken for a host name")
    func fileAsHost() throws {
        let result = try Tool.run(["compare", "\(Tool.package.path)/README.md"])
        #expect(result.status == 64 && result.errors.contains("not a server"), "\(result.errors)")
    }

    @Test("Ctrl-C during the forecast records nothing")
    func interrupted() throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST CLUSTER ADDSLOTSRANGE 0 16383 >/dev/null
            "$REHEARSE" compare $HOST '\(Tool.package.path)/\(Tool.sixProcesses)' --scenario kill-master \\
                --replications 1000000 -o r.jsonl 2>errors & TOOL=$!
            until grep -q simulating errors; do kill -0 $TOOL || { cat errors; exit 9; }; sleep 0.05; done
            # A shell reports a death by the signal as 130 too: bit 2 of SigCgt says that it is caught.
            echo "caught $(( 0x$(awk '/SigCgt/ {print $2}' /proc/$TOOL/status) & 2 ))"
            kill -INT $TOOL; wait $TOOL; echo "ended $?"; ls
            """)
        #expect(
            result.output.contains("caught 2\nended 130\n") && !result.output.contains("r.jsonl"), "\(result.output)")
    }

    @Test("The command ends if its recording can no longer be written")
    func fullDisk() throws {
        let result = try compare(
            Tool.sixProcesses, step: "kill: {role: master}",
            then: """
                # Room for what it says still, and for nothing more in the recording.
                prlimit --pid $TOOL --fsize=$(stat -c %s r.jsonl); redis-cli -h $HOST CLUSTER DELSLOTS 0 >/dev/null
                timeout 20 tail --pid=$TOOL -f /dev/null || { kill -9 $TOOL; echo "goes on"; }
                wait $TOOL; echo "ended $?"; cat errors
                """)
        #expect(result.output.contains("ended 74\n"), "\(result.output) \(result.errors)")
        #expect(result.output.contains("r.jsonl: File too large\n"), "\(result.output)")
    }
}

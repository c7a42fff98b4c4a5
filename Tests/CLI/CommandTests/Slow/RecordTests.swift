import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse record")
struct RecordTests {
    @Test(
        "Invalid command lines are rejected with a reason",
        arguments: [
            (["127.0.0.1:1", "-o", "x", "--interval", "4ms"], "--interval 4ms is out of range: use 5ms to 60s"),
            (["127.0.0.1:1", "-o", "x", "--append", "--force"], "--append and --force can't be used together"),
            (["127.0.0.1:1", "-o", "x", "--append", "--redact"], "--append and --redact"),
            (["127.0.0.1:1", "-o", "x", "--namespace", "n"], "--namespace needs --kubernetes"),
            (["127.0.0.1:1", "-o", "x", "--ask-password", "--password-file", "f"], "can't be used together"),
            (["127.0.0.1:99999", "-o", "x"], "127.0.0.1:99999"),
            (["127.0.0.1:1"], "Missing expected argument '--output"),
            (["-o", "x"], "host:port"),
        ])
    func usage(arguments: [String], words: String) throws {
        let result = try Tool.run(["record"] + arguments)
        #expect(result.status == 64)
        #expect(result.errors.contains(words), "\(result.errors)")
    }

    @Test("No answer exits with 69 and writes no file, and an unreadable password exits with 1")
    func nobody() throws {
        let scratch = try Scratch()
        let file = scratch.url.appending(path: "r.jsonl").path
        let result = try Tool.run("record", "127.0.0.1:1", "-o", file)
        #expect(result.status == 69 && result.errors.contains("127.0.0.1:1: connection refused"))
        #expect(!FileManager.default.fileExists(atPath: file))
        let secret = try Tool.run("record", "127.0.0.1:1", "-o", file, "--password-file", "\(file).none")
        #expect(secret.status == 1 && secret.errors.contains("\(file).none"))
    }

    @Test(
        "Records until interrupted, reads notes from standard input, prints a summary, and overwrites nothing",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func session() throws {
        let result = try SingleServer.shell(
            """
            mkfifo input; "$REHEARSE" record $HOST -o r.jsonl --interval 20ms --note 'at first' <input 2>errors &
            TOOL=$!; exec 3>input; echo 'typed' >&3; echo '' >&3
            until grep -q typed r.jsonl; do kill -0 $TOOL || exit 9; sleep 0.05; done
            kill -TERM $TOOL; wait $TOOL; echo "ended $?"; cat errors r.jsonl
            "$REHEARSE" record $HOST -o r.jsonl 2>&1; echo "again $?"
            "$REHEARSE" record $HOST -o r.jsonl --append --duration 300ms --note 'later' \\
                </dev/null 2>/dev/null; echo "append $?"
            cat r.jsonl | wc -l; grep -c rehearse.recording r.jsonl
            "$REHEARSE" record $HOST -o r.jsonl --force --redact --duration 300ms \\
                </dev/null 2>/dev/null; echo "force $?"
            grep -c $HOST r.jsonl
            """)
        let output = result.output
        #expect(output.contains("ended 0\n"), "\(output) \(result.errors)")
        #expect(output.contains("r.jsonl: 1 server, "))
        #expect(output.contains(#""text":"at first""#) && output.contains(#""text":"typed""#))
        #expect(output.contains("File exists; --append continues it, --force replaces it\nagain 74\n"))
        #expect(output.contains("append 0\n") && output.contains("\n2\nforce 0\n0\n"), "\(output)")
    }

    @Test(
        "Piped notes keep their order", .enabled(if: SingleServer.canRun, SingleServer.advice))
    func order() throws {
        let result = try SingleServer.shell(
            """
            mkfifo input; "$REHEARSE" record $HOST -o r.jsonl <input 2>errors & TOOL=$!
            exec 3>input; seq -f 'note %g' 1 300 >&3
            until grep -q 'note 300"' r.jsonl; do kill -0 $TOOL || exit 9; sleep 0.05; done
            kill -TERM $TOOL; wait $TOOL; grep -o 'note [0-9]*' r.jsonl
            """)
        let expected = (1...300).map { "note \($0)" }
        #expect(result.output.split(separator: "\n").map(String.init) == expected, "\(result.errors)")
    }

    @Test(
        "The recording is still valid after kill -9",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func killed() throws {
        let result = try SingleServer.shell(
            """
            "$REHEARSE" record $HOST -o r.jsonl --interval 5ms </dev/null 2>/dev/null & TOOL=$!
            until grep -q '"kind":"view"' r.jsonl 2>/dev/null; do kill -0 $TOOL || exit 9; sleep 0.02; done
            kill -9 $TOOL; wait $TOOL
            "$REHEARSE" record $HOST -o r.jsonl --append --duration 200ms </dev/null; echo "append $?"
            """)
        #expect(result.output == "append 0\n", "\(result.output) \(result.errors)")
    }

    @Test(
        "Pods come from kubectl, by their addresses",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func pods() throws {
        let result = try SingleServer.shell(
            """
            cat >kubectl <<END
            #!/bin/sh
            echo '{"items":[{"metadata":{"name":"redis-0"},"spec":{"nodeName":"node1"},'
            echo ' "status":{"phase":"Running","podIP":"'$HOST'"}}]}'
            END
            chmod +x kubectl; export PATH=$DIR:$PATH
            "$REHEARSE" record $HOST -o r.jsonl --kubernetes app=redis </dev/null 2>/dev/null & TOOL=$!
            until grep -q '"pod":"redis-0","worker":"node1","podPhase":"Running"' r.jsonl 2>/dev/null; do
              kill -0 $TOOL || exit 9; sleep 0.05
            done
            kill -INT $TOOL; wait $TOOL; echo "ended $?"
            """)
        #expect(result.output == "ended 0\n", "\(result.errors)")
    }

    @Test(
        "The live view appears only on a terminal",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func watching() throws {
        let result = try SingleServer.shell(
            """
            "$REHEARSE" record $HOST -o a.jsonl --watch --duration 500ms </dev/null 2>/dev/null | wc -c
            export TERM=xterm
            script -qec "$REHEARSE record $HOST -o b.jsonl --watch --duration 1s" screen >/dev/null </dev/null
            grep -c "$HOST:6379  .*  master" screen
            """)
        let lines = result.output.split(separator: "\n")
        #expect(lines.first == "0" && lines.count == 2 && lines[1] != "0", "\(result.output) \(result.errors)")
    }

    @Test(
        "The live view does not pass escape sequences to the terminal",
        .enabled(if: SingleServer.canRun, SingleServer.advice))
    func escapes() throws {
        let result = try SingleServer.shell(
            """
            export TERM=xterm; note=$(printf 'a\\033]0;title\\007b')
            script -qec "$REHEARSE record $HOST -o r.jsonl --watch --duration 1s --note '$note'" screen \\
                >/dev/null </dev/null
            # Its first line is the command.
            sed -i 1d screen; grep -c 'note: a.*title.*b' screen; grep -c "$(printf '\\033]0')" screen
            """)
        let lines = result.output.split(separator: "\n")
        #expect(lines.count == 2 && lines.first != "0" && lines.last == "0", "\(result.output) \(result.errors)")
    }
}

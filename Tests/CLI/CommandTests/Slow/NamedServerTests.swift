import Foundation
import Testing

@testable import CommandTests

@Suite(
    "Servers whose certificates are issued for host names",
    .enabled(if: SingleServer.canRun, SingleServer.advice),
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl"), "NO OPENSSL: install openssl"))
struct NamedServerTests {
    /// Two masters at `$NET.1` and `$NET.2` that accept only TLS and announce the names in their certificates.
    private static let pair = """
        DIR=$(mktemp -d); NET=127.$((RANDOM % 254 + 1)).$((RANDOM % 254 + 1)); cd $DIR
        trap 'kill -9 $(cat *.pid); rm -rf $DIR' EXIT
        sign() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 "$@" 2>/dev/null; }
        sign -subj /CN=ca -keyout ca.key -out ca.crt
        for N in 1 2; do
          sign -CA ca.crt -CAkey ca.key -subj /CN=x -addext subjectAltName=DNS:redis-$N.test -keyout $N.key -out $N.crt
          mkdir $N
          redis-server --bind $NET.$N --bind-source-addr $NET.$N --port 0 --tls-port 6379 --tls-cluster yes \\
            --tls-cert-file $DIR/$N.crt --tls-key-file $DIR/$N.key --tls-ca-cert-file $DIR/ca.crt \\
            --tls-auth-clients no --cluster-enabled yes --cluster-announce-hostname redis-$N.test --save '' \\
            --protected-mode no --dir $DIR/$N --pidfile $DIR/$N.pid --daemonize yes >/dev/null
        done
        ask() { N=$1; shift; redis-cli -h $NET.$N --tls --cacert ca.crt "$@" 2>/dev/null; }
        until ask 1 ping && ask 2 ping; do sleep 0.02; done >/dev/null
        ask 1 cluster addslotsrange 0 8191 >/dev/null
        ask 2 cluster addslotsrange 8192 16383 >/dev/null
        ask 2 cluster set-config-epoch 2 >/dev/null
        ask 1 cluster meet $NET.2 6379 >/dev/null
        until ask 1 cluster nodes | grep -q 'redis-2.test master' &&
            ask 2 cluster nodes | grep -q 'redis-1.test master'; do sleep 0.02; done

        """

    @Test("One host name is enough, because the nodes announce the others")
    func names() throws {
        let result = try Tool.shell(
            Self.pair + """
                TLS="--tls --cacert ca.crt"
                "$REHEARSE" record $NET.1 $TLS -o without --duration 1s; echo "without $?"
                "$REHEARSE" record $NET.1 $TLS --sni redis-1.test -o named --duration 1s; echo "named $?"
                grep -c '"kind":"view"' named
                "$REHEARSE" import $NET.2 $TLS --sni redis-2.test -o mine --watch 1s >/dev/null; echo "import $?"
                grep 'masters:' mine/environment.yaml
                """)
        let output = result.output
        #expect(output.contains("without 69\n") && output.contains("named 0\n2\n"), "\(output) \(result.errors)")
        #expect(output.contains("import 0\n") && output.contains("masters: 2"), "\(output) \(result.errors)")
        let refusals = result.errors.split(separator: "\n").filter { $0.contains("certificate") }
        #expect(refusals.count == 1 && refusals[0].contains("is for redis-1.test, not for 127."), "\(result.errors)")
    }
}

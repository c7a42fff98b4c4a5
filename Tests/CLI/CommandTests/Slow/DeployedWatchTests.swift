import Foundation
import Testing

@testable import CommandTests

@Suite("import and watch, as they are deployed")
struct DeployedWatchTests {
    /// A kubectl that lists one pod and its StatefulSet. It lists their ConfigMap if the file `admin` exists.
    private static let kubectl = #"""
        redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
        redis-cli -h $HOST config set cluster-node-timeout 30000 >/dev/null
        SPEC='"containers": [{"name": "redis", "image": "redis:7.0", "command": ["redis-server", "/c/redis.conf"],
          "volumeMounts": [{"name": "c", "mountPath": "/c"}]}], "volumes": [{"name": "c", "configMap": {"name": "c"}}]'
        cat >pods <<END
        {"items": [{"kind": "Pod", "metadata": {"name": "redis-0", "labels": {"app": "redis"}},
          "spec": {"nodeName": "w1", $SPEC}, "status": {"phase": "Running", "podIP": "$HOST"}},
         {"kind": "StatefulSet", "metadata": {"name": "redis"}, "spec": {"selector": {"matchLabels": {"app": "redis"}},
          "template": {"metadata": {"labels": {"app": "redis"}}, "spec": {$SPEC}}}}]}
        END
        cat >maps <<'END'
        {"items": [{"kind": "ConfigMap", "metadata": {"name": "c"},
          "data": {"redis.conf": "cluster-enabled yes\ncluster-node-timeout 5000\n"}}]}
        END
        cat >kubectl <<END
        #!/bin/sh
        case "\$2" in
        pods*) cat $DIR/pods ;;
        configmaps) [ -e $DIR/admin ] && exec cat $DIR/maps; echo 'configmaps is forbidden' >&2; exit 1 ;;
        *) echo '{"items": []}' ;;
        esac
        END
        chmod +x kubectl; export PATH=$DIR:$PATH

        """#

    @Test(
        "The servers' live configuration counts, with or without the right to read ConfigMaps",
        .enabled(if: SingleServer.canRun, SingleServer.advice), arguments: ["touch admin", "true"])
    func liveConfiguration(rights: String) throws {
        let result = try SingleServer.shell(
            Self.kubectl + """
                \(rights); "$REHEARSE" import $HOST -o mine --watch 1s --probes 0 --kubernetes app=redis >/dev/null
                echo "import $?"; stat -c %a mine/kubernetes/objects.json; "$REHEARSE" check mine
                """)
        #expect(result.output.hasPrefix("import 0\n600\n"), "\(result.output) \(result.errors)")
        #expect(result.output.contains("cluster-node-timeout 30000"), "\(result.output)")
        #expect(!result.errors.contains("30000 is ignored"), "\(result.errors)")
    }

    @Test(
        "An empty web configuration and a plain password are refused at the start",
        arguments: [
            ("", "web.yml:1:1: the file is empty"), ("# nothing\n", "web.yml:1:1: the file is empty"),
            ("basic_auth_users:\n  prom: hunter2\n", "web.yml:2:3: the password of prom is not a bcrypt hash"),
            ("basic_auth_users:\n  prom: $2y$05$hunter2\n", "is not a bcrypt hash"),
        ])
    func refusedConfiguration(text: String, words: String) throws {
        let scratch = try Scratch()
        let (file, kept) = (try scratch.write("web.yml", text), scratch.url.appending(path: "kept").path)
        let result = try Tool.run("watch", "127.0.0.1:1", "-o", kept, "--web.config.file", file)
        #expect(result.status == 1 && result.errors.contains(words), "\(result.errors)")
        #expect(!result.errors.contains("hunter2"))
    }

    private static let hasClients = ["curl", "openssl"].allSatisfy {
        FileManager.default.isExecutableFile(atPath: "/usr/bin/\($0)")
    }

    @Test(
        "TLS sessions resume, and a damaged web configuration keeps TLS, client certificates and passwords",
        .enabled(if: SingleServer.canRun && hasClients, "install redis-server, curl and openssl"))
    func reload() throws {
        let result = try SingleServer.shell(
            #"""
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert \
                -subj /CN=test -addext subjectAltName=IP:$HOST 2>/dev/null
            TLS='tls_server_config: {cert_file: cert, key_file: key'
            CLIENTS=', client_ca_file: cert, client_auth_type: RequireAndVerifyClientCert'
            USERS='basic_auth_users: {prom: $2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a}'
            printf '%s\n' "$TLS$CLIENTS}" "$USERS" >web.yml
            "$REHEARSE" watch $HOST -o kept --web.listen-address $HOST:9720 --web.config.file web.yml 2>watch.log &
            WATCH=$!; trap 'kill -9 $SERVER $WATCH; rm -rf $DIR' EXIT
            logged() { until [ $(grep -cE "$2" watch.log) -ge $1 ] || ! kill -0 $WATCH; do sleep 0.1; done; }
            get() { curl -s --noproxy '*' --cacert cert -H 'Connection: close' -w '%{http_code} ' "$@"; }
            URL="-o /dev/null https://$HOST:9720/metrics"; CERT='--cert cert --key key'
            look() {
                get $CERT -u prom:secret $URL $URL; get $CERT $URL; get -u prom:secret $URL; get ${URL/https/http}; echo
            }
            logged 1 listening; look; COUNT=0
            for TEXT in '' "$TLS}"$'\n'"$USERS" "$TLS$CLIENTS}"; do
                echo "$TEXT" >new.yml; mv new.yml web.yml; logged $((COUNT += 1)) 'reload'; look
            done
            grep reload watch.log >&2
            """#)
        #expect(result.output == String(repeating: "200 200 401 000 000 \n", count: 4), "\(result.errors)")
        for words in ["the file is empty", "turns off client certificates", "turns off passwords"] {
            #expect(result.errors.contains(words), "\(result.errors)")
        }
    }

    @Test("The release builds the image of watch, and publishes manifests that name it")
    func release() throws {
        let workflow = try String(
            contentsOf: Tool.package.appending(path: ".github/workflows/release.yaml"), encoding: .utf8)
        #expect(workflow.contains("-f packaging/watch/Containerfile"))
        let command = try #require(workflow.firstMatch(of: /sed "s\|image: .*kubernetes\.yaml/)?.output)
        let result = try Tool.shell("image=example/rehearse version=1.2.3; \(command)")
        #expect(result.output.matches(of: /image: .*/).map(\.output) == ["image: example/rehearse:1.2.3-watch"])
    }
}

import Foundation
import Testing

/// A stand-in for helm prints the values files as its manifests, with a Secret that differs in each run.
@Suite("--chart")
struct ChartTests {
    static let helm = """
        #!/bin/sh
        echo "$*" >> calls
        test -f chart/error && { cat chart/error >&2; exit 1; }
        for word; do case $word in --values=*) cat "${word#--values=}"; echo ---;; esac; done
        printf 'kind: Secret\\nmetadata: {name: redis}\\nstringData: {password: hunter%s}\\n' $$

        """

    private func run(_ line: String, in scratch: borrowing Scratch) throws -> Tool.Result {
        try scratch.write("bin/helm", Self.helm)
        try scratch.write("chart/Chart.yaml", "apiVersion: v2\nname: redis\nversion: 1.0.0\n")
        try scratch.write("v.yaml", ClusterDump(hasPods: false).text)
        return try Tool.shell("chmod +x bin/helm; PATH=$PWD/bin:$PATH; \(line)", in: scratch.url)
    }

    @Test("Helm runs once, results are reproducible, and the recorded command includes the chart options")
    func repeatable() throws {
        let scratch = try Scratch()
        let line = "\"$REHEARSE\" run --chart chart -f v.yaml -n shop kill-master --replications 2 -o json"
        let first = try run(line, in: scratch)
        #expect(
            try first.object()["command"] as? String
                == "rehearse run --chart chart --values v.yaml --namespace shop --scenario kill-master "
                + "--runs 2 --seed 1")
        #expect(
            try run("sed 's/ --api-versions=[^ ]*//' calls", in: scratch).output
                == "template --values=v.yaml --skip-tests --namespace=shop -- chart\n")
        #expect(try run(line, in: scratch).output == first.output && !first.output.contains("hunter"))
    }

    @Test("The release and its namespace come from the dump, and values may be piped in")
    func release() throws {
        let scratch = try Scratch()
        let annotated = "metadata: {name: redis, uid: a, annotations: {meta.helm.sh/release-name: carts}}"
        try scratch.write("dump.yaml", ClusterDump().text.replacing("metadata: {name: redis}", with: annotated))
        let result = try run("\"$REHEARSE\" check dump.yaml --chart chart -f <(echo) && cat calls", in: scratch)
        #expect(result.output.hasSuffix("--is-upgrade --skip-tests -- carts chart\n"), "\(result)")
    }

    @Test("SARIF points at the values, and every result has a location")
    func sarif() throws {
        let scratch = try Scratch()
        let sarif = try run("\"$REHEARSE\" check --chart chart -f v.yaml -o sarif", in: scratch)
        let results = try #require(
            (try sarif.object()["runs"] as? [[String: Any]])?.first?["results"] as? [[String: Any]])
        #expect(results.first?["ruleId"] as? String == "assumed-roles")
        #expect(sarif.output.ranges(of: "\"uri\": \"v.yaml\"").count == results.count)
    }

    @Test("A chart in a subfolder is rendered, unless the folder has the manifests too")
    func found() throws {
        let scratch = try Scratch()
        let line: String = "\"$REHEARSE\" run repo -f v.yaml -n shop kill-master --runs 1 -o json"
        let result = try run("mkdir repo; mv chart repo; \(line)", in: scratch)
        #expect(result.errors.contains("the chart repo/chart with the values of v.yaml"), "\(result)")
        #expect(
            result.output.contains("run repo --values v.yaml --namespace shop") && result.output.contains("shop/redis"))
        #expect(
            try run("rm calls; cp v.yaml repo; \"$REHEARSE\" check repo && ! test -e calls", in: scratch).status == 0)
    }

    @Test("A chart without servers by default gets its only values file, and no stray redis.conf")
    func onlyValuesFile() throws {
        let scratch = try Scratch()
        try scratch.write("chart/values-prod.yaml", "kind: List\nitems: []\n---\n" + ClusterDump(hasPods: false).text)
        try scratch.write("chart/redis.conf", "cluster-enabled no\n")
        let result = try run("\"$REHEARSE\" check chart", in: scratch)
        #expect(result.status == 0 && result.errors.contains("the values of chart/values-prod.yaml"), "\(result)")
    }

    @Test("Examples of values don't replace a chart's defaults, but environments need a choice")
    func exampleValues() throws {
        let scratch = try Scratch()
        for name in ["small", "tls"] { try scratch.write("chart/values-\(name).yaml", "a: 1\n") }
        let line: String = "echo 'echo ---; cat v.yaml' >>bin/helm; \"$REHEARSE\" check chart"
        #expect(try run(line, in: scratch).errors.contains("which are not used"))
        try scratch.write("chart/values-prod.yaml", "a: 1\n")
        #expect(try run(line, in: scratch).errors.contains("a choice of values files"))
    }

    @Test("An overlay is rendered, and several are listed")
    func overlays() throws {
        let scratch = try Scratch()
        try scratch.write("bin/kubectl", "#!/bin/sh\necho \"$*\" >>calls; cat v.yaml\n")
        try scratch.write("repo/base/all.yaml", ClusterDump(hasPods: false).text)
        try scratch.write("repo/base/kustomization.yaml", "resources: [all.yaml]\n")
        for name in ["dev", "prod"] {
            try scratch.write("repo/\(name)/kustomization.yaml", "{resources: [../base], namePrefix: \(name)-}\n")
        }
        let one = try run("chmod +x bin/kubectl; \"$REHEARSE\" check repo/prod && cat calls", in: scratch)
        #expect(one.output.hasSuffix("\nkustomize ./repo/prod\n"), "\(one)")
        let both = try run("\"$REHEARSE\" diff v.yaml repo/dev --runs 2", in: scratch)
        #expect(both.status == 0, "\(both)")
        #expect(try run("\"$REHEARSE\" check repo", in: scratch).errors.hasSuffix(":\n  repo/dev\n  repo/prod\n"))
    }

    @Test("Helm gets the Nodes' version and the built-in kinds, but neither a network nor the user's namespace")
    func target() throws {
        let scratch = try Scratch()
        try scratch.write(
            "nodes.yaml", "kind: Node\nmetadata: {name: a}\nstatus: {nodeInfo: {kubeletVersion: v1.30.2-eks.1}}")
        let probe: String = #"echo "in $HELM_NAMESPACE"; bash -c ": </dev/udp/127.0.0.1/9" 2>&1"#
        let line: String =
            "echo '(\(probe)) >>calls; true' >>bin/helm; "
            + "LC_ALL=C HELM_NAMESPACE=dev \"$REHEARSE\" check nodes.yaml --chart chart -f v.yaml >/dev/null; cat calls"
        let calls: String = try run(line, in: scratch).output
        for part in ["--kube-version=v1.30.2-eks.1", "/v1/NetworkPolicy,", "in default", "Network is down"] {
            #expect(calls.contains(part), "\(calls)")
        }
        #expect(!calls.contains("v1beta1") && !calls.contains("ServiceCIDR"))
    }

    @Test(
        "A lookup leaves a gate undecided only if its answer changes an object that affects the servers",
        arguments: [("NetworkPolicy", 3), ("ServiceMonitor", 0)])
    func lookup(kind: String, status: Int32) throws {
        let scratch = try Scratch()
        try scratch.write("chart/templates/a.yaml", "{{ if lookup \"v1\" \"Namespace\" \"\" \"mesh\" }}{{ end }}\n")
        let found: String = "printf -- '---\\nkind: \(kind)\\nmetadata: {name: a}\\n'"
        try scratch.write("more", "grep -q lookup \"$word/templates/a.yaml\" || \(found)\n")
        try scratch.write("nodes.txt", ClusterDump.roles())
        try scratch.write("dump.yaml", ClusterDump().text)
        let gate: String =
            "dump.yaml nodes.txt --chart chart -f v.yaml --fail-on freeze-master:60s --no-advice --runs 2"
        let result = try run("cat more >>bin/helm; \"$REHEARSE\" \(gate)", in: scratch)
        #expect(result.status == status && result.output.contains("--dry-run=server") == (status == 3), "\(result)")
    }

    @Test("A failure is undecided too, if what was not rendered may cure it", arguments: [(true, 3), (false, 2)])
    func failureBesideLookup(looksUp: Bool, status: Int32) throws {
        let scratch = try Scratch()
        try scratch.write("chart/templates/a.yaml", looksUp ? "{{ lookup \"v1\" \"Node\" \"\" \"\" }}\n" : "")
        let policy: String = "printf -- '---\\nkind: NetworkPolicy\\nmetadata: {name: %s}\\nspec: {podSelector: {}}\\n'"
        try scratch.write("more", "\(policy) a\n! grep -q 'or true' \"$word/templates/a.yaml\" || \(policy) b\n")
        let gate: String = "--set cluster.replicas-per-master=1 --fail-on freeze-master:60s --no-advice --runs 2"
        let result = try run("cat more >>bin/helm; \"$REHEARSE\" --chart chart -f v.yaml \(gate)", in: scratch)
        #expect(result.status == status, "\(result)")
    }

    /// The stand-in for Helm adds a policy if its arguments have `shop`, or the chart's copy has that word in base64.
    @Test(
        "A guess decides nothing through variables, values, files or Secrets",
        arguments: [
            ("{{ $n := .Release.Namespace }}{{ if has $n .Values.strict }}{{ end }}", "state it with -n"),
            (#"{{ if dig .Release.Namespace "on" false .Values.envs }}{{ end }}"#, "state it with -n"),
            (#"{{ .Files.Get (printf "envs/%s.txt" .Release.Namespace) }}"#, "state it with -n"),
            (#"{{ $s := lookup "v1" "Secret" "a" "b" }}{{ eq (b64dec $s.data.mode) "shop" }}"#, "--dry-run=server"),
        ])
    func comparedWords(template: String, remedy: String) throws {
        let scratch = try Scratch()
        try scratch.write("chart/templates/a.yaml", template + "\n")
        try scratch.write("chart/values.yaml", "strict: [shop]\nenvs: {shop: {}}\n")
        try scratch.write("chart/envs/shop.txt", "strict\n")
        let policy: String = "printf -- '---\\nkind: NetworkPolicy\\nmetadata: {name: a}\\n'"
        let matches: String = #"{ echo "$*"; cat "$word/templates/a.yaml"; } | grep -qE 'namespace=shop|c2hvcA=='"#
        try scratch.write("more", "if \(matches); then \(policy); fi\n")
        let line: String = "cat more >>bin/helm; \"$REHEARSE\" check --chart chart -f v.yaml --verbose"
        let result = try run(line, in: scratch)
        #expect(result.prose.contains(remedy), "\(result)")
    }

    @Test("diff takes two values files")
    func diff() throws {
        let scratch = try Scratch()
        let line = "\"$REHEARSE\" diff --chart chart v.yaml <(cat v.yaml) --fail-on worse --replications 1"
        let result = try run(line, in: scratch)
        #expect(result.status == 0 && result.output.contains("nothing changes"), "\(result)")
    }

    @Test(
        "A generated password changes in an upgrade, unless the chart looks up its Secret",
        arguments: [("", true), (#"{{ lookup "v1" "Secret" "shop" "redis" }}"#, false)])
    func generatedPassword(template: String, changes: Bool) throws {
        let scratch = try Scratch()
        try scratch.write("chart/templates/secret.yaml", template + "\n")
        let login: String =
            #"redis.conf, --requirepass, "$(KEY)", --masterauth, "$(KEY)"]"#
            + "\n          env: [{name: KEY, valueFrom: {secretKeyRef: {name: redis, key: password}}}]"
        try scratch.write("a.yaml", ClusterDump(hasPods: false).text.replacing("redis.conf]", with: login))
        let line: String = "\"$REHEARSE\" diff --chart chart a.yaml <(cat a.yaml) --fail-on worse --runs 1"
        let result = try run(line, in: scratch)
        #expect((result.status != 0) == changes && result.output.contains("password") == changes, "\(result)")
    }

    @Test(
        "Errors say what is wrong",
        arguments: [
            ("rm bin/helm; PATH=$PWD/bin", "--chart chart", 69, "a chart needs helm"),
            (":", "--chart chart -f none.yaml", 1, "none.yaml:1:1: can't be read"),
            (":", "--chart other", 1, "other:1:1: no such chart"),
            ("echo 'Error: name is required' > chart/error", "--chart chart", 1, "failed: name is required"),
            ("echo \"Error: unknown anchor 'hunter2'\" > chart/error", "--chart chart", 1, "unknown anchor ...;"),
            ("echo 'Error: missing in charts/' > chart/error", "--chart chart", 1, "helm dependency build chart"),
            (":", "check v.yaml -f v.yaml", 64, "--values needs --chart"),
            (":", "run --chart chart -f v.yaml lose-zone", 1, "<helm template chart>:1:1: no scenario"),
            ("echo 'replicas: 6' > own.yaml", "check own.yaml", 1, "--chart PATH -f FILE"),
            (
                "echo 'a: 1' | tee chart/values-dev.yaml >chart/values-prod.yaml", "chart", 1,
                "chart -f chart/values-prod.yaml"
            ),
            (
                "mkdir -p chart/charts/a; echo 'dependencies: [{name: b}]' >chart/charts/a/Chart.yaml", "chart", 1,
                "helm dependency build chart/charts/a"
            ),
        ])
    func errors(before: String, arguments: String, status: Int, words: String) throws {
        let scratch = try Scratch()
        let result = try run("\(before); \"$REHEARSE\" \(arguments)", in: scratch)
        #expect(Int(result.status) == status && result.errors.contains(words), "\(result)")
    }
}

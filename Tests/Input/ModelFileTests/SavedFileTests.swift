import DiscreteEvent
import Foundation
import Kubernetes
import RedisCluster
import SavedText
import Scenarios
import ScratchModels
import SystemModel
import Testing

@testable import ModelFile

/// Files as editors, terminals and chats save them. Text that looks the same to a person is read the same, or refused
/// with the cause.
struct SavedFileTests {
    /// Six pods, with a comment in letters that are not ASCII.
    static let manifests = """
        # Größe: sechs Server
        apiVersion: v1
        kind: Node
        metadata:
          name: w1
        status:
          allocatable:
            cpu: "4"
            memory: 8Gi
            pods: "110"
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: redis
        data:
          redis.conf: |
            # für alle
            cluster-enabled yes
            cluster-node-timeout 7000
            dir /data
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: redis
        spec:
          replicas: 6
          serviceName: redis
          template:
            metadata:
              labels:
                app: redis
            spec:
              terminationGracePeriodSeconds: 20
              containers:
                - name: redis
                  image: redis:7.2
                  command: ["redis-server", "/conf/redis.conf"]
                  volumeMounts:
                    - name: conf
                      mountPath: /conf
              volumes:
                - name: conf
                  configMap:
                    name: redis

        """

    private func check(_ data: Data, _ note: Comment? = nil, sourceLocation: SourceLocation = #_sourceLocation) throws {
        let model = try ScratchModel()
        try model.write(data, to: "kubernetes/all.yaml")
        #expect(try model.errors() == [], note, sourceLocation: sourceLocation)
        let loaded = try model.read()
        let conf = loaded.model.conf
        #expect(conf.nodeTimeout == 7000 && conf.directory == "/data", note, sourceLocation: sourceLocation)
        let deployment = try #require(loaded.model.kubernetes)
        let set = try #require(deployment.objects.statefulSets.first, sourceLocation: sourceLocation)
        #expect(set.replicas == 6 && deployment.roster.names.count == 6, note, sourceLocation: sourceLocation)
        #expect(set.template.spec.terminationGraceSeconds == 20, note, sourceLocation: sourceLocation)
        let ordinary = "the files don't specify this"
        #expect(
            loaded.warnings.filter { !$0.description.contains(ordinary) }.map(\.description) == [], note,
            sourceLocation: sourceLocation)
    }

    private func check(_ text: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
        try check(Data(text.utf8), sourceLocation: sourceLocation)
    }

    private static func wide(_ text: String, _ encoding: String.Encoding, mark: [UInt8] = []) -> Data {
        Data(mark) + (text.data(using: encoding) ?? Data())
    }

    // MARK: Encodings and line endings

    @Test func encodings() throws {
        let text = Self.manifests
        try check(Data([0xEF, 0xBB, 0xBF]) + Data(text.utf8), "a mark before UTF-8")
        try check(Self.wide(text, .utf16LittleEndian, mark: [0xFF, 0xFE]), "UTF-16 as PowerShell writes it")
        try check(Self.wide(text, .utf16BigEndian, mark: [0xFE, 0xFF]))
        try check(Self.wide(text, .utf32LittleEndian, mark: [0xFF, 0xFE, 0, 0]))
        try check(Self.wide(text, .utf32BigEndian, mark: [0, 0, 0xFE, 0xFF]))
    }

    @Test func lineEnds() throws {
        for end in ["\r\n", "\r"] { try check(Self.manifests.replacingOccurrences(of: "\n", with: end)) }
        try check(Self.manifests.trimmed)
        try check(Self.manifests.replacingOccurrences(of: "\n", with: "  \n") + "\n\n...\n---\n---\n")
        try check(Self.manifests + "\u{1A}")
    }

    @Test(arguments: ["\n", "\r\n", "\r"])
    func anOlderCodePageIsNamed(lineEnd: String) throws {
        let model = try ScratchModel()
        let text: String = ("---\n" + Self.manifests).replacingOccurrences(of: "\n", with: lineEnd)
        try model.write(Self.wide(text, .isoLatin1), to: "kubernetes/all.yaml")
        #expect(
            try model.errors() == [
                "kubernetes/all.yaml:2:5: bytes that are not UTF-8 (the first is 246): the file is saved in an older "
                    + "code page, such as Windows-1252; save the file as UTF-8"
            ])
    }

    @Test func aMissingByteOrderMarkIsNamed() throws {
        let model = try ScratchModel()
        try model.write(Self.wide(Self.manifests, .utf16LittleEndian), to: "kubernetes/all.yaml")
        #expect(
            try model.errors() == [
                "kubernetes/all.yaml:1:2: a control character (byte 0): the file is UTF-16 without a byte-order mark, "
                    + "or is not text; save the file as UTF-8"
            ])
    }

    // MARK: Tabs

    /// The text with a tab for each level of indentation, and after each dash.
    private static func tabbed(_ text: String) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            let spaces = line.prefix { $0 == " " }.count
            let content = line.dropFirst(spaces)
            return String(repeating: "\t", count: spaces / 2)
                + (content.hasPrefix("- ") ? "-\t" + content.dropFirst(2) : String(content))
        }.joined(separator: "\n")
    }

    @Test func tabs() throws {
        try check(Self.tabbed(Self.manifests))
        // A single line that is deeper than the one above it at every tab width.
        try check(Self.manifests.replacingOccurrences(of: "  name: w1", with: "\tname: w1"))
        try check(Self.manifests.replacingOccurrences(of: ": redis\n", with: ":\tredis\t\n"))
    }

    /// Whether the line is deeper than `labels`, as deep, or less deep depends on the editor.
    @Test func tabsBesideSpaces() throws {
        let model = try ScratchModel()
        let text = Self.manifests.replacingOccurrences(of: "        app: redis", with: "\tapp: redis")
        try model.write(text, to: "kubernetes/all.yaml")
        #expect(
            try model.errors().map { $0.prefix { $0 != ";" } } == [
                "kubernetes/all.yaml:33:2: tabs mixed with spaces: the line's indentation depends on the tab "
                    + "width, so its nesting is ambiguous"
            ])
    }

    /// An error in a tab-indented file is reported as usual, at the column that an editor shows.
    @Test func placesAmongTabs() throws {
        let model = try ScratchModel()
        try model.write(
            Self.tabbed(Self.manifests).replacingOccurrences(of: "replicas: 6", with: "replicas: six"),
            to: "kubernetes/all.yaml")
        #expect(
            try model.errors().first?.hasPrefix("kubernetes/all.yaml:28:12: StatefulSet.spec.replicas is \"six\"")
                == true)
        try model.write(
            Self.manifests.replacingOccurrences(of: "replicas: 6", with: "\u{200B}replicas:\u{A0}six"),
            to: "kubernetes/all.yaml")
        #expect(
            try model.errors().first?.hasPrefix("kubernetes/all.yaml:28:14: StatefulSet.spec.replicas is \"six\"")
                == true)
    }

    // MARK: Extra pasted text

    @Test(arguments: [
        "$ kubectl get nodes,cm,sts -o yaml\n", "kubectl get sts -o yaml\n", "My cluster\n==========\n\n",
        "PS C:\\Users\\me> kubectl get all -o yaml\n", "[me@host ~]$ cat all.yaml\n", "all.yaml:\n\n",
        "NAME      READY   STATUS    RESTARTS   AGE\nredis-0   1/1     Running   0          5d\n\n",
        "Here is what we have: six pods\n", "Warning: v1 ComponentStatus is deprecated in v1.19+\n", "-----\n",
        "W1221 10:15:00.123456   12345 warnings.go:70] policy/v1beta1 is deprecated\n", "# Source: redis/all.yaml\n",
        "---\n\n---\n# nothing\n---\n", "\u{2014}\n",
    ])
    func aboveTheFirstLine(pasted: String) throws { try check(pasted + Self.manifests) }

    @Test func amongTheLines() throws {
        try check("```yaml\n\(Self.manifests)```\n")
        let parts = Self.manifests.components(separatedBy: "---\n")
        try check(parts.map { "This is the next one:\n```\n\($0)```\n" }.joined(separator: "\n") + "Thanks!\n")
        try check(parts.joined(separator: "me@host:~$ kubectl get more -o yaml\n") + "me@host:~$ ")
        try check(parts.joined(separator: "---\nWarning: this is deprecated\n"))
    }

    /// An unexpected line within the YAML may be part of it, so it is not dropped.
    @Test(arguments: ["<<<<<<< HEAD\n", "redis:7.0\n", "    and more\n"])
    func notPasted(line: String) throws {
        let model = try ScratchModel()
        let text = Self.manifests.replacingOccurrences(of: "kind: StatefulSet\n", with: "kind: StatefulSet\n\(line)")
        try model.write(text, to: "kubernetes/all.yaml")
        #expect(try !model.errors().isEmpty)
    }

    @Test func objectsWithoutALineBetweenThem() throws {
        let model = try ScratchModel()
        try model.write(Self.manifests.replacingOccurrences(of: "---\n", with: ""), to: "kubernetes/all.yaml")
        let error = try #require(try model.errors().first)
        #expect(error.contains("write --- above it where another object begins"), "\(error)")
    }

    // MARK: Lookalike characters

    @Test func lookalikes() throws {
        let changes = [
            ("name: w1", "name: \u{201C}w1\u{201D}"), ("\"4\"", "\u{201E}4\u{201C}"),
            ("\"110\"", "\u{2018}110\u{2019}"),
            ("kind: Node", "kind:\u{A0}Node\u{200B}"), ("  replicas: 6", "\u{A0}\u{A0}replicas: 6"),
            ("- name: redis", "\u{2013} name: redis"), ("---\n", "\u{2014}-\n"), ("kind: Node", "\u{FEFF}kind: Node"),
            (
                "[\"redis-server\", \"/conf/redis.conf\"]",
                "[\u{201C}redis-server\u{201D}, \u{201C}/conf/redis.conf\u{201D}]"
            ),
            ("serviceName: redis", "serviceName: \u{FF52}edis"), ("app: redis", "app\u{FF1A}redis"),
        ]
        for (plain, written) in changes {
            let text = Self.manifests.replacingOccurrences(of: plain, with: written)
            #expect(text != Self.manifests)
            try check(text)
        }
    }

    /// A shell and redis-server would treat lookalikes as letters, which deserves a warning.
    @Test func lookalikesInTexts() throws {
        let model = try ScratchModel()
        let text = Self.manifests.replacingOccurrences(of: "timeout 7000", with: "timeout\u{A0}7000")
            .replacingOccurrences(of: "dir /data", with: "dir \u{201C}/data\u{201D}")
        try model.write(text, to: "kubernetes/all.yaml")
        let loaded = try model.read()
        #expect(loaded.model.conf.nodeTimeout == 7000 && loaded.model.conf.directory == "/data")
        let remarks = loaded.warnings.map(model.relative).filter { $0.contains("resembles") }
        let why = "Rehearse reads it as the ASCII character that it resembles, but redis-server and shells don't"
        #expect(remarks.count == 2)
        #expect(
            remarks.first?.hasPrefix(
                "kubernetes/all.yaml:20:25: U+00A0, a special space or invisible character from a web page: \(why)")
                == true
        )
        #expect(remarks.last?.hasPrefix("kubernetes/all.yaml:21:9: U+201C, a curly quote: \(why)") == true)
    }

    // MARK: JSON

    @Test func looseJSON() throws {
        let model = try ScratchModel()
        try model.write(
            """
            // what kubectl get -o json printed
            {
              "kind": "Node", /* the only
                one */ "metadata": {"name": "w1", "annotations": {"home": "https://example.org/*"}},
              "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}, // plenty
            }
            {
              "kind": "StatefulSet", "metadata": {"name": "redis",},
              "spec": {"replicas": 6, "template": {"spec": {"containers": [{"name": "redis", "image": "redis:7.2"},]}}}
            }
            """, to: "kubernetes/all.json")
        let deployment = try #require(try model.read().model.kubernetes)
        #expect(deployment.objects.nodes.map(\.name) == ["w1"] && deployment.roster.names.count == 6)
        try model.replace("\"replicas\": 6", by: "\"replicas\": \"x\"", in: "kubernetes/all.json")
        #expect(try model.errors().first?.hasPrefix("kubernetes/all.json:9:24: StatefulSet.spec.replicas") == true)
    }

    // MARK: Keys and keywords

    @Test func keysAndWordsOfOurFiles() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        try model.write(
            """
            API version: Rehearse/v1
            Kind: environment
            Metadata: {Name: bare}
            spec:
              Engine: Redis:7.0
              cluster: {Masters: "3", replicas_per_master: 1}
              hosts:
                - {name: a, Processes: [0, 1, 2, 3, 4, 5]}
              Storage: Local
              network:
                within-host: {Constant: 50 US, source: measured}
                Delayed Acknowledgements: No
              disturbances: {fork_pauses_per_month: "1,5"}
              redis conf: {cluster_node_timeout: 2000, AppendOnly: yes}
              load: 1 500

            """, to: "environment.yaml")
        #expect(try model.errors() == [])
        let loaded = try model.read(["environment.network.within_host=70us"]).model
        #expect(loaded.name == "bare" && loaded.shape.masters == 3 && loaded.conf.nodeTimeout == 2000)
        #expect(loaded.environment.load == 1500 && !loaded.environment.network.delayedAcknowledgements)
        #expect(loaded.environment.disturbances.forkPausesPerMonth == 1.5)
        #expect(loaded.environment.network.withinHost.description == "70us")
    }

    @Test func oneKeyInTwoForms() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        try model.replace("  storage: local", by: "  storage: local\n  Storage: nfs", in: "environment.yaml")
        #expect(
            try model.errors() == [
                "environment.yaml:15:3: the key \"Storage\" together with \"storage\" in spec: both are spellings "
                    + "of the same key; delete one"
            ])
    }

    @Test func stepsOfAScenario() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        try model.write(
            """
            apiVersion: rehearse/v1
            kind: Scenario
            metadata: {name: mine}
            spec:
              Question: When?
              Parameters: {after: {Type: Duration, default: 2 Seconds}}
              Timeline:
                - At: 0
                  Kill: {Role: Master, restart after: $after}
              until: {at most: 1m30s}
              expect: [Outage.AnySlot P99 ≤ 12 s, not Promoted < 5 %]

            """.replacingOccurrences(of: ", not Promoted < 5 %", with: ""), to: "scenarios/mine.yaml")
        #expect(try model.errors() == [])
        let scenario = try model.read().scenario(named: "mine")
        #expect(scenario.horizon == 90_000_000_000 && scenario.expectations.count == 1)
        #expect("\(scenario.timeline[0].action)".contains("2000000000"))
    }

    /// The API server is case-sensitive.
    @Test func fieldsThatKubernetesDoesNotKnow() throws {
        let model = try ScratchModel()
        let text = Self.manifests.replacingOccurrences(of: "kind: ConfigMap", with: "kind: Configmap")
            .replacingOccurrences(of: "terminationGracePeriodSeconds", with: "terminationgraceperiodseconds")
            .replacingOccurrences(of: "command: [\"redis-server\", \"/conf/redis.conf\"]", with: "tty: True")
        try model.write(text, to: "kubernetes/all.yaml")
        let warnings = try model.read().warnings.map(model.relative)
        #expect(
            warnings.contains {
                $0.hasPrefix("kubernetes/all.yaml:12:1: an object of kind Configmap: Kubernetes has no such kind")
                    && $0.hasSuffix("write kind: ConfigMap")
            }, "\(warnings)")
        #expect(
            warnings.contains {
                $0.hasPrefix("kubernetes/all.yaml:35:7: an unknown field StatefulSet.spec.template.spec.")
                    && $0.contains("are case-sensitive")
                    && $0.contains("did you mean \"terminationGracePeriodSeconds\"")
            }, "\(warnings)")
    }

    @Test func redisConf() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        let text = "```\n$ cat redis.conf\nCluster-Enabled\u{A0}yes\ncluster-node-timeout 3000\ndir “/data”\n```\n"
        for data in [Data(text.utf8), Self.wide(text, .utf16LittleEndian, mark: [0xFF, 0xFE])] {
            try model.write(data, to: "redis.conf")
            #expect(try model.errors() == [])
            #expect(try model.read().model.conf.directory == "/data")
        }
    }
}

import Testing

@Suite("A fix that Rehearse can't write is named, with its obstacle")
struct WithheldFixTests {
    /// Only the image knows its configuration, and so whether a hook needs a password.
    private static let manifest: String = """
        kind: StatefulSet
        metadata: {name: cache}
        spec:
          replicas: 6
          serviceName: cache
          podManagementPolicy: Parallel
          template:
            metadata: {labels: {app: cache}}
            spec:
              containers:
                - name: server
                  image: example.org/own/redis:7.4.2
                  command: [redis-server, /etc/own.conf, --cluster-enabled, "yes", --dir, /data]
                  volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

        """

    @Test func askingForItDoesNotBlameTheCluster() throws {
        let scratch = try Scratch()
        let result = try Tool.run("what-if", try scratch.write("cache.yaml", Self.manifest), "hook", "delete-master")
        #expect(result.output.hasPrefix("cache: Rehearse can't try hook."), "\(result)")
    }

    @Test(arguments: [("what-if", ["delete-master"]), ("overview", [])])
    func theHookIsNamed(command: String, words: [String]) throws {
        let scratch = try Scratch()
        let file = try scratch.write("cache.yaml", Self.manifest)
        let result = try Tool.run([command, file] + words + ["--runs", "2"])
        let text: String = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(text.contains("hook (fail over in a preStop hook)"), "\(result)")
        #expect(text.contains("withheld, because the input does not show whether the servers have a password"))
        #expect(!text.contains("No change that Rehearse tried"))
    }
}

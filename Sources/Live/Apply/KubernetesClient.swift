import FoundationEssentials
import JSON
import Manifests
import Rollouts
import SystemModel

/// kubectl's options for choosing a cluster and a user.
package struct KubectlOptions: Sendable {
    package var kubeconfig: String?
    package var context: String?
    package var cluster: String?
    package var namespace: String?
    package var user: String?
    package var groups: [String] = []

    package init() {}

    /// Without the namespace.
    var forKubectl: [String] {
        Self.arguments([("--kubeconfig", kubeconfig), ("--context", context), ("--cluster", cluster), ("--as", user)])
            + groups.map { "--as-group=\($0)" }
    }

    var forHelm: [String] {
        Self.arguments([("--kubeconfig", kubeconfig), ("--kube-context", context), ("--kube-as-user", user)])
            + groups.map { "--kube-as-group=\($0)" }
    }

    private static func arguments(_ options: [(name: String, value: String?)]) -> [String] {
        options.compactMap { name, value in value.map { "\(name)=\($0)" } }
    }
}

/// An object of the API server.
struct ObjectName: Sendable, Hashable, Codable {
    /// Such as `statefulset/redis`.
    var resource: String
    /// Nil for the namespace of the servers.
    var namespace: String?

    /// The resource without its API group.
    var reference: String {
        let kind = resource.prefix { $0 != "." && $0 != "/" }
        let slashAndName = resource.drop { $0 != "/" }
        return String(kind + slashAndName)
    }
}

/// kubectl, fixed to one context and namespace, so that a change of the current context does not redirect a rollout.
struct KubernetesClient: Sendable {
    private(set) var options: KubectlOptions
    let namespace: String
    /// The API server's address, for display.
    let server: String
    /// The default time limit of a call, in seconds.
    let timeout: Double

    static let fieldManager = "rehearse"

    init(_ options: KubectlOptions, timeout: Double) throws(CallFailure) {
        let arguments = ["kubectl"] + options.forKubectl + ["config", "view", "-o", "json"]
        let config = try Fragment(json: Subprocess(arguments, timeout: timeout).output())
        func entry(_ kind: String, named name: String?) -> Fragment? {
            config["\(kind)s"]?.items?.first { $0["name"]?.text == name }?[kind]
        }
        // In a pod there is no context, and kubectl uses the service account.
        let name = options.context ?? config["current-context"]?.text.flatMap { $0.isEmpty ? nil : $0 }
        let context = entry("context", named: name)
        if let name, context == nil {
            throw CallFailure("kubectl has no context \(name); choose one with --context", isFinal: true)
        }
        self.options = options
        self.timeout = timeout
        self.options.context = name
        let file = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
        var defaultNamespace = context?["namespace"]?.text
        if context == nil { defaultNamespace = try? String(contentsOfFile: file, encoding: .utf8) }
        namespace = options.namespace ?? defaultNamespace ?? "default"
        let address = entry("cluster", named: options.cluster ?? context?["cluster"]?.text)?["server"]?.text
        // The address is printed, so a user and a password in it are removed.
        server = address?.replacing(/\/\/[^\/]*@/, with: "//") ?? "kubectl's default"
    }

    func start(_ arguments: [String], in namespace: String? = nil, input: String? = "", timeout: Double? = nil)
        -> Subprocess
    {
        let command = ["kubectl"] + options.forKubectl + ["--namespace=\(namespace ?? self.namespace)"] + arguments
        return Subprocess(command, input: input, timeout: timeout ?? self.timeout)
    }

    @discardableResult
    func run(_ arguments: [String], in namespace: String? = nil, input: String = "") throws(CallFailure) -> String {
        try start(arguments, in: namespace, input: input).output()
    }

    // MARK: Reading

    /// The objects that a command prints.
    func objects(_ arguments: [String], in namespace: String? = nil, input: String = "") throws(CallFailure)
        -> [Fragment]
    {
        let text = try run(arguments + ["-o", "json"], in: namespace, input: input)
        guard !text.isEmpty else { return [] }
        let response = try Fragment(json: text)
        return response["items"]?.items ?? [response]
    }

    /// Like `objects`, but nil if the user lacks the permission.
    func objectsIfAllowed(_ arguments: [String]) throws(CallFailure) -> [Fragment]? {
        do { return try objects(arguments) } catch {
            guard error.description.contains(/(?i)forbidden/) else { throw error }
            return nil
        }
    }

    /// Nil only if the API server says that it does not exist.
    func get(_ name: ObjectName) throws(CallFailure) -> Fragment? {
        try objects(["get", name.resource, "--ignore-not-found"], in: name.namespace).first
    }

    /// The objects of a YAML text, as kubectl reads them. It asks no server.
    func parse(_ yaml: String) throws(CallFailure) -> [Fragment] {
        let arguments = ["patch", "--local", "-f", "-", "--type", "merge", "-p", "{}", "-o", #"jsonpath={@}{"\n"}"#]
        let lines = try Subprocess(["kubectl"] + options.forKubectl + arguments, input: yaml, timeout: timeout).output()
        return try lines.split(separator: "\n").map(String.init).map(Fragment.init(json:))
    }

    func require(_ verb: String, _ resource: String, subresource: String? = nil) throws(CallFailure) {
        do {
            try run(["auth", "can-i", verb, resource] + (subresource.map { ["--subresource", $0] } ?? []))
        } catch {
            guard error.description == "no" || error.description.hasPrefix("no - ") else { throw error }
            let name = resource + (subresource.map { "/\($0)" } ?? "")
            throw CallFailure("you lack the permission to \(verb) \(name), which the plan needs", isFinal: true)
        }
    }

    // MARK: Writing

    func createNamespace() throws(CallFailure) {
        if try get(ObjectName(resource: "namespace/\(namespace)")) == nil {
            try run(["create", "namespace", namespace])
        }
    }

    /// The patch goes through standard input, because it may repeat a password.
    @discardableResult
    func patch(_ name: ObjectName, type: String = "merge", _ patch: String, options: [String] = [])
        throws(CallFailure) -> Fragment?
    {
        let arguments = ["patch", name.resource, "--type", type, "--patch-file", "/dev/stdin"]
        return try objects(
            arguments + ["--field-manager", Self.fieldManager] + options, in: name.namespace, input: patch
        )
        .first
    }

    /// Creates or patches the object. A StatefulSet whose immutable fields change is deleted and created again.
    func write(_ edit: ObjectEdit) throws(CallFailure) {
        guard let old = edit.old else {
            try run(["apply", "-f", "-"], in: edit.name.namespace, input: edit.new.json)
            return
        }
        if edit.needsRecreation {
            return try SetRecreation(client: self, resource: edit.name.resource).replace(with: edit.new)
        }
        // The write fails if the object has changed since it was read, for example if its hold has ended.
        var patch = edit.mergePatch
        patch[at: ["metadata", "resourceVersion"]] = old[at: ["metadata", "resourceVersion"]]
        try self.patch(edit.name, patch.json)
    }

    /// Deletes only that very object, and never a successor with the same name. It does not wait.
    func delete(_ object: Fragment, in collection: String) throws(CallFailure) {
        guard let name = object.text("metadata", "name"), let uid = object[at: ["metadata", "uid"]] else {
            throw CallFailure("an object lacks its name or its UID")
        }
        let options: Fragment = ["apiVersion": "v1", "kind": "DeleteOptions", "preconditions": ["uid": uid]]
        try run(
            ["delete", "--raw", "/api/v1/namespaces/\(namespace)/\(collection)/\(name)", "-f", "-"], input: options.json
        )
    }

    /// Gives up the ownership of fields, or Helm 4 and server-side apply would refuse to change them later.
    func disown(_ name: ObjectName) throws(CallFailure) {
        let object = try objects(
            ["get", name.resource, "--ignore-not-found", "--show-managed-fields"], in: name.namespace)
        let entries = object.first?[at: ["metadata", "managedFields"]]?.items ?? []
        // Descending order keeps the remaining indices valid as entries are removed.
        let ownedIndices = entries.indices.reversed().filter { entries[$0]["manager"]?.text == Self.fieldManager }
        let operations = ownedIndices.flatMap { index -> [Fragment] in
            let path = "/metadata/managedFields/\(index)"
            return [
                ["op": "test", "path": .string("\(path)/manager"), "value": .string(Self.fieldManager)],
                ["op": "remove", "path": .string(path)],
            ]
        }
        if !operations.isEmpty { try patch(name, type: "json", Fragment.list(operations).json) }
    }
}

extension Fragment {
    init(json: String) throws(CallFailure) {
        do { self.init(try JSONValue(parsing: ArraySlice(json.utf8))) } catch {
            throw CallFailure("an answer is not the JSON that was asked for: \(error.what)")
        }
    }

    private init(_ value: JSONValue) {
        switch value {
        case .null, .rows: self = .null
        case .boolean(let flag): self = .plain("\(flag)")
        case .number(let digits): self = .plain(digits)
        case .text(let text): self = .string(text)
        case .list(let items): self = .list(items.map(Fragment.init))
        case .object(let members): self = .map(members.map { Entry($0.name, Fragment($0.value)) })
        }
    }

    func text(_ path: String...) -> String? { self[at: path]?.text }

    var objectName: ObjectName {
        let group = text("apiVersion")?.split(separator: "/").dropLast().first { $0 != "apps" }
        let type = (text("kind") ?? "").lowercased() + (group.map { ".\($0)" } ?? "")
        return ObjectName(
            resource: "\(type)/\(text("metadata", "name") ?? "")", namespace: text("metadata", "namespace"))
    }
}

import ArgumentParser
import Kubernetes
import LiveCluster
import LiveModel
import ModelFile
import ModelSources
import OperatingSystem
import RedisClient
import RedisCluster
import SavedText
import SystemModel
import Wording

/// The servers of a namespace, reached through port forwards. Close `forwards` after use.
struct ForwardedCluster: Sendable {
    let objects: KubernetesObjects
    let forwards: PodForwards
    /// The members' own addresses, which `connection` leads through the forwards.
    let seeds: [ServerAddress]
    let connection: ConnectionOptions
    /// The options that choose the namespace, the cluster and the user.
    let kubectlOptions: [String]
    /// The `--set` options that choose the same cluster as the user's selector; empty without one.
    let choice: [String]

    /// - Parameter overrides: the `--set` options, which may choose among several clusters.
    init(
        _ options: ForwardOptions, selector: String?, namespace: String?, overrides: [String] = [],
        connection direct: ConnectionOptions
    ) throws {
        let listed = try AsynchronousWork.runUnlessInterrupted { [flags = options.kubectlOptions] in
            try KubernetesObjects.read(selector: selector, namespace: namespace, options: flags)
        }
        let (model, deployment) = try Self.model(of: listed, isSelected: selector != nil, overrides)
        let roster: PodRoster = deployment.roster
        objects = listed.selecting { pod in
            roster.seats.indices.contains { server in
                let name: String = roster.name(of: server)
                return pod == name || (roster.set(of: server).controller == .deployment && pod.hasPrefix(name + "-"))
            }
        }
        kubectlOptions = ["--namespace", roster.namespace] + options.kubectlOptions
        let names: String = roster.sets.map(\.name).joined(separator: ", ")
        let workloads: String = roster.sets.count == 1 ? names : "[\(names)]"
        choice = selector == nil ? [] : ["environment.redis.statefulSet=\(workloads)"]
        let login: ServerLogin = deployment.login
        if login.tlsPort != nil, direct.tls == nil {
            throw ValidationError("the servers accept only TLS: add --tls, --cacert FILE and --sni NAME")
        }
        var port: Int = login.tlsPort ?? model.conf.port
        if direct.tls != nil, let second = login.secondPort { port = second.port }
        forwards = PodForwards(kubectl: ["kubectl"] + kubectlOptions, port: port)
        forwards.show(objects.selectedPods)
        var connection: ConnectionOptions = direct
        connection.tunnel = forwards
        self.connection = connection
        let addresses = objects.selectedPods.compactMap(\.addresses.first).map { ServerAddress(host: $0, port: port) }
        do {
            seeds = try Self.members(among: addresses, connection, in: roster.namespace)
        } catch {
            forwards.close()
            throw error
        }
    }

    /// Finds the servers among the objects, as every command does for a dump.
    private static func model(of objects: KubernetesObjects, isSelected: Bool, _ overrides: [String]) throws
        -> (SystemModel, KubernetesDeployment)
    {
        let path: String = "kubectl get"
        var input = ModelInput([path], overrides: overrides.filter { $0.hasPrefix("environment.redis.") })
        let file = SourceFile(path: path, text: objects.listText(ofSelectedOnly: isSelected))
        input.files.generated[path] = GeneratedText(file, title: path, editedFile: path)
        do {
            let model: SystemModel = try ModelReader.read(input).model
            if let deployment = model.kubernetes { return (model, deployment) }
        } catch {
            let clusters: [String] = ModelReader.clusters(in: input).map { $0.joined(separator: "+") }
            if clusters.count > 1, input.overrides.isEmpty {
                throw ValidationError(
                    "there are several clusters (\(Phrase.list(clusters))): select the pods of one with "
                        + "--kubernetes SELECTOR")
            }
            for problem in objects.problems { Console.error(problem) }
            throw error
        }
        throw LiveClusterError.noAnswer(["no StatefulSet or Deployment in this namespace runs a Redis Cluster"])
    }

    /// Leaves out the pods that have not joined the cluster.
    private static func members(among pods: [ServerAddress], _ connection: ConnectionOptions, in namespace: String)
        throws -> [ServerAddress]
    {
        do {
            let contact = try AsynchronousWork.runUnlessInterrupted {
                try await ClusterContact.make(pods, connection, asksEpoch: false)
            }
            return contact.members.map(\.address)
        } catch LiveClusterError.noAnswer(let reasons) {
            var reason: String = reasons.first ?? "none of the servers' pods has an address"
            if reason.lowercased().contains("forbidden") {
                reason += "; you need the permissions get on pods and create on pods/portforward in \(namespace)"
            }
            throw LiveClusterError.noAnswer([reason])
        }
    }

    /// Gives the recorder and the forwards the current pods, until the result is stopped.
    func followPods(for recorder: LiveRecorder) -> KubernetesPods {
        recorder.show(objects.selectedPods)
        let pods = KubernetesPods(selector: objects.commonLabels, namespace: nil, options: kubectlOptions)
        pods.watch(
            pods: { [forwards] current in
                forwards.show(current)
                recorder.show(current)
            }, problem: { recorder.report($0) })
        return pods
    }

    /// False only if the API server says so.
    var mayDeletePods: Bool {
        let question = Invocation(["kubectl"] + kubectlOptions + ["auth", "can-i", "delete", "pods"], .foreground)
        return (try? question.run(timeout: .seconds(5)))?.output.hasPrefix("no") != true
    }
}

import FoundationEssentials

/// The user guides under docs/, which are also pages of the manual.
enum Guide: String, CaseIterable {
    case models, scenarios, verdicts, availability, results, recordings, watch, accuracy, fixes, operators
    case incidents
    case clouds, capacity, load, design, tutorial, install, helm, validate, glossary, settings, apply
    case liveCluster = "live-cluster"
    case nodeTimeout = "node-timeout"
    case pullRequests = "pull-requests"
    case whatIf = "what-if"
    case changes, cache, clients, gitops, workers, passwords, measuring, history

    init?(file: some StringProtocol) {
        guard file.hasSuffix(".md") else { return nil }
        self.init(rawValue: String(file.dropLast(3)))
    }

    /// The section of the manual: 1 for commands, 5 for file formats, and 7 for other topics. A guide with a
    /// command's name is appended to that command's page.
    var section: Int {
        switch self {
        case .models, .results, .recordings, .settings: 5
        case .incidents: 7
        case .scenarios, .availability, .watch, .capacity, .apply, .clients, .whatIf: 1
        case .cache, .gitops, .workers, .passwords, .measuring, .history: 7
        case .verdicts, .accuracy, .pullRequests, .changes, .fixes, .operators, .clouds, .design, .load: 7
        case .tutorial, .install, .helm, .validate, .glossary, .liveCluster, .nodeTimeout: 7
        }
    }

    /// A one-line summary, as apropos lists it.
    var summary: String {
        switch self {
        case .models: "the input files: manifests, redis.conf, environment.yaml, demand.yaml"
        case .whatIf: "compare a cluster with an alternative"
        case .cache: "run a cache: accept lost keys, cure the downtime, and size it"
        case .clients: "the settings with which client libraries recover quickly"
        case .passwords: "change passwords, or turn TLS on, without downtime"
        case .gitops: "work with kustomize, Argo CD or Flux"
        case .workers: "patch, replace or remove workers"
        case .settings: "the keys of --set, with their defaults"
        case .scenarios: "faults, and how to write scenarios"
        case .verdicts: "how survival is decided, missing evidence, and gates"
        case .fixes: "--patch: the plan as Helm values, patches or edited manifests"
        case .apply: "carry out a plan, resume it, or undo it"
        case .design: "capacity --goal: the cheapest new cluster, or the smallest change, that meets a goal"
        case .capacity: "size a cluster: get the workload, read the verdict, ask what if, and order"
        case .load: "how sizes, throughput, latency and failures under load are forecast"
        case .measuring: "state a workload, measure it, or read it from saved replies"
        case .history: "take peaks and growth from Prometheus, or from a CSV file"
        case .tutorial: "from the example cluster to an applied fix in ten minutes"
        case .install: "build from source, and make packages"
        case .helm: "check a Helm chart before deploying"
        case .validate: "compare the forecast with a live cluster"
        case .glossary: "the terms that Rehearse uses"
        case .liveCluster: "check a live cluster"
        case .nodeTimeout: "choose cluster-node-timeout"
        case .clouds: "how EKS, GKE, AKS and Karpenter upgrade and reclaim workers"
        case .operators: "RedisCluster and ValkeyCluster, and what their operators do"
        case .pullRequests: "diff on manifests or Helm values, and gates in CI"
        case .changes: "diff --patch: upgrade, or change the shards, without downtime"
        case .availability: "a year of failures and maintenance, SLOs, and the failback job"
        case .results: "results, their JSON format, and exit statuses"
        case .recordings: "recordings of real clusters, and how they are compared with the simulation"
        case .incidents: "explain an incident from the servers' logs"
        case .watch: "monitor a cluster and record its incidents"
        case .accuracy: "validation and limitations of the simulation"
        }
    }

    var page: String { "rehearse-\(rawValue)" }
    var reference: String { "\(page)(\(section))" }

    /// The guide's text, if it ships with this program.
    func text() throws -> String {
        guard let folder = ShippedFolder.path(of: "docs") else { throw GuideError.missing(self) }
        return try String(contentsOfFile: "\(folder)/\(rawValue).md", encoding: .utf8)
    }
}

enum GuideError: Error, CustomStringConvertible {
    case missing(Guide)

    var description: String {
        switch self {
        case .missing(let guide):
            "\(guide.reference) is not installed: it is in share/rehearse/docs in a package, "
                + "and in docs in the source tree"
        }
    }
}

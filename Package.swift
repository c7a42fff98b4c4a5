// swift-tools-version: 6.2
import PackageDescription

// Targets are listed in dependency order, and each is in the folder of its layer under Sources or Tests.
// `.ci/run` builds with the explicit import check, so an undeclared import is an error.
// Warnings are not errors here, so that a newer compiler can't break a user's build. `.ci/warnings` fails on them.

/// The targets of each folder under Sources.
let layers: [String: [String]] = [
    "Foundations": [
        "Randomness", "Indirection", "Parallelism", "DiscreteEvent", "Statistics", "Quantities", "JSON",
        "Wording", "OperatingSystem",
    ],
    "Domain": [
        "RedisCluster", "Kubernetes", "SystemModel", "Survival", "Rollouts", "Runbook", "Recording", "LogLines",
    ],
    "Input": [
        "SavedText", "ContainerScripts", "InputFields", "RedisText", "Manifests", "Settings", "ModelSources",
        "PodAnalysis", "ModelFile", "Scenarios", "Patching", "HelmCharts",
    ],
    "Simulation": ["ClusterModel", "Clients", "Experiments", "RolloutSimulation"],
    "Analysis": [
        "Assessment", "Availability", "Studies", "Planning", "Findings", "Capacity", "Dataset", "Replay",
        "Alternatives", "Sizing", "LogIncidents", "Decisions",
    ],
    "Output": ["Documents"],
    "Answering": [
        "PatchFolders", "Requests", "ClusterAnswers", "CapacityAnswers",
        "WhatIfAnswers", "ReplayAnswers",
    ],
    "Live": [
        "RESP", "RedisClient", "LiveCluster", "LiveModel", "FlightRecorder", "RequestTap", "Lab", "Watch", "Apply",
    ],
    "CLI": ["Commands", "rehearse"],
    "Tools": ["rehearse-bench", "measure-capacity", "CapacityChecks"],
    "C": [
        "CGSL", "CProcessor", "CCrypto", "COpenSSL", "CYAML", "CEvent", "CLaunch", "CNameLookup", "SlowStorage",
        "AllocationCounter", "CZlib",
    ],
]

func path(_ target: String) -> String? {
    layers.first { $0.value.contains(target) }.map { "Sources/\($0.key)/\(target)" }
}

/// `REHEARSE_BUILD=debugger` turns off the compiler flags below. The build then has debug information, and recompiles
/// single files, but simulates many times more slowly.
let isForDebugger: Bool = Context.environment["REHEARSE_BUILD"] == "debugger"

/// The settings of every Swift target. They are the same in both configurations, for the program and the tests.
func settings(optimised: Bool = false) -> [SwiftSetting] {
    let settings: [SwiftSetting] = [
        .swiftLanguageMode(.v6),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("ExistentialAny"),
    ]
    if isForDebugger { return settings }

    // One job for a whole module checks each declaration once. With threads, it writes one object file for each
    // source file, as SwiftPM expects.
    var flags = ["-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode"]
    flags += ["-no-emit-module-separately-wmo", "-index-ignore-system-modules"]
    // All code goes into the first of them. Otherwise each repeats the functions that copy and destroy values.
    flags += ["-Xfrontend", "-enable-single-module-llvm-emission"]
    // Debug information and the compiler's checks of its own output only slow the build down.
    flags += ["-Xfrontend", "-gnone", "-Xfrontend", "-disable-llvm-verify", "-Xfrontend", "-sil-verify-none"]
    // So do the hash of a module's code, which rarely spares a later build any work, and the index of its locations.
    flags += ["-Xfrontend", "-disable-incremental-llvm-codegen", "-avoid-emit-module-source-info"]
    // `-Xfrontend` takes precedence over the `-Onone` that packaging/swiftpm passes for all modules. That flag also
    // turns off the inlining across modules (CMO), which `-O` would imply.
    flags += optimised ? ["-O", "-Xfrontend", "-O", "-Xfrontend", "-enable-default-cmo"] : ["-Onone"]
    // The tests use the same objects as the program, in the release configuration too.
    flags += ["-enable-testing"]
    // Run-time exclusivity checks cost a third of an event's time. `make soak` turns them on.
    if Context.environment["CHECK_EXCLUSIVITY"] == nil { flags += ["-enforce-exclusivity=unchecked"] }
    return settings + [.unsafeFlags(flags)]
}

/// Code that runs once for each command, file or result. Optimised, it would take five times as long to compile.
func module(_ name: String, _ dependencies: [Target.Dependency] = [], resources: [Resource]? = nil) -> Target {
    .target(name: name, dependencies: dependencies, path: path(name), resources: resources, swiftSettings: settings())
}

/// Code that runs for each event or run of a simulation, or for each byte of the input. It is optimised in every
/// configuration, because one answer takes millions of events. Use `precondition` there: `assert` does nothing.
func optimised(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .target(name: name, dependencies: dependencies, path: path(name), swiftSettings: settings(optimised: true))
}

/// Code that loops over servers, sizes or replies, but not over events. Swift's optimiser gives it nearly all of its
/// speed, and LLVM's would only take a fifth longer to compile it.
func specialised(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    let flags: [SwiftSetting] = isForDebugger ? [] : [.unsafeFlags(["-Xfrontend", "-disable-llvm-optzns"])]
    return .target(
        name: name, dependencies: dependencies, path: path(name), swiftSettings: settings(optimised: true) + flags)
}

/// A C library of the system, from the Debian package of that name.
func system(_ name: String, _ library: String, from debian: String) -> Target {
    .systemLibrary(name: name, path: path(name), pkgConfig: library, providers: [.apt([debian])])
}

func c(_ name: String) -> Target {
    .target(name: name, path: path(name), cSettings: isForDebugger ? [] : [.unsafeFlags(["-O2"])])
}

/// - Parameter slow: the target has a folder `Slow`, whose suites become a target of their own.
func tests(
    _ name: String, in layer: String, _ dependencies: [Target.Dependency], resources: [Resource] = [],
    slow: Bool = false
) -> Target {
    let shared: [Target.Dependency] = ["OperatingSystem", "TestSupport"]
    return .testTarget(
        name: name, dependencies: dependencies + shared, path: "Tests/\(layer)/\(name)", exclude: slow ? ["Slow"] : [],
        resources: resources, swiftSettings: settings())
}

let package = Package(
    name: "rehearse",
    products: [
        .executable(name: "rehearse", targets: ["rehearse"]),
        .library(name: "SlowStorage", type: .dynamic, targets: ["SlowStorage"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2")
    ],
    targets: [
        // GNU Scientific Library: distributions, quantiles, special functions.
        system("CGSL", "gsl", from: "libgsl-dev"),
        // Operations that Swift lacks: a prefetch, and a branch-free minimum.
        .systemLibrary(name: "CProcessor", path: path("CProcessor")),
        // OpenSSL: one function, SHA-256.
        system("CCrypto", "libcrypto", from: "libssl-dev"),
        // OpenSSL: TLS of connections to live servers.
        system("COpenSSL", "openssl", from: "libssl-dev"),
        // libyaml: the events of a YAML text.
        system("CYAML", "yaml-0.1", from: "libyaml-dev"),
        // zlib: logs that gzip has compressed.
        system("CZlib", "zlib", from: "zlib1g-dev"),
        // libevent: a small HTTP server and client.
        system("CEvent", "libevent_openssl", from: "libevent-dev"),
        // The names, units and meanings of a run's results. Imports nothing.
        optimised("Quantities"),
        // Formats numbers and Markdown, the same way for the terminal and for reports. Imports nothing.
        module("Wording"),
        // The tree of JSON values, its parser and its writer. Imports nothing.
        module("JSON"),
        // Named streams of uniforms. Imports nothing.
        optimised("Randomness"),
        // A property wrapper that keeps large values on the heap. Imports nothing.
        optimised("Indirection"),
        // A thread pool, and values that threads compute once. Imports nothing.
        optimised("Parallelism"),
        // Starts a program, using the parts of glibc that Swift does not import.
        c("CLaunch"),
        // Child processes, open files and threads.
        module("OperatingSystem", ["CLaunch"]),
        // The simulation kernel: event list, distributions and queues. Independent of Redis.
        optimised("DiscreteEvent", ["CGSL", "CProcessor", "Randomness"]),
        // Estimates with confidence intervals. Independent of the simulation.
        optimised("Statistics", ["CGSL", "Randomness"]),
        // The protocol of Redis Cluster as a value: no clock, no socket, no file.
        optimised("RedisCluster", ["Randomness"]),
        // Kubernetes' rules as functions of objects: scheduler, binder, controllers.
        optimised("Kubernetes", ["Indirection", "Randomness"]),
        // The user's validated input: topology, environment and scenario.
        specialised(
            "SystemModel",
            ["DiscreteEvent", "Indirection", "JSON", "Kubernetes", "Parallelism", "Quantities", "RedisCluster"]),
        // Whether a cluster survives a fault, given what is known about it.
        specialised("Survival", ["Kubernetes", "RedisCluster", "SystemModel"]),
        // A plan as typed steps, and the controller that carries it out. No I/O.
        specialised("Rollouts", ["Indirection", "Kubernetes", "RedisCluster", "SystemModel", "Wording"]),
        // The steps of a fix, as commands to paste and as steps of a plan, and the hooks and jobs that fixes add.
        module(
            "Runbook", ["Kubernetes", "RedisCluster", "Rollouts", "Survival", "SystemModel", "Wording"],
            resources: ["helm", "failback", "places"].map { .embedInCode("Scripts/\($0).sh") }),
        // Observations of a live cluster, as a value and as a file of JSON lines.
        specialised("Recording", ["JSON", "RedisCluster"]),
        // Parses saved or pasted text into trees with source positions, or reports errors by line.
        optimised("SavedText", ["CCrypto", "CYAML", "LogLines", "RedisCluster"]),
        // Traces a container's commands to the servers that they start and the files that they write.
        module("ContainerScripts", ["Kubernetes", "SavedText"]),
        // The parts that all readers share: fields, units, notes and findings.
        module("InputFields", ["SavedText", "SystemModel"]),
        // Reads the texts of Redis: redis.conf, CLUSTER NODES, INFO and CONFIG GET.
        module(
            "RedisText", ["ContainerScripts", "InputFields", "RedisCluster", "SavedText", "SystemModel"]),
        // Decodes Kubernetes objects, expands operators' resources, and lays manifests over a dump.
        module(
            "Manifests", ["InputFields", "Kubernetes", "RedisCluster", "SavedText", "SystemModel", "Wording"]),
        // Reads environment.yaml, demand.yaml and `--set`.
        module(
            "Settings",
            [
                "DiscreteEvent", "InputFields", "Kubernetes", "Manifests", "RedisCluster", "RedisText", "SavedText",
                "SystemModel",
            ]),
        // Finds a model's files, chooses among them, and applies patches.
        module(
            "ModelSources",
            [
                "ContainerScripts", "InputFields", "Kubernetes", "Manifests", "OperatingSystem", "Parallelism",
                "RedisCluster", "RedisText", "Rollouts", "Runbook", "SavedText", "Settings", "SystemModel",
            ]),
        // Finds the workloads that run servers, and how their pods configure, start, probe and stop them.
        module(
            "PodAnalysis",
            [
                "ContainerScripts", "Indirection", "InputFields", "Kubernetes", "Manifests", "ModelSources",
                "RedisCluster", "RedisText", "Rollouts", "Runbook", "SavedText", "Settings", "SystemModel", "Wording",
            ]),
        // Assembles a SystemModel from these readers, or reports diagnostics.
        module(
            "ModelFile",
            [
                "ContainerScripts", "DiscreteEvent", "Indirection", "InputFields", "Kubernetes", "Manifests",
                "ModelSources", "Parallelism", "PodAnalysis", "Randomness", "Recording", "RedisCluster", "RedisText",
                "Rollouts", "Runbook", "SavedText", "Settings", "SystemModel", "Wording",
            ]),
        // Reads scenarios, expectations and experiments, and validates them. Has the built-in scenarios.
        module(
            "Scenarios",
            [
                "DiscreteEvent", "InputFields", "Kubernetes", "ModelFile", "ModelSources", "Parallelism", "Quantities",
                "RedisCluster", "RedisText", "SavedText", "Settings", "Survival", "SystemModel",
            ]),
        // Writes changes into a model's files.
        module(
            "Patching",
            [
                "Indirection", "InputFields", "Kubernetes", "Manifests", "ModelFile", "ModelSources", "PodAnalysis",
                "RedisCluster", "Rollouts", "SavedText", "Settings", "SystemModel",
            ]),
        // Renders a chart by running Helm.
        module(
            "HelmCharts",
            ["InputFields", "Manifests", "ModelFile", "ModelSources", "OperatingSystem", "SavedText", "Wording"]),
        // Static checks of a model, with one small file per finding, and of the fields that differ between two.
        module(
            "Findings",
            [
                "DiscreteEvent", "InputFields", "Kubernetes", "Manifests", "ModelFile", "PodAnalysis", "Randomness",
                "RedisCluster", "Runbook", "SavedText", "Scenarios", "Settings", "Survival", "SystemModel", "Wording",
            ]),
        // The simulation of processes, network, storage and control plane.
        optimised(
            "ClusterModel",
            [
                "CProcessor", "DiscreteEvent", "Kubernetes", "Parallelism", "Quantities", "Randomness", "RedisCluster",
                "SystemModel",
            ]),
        // Required and available capacity: memory, files, traffic, threads, and simulated load.
        specialised(
            "Capacity",
            [
                "Clients", "ClusterModel", "DiscreteEvent", "Indirection", "Kubernetes", "Parallelism", "Randomness",
                "RedisCluster", "Statistics", "SystemModel",
            ]),
        // Measures a workload from the servers' replies, and derives the times to load and copy its dataset.
        module(
            "Dataset",
            [
                "Capacity", "Clients", "DiscreteEvent", "InputFields", "Kubernetes", "ModelFile", "RedisCluster",
                "RedisText", "SavedText", "Settings", "SystemModel", "Wording",
            ]),
        // Turns words such as `workers=3` into edits of the input, for `what-if` and `--set`.
        module(
            "Alternatives",
            [
                "Capacity", "Dataset", "DiscreteEvent", "InputFields", "Kubernetes", "Manifests", "ModelFile",
                "ModelSources", "Parallelism", "Patching", "PodAnalysis", "RedisCluster", "Runbook", "SavedText",
                "Settings", "SystemModel", "Wording",
            ]),
        // Runs on all cores, with summaries and forecasts.
        module(
            "Experiments",
            [
                "ClusterModel", "DiscreteEvent", "OperatingSystem", "Parallelism", "Quantities", "Statistics",
                "SystemModel",
            ]),
        // The downtime that an application's client library sees in a run, and the latency of requests under load.
        optimised(
            "Clients", ["ClusterModel", "DiscreteEvent", "Parallelism", "Randomness", "RedisCluster", "SystemModel"]),
        // Runs a plan's rollout in the simulator.
        module(
            "RolloutSimulation",
            [
                "Clients", "ClusterModel", "DiscreteEvent", "Kubernetes", "Quantities", "RedisCluster", "Rollouts",
                "SystemModel",
            ]),
        // The verdict and the durations of each fault, from runs that are simulated once and on demand.
        specialised(
            "Assessment",
            [
                "Capacity", "ClusterModel", "DiscreteEvent", "Indirection", "Kubernetes", "Parallelism", "Quantities",
                "RedisCluster", "Runbook", "Statistics", "Survival", "SystemModel",
            ]),
        // Years of failures and maintenance, one after another on the same cluster.
        optimised(
            "Availability",
            [
                "Assessment", "Capacity", "ClusterModel", "DiscreteEvent", "Kubernetes", "Parallelism", "Randomness",
                "RedisCluster", "Statistics", "Survival", "SystemModel",
            ]),
        // The one ranking of plans, fixes, orders and designs. Imports nothing.
        module("Decisions"),
        // Single questions about a cluster: timeouts, clients, causes and repairs.
        module(
            "Studies",
            [
                "Assessment", "Clients", "ClusterModel", "Decisions", "DiscreteEvent", "Experiments", "Kubernetes",
                "Randomness", "RedisCluster", "Runbook", "Statistics", "Survival", "SystemModel", "Wording",
            ]),
        // The planner: the fixes, and the search for the cheapest that meet a goal, and the fix for one event.
        module(
            "Planning",
            [
                "Assessment", "Availability", "ClusterModel", "Decisions", "DiscreteEvent", "Indirection", "Kubernetes",
                "Parallelism", "Randomness", "RedisCluster", "Runbook", "Statistics", "Studies", "Survival",
                "SystemModel", "Wording",
            ]),
        // The search for the smallest safe order, and for a new cluster that meets a goal.
        module(
            "Sizing",
            [
                "Alternatives", "Assessment", "Capacity", "Clients", "ClusterModel", "Decisions", "Manifests",
                "Planning", "RedisCluster", "Rollouts", "Runbook", "Statistics", "Survival", "SystemModel", "Wording",
            ]),
        // Recognises the lines of servers' logs, in a stream of any size. Imports nothing.
        optimised("LogLines", ["Quantities"]),
        // Finds the incidents in those lines, with their causes and downtimes.
        module("LogIncidents", ["LogLines", "SavedText", "Wording"]),
        // Bytes in, values out: RESP2 and RESP3. No I/O.
        optimised("RESP"),
        // One connection to one server: sockets by Dispatch, TLS, AUTH, timeouts.
        specialised("RedisClient", ["COpenSSL", "OperatingSystem", "RESP"]),
        // The retained history of a cluster, and its metrics. No I/O.
        module(
            "FlightRecorder", ["Kubernetes", "Recording", "RedisCluster", "RedisText", "Survival", "SystemModel"]),
        // Finds, follows and polls a live cluster's nodes. Only reads.
        specialised("LiveCluster", ["OperatingSystem", "RESP", "Recording", "RedisClient", "RedisCluster"]),
        // Writes a live cluster as the files of a model, with numbers from its servers or from Prometheus.
        module(
            "LiveModel",
            [
                "CEvent", "COpenSSL", "Dataset", "DiscreteEvent", "InputFields", "JSON", "Kubernetes", "LiveCluster",
                "ModelFile", "ModelSources", "OperatingSystem", "PodAnalysis", "RESP", "RedisClient", "RedisCluster",
                "RedisText", "Runbook", "SavedText", "Settings", "SystemModel", "Wording",
            ]),
        // Preloaded into a lab's servers to slow down their storage.
        c("SlowStorage"),
        // A proxy between an application and a cluster that records the outcome of its requests.
        optimised("RequestTap", ["RESP", "RedisClient"]),
        // Starts a real cluster, and injects a scenario's faults into it.
        module(
            "Lab",
            [
                "DiscreteEvent", "LiveCluster", "LogLines", "OperatingSystem", "Quantities", "RESP", "Randomness",
                "Recording", "RedisClient", "RedisCluster", "RequestTap", "SystemModel",
            ]),
        // Sizing's formulas, checked on a lab's servers.
        module(
            "CapacityChecks",
            ["Capacity", "DiscreteEvent", "Lab", "RESP", "Randomness", "RedisClient", "RedisCluster", "SystemModel"]),
        // Compares a recording with the simulation.
        module(
            "Replay",
            [
                "Capacity", "ClusterModel", "DiscreteEvent", "Parallelism", "Quantities", "Randomness", "Recording",
                "RedisCluster", "Statistics", "SystemModel", "Wording",
            ]),
        // Writes fixes or a user's own change as a folder: the changed files, the plan for `apply`, and a README.
        module(
            "PatchFolders",
            [
                "Assessment", "Capacity", "ClusterModel", "Dataset", "Documents", "Findings", "HelmCharts",
                "Indirection", "InputFields", "Kubernetes", "Manifests", "ModelFile", "ModelSources", "OperatingSystem",
                "Patching", "Planning", "PodAnalysis", "RedisCluster", "RedisText", "RolloutSimulation", "Rollouts",
                "Runbook", "SavedText", "Survival", "SystemModel", "Wording",
            ]),
        // The parts that all results share, their JSON, and the renderers of documents. It knows no command.
        module(
            "Documents",
            ["CCrypto", "JSON", "OperatingSystem", "Quantities", "RedisCluster", "SystemModel", "Wording"]),
        // A user's request: the cluster, the events, the effort, the gate and the goal.
        module(
            "Requests",
            [
                "Alternatives", "Assessment", "Capacity", "Dataset", "DiscreteEvent", "Documents", "Findings",
                "HelmCharts", "Indirection", "InputFields", "Kubernetes", "ModelFile", "ModelSources", "Parallelism",
                "PatchFolders", "Patching", "Planning", "RedisCluster", "RolloutSimulation", "Rollouts", "Runbook",
                "SavedText", "Scenarios", "Sizing", "Studies", "Survival", "SystemModel", "Wording",
            ]),
        // Answers about a cluster as it is, such as the overview and its plan, and the parts that all answers share.
        module(
            "ClusterAnswers",
            [
                "Alternatives", "Assessment", "Availability", "Capacity", "Clients", "ClusterModel", "Dataset",
                "DiscreteEvent", "Documents", "Experiments", "Findings", "HelmCharts", "Indirection", "InputFields",
                "JSON", "Kubernetes", "Manifests", "ModelFile", "ModelSources", "OperatingSystem", "Parallelism",
                "PatchFolders", "Patching", "Planning", "Quantities", "Randomness", "Recording", "RedisCluster",
                "Replay", "Requests", "RolloutSimulation", "Rollouts", "Runbook", "SavedText", "Scenarios", "Settings",
                "Sizing", "Statistics", "Studies", "Survival", "SystemModel", "Wording",
            ]),
        // Answers about what to order: capacity, and designs that meet a goal.
        module(
            "CapacityAnswers",
            [
                "Alternatives", "Assessment", "Availability", "Capacity", "Clients", "ClusterAnswers", "Dataset",
                "DiscreteEvent", "Documents", "Findings", "HelmCharts", "Indirection", "InputFields", "Kubernetes",
                "Manifests", "ModelFile", "ModelSources", "Parallelism", "PatchFolders", "Patching", "Planning",
                "RedisCluster", "Requests", "RolloutSimulation", "Rollouts", "Runbook", "SavedText", "Scenarios",
                "Settings", "Sizing",
                "Statistics", "Studies", "Survival", "SystemModel", "WhatIfAnswers", "Wording",
            ]),
        // Answers about given changes and events: `what-if`, `diff`, `run` and experiments.
        module(
            "WhatIfAnswers",
            [
                "Alternatives", "Assessment", "Availability", "Capacity", "ClusterAnswers", "ClusterModel", "Dataset",
                "Decisions", "DiscreteEvent", "Documents", "Experiments", "Findings", "HelmCharts", "Indirection",
                "InputFields", "JSON", "Kubernetes", "Manifests", "ModelFile", "ModelSources", "Parallelism",
                "PatchFolders", "Patching", "Planning", "Quantities", "RedisCluster", "Requests", "RolloutSimulation",
                "Rollouts", "Runbook", "SavedText", "Scenarios", "Settings", "Sizing", "Statistics", "Studies",
                "Survival", "SystemModel", "Wording",
            ]),
        // Answers about what has happened, from recordings and logs.
        module(
            "ReplayAnswers",
            [
                "Assessment", "ClusterAnswers", "ClusterModel", "DiscreteEvent", "Documents", "InputFields",
                "Kubernetes", "LogIncidents", "LogLines", "ModelFile", "ModelSources", "Planning", "Recording",
                "RedisCluster", "Replay", "Requests", "SavedText", "Scenarios", "Statistics", "Studies", "Survival",
                "SystemModel", "WhatIfAnswers", "Wording",
            ]),
        // Monitors a cluster: its incidents, forecasts, metrics and status page.
        module(
            "Watch",
            [
                "CEvent", "COpenSSL", "ClusterAnswers", "Documents", "FlightRecorder", "JSON", "Kubernetes",
                "LiveCluster", "LiveModel", "OperatingSystem", "Recording", "RedisClient", "RedisCluster", "SavedText",
                "SystemModel", "Wording",
            ]),
        // Runs a plan's rollout on a real cluster. It has every call that changes a user's cluster, and only the
        // command `apply` imports it.
        module(
            "Apply",
            [
                "InputFields", "JSON", "Kubernetes", "LiveCluster", "Manifests", "ModelFile", "ModelSources",
                "OperatingSystem", "Patching", "RESP", "RedisClient", "RedisCluster", "RedisText", "Rollouts",
                "Runbook", "SavedText", "SystemModel", "Wording",
            ], resources: [.embedInCode("kubectl-rehearse")]),
        // Name resolution for builds that link glibc statically.
        c("CNameLookup"),
        // The command line: options, subcommands and exit statuses.
        module(
            "Commands",
            [
                "Alternatives", "Apply", "Assessment", "COpenSSL", "CZlib", "CapacityAnswers", "Clients",
                "ClusterAnswers", "Dataset", "Documents", "Experiments", "FlightRecorder", "HelmCharts", "InputFields",
                "JSON", "Kubernetes", "Lab", "LiveCluster", "LiveModel", "LogIncidents", "LogLines", "ModelFile",
                "ModelSources", "OperatingSystem", "PatchFolders", "Planning", "Quantities", "RESP", "Recording",
                "RedisClient", "RedisCluster", "RedisText", "Replay", "ReplayAnswers", "Requests", "Runbook",
                "SavedText", "Scenarios", "Settings", "Statistics", "Survival", "SystemModel", "Watch", "WhatIfAnswers",
                "Wording",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ]),
        .executableTarget(
            name: "rehearse", dependencies: ["Commands", "CNameLookup"], path: path("rehearse"),
            swiftSettings: settings()),
        // Wraps glibc's malloc to count allocations in the benchmark.
        c("AllocationCounter"),
        .executableTarget(
            name: "rehearse-bench",
            dependencies: [
                "AllocationCounter", "DiscreteEvent", "OperatingSystem", "Randomness", "ModelFile", "Scenarios",
                "ClusterModel",
                "SystemModel", "Experiments",
            ],
            path: path("rehearse-bench"), exclude: ["rivals"],
            swiftSettings: settings(optimised: true)),
        .executableTarget(
            name: "measure-capacity", dependencies: ["CapacityChecks", "Capacity"], path: path("measure-capacity"),
            swiftSettings: settings()),
        // The path of the checkout, and a writer of scripts.
        .target(
            name: "TestSupport", dependencies: ["OperatingSystem"], path: "Tests/TestSupport", swiftSettings: settings()
        ),
        tests("OperatingSystemTests", in: "Foundations", []),
        tests("ParallelismTests", in: "Foundations", ["Parallelism"]),
        tests("DiscreteEventTests", in: "Foundations", ["DiscreteEvent", "Statistics"]),
        tests("StatisticsTests", in: "Foundations", ["Statistics"]),
        tests(
            "RedisClusterTests", in: "Domain", ["RedisCluster"], resources: [.copy("Fixtures"), .copy("Transcripts")]),
        tests("KubernetesTests", in: "Domain", ["Kubernetes"], resources: [.copy("Cases")]),
        tests("SavedTextTests", in: "Input", ["SavedText"]),
        tests("ContainerScriptsTests", in: "Input", ["ContainerScripts"]),
        // Models that tests may break.
        .target(
            name: "ScratchModels",
            dependencies: [
                "InputFields", "Kubernetes", "ModelFile", "RedisCluster", "SavedText", "Scenarios", "SystemModel",
            ],
            path: "Tests/ScratchModels", swiftSettings: settings()),
        tests("ModelFileTests", in: "Input", ["Findings", "Patching", "ScratchModels"], slow: true),
        tests("FindingsTests", in: "Analysis", ["Findings", "ScratchModels"]),
        tests(
            "ClusterModelTests", in: "Simulation", ["Experiments", "Scenarios"],
            resources: [.copy("Truth")], slow: true),
        tests("LogTests", in: "Analysis", ["LogIncidents", "LogLines", "SavedText"]),
        tests("RESPTests", in: "Live", ["RESP"]),
        tests("RedisClientTests", in: "Live", ["RedisClient"], slow: true),
        tests("RecordingTests", in: "Domain", ["Recording"]),
        tests("FlightRecorderTests", in: "Live", ["FlightRecorder"]),
        tests("StatusServerTests", in: "Live", ["Watch"]),
        tests("LiveClusterTests", in: "Live", ["LiveCluster"], slow: true),
        tests("LiveModelTests", in: "Live", ["LiveModel", "Patching", "ScratchModels"]),
        tests("RequestTapTests", in: "Live", ["RequestTap"], slow: true),
        tests("LabTests", in: "Live", ["Lab", "LiveModel", "Scenarios"], slow: true),
        tests("ReplayTests", in: "Analysis", ["ClusterAnswers", "Replay", "ScratchModels"], slow: true),
        tests("AdviceTests", in: "Analysis", ["ClusterAnswers", "ScratchModels"], slow: true),
        tests("AvailabilityTests", in: "Analysis", ["ClusterAnswers", "ScratchModels"], slow: true),
        tests("ExperimentTests", in: "Simulation", ["Experiments", "Scenarios"]),
        tests("CapacityTests", in: "Analysis", ["CapacityChecks", "LiveModel", "ScratchModels"], slow: true),
        tests("SurvivalTests", in: "Domain", ["ClusterAnswers", "ScratchModels"], slow: true),
        tests(
            "LoadedClusterTests", in: "Analysis", ["CapacityAnswers", "ClusterAnswers", "ScratchModels"], slow: true),
        tests("DecisionTests", in: "Analysis", ["Decisions"]),
        tests("PlannerTests", in: "Analysis", ["ClusterAnswers", "WhatIfAnswers"], slow: true),
        tests("ApplyTests", in: "Live", ["Apply"]),
        tests(
            "AccountingTests", in: "Input", ["ClusterAnswers", "ScratchModels"], resources: [.copy("trial.sh")],
            slow: true),
        tests("SchemaTests", in: "Output", ["Commands"], resources: [.copy("validate.py")], slow: true),
        tests("IncidentTests", in: "Simulation", ["Experiments", "Scenarios"]),
        tests("ReportTests", in: "Output", ["Commands"], resources: [.copy("OldResults")], slow: true),
        tests("AlternativesTests", in: "Analysis", ["Requests", "ScratchModels"]),
        tests("FieldChangesTests", in: "Analysis", ["Findings", "ScratchModels"], slow: true),
        tests("DesignTests", in: "Analysis", ["Sizing"]),
        tests(
            "CommandTests", in: "CLI", ["Commands", "ScratchModels"],
            resources: [.copy("Answers")], slow: true),
    ]
)

// The slow suites are a third of the time to compile the tests, so only REHEARSE_SLOW_TESTS=1 builds them.
if Context.environment["REHEARSE_SLOW_TESTS"] != nil {
    package.targets += package.targets.filter { $0.exclude.contains("Slow") }.map { fast in
        .testTarget(
            name: "Slow\(fast.name)", dependencies: [.byName(name: fast.name)], path: fast.path.map { "\($0)/Slow" },
            swiftSettings: settings())
    }
}

// SwiftPM rebuilds a target only if a direct dependency has changed. Tests import indirect ones too, and would crash
// with the old layout of their types. So each test target depends on all of them.
var reachable: [String: Set<String>] = [:]
for target in package.targets {
    let direct: [String] = target.dependencies.compactMap {
        if case .byNameItem(let name, _) = $0 { name } else { nil }
    }
    let indirect: Set<String> = Set(direct.flatMap { reachable[$0] ?? [] }).subtracting(direct)
    reachable[target.name] = indirect.union(direct)
    if target.isTest { target.dependencies += indirect.sorted().map { .byName(name: $0) } }
}

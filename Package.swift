// swift-tools-version: 6.2
import PackageDescription

// Targets are listed in dependency order, and each is in the folder of its layer under Sources.
// `.ci/run` builds with the explicit import check, so an undeclared import is an error.

/// The targets of each folder under Sources.
let layers: [String: [String]] = [
    "Foundations": ["Randomness", "DiscreteEvent", "Statistics", "Quantities", "JSON", "YAML", "Wording"],
    "Domain": ["RedisCluster", "Kubernetes", "SystemModel", "Survival", "Runbook"],
    "Input": ["SavedText", "ContainerScripts", "ModelFile", "Dataset"],
    "Simulation": ["ClusterModel", "Clients", "Experiments"],
    "Analysis": ["Assessment", "Availability", "Advice", "Findings", "Capacity", "Design", "Replay"],
    "Live": [
        "RESP", "RedisClient", "LiveCluster", "LiveModel", "LiveCapacity", "Recording", "FlightRecorder",
        "StatusServer", "RequestTap", "Lab",
    ],
    "Output": ["Results", "Reports"],
    "CLI": ["Commands", "rehearse"],
    "Tools": ["rehearse-bench", "measure-capacity", "CapacityChecks"],
    "C": [
        "CGSL", "CProcessor", "CCrypto", "COpenSSL", "CYAML", "CEvent", "CLaunch", "CNameLookup", "SlowStorage",
        "AllocationCounter",
    ],
]

func path(_ target: String) -> String? {
    layers.first { $0.value.contains(target) }.map { "Sources/\($0.key)/\(target)" }
}

let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("ExistentialAny"),
    .treatAllWarnings(as: .error),
    // Run-time exclusivity checks cost a third of an event. Debug builds, and so the tests, have them.
    .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
]

/// Code that runs once a command, a file or an answer. It is never optimised: that halves the first build, and costs a
/// second where 5,000 pods are read.
func seldom(_ name: String, _ dependencies: [Target.Dependency] = [], resources: [Resource]? = nil) -> Target {
    .target(
        name: name, dependencies: dependencies, path: path(name), resources: resources,
        swiftSettings: settings + unoptimised)
}

/// One by one, as a debug build compiles them: after a change only what changed.
let unoptimised: [SwiftSetting] = [
    .unsafeFlags(["-Onone", "-no-whole-module-optimization", "-enable-batch-mode"], .when(configuration: .release))
]

/// What runs in each replication or for each message of a live cluster, but not in each event.
func busy(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .target(name: name, dependencies: dependencies, path: path(name), swiftSettings: settings)
}

/// What every event passes through: optimised in debug builds too, as one module each, where the tests run millions of
/// events. Assertions stay on.
func hot(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    // With more than one thread whole-module optimisation writes an object file a source, as a debug build links them.
    let whole = ["-O", "-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode"]
    let optimised: [SwiftSetting] = [.unsafeFlags(whole, .when(configuration: .debug))]
    return .target(name: name, dependencies: dependencies, path: path(name), swiftSettings: settings + optimised)
}

/// A C library of the system, from the Debian package of that name.
func system(_ name: String, _ library: String, from debian: String) -> Target {
    .systemLibrary(name: name, path: path(name), pkgConfig: library, providers: [.apt([debian])])
}

func c(_ name: String) -> Target { .target(name: name, path: path(name)) }

func tests(_ name: String, _ dependencies: [Target.Dependency], resources: [Resource] = []) -> Target {
    .testTarget(name: name, dependencies: dependencies, resources: resources, swiftSettings: settings)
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
        // What Swift has no word for: a prefetch, and a minimum without a branch.
        .systemLibrary(name: "CProcessor", path: path("CProcessor")),
        // OpenSSL: one function, SHA-256.
        system("CCrypto", "libcrypto", from: "libssl-dev"),
        // OpenSSL: TLS of connections to live servers.
        system("COpenSSL", "openssl", from: "libssl-dev"),
        // libyaml: the events of a YAML text.
        system("CYAML", "yaml-0.1", from: "libyaml-dev"),
        // libevent: a small HTTP server.
        system("CEvent", "libevent_openssl", from: "libevent-dev"),
        // YAML and JSON in, trees with places out, within bounds.
        hot("YAML", ["CYAML"]),
        // What a replication says, by name, unit and meaning. Imports nothing.
        busy("Quantities"),
        // Numbers and Markdown as people read them: the same words on a terminal and in a report. Imports nothing.
        seldom("Wording"),
        // JSON in, values out. Imports nothing.
        seldom("JSON"),
        // Named streams of uniforms. Imports nothing.
        hot("Randomness"),
        // The kernel: event list, distributions, tallies. Knows no Redis.
        hot("DiscreteEvent", ["Randomness", "CGSL", "CProcessor"]),
        // Numbers in, claims with intervals out. Knows no simulation.
        busy("Statistics", ["CGSL", "Randomness"]),
        // The protocol of Redis Cluster as a value: no clock, no socket, no file.
        hot("RedisCluster", ["Randomness"]),
        // Kubernetes' rules as functions of objects: scheduler, binder, controllers.
        hot("Kubernetes", ["Randomness"]),
        // What the user said, validated: topology, environment, scenario.
        hot("SystemModel", ["Quantities", "DiscreteEvent", "Kubernetes", "RedisCluster"]),
        // Whether a cluster survives a fault, given what is known about it.
        busy("Survival", ["SystemModel", "Kubernetes", "RedisCluster"]),
        // The commands that carry out a fix, for screens and for scripts.
        seldom(
            "Runbook", ["SystemModel", "Kubernetes", "RedisCluster", "Wording"],
            resources: [.embedInCode("Scripts/steps.sh")]),
        // How much a system needs and how much it has: memory, files, traffic, threads, and load by simulation.
        hot(
            "Capacity",
            ["SystemModel", "Statistics", "DiscreteEvent", "RedisCluster", "Kubernetes", "Randomness"]),
        // Text as people save and paste it in; trees with places, or what is wrong in which line, out.
        seldom("SavedText", ["CCrypto", "YAML", "RedisCluster"]),
        // What containers run, followed to the servers that it starts and the files that it writes.
        seldom("ContainerScripts", ["SavedText", "Kubernetes"]),
        // Manifests, environment and scenario files in; a SystemModel or diagnostics out.
        seldom(
            "ModelFile",
            [
                "Runbook",
                "ContainerScripts", "SavedText", "YAML", "SystemModel", "Quantities", "Kubernetes", "DiscreteEvent",
                "RedisCluster",
            ]),
        // What a careful engineer remarks about a model as it was read: a small file each, and one list.
        seldom(
            "Findings",
            [
                "ModelFile", "SavedText", "Survival", "Wording", "SystemModel", "Kubernetes", "DiscreteEvent",
                "RedisCluster", "Randomness",
            ]),
        // What a model's own demand adds to it: how long servers load the dataset, and copy it.
        seldom("Dataset", ["ModelFile", "Capacity", "SystemModel", "RedisCluster"]),
        // The world: processes, network, storage and control plane joined in simulated time.
        hot(
            "ClusterModel",
            ["SystemModel", "Quantities", "DiscreteEvent", "RedisCluster", "Kubernetes", "Randomness", "CProcessor"]),
        // Replications on all cores, summaries, forecasts.
        busy(
            "Experiments",
            [
                "ClusterModel", "SystemModel", "Quantities", "Statistics", "DiscreteEvent", "RedisCluster",
                "Kubernetes",
                "Randomness",
            ]),
        // What an application's client library makes of a failover, watching the simulated world.
        hot("Clients", ["ClusterModel", "SystemModel", "RedisCluster", "Randomness"]),
        // The verdict and the durations of each fault, from runs that are simulated once and on demand.
        busy(
            "Assessment",
            [
                "Experiments", "ClusterModel", "Survival", "SystemModel", "Statistics", "DiscreteEvent", "RedisCluster",
                "Kubernetes",
            ]),
        // Years of failures and maintenance, one after another on the same cluster.
        hot(
            "Availability",
            [
                "Assessment", "ClusterModel", "Survival", "SystemModel", "Statistics", "DiscreteEvent", "RedisCluster",
                "Kubernetes", "Randomness",
            ]),
        // Questions with one answer: what to change, which timeout, who is back when.
        // It looks at each replication, which is a second of `losses`: the whole build would wait half a minute for it.
        seldom(
            "Advice",
            [
                "Clients", "Experiments", "ClusterModel", "SystemModel", "Quantities", "Statistics", "DiscreteEvent",
                "RedisCluster", "Kubernetes", "Randomness", "Wording", "Survival", "Assessment", "Availability",
                "Runbook",
            ], resources: [.embedInCode("Scripts/failback.sh"), .embedInCode("Scripts/places.sh")]),
        // The search for a new cluster that meets a goal, and its files.
        seldom(
            "Design",
            ["Advice", "Capacity", "ModelFile", "Runbook", "Survival", "SystemModel", "RedisCluster", "Wording"]),
        // Bytes in, values out: RESP2 and RESP3. No I/O.
        busy("RESP"),
        // One connection to one server: sockets by Dispatch, TLS, AUTH, timeouts.
        busy("RedisClient", ["RESP", "COpenSSL"]),
        // What was seen of a live cluster, as a value and as a file of JSON lines.
        busy("Recording", ["RedisCluster", "JSON"]),
        // What of a cluster's life is kept, and how it stands in numbers: values without I/O.
        busy("FlightRecorder", ["Recording", "RedisCluster", "Survival", "SystemModel", "Kubernetes", "ModelFile"]),
        // Pages and metrics over HTTP, on one thread.
        seldom("StatusServer", ["CEvent", "COpenSSL"]),
        // Finds, follows and polls a live cluster's nodes. Only reads.
        busy("LiveCluster", ["RedisClient", "RESP", "Recording", "RedisCluster"]),
        // A live cluster's numbers for sizing.
        seldom(
            "LiveCapacity",
            [
                "LiveCluster", "RedisClient", "RESP", "RedisCluster", "ModelFile", "SystemModel", "DiscreteEvent",
                "Capacity",
            ]),
        // A live cluster as the files of a model.
        seldom(
            "LiveModel",
            [
                "LiveCluster", "LiveCapacity", "ModelFile", "SavedText", "RedisClient", "RESP", "RedisCluster",
                "SystemModel", "DiscreteEvent",
            ]),
        // Starts a program: the part of glibc that Swift does not see.
        c("CLaunch"),
        // Preloaded into a lab's servers: storage that is really slow.
        c("SlowStorage"),
        // Between an application and a cluster: what becomes of its requests.
        busy("RequestTap", ["RedisClient", "RESP"]),
        // A real cluster of our own, and a scenario's faults inflicted on it.
        seldom(
            "Lab",
            [
                "CLaunch", "LiveCluster", "RequestTap", "RedisClient", "RESP", "Recording", "SystemModel",
                "Quantities", "DiscreteEvent", "RedisCluster", "Randomness",
            ]),
        // Sizing's formulas, checked on a lab's servers.
        seldom(
            "CapacityChecks",
            ["Capacity", "Lab", "RedisClient", "RESP", "SystemModel", "DiscreteEvent", "RedisCluster", "Randomness"]),
        // A recording held against the simulation.
        hot(
            "Replay",
            [
                "Recording", "Experiments", "ClusterModel", "SystemModel", "Statistics", "DiscreteEvent",
                "RedisCluster", "Randomness", "Wording",
            ]),
        // The results of commands as typed values, to and from JSON. Knows no simulation.
        seldom("Results", ["Quantities", "Wording", "JSON"]),
        // Results in, pages for people out; charts by gnuplot. Knows no simulation.
        seldom("Reports", ["Results", "SystemModel", "CCrypto", "Quantities", "Wording", "JSON"]),
        // How the program looks names up where glibc is linked into it.
        c("CNameLookup"),
        // The command line: options, subcommands and exit statuses.
        seldom(
            "Commands",
            [
                "Runbook",
                "YAML", "Wording", "JSON", "Reports", "RESP", "RedisClient", "Recording", "FlightRecorder",
                "StatusServer", "Results", "Survival", "Assessment", "Availability",
                "LiveCluster", "Lab", "Replay", "Design",
                "Advice", "Clients", "LiveModel", "LiveCapacity", "Dataset", "Findings", "Capacity", "ModelFile",
                "SavedText", "Experiments",
                "ClusterModel",
                "SystemModel", "Quantities", "Kubernetes", "RedisCluster", "Statistics", "DiscreteEvent", "Randomness",
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ]),
        .executableTarget(
            name: "rehearse", dependencies: ["Commands", "CNameLookup"], path: path("rehearse"),
            swiftSettings: settings + unoptimised),
        // Stands in front of glibc's malloc in the benchmark, and counts.
        c("AllocationCounter"),
        .executableTarget(
            name: "rehearse-bench",
            dependencies: [
                "AllocationCounter", "DiscreteEvent", "Randomness", "ModelFile", "ClusterModel", "SystemModel",
                "Experiments",
            ],
            path: path("rehearse-bench"), exclude: ["rivals"],
            swiftSettings: settings),
        .executableTarget(
            name: "measure-capacity", dependencies: ["CapacityChecks", "Capacity"], path: path("measure-capacity"),
            swiftSettings: settings),
        tests("DiscreteEventTests", ["DiscreteEvent", "Randomness", "Statistics"]),
        tests("StatisticsTests", ["Statistics", "Randomness"]),
        tests(
            "RedisClusterTests", ["RedisCluster", "Randomness"], resources: [.copy("Fixtures"), .copy("Transcripts")]),
        tests("KubernetesTests", ["Kubernetes", "Randomness"], resources: [.copy("Cases")]),
        tests("SavedTextTests", ["SavedText", "YAML"]),
        tests("ContainerScriptsTests", ["ContainerScripts", "Kubernetes"]),
        // Models that tests may break.
        .target(
            name: "ScratchModels", dependencies: ["ModelFile", "SavedText"], path: "Tests/ScratchModels",
            swiftSettings: settings),
        tests(
            "ModelFileTests",
            [
                "Runbook", "ModelFile", "ContainerScripts", "SavedText", "Findings", "ScratchModels", "SystemModel",
                "Quantities",
                "RedisCluster", "Kubernetes", "DiscreteEvent", "Randomness", "Survival",
            ]),
        tests("FindingsTests", ["Findings", "ModelFile", "SavedText", "ScratchModels", "SystemModel"]),
        tests(
            "ClusterModelTests",
            [
                "ClusterModel", "ModelFile", "SystemModel", "Quantities", "Experiments", "Statistics", "RedisCluster",
                "Randomness",
            ],
            resources: [.copy("Truth")]),
        tests("RESPTests", ["RESP"]),
        tests("RedisClientTests", ["RedisClient", "RESP"]),
        tests("RecordingTests", ["Recording", "RedisCluster"]),
        tests("FlightRecorderTests", ["FlightRecorder", "Recording", "RedisCluster"]),
        tests("StatusServerTests", ["StatusServer"]),
        tests("LiveClusterTests", ["LiveCluster", "Recording", "RedisClient", "RESP", "RedisCluster"]),
        tests(
            "LiveModelTests",
            [
                "LiveModel", "LiveCapacity", "ModelFile", "RedisClient", "RESP", "SystemModel", "DiscreteEvent",
                "ScratchModels", "SavedText",
            ]),
        tests("RequestTapTests", ["RequestTap", "RedisClient", "RESP"]),
        tests(
            "LabTests",
            [
                "Lab", "Recording", "ModelFile", "SystemModel", "Quantities", "DiscreteEvent", "RedisCluster",
                "Randomness",
            ]),
        tests(
            "ReplayTests",
            [
                "Replay", "Recording", "Experiments", "ModelFile", "SystemModel", "Quantities", "ClusterModel",
                "Statistics",
                "RedisCluster",
            ]),
        tests(
            "AdviceTests",
            [
                "Advice", "Assessment", "Survival", "Clients", "Experiments", "ClusterModel", "SystemModel",
                "ModelFile", "Kubernetes",
                "Statistics", "DiscreteEvent",
                "RedisCluster", "Randomness",
            ]),
        tests(
            "AvailabilityTests",
            [
                "Availability", "Advice", "Assessment", "Survival", "ModelFile", "SavedText", "ScratchModels",
                "SystemModel",
                "Kubernetes", "ClusterModel", "Statistics", "DiscreteEvent", "Randomness",
            ]),
        tests(
            "ExperimentTests",
            [
                "Experiments", "ModelFile", "SystemModel", "Quantities", "ClusterModel", "Statistics", "DiscreteEvent",
                "Randomness",
            ]),
        tests(
            "CapacityTests",
            [
                "Capacity", "LiveCapacity", "CapacityChecks", "Dataset", "ModelFile", "SavedText", "ScratchModels",
                "SystemModel", "Kubernetes",
                "DiscreteEvent", "RedisCluster", "RedisClient", "RESP", "Statistics", "Randomness",
            ]),
        tests(
            "SurvivalTests",
            [
                "Survival", "Assessment", "Advice", "Findings", "Commands", "Results", "ModelFile", "SavedText",
                "ClusterModel",
                "ScratchModels", "SystemModel", "Statistics", "Randomness",
            ]),
        tests("IncidentTests", ["Experiments", "ModelFile", "SystemModel", "Quantities", "Statistics"]),
        tests("ReportTests", ["Reports", "Results", "JSON"], resources: [.copy("OldResults")]),
        tests("DesignTests", ["Design", "Capacity", "ModelFile", "SystemModel", "Survival", "RedisCluster"]),
        tests("CommandTests", ["Commands", "Reports", "Results", "JSON", "Wording"], resources: [.copy("Answers")]),
    ]
)

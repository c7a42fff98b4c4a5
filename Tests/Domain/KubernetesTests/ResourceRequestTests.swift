import Testing

@testable import Kubernetes

@Suite("Pod resource requests")
struct ResourceRequestTests {
    @Test(
        "Since 1.36, the balance score rates the change", arguments: [("v1.35.1", [87, 87]), ("v1.36.0", [68, 81])])
    func balance(release: String, scores: [Int]) {
        var objects = ClusterObjects(nodes: ["a", "b"].map { ReferenceCluster.node($0) })
        for index in objects.nodes.indices {
            objects.nodes[index].allocatable.cpuMilli = 4000
            objects.nodes[index].allocatable.memoryBytes = 4096
            objects.nodes[index].kubeletVersion = release
        }
        // The pod adds a quarter of the CPU: to an empty node, or to one with half of its memory in use.
        let other = PodSpec(containers: [Container(requests: ContainerResources(memoryBytes: 2048))])
        objects.pods = [Pod(name: "other", nodeName: "b", phase: .running, spec: other)]
        let pod = Pod(name: "p", spec: PodSpec(containers: [Container(requests: ContainerResources(cpuMilli: 1000))]))
        let decision = Scheduler(version: .current).evaluate(pod: pod, in: objects)
        #expect(decision.nodes.map { $0.score("NodeResourcesBalancedAllocation") } == scores)
    }

    @Test("ephemeral storage, huge pages and devices must be available too", arguments: KubernetesVersion.allCases)
    func others(version: KubernetesVersion) {
        var objects = ClusterObjects(nodes: ["a", "b", "c", "d"].map { ReferenceCluster.node($0) })
        objects.nodes[0].allocatable.others = ["ephemeral-storage": 10, "nvidia.com/gpu": 2]
        objects.nodes[1].allocatable.others = ["ephemeral-storage": 10, "nvidia.com/gpu": 1]
        objects.nodes[2].allocatable.others = ["nvidia.com/gpu": 2]
        let asks = ContainerResources(others: ["ephemeral-storage": 4, "nvidia.com/gpu": 1])
        // A limit without a request is also the request.
        let spec = PodSpec(containers: [
            Container(requests: ContainerResources(others: ["ephemeral-storage": 4]), limits: asks)
        ])
        objects.pods = ["a", "b"].map { Pod(name: "on-" + $0, nodeName: $0, phase: .running, spec: spec) }
        let decision = Scheduler(version: version).evaluate(pod: Pod(name: "p", spec: spec), in: objects)
        #expect(decision.tied == ["a"])
        // The current release balances CPU and memory only if the pod requests any.
        #expect((decision.nodes[0].score("NodeResourcesBalancedAllocation") == 0) == (version == .current))
        let all = ["Insufficient ephemeral-storage", "Insufficient nvidia.com/gpu"]
        #expect(
            decision.nodes.map(\.reasons) == [
                [], [all[1]], [all[0]], version == .v117 ? [all[0]] : all,
            ])
    }
    /// A container of 500m between a sidecar of 300m and another init container of 400m.
    private var withSidecar: Pod {
        func container(_ cpu: Int, isSidecar: Bool = false) -> Container {
            Container(requests: ContainerResources(cpuMilli: cpu), isSidecar: isSidecar)
        }
        let spec = PodSpec(
            containers: [container(500)], initContainers: [container(300, isSidecar: true), container(400)],
            overhead: ContainerResources(cpuMilli: 100))
        return Pod(name: "p", spec: spec)
    }

    @Test("sidecars and overhead are added in the current release", arguments: [899, 900])
    func sidecars(free: Int) {
        var node = ReferenceCluster.node("a")
        node.allocatable.cpuMilli = free
        var objects = ClusterObjects(nodes: [node])
        let scheduler = Scheduler(version: .current)
        #expect(scheduler.evaluate(pod: withSidecar, in: objects).tied == (free < 900 ? [] : ["a"]))
        // The same pod takes the same amount once it is bound.
        objects.nodes[0].allocatable.cpuMilli += 1
        var resident = withSidecar
        resident.nodeName = "a"
        objects.pods = [resident]
        let small = PodSpec(containers: [Container(requests: ContainerResources(cpuMilli: 1))])
        #expect(scheduler.evaluate(pod: Pod(name: "q", spec: small), in: objects).tied == (free < 900 ? [] : ["a"]))
    }

    @Test("v1.17 ignores sidecars and overhead, and counts the largest init container if that is more")
    func sidecarsBefore() {
        var node = ReferenceCluster.node("a")
        node.allocatable.cpuMilli = 500
        #expect(Scheduler(version: .v117).evaluate(pod: withSidecar, in: ClusterObjects(nodes: [node])).tied == ["a"])
    }

    /// Two containers, one of which requests 300m, with a pod-level request.
    @Test(
        "pod-level requests replace the containers' requests in the current release",
        arguments: [
            (PodLevelResources(requests: ContainerResources(cpuMilli: 200)), 200, 200),
            (PodLevelResources(limits: ContainerResources(cpuMilli: 500)), 300, 300),
            (PodLevelResources(limits: ContainerResources(memoryBytes: 1)), 300, 300),
            // Without limits the API server fills in nothing, so the other container gets its default for scoring.
            (PodLevelResources(requests: ContainerResources(memoryBytes: 1)), 300, 400),
        ])
    func podLevel(_ whole: PodLevelResources, cpuMilli: Int, incoming: Int) {
        let asking = Container(requests: ContainerResources(cpuMilli: 300))
        var spec = PodSpec(containers: [asking, Container()], podLevel: whole)
        #expect(spec.requests(.current).cpuMilli == cpuMilli)
        #expect(PodRequests.nonZero(spec, .everything).cpuMilli == incoming)
        #expect(PodRequests.nonZeroOfPlaced(spec, .current).cpuMilli == cpuMilli)
        #expect(spec.requests(.v117).cpuMilli == 300)
        #expect(PodRequests.nonZeroOfPlaced(spec, .v117).cpuMilli == 400)
        // If no container has a request, the pod-level limit is the request.
        spec.containers = [Container(), Container()]
        let asked = whole.requests.cpuMilli ?? whole.limits.cpuMilli
        #expect(spec.requests(.current).cpuMilli == asked ?? 0)
        #expect(PodRequests.nonZero(spec, .everything).cpuMilli == asked ?? 200)
        #expect(PodRequests.nonZeroOfPlaced(spec, .current).cpuMilli == asked ?? 200)
        // For a bound pod, the runtime's overhead counts as requested.
        spec.overhead.cpuMilli = 50
        #expect(PodRequests.nonZeroOfPlaced(spec, .current).cpuMilli == (asked ?? 0) + 50)
    }

    @Test("a sidecar's host port is taken in the current release", arguments: KubernetesVersion.allCases)
    func sidecarPorts(version: KubernetesVersion) {
        let ports = [ContainerPort(containerPort: 80, hostPort: 80)]
        let resident = PodSpec(initContainers: [Container(ports: ports, isSidecar: true)])
        let objects = ClusterObjects(
            nodes: [ReferenceCluster.node("a")], pods: [Pod(name: "r", nodeName: "a", spec: resident)])
        let pod = Pod(name: "p", spec: PodSpec(containers: [Container(ports: ports)]))
        #expect(Scheduler(version: version).evaluate(pod: pod, in: objects).tied == (version == .v117 ? ["a"] : []))
    }
}

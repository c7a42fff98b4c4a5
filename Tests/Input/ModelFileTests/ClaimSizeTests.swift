import ScratchModels
import Testing

@Suite("A claim needs a size")
struct ClaimSizeTests {
    @Test(arguments: [
        ("storage: 200M", ":11: a claim without a size"),
        ("            storage: 0Gi", "Kubernetes needs a size above 0"),
    ])
    func isRefused(line: String, error: String) throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace("            storage: 200M", by: line, in: "kubernetes/redis.yaml")
        let errors: [String] = try model.errors()
        #expect(errors.count == 1 && errors[0].contains(error), "\(errors)")
    }
}

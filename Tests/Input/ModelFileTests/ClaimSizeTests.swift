import ScratchModels
import Testing

@Suite("A claim needs a size")
struct ClaimSizeTests {
    @Test(arguments: [
        ("requests:\nstorage: 20Gi", ":11: a claim without a size"),
        ("limits: {storage: 20Gi}", ":9: a claim without a size"),
        ("requests: {storage: 0Gi}", "Kubernetes needs a size above 0"),
    ])
    func isRefused(resources: String, error: String) throws {
        let model = try ScratchModel(copyOf: "valkey-three-zones")
        try model.replace("requests: {storage: 20Gi}", by: resources, in: "kubernetes/valkey.yaml")
        let errors: [String] = try model.errors()
        #expect(errors.count == 1 && errors[0].contains(error), "\(errors)")
    }
}

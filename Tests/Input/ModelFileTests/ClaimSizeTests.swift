import ScratchModels
import Testing

@Suite("A claim needs a size")
struct ClaimSizeTests {
    @Test(arguments: [
        ("spec:\n  resources:\n    requests:\nstorage: 8Gi", "claim.yaml:6:5: a claim without a size"),
        ("spec: {accessModes: [ReadWriteOnce]}", "claim.yaml:4:1: a claim without a size"),
        ("spec: {resources: {requests: {storage: 0Gi}}}", "Kubernetes needs a size above 0"),
    ])
    func isRefused(spec: String, error: String) throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let header = "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\n"
        try model.write("\(header)\(spec)\n", to: "claim.yaml")
        let errors: [String] = try model.errors()
        #expect(errors.count == 1 && errors[0].contains(error), "\(errors)")
    }
}

import InputFields
import Settings
import SystemModel

extension ConfiguredCluster {
    var emptyDataset: [Finding] {
        guard model.environment.isDatasetUnknown else { return [] }
        return [
            Finding(
                .emptyDataset, .note, "environment",
                "the dataset is assumed to be empty: a restarted server is back at once, with no time to load its data",
                advice: "add a demand.yaml with keys and sizes, or set process.loading in environment.yaml",
                isCommon: true)
        ]
    }
}

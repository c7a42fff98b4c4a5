import InputFields
import SystemModel

extension ConfiguredCluster {
    var tooFewMasters: [Finding] {
        guard shape.masters < 3 else { return [] }
        return [
            Finding(
                .tooFewMasters, .problem, "cluster",
                "\(shape.masters == 1 ? "one master" : "two masters"): if one fails, there is no majority to promote a "
                    + "replica",
                advice: "use at least three masters")
        ]
    }
}

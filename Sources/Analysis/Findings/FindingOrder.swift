import InputFields

extension [Finding] {
    /// Sorted by severity. Within one severity, fundamental findings come first and the rest keep their order.
    var worstFirst: [Finding] {
        let merged = merged.map(\.shortened)
        return Finding.Severity.allCases.flatMap { severity in
            let alike = merged.filter { $0.severity == severity }
            return alike.filter(\.isFundamental) + alike.filter { !$0.isFundamental }
        }
    }

    /// Merges identical findings about several objects of one kind, such as StatefulSets. Fatal workers stay separate,
    /// so that fixing one does not make the finding about the others look new.
    private var merged: [Finding] {
        var merged: [Finding] = []
        for finding in self where !merged.contains(finding) {
            // An object is written as kind/name.
            let parts = finding.object.split(separator: "/", maxSplits: 1)
            let same = merged.firstIndex { other in
                parts.count == 2 && !finding.isFatalWorker && other.object.hasPrefix(parts[0] + "/")
                    && other.severity == finding.severity
                    && other.sentence == finding.sentence && other.advice == finding.advice
            }
            if let same {
                merged[same].object += ", " + parts[1]
            } else {
                merged.append(finding)
            }
        }
        return merged
    }
}

extension Finding {
    fileprivate var isFatalWorker: Bool {
        severity == .problem && ["node/", "host/", "zone/"].contains(where: object.hasPrefix)
    }

    /// With more than four objects, only the first three are named.
    fileprivate var shortened: Finding {
        let names = object.split(separator: ", ")
        guard names.count > 4 else { return self }
        var finding = self
        finding.object = names.prefix(3).joined(separator: ", ") + ", ... (\(names.count) in all)"
        return finding
    }
}

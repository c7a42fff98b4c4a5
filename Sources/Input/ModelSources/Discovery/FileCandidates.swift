/// How a file came to be part of a model, in rising priority. A file that the user names wins.
enum Claim: Int, Comparable {
    /// Recognised by its content.
    case found
    /// It has the conventional name in a model's directory.
    case usual
    /// The user passed it on the command line.
    case named

    static func < (one: Claim, other: Claim) -> Bool { one.rawValue < other.rawValue }
}

/// Candidate files of which only one can be used. The one with the highest priority wins.
struct FileCandidates<Value: Sendable>: Sendable {
    struct FileCandidate {
        var value: Value
        var path: String
        var claim: Claim
    }

    private(set) var all: [FileCandidate] = []

    /// A file of the directory that is also named explicitly gets the higher priority.
    mutating func add(_ value: Value, _ path: String, _ claim: Claim) {
        all.removeAll { $0.path == path && $0.claim < claim }
        all.append(FileCandidate(value: value, path: path, claim: claim))
    }

    mutating func keep(where isKept: (FileCandidate) -> Bool) { all.removeAll { !isKept($0) } }

    var winner: FileCandidate? {
        let strongest = all.map(\.claim).max()
        return all.first { $0.claim == strongest }
    }

    /// The first file that ties with the winner. Among files with conventional names the first simply wins.
    var runnerUp: FileCandidate? {
        guard let winner, winner.claim != .usual else { return nil }
        return all.filter { $0.claim == winner.claim }.dropFirst().first
    }

    /// The candidates with a lower priority.
    var losers: [FileCandidate] { all.filter { $0.claim < winner?.claim ?? .found } }
}

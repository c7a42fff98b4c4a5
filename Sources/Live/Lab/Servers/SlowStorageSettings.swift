import DiscreteEvent
import Glibc
package import SystemModel

/// The environment that configures the SlowStorage library: which files are delayed, on which calls, and for how long.
///
/// Unlike on real storage, servers don't compete with each other, and a killed server's last flush takes no time.
package struct SlowStorageSettings: Sendable {
    private let library: String
    private let variables: [String]

    /// Uses the model's storage: NFS, where every request is delayed, or a local disk, where only fsync is.
    package init(_ environment: Environment, _ deployment: Deployment) throws(LabError) {
        let program = ServerBinary.withoutLinks("/proc/self/exe")
        let directory = program.lastIndex(of: "/").map { program[..<$0] } ?? "."
        // Next to the program in a build directory, or in its own folder when installed.
        let paths = ["\(directory)/libSlowStorage.so", "\(directory)/../lib/rehearse/libSlowStorage.so"]
        guard let library = paths.first(where: { access($0, R_OK) == 0 }) else {
            throw LabError(
                "no slow storage", "there is no \(paths[0])", instead: "build it: swift build --product SlowStorage")
        }
        self.library = ServerBinary.withoutLinks(library)
        let onNFS = if case .processes(let processes) = deployment { processes.storage == .nfs } else { false }
        if onNFS {
            let nfs = environment.nfs
            let commit = nfs.export == .sync ? nfs.commit : .constant(0)
            variables = [
                "REHEARSE_SLOW_KIND=nfs", "REHEARSE_SLOW_RTT=" + SlowStorageSettings.table(nfs.rtt),
                "REHEARSE_SLOW_SERVICE=" + SlowStorageSettings.table(nfs.service),
                "REHEARSE_SLOW_COMMIT=" + SlowStorageSettings.table(commit),
            ]
        } else {
            variables = [
                "REHEARSE_SLOW_KIND=disk", "REHEARSE_SLOW_COMMIT=" + SlowStorageSettings.table(environment.disk.sync),
            ]
        }
    }

    /// The environment for one server whose files are under `root`.
    func environment(root: String, seed: UInt64) -> [String] {
        ["LD_PRELOAD=\(library)", "REHEARSE_SLOW_ROOT=\(root)", "REHEARSE_SLOW_SEED=\(seed)"] + variables
    }

    /// Probabilities and quantiles in ns, which the library interpolates linearly. The table ends at 99.99 %.
    static func table(_ distribution: Distribution) -> String {
        let body = (1...49).map { Double($0) / 50 }
        let points = [0.0001] + body + [0.99, 0.995, 0.998, 0.999, 0.9995, 0.9999]
        return points.map { "\($0):\(Int64(distribution.quantile($0).rounded()))" }.joined(separator: ",")
    }
}

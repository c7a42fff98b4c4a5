import Wording

/// Sizes as manifests write them.
package enum KubernetesUnits {
    /// `8Gi`, `8704Mi`, `200M`. Other sizes are rounded down to whole Mi, or to whole Ki below 1Mi.
    package static func bytes(_ bytes: Double) -> String {
        typealias Unit = (suffix: String, size: Double)
        let kibibyte: Unit = ("Ki", 1024)
        let mebibyte: Unit = ("Mi", 1024 * kibibyte.size)
        let units: [Unit] = [("Gi", 1024 * mebibyte.size), mebibyte, ("G", 1e9), ("M", 1e6)]
        let exact = units.first { bytes >= $0.size && bytes.truncatingRemainder(dividingBy: $0.size) == 0 }
        let fallback = bytes < mebibyte.size ? kibibyte : mebibyte
        let unit = exact ?? fallback
        return Digits.fixed((bytes / unit.size).rounded(.down), 0) + unit.suffix
    }

    /// A forecast in bytes, with three significant digits: `5.21Gi`.
    package static func approximate(_ bytes: Double) -> String {
        Phrase.bytes(bytes).replacing(/\s(?<suffix>.i)B$/) { $0.output.suffix }
    }

    /// `2`, `300m`.
    package static func cores(_ cores: Double) -> String {
        cores == cores.rounded() ? Digits.fixed(cores, 0) : Digits.fixed(cores * 1000, 0) + "m"
    }
}

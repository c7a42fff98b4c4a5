import ArgumentParser
import HelmCharts

/// `--chart` and the options that Helm needs with it. Each command declares `--values` itself, because some use `-f`
/// for another file.
struct ChartOptions: ParsableArguments {
    static let valuesHelp = ArgumentHelp(
        "With --chart: a values file. Repeatable; later files take precedence.", valueName: "file")

    @Option(
        help: ArgumentHelp("Render this Helm chart, a folder or a .tgz file, with helm template.", valueName: "path"),
        completion: .file())
    var chart: String?

    @Option(help: ArgumentHelp("With --chart: the release name. (default: from the dump)", valueName: "name"))
    var release: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("With --chart: the release namespace. (default: from the dump)", valueName: "name")
    )
    var namespace: String?

    func validate(values: [String]) throws {
        guard chart == nil else { return }
        let given = [("--values", values.first), ("--release", release), ("--namespace", namespace)]
        for (option, value) in given where value != nil { throw ValidationError("\(option) needs --chart PATH") }
    }

    func source(values: [String]) -> ChartSource? {
        chart.map { ChartSource(chart: $0, valuesFiles: values, release: release, namespace: namespace) }
    }
}

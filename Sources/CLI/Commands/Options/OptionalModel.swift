import ArgumentParser

/// The options of `ModelOptions`, for a command that may do without a model. Validate `options` where one is needed.
struct OptionalModel: ParsableArguments {
    @Argument(help: ModelOptions.argumentsHelp, completion: ModelCompletion.words)
    var words: [String] = []

    @Option(name: .customLong("set"), help: ModelOptions.overridesHelp, completion: ModelCompletion.settings)
    var overrides: [String] = []

    @OptionGroup(title: "Input") var chartOptions: ChartOptions

    @Option(name: [.customShort("f"), .long], help: ChartOptions.valuesHelp, completion: .file())
    var values: [String] = []

    @OptionGroup var demand: DemandOption

    var options: ModelOptions {
        var options = ModelOptions()
        options.words = words
        options.overrides = overrides
        options.demand = demand
        options.chartOptions = chartOptions
        options.values = values
        return options
    }
}

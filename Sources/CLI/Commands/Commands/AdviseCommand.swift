import Advice
import ArgumentParser
import Assessment
import Capacity
import Dataset
import ModelFile
import Survival

/// Finds the single failures that are fatal, and recommends fixes.
struct AdviseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advise",
        abstract: "Name the dangerous machine, now and after the next failover, and what to change.",
        discussion: """
            Every single failure (each machine, each zone or rack, each server, the storage) is checked against the
            protocol's rules, and simulated. Then each possible change is simulated with the same faults: volume claims
            for files that are not persistent, where replicas and masters run, the placement rule, an extra worker, an
            extra replica, the node timeout, a disruption budget, more CPU for servers that load slowly. What
            helps comes first, with its figures before and after, and the commands or the YAML that do it.

              rehearse advise models/two-nodes-six-pods
              rehearse advise models/two-nodes-six-pods -o markdown > advice.md
            """.flowing)

    @OptionGroup var options: StudyOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let loaded = try options.system.loadToRun()
        let options = options.suited(to: loaded.model)
        let processor = loaded.withMoreProcessor.map { changed in
            MoreProcessor(model: changed.model, limit: changed.rise.limit, request: changed.rise.request)
        }
        let reader = options.system.changeReader(of: loaded)
        let size = SampleSize(loaded.model)
        let total = (6 + size.lostServers.count) * options.replications + 150 * size.comparisons
        let study = options.study(total: total) { effort in
            let assessment = Assessment(ClusterState(loaded.model), effort)
            return AdviceStudy(
                Advisor(
                    assessment, homes: loaded.homes, processor: processor, reader: reader, year: YearOutlook(assessment)
                ))
        }
        try patch.write(study.plan.steps.map(\.proposal), of: loaded, from: options.system)
        try options.finish(
            AdviceReport(model: loaded.model, study: study, options: options, loaded: loaded).result,
            StudyEnd(isComplete: study.isComplete))
    }
}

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
        abstract: "Find single points of failure and recommend fixes.",
        discussion: """
            EXAMPLES
              rehearse advise models/two-nodes-six-pods
              rehearse advise models/two-nodes-six-pods -o markdown > advice.md

            Finds the workers whose loss would be fatal, now or after the next failover. Every single failure (each
            worker, zone, rack and server, and the storage) is checked against the rules of Redis Cluster, and
            simulated.

            Each possible fix is then simulated with the same faults: volume claims for files that are not persistent,
            the placement of masters and replicas, the placement rule, an extra worker, an extra replica, the node
            timeout, a PodDisruptionBudget, and more CPU for servers that load slowly. Fixes that help are listed first,
            with the results before and after, and the commands or YAML to apply them.
            """.reflowed)

    @OptionGroup var options: StudyOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let loaded = try options.system.loadForSimulation()
        let options = options.withDefaultRuns(to: loaded.model)
        let processor = loaded.withMoreCPU.map { changed in
            CPUProposal(model: changed.model, limit: changed.rise.limit, request: changed.rise.request)
        }
        let reader = options.system.changeReader(of: loaded)
        let study = options.study(total: nil) { effort in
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

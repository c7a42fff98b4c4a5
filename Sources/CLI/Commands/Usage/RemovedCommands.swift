/// The commands that other commands have replaced. Their names only print the replacement.
enum RemovedCommands {
    static let replacements: [String: String] = [
        "advise": "rehearse CLUSTER for the plan, and rehearse what-if CLUSTER STEP for one of its steps",
        "maintenance": "rehearse what-if CLUSTER drain rolling-restart upgrade-workers",
        "restart": "rehearse what-if CLUSTER kill-master for=2s,6s",
        "losses": "rehearse what-if CLUSTER wait=1 freeze-master for=15s",
        "tradeoff": "rehearse what-if CLUSTER timeout=2s,5s,15s",
        "compare-models": "rehearse diff OLD NEW",
        "rare": "rehearse run CLUSTER SCENARIO --runs N",
    ]
}

import Advice
import Statistics

extension Aftermath {
    var document: [(key: String, value: Document)] {
        [
            ("recovered", .share(recovered)), ("withoutReplica", .share(withoutReplica)),
            ("withoutPod", .share(withoutPod)), ("withoutKeys", .share(withoutKeys)),
        ]
    }
}

import InputFields
import RedisCluster

extension ConfiguredCluster {
    var savePoints: [Finding] {
        guard conf.savePoints else { return [] }
        let also = conf.appendOnly ? " in addition to the AOF" : ""
        return [
            Finding(
                .savePoints, .note, "redis.conf",
                "save points are on\(also)\(origin("save")): the server forks for snapshots, and SIGTERM writes a "
                    + "whole RDB before it exits",
                advice: "set save \"\" if you don't need the snapshots", isCommon: true)
        ]
    }
}

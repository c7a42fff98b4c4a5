import ModelFile
import RedisCluster
import ScratchModels
import SystemModel
import Testing

@Suite("The files that a start script finds and changes")
struct StartScriptTests {
    private func read(_ script: String, image: String = "redis:7.4.2", initScript: String? = nil) throws -> SystemModel
    {
        let whole: String = "cp /conf/redis.conf /data/a.conf\n\(script)\nexec redis-server /data/a.conf --dir /data"
        var ledger = Ledger(image: image, command: "command: [sh, -c, \(Fragment.json(whole))]")
        ledger.files = ["more.conf": ["cluster-node-timeout 7"]]
        if let initScript {
            ledger.pod =
                "initContainers: [{name: a, image: busybox, volumeMounts: [{name: data, mountPath: /disk}], "
                + "command: [sh, -c, \(Fragment.json(initScript))]}]"
        }
        return try ledger.write(isRunning: false).read().model
    }

    private static func appending(_ path: String) -> String {
        "if [ -f \(path) ]; then cat \(path) >> /data/a.conf; fi"
    }

    @Test(arguments: [
        appending("/etc/ledger/more.conf"), appending("/usr/local/etc/redis/redis.conf"), appending("/conf/other.conf"),
        "if [ -d /more ]; then cat /more/* >> /data/a.conf; fi", "cat /more.conf >> /data/a.conf || true",
        "for f in /etc/ledger/*.conf; do [ -s $f ] && cat $f >> /data/a.conf; done",
        appending("/etc/more.conf"), appending("/run/secrets/password"), appending("/var/lib/ledger/more.conf"),
        "T=$(mktemp); date > $T; \(appending("/opt/more.conf"))",
    ])
    func aFileThatNothingProvidesIsAbsent(script: String) throws {
        let model: SystemModel = try read(script)
        #expect(model.evidence.unreadConfiguration.isEmpty && model.evidence.unread.isEmpty)
        #expect(model.conf.nodeTimeout == 1000 && model.kubernetes?.login.obstacle == nil)
    }

    @Test func aMountedFileIsRead() throws {
        #expect(try read(Self.appending("/conf/more.conf")).conf.nodeTimeout == 7)
    }

    @Test(arguments: [
        (appending("/etc/ledger/more.conf"), "example.org/own/redis:7.4.2"),
        (appending("/data/more.conf"), "redis:7.4"),
        (appending("/vault/secrets/more.conf"), "redis:7.4"),
        ("wget -P /opt $URL; \(appending("/opt/a"))", "redis:7.4"),
        (appending("/etc/resolv.conf"), "redis:7.4"), (appending("/run/secrets/kubernetes.io/a"), "redis:7.4"),
        ("cp -r $FOLDER /opt; \(appending("/opt/a/b"))", "redis:7.4"),
    ])
    func aFileThatMayExistLeavesTheConfigurationUnknown(script: String, image: String) throws {
        #expect(try !read(script, image: image).evidence.unreadConfiguration.isEmpty)
    }

    @Test(arguments: [
        "sed \"$EDITS\" /disk/nodes.conf > /disk/new; mv /disk/new /disk/nodes.conf",
        "cd /disk; awk -f /fix.awk nodes.conf > /tmp/a && cat /tmp/a > nodes.conf",
        "while read -r l; do echo \"$l\"; done < /disk/nodes.conf > /tmp/nodes.conf; cp /tmp/nodes.conf /disk",
        "perl -pi -e s/$OLD/$NEW/ /disk/nodes.conf", "awk -i inplace '{print}' /disk/nodes.conf",
        "sed -i \"/myself/! s/$OLD/$NEW/\" /disk/nodes.conf", "sed -i -e /myself/s/a/$A/ -e s/b/$B/ /disk/nodes.conf",
        "printf %s \"$TEXT\" | tee $FOLDER/nodes.conf", "python3 /opt/heal.py",
    ])
    func anyRewriteOfNodesConfLeavesRestartsUndecided(script: String) throws {
        let unread: [UnreadItem] = try read("", initScript: script).evidence.unread
        #expect(unread.map(\.id) == ["script/start"] && unread.first?.scope == .restarts)
    }

    @Test(arguments: [
        "sed /myself/s/$OLD/$NEW/ /disk/nodes.conf > /disk/new; mv /disk/new /disk/nodes.conf",
        "cp /disk/nodes.conf /disk/backup; grep -c master /disk/nodes.conf",
        "touch /disk/nodes.conf; chown -R 999 /disk",
        "echo > /tmp/nodes.conf",
    ])
    func otherUsesOfNodesConfChangeNothing(script: String) throws {
        #expect(try read("", initScript: script).evidence.unread.isEmpty)
    }
}

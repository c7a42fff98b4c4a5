import ModelFile
import ScratchModels
import Survival
import SystemModel
import Testing

@Suite("Start scripts that sleep, or write the peers' addresses into nodes.conf")
struct RestartTrialTests {
    private static let service: String = """
        kind: Service
        metadata: {name: ledger}
        spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: ledger}, ports: [{port: 6379}]}
        """

    private func read(
        initScript: String, start: String = "", announcesName: Bool = true, container: [String] = []
    ) throws -> SystemModel {
        let option: String = announcesName ? "--cluster-announce-hostname $HOSTNAME.ledger" : ""
        let server: String = "\(start)\nexec redis-server /conf/redis.conf --dir /data \(option)"
        let ledger = Ledger(
            container: container,
            pod: "initContainers: [{name: a, image: busybox, volumeMounts: [{name: data, mountPath: /disk}], "
                + "command: [sh, -c, \(Fragment.json(initScript))]}]",
            command: "command: [sh, -c, \(Fragment.json(server))]", objects: [Self.service])
        return try ledger.write().read().model
    }

    private static func byName(pods: String = "0 1 2 3 4 5") -> String {
        """
        test -e /disk/nodes.conf || exit 0
        sleep 40
        for n in \(pods); do
          until ANSWER=$(getent hosts ledger-$n.ledger); do sleep 2; done
          sed -i "/ledger-$n.ledger/s/ [0-9.]*:/ ${ANSWER%% *}:/" /disk/nodes.conf
        done
        """
    }

    private static let byLine: String = """
        while IFS= read -r row || [ -n "$row" ]; do
          name=$(echo "$row" | cut -d' ' -f2 | cut -s -d, -f2)
          old=$(echo "$row" | awk '{print $2}' | cut -d: -f1)
          if [ -n "$name" ]; then
            new=$(getent hosts "$name" | awk '{print $1; exit}')
            [ -z "$new" ] || row=$(echo "$row" | sed "s/$old:/$new:/")
          fi
          echo "$row"
        done < /disk/nodes.conf > /disk/next
        mv /disk/next /disk/nodes.conf
        """

    /// The liveness probe would kill a container that waited this long, but it does not run during an init container.
    @Test func aScriptThatOutwaitsTheDNSCacheRecovers() throws {
        let model: SystemModel = try read(
            initScript: Self.byName(), container: ["livenessProbe: {tcpSocket: {port: 6379}, periodSeconds: 5}"])
        #expect(model.evidence.unread.isEmpty)
        #expect(try model.answer(.restartAll, within: 90e9) == .passes)
        #expect(try model.answer(.restartAll, within: 40e9) == .fails)
    }

    @Test func aScriptThatTrustsTheDNSCacheIsSimulatedButUndecided() throws {
        let model: SystemModel = try read(initScript: Self.byLine)
        #expect(model.kubernetes?.refreshesPeers == true && model.kubernetes?.peerLookup == nil)
        #expect(model.evidence.unread.map(\.id) == ["script/start"])
    }

    @Test(arguments: [
        (byName(), false), (byName(pods: "0 1 2"), true), (byLine.replacing("mv /disk/next", with: "mv /other"), true),
        ("[ $(date +%H) = 3 ] || exit 0\n" + byName(), true), (byName().replacing("[0-9.]*:", with: "[0-9]*:"), true),
    ])
    func aScriptThatMayMissAPeerGetsNoCredit(script: String, announcesName: Bool) throws {
        let model: SystemModel = try read(initScript: script, announcesName: announcesName)
        #expect(model.kubernetes?.refreshesPeers == false && model.evidence.unread.map(\.id) == ["script/start"])
    }

    @Test(arguments: [("ledger-0.ledger", ["script/start"]), ("$HOSTNAME.ledger", [])])
    func waitingForAnotherPodIsUndecided(name: String, unread: [String]) throws {
        #expect(try read(initScript: "until nslookup \(name); do sleep 2; done").evidence.unread.map(\.id) == unread)
    }

    @Test func sleepingDelaysTheServer() throws {
        let start: String = "sleep 5s; (sleep 60; echo) & until nc -z a 1; do sleep 9; done"
        let pause: StartPause? = try read(initScript: "sleep 0.5m", start: start).kubernetes?.startPause
        #expect(pause?.ofInitContainers == 30_000_000_000 && pause?.ofContainer == 5_000_000_000)
    }
}

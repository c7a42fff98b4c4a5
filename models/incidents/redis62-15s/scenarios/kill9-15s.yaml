apiVersion: rehearse/v1
kind: Scenario
metadata: {name: kill9-15s}
spec:
  question: A master is killed (kill -9) and started again 35 s later. When is its replica master, and when is the old one its replica?
  timeline:
    - at: 0s
      kill: {process: 0, restartAfter: 35.021s}
  until: {atMost: 60s}
  observed:
    source: "the report that environment.yaml names, section 9.A: one run, log lines of all servers"
    values:
      - quantity: milestones.failed
        seen: 17.205s
        range: 17.19s..17.22s
        note: "14:21:30.640 after a kill noted at 14:21:13.435; logs and note are of one clock, in whole ms, and the note was written up to 10 ms before the signal (the replica lost its link 6 ms after it)"
      - {quantity: milestones.electionScheduled, seen: 17.215s, range: 17.2s..17.23s, note: as failed}
      - {quantity: milestones.electionStarted, seen: 18.221s, range: 18.2s..18.24s, note: "as failed; the delay was 926 ms"}
      - {quantity: milestones.promoted, seen: 18.225s, range: 18.21s..18.24s, note: as failed}
      - quantity: milestones.demoted
        seen: 35.102s
        range: 35.09s..35.12s
        note: "14:21:48.537, as failed: the old master becomes a replica in the same millisecond in which it is ready"
      - {quantity: milestones.resynchronised, seen: 35.251s, range: 35.16s..35.27s, note: "14:21:48.686, all loaded; the master called the sync done 90 ms earlier"}
      - quantity: outage.anySlot
        seen: 18.6s
        range: 17.6s..18.6s
        note: "the client's own outage, which ends with its first second of many successes; the client may be up to a second behind the servers"

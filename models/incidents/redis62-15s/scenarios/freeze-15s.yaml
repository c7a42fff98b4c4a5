apiVersion: rehearse/v1
kind: Scenario
metadata: {name: freeze-15s}
spec:
  question: A master stops silently (SIGSTOP) and goes on 35 s later. When is its replica master, and how soon does the old one give in?
  timeline:
    - at: 0s
      freeze: {process: 2, for: 35.032s}
  until: {atMost: 60s}
  observed:
    source: "the report that environment.yaml names, section 9.B: one run, log lines of all servers"
    values:
      - quantity: milestones.failed
        seen: 22.552s
        range: 22.53s..22.57s
        note: "14:22:33.067 after a SIGSTOP noted at 14:22:10.515; one clock, whole ms, the note written up to 10 ms before the signal"
      - {quantity: milestones.electionScheduled, seen: 22.571s, range: 22.55s..22.59s, note: as failed}
      - {quantity: milestones.electionStarted, seen: 23.175s, range: 23.15s..23.19s, note: "as failed; the delay was 563 ms"}
      - {quantity: milestones.promoted, seen: 23.191s, range: 23.17s..23.21s, note: as failed}
      - quantity: milestones.demoted
        seen: 35.258s
        range: 35.24s..35.28s
        note: "14:22:45.773; SIGCONT was noted 226 ms earlier"
      - {quantity: milestones.resynchronised, seen: 35.282s, range: 35.26s..35.3s, note: "14:22:45.797, a partial resynchronisation"}

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: no-voters}
spec:
  question: The only master that owns slots dies. Can its replica be elected?
  timeline:
    - at: 0s
      kill: {process: 0}
  until: {atMost: 1min}
  observed:
    source: "https://github.com/redis/redis/issues/6424"
    values:
      - {quantity: milestones.failed < 1min, seen: yes, note: "the masters without slots mark it as failing, quorum reached"}
      - {quantity: elections > 0, seen: yes, note: "the replica asks for votes, and again after the attempt expired"}
      - {quantity: promoted, seen: no, note: "no majority of votes in an hour: only masters with slots vote, and there is none left"}
      - {quantity: recovered, seen: no, note: as promoted}

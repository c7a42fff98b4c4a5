apiVersion: rehearse/v1
kind: Scenario
metadata: {name: nfs-lock}
spec:
  question: >
    A worker dies, and somebody deletes its pods by force, so that they are made anew elsewhere. Do the new servers
    get the lock on their nodes.conf?
  timeline:
    - at: 0s
      crash: {node: worker-1, for: forever}
    - at: 1min
      delete: {node: worker-1, gracePeriod: 0s}
  until: {atMost: 10min}
  observed:
    source: "https://github.com/redis/redis/issues/7474"
    values:
      - quantity: milestones.resynchronised < 10min
        seen: no
        note: "the new pods exit because nodes.conf is already used by another node, in a crash loop that did not end until somebody replaced the file"
